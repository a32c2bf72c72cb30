package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemoryShareTest {

    private final MemoryShare share = new MemoryShare("tests", 100);
    private final List<String> granted = new ArrayList<>();

    @Test
    void whoeverComesWhenNothingIsLeftGoesWithoutOrWaits() {
        assertThat(share.tryTake(60)).isTrue();
        assertThat(share.tryTake(60)).isFalse();
        share.takeWhenLeft(60, () -> granted.add("a"));
        assertThat(granted).isEmpty();
        share.give(60);
        assertThat(granted).containsExactly("a");
        assertThat(share.taken()).isEqualTo(60);
    }

    @Test
    void nobodyOvertakes() {
        share.take(60);
        share.takeWhenLeft(80, () -> granted.add("large"));
        share.takeWhenLeft(10, () -> granted.add("small"));
        assertThat(share.tryTake(1)).isFalse();
        share.give(60);
        assertThat(granted).containsExactly("large", "small");
    }

    @Test
    void aCancelledWaiterBlocksNoOther() {
        share.take(60);
        MemoryShare.Reservation large = share.takeWhenLeft(80, () -> granted.add("large"));
        share.takeWhenLeft(10, () -> granted.add("small"));
        assertThat(share.withdraw(large)).isTrue();
        assertThat(granted).containsExactly("small");
        assertThat(share.taken()).isEqualTo(70);
    }

    @Test
    void bytesThatAreThereAlreadyCountThoughTheyDoNotFit() {
        share.take(150);
        share.takeWhenLeft(10, () -> granted.add("a"));
        share.give(50);
        assertThat(granted).isEmpty();
        share.give(50);
        assertThat(granted).containsExactly("a");
    }

    @Test
    void aThreadWaits() throws InterruptedException {
        share.take(100);
        AtomicBoolean done = new AtomicBoolean();
        Thread waiter = Thread.ofVirtual().start(() -> {
            try {
                share.await(50);
                done.set(true);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        await().until(() -> waiter.getState() == Thread.State.WAITING);
        assertThat(done).isFalse();
        share.give(50);
        waiter.join();
        assertThat(done).isTrue();
        assertThat(share.taken()).isEqualTo(100);
    }

    @Test
    void anInterruptedThreadLeavesNothingTaken() throws InterruptedException {
        share.take(100);
        Thread waiter = Thread.ofVirtual().start(() -> {
            try {
                share.await(50);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        await().until(() -> waiter.getState() == Thread.State.WAITING);
        waiter.interrupt();
        waiter.join();
        share.give(100);
        assertThat(share.taken()).isZero();
    }

    @Test
    @Timeout(60)
    void threadsNeverExceedTheShareAndNoneWaitsForBytesThatAreLeft() throws Exception {
        AtomicLong held = new AtomicLong();
        Callable<Long> user = () -> {
            long most = 0;
            for (int i = 0; i < 20_000; i++) {
                int bytes = 1 + i % 100;
                if (!share.tryTake(bytes)) {
                    share.await(bytes);
                }
                most = Math.max(most, held.addAndGet(bytes));
                held.addAndGet(-bytes);
                share.give(bytes);
            }
            return most;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (Future<Long> most : threads.invokeAll(Collections.nCopies(4, user))) {
                assertThat(most.get()).isEqualTo(100);
            }
        }
        assertThat(share.taken()).isZero();
    }

    @Test
    void anImpossibleRequestIsRefusedAtOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> share.takeWhenLeft(101, () -> {}));
        assertThatIllegalStateException().isThrownBy(() -> share.give(1));
    }
}
