package io.barnabas.log.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedTimeoutTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final SharedTimeout timeout = new SharedTimeout(timers::add);
    private final List<CompletableFuture<Integer>> calls =
            Stream.generate(CompletableFuture<Integer>::new).limit(4).toList();
    private final List<CompletableFuture<Integer>> results =
            calls.stream().map(timeout::limit).toList();

    private void passPeriod() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void aCallWaitsWhileOthersSucceed() {
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).complete(i);
            passPeriod();
        }

        assertThat(results).extracting(CompletableFuture::resultNow).containsExactly(0, 1, 2, 3);
        assertThat(timers).isEmpty();
    }

    @Test
    void allCallsFailAfterAPeriodWithoutSuccess() {
        calls.get(0).complete(0);
        passPeriod();
        calls.get(1).completeExceptionally(new IOException("away"));
        passPeriod();

        assertThat(results.get(1).exceptionNow()).hasMessage("away");
        assertThat(results.subList(2, 4))
                .allSatisfy(result -> assertThat(result.exceptionNow()).isInstanceOf(TimeoutException.class));
        assertThat(timers).isEmpty();
    }
}
