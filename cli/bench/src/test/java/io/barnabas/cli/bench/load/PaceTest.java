package io.barnabas.cli.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PaceTest {

    private static final int WORKERS = 4;

    @Test
    void inTurnAllWorkersWorkAndNoTwoAtOnce() {
        Pace pace = new Pace(true, Duration.ofMillis(1));
        AtomicInteger working = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Set<Thread> hadTwoTurns = ConcurrentHashMap.newKeySet();
        RunningLoad.Worker worker = tally -> pace.repeat(tally, number -> {
            if (number > 0) {
                most.accumulateAndGet(working.incrementAndGet(), Math::max);
                Pause.ofMillis(2);
                working.decrementAndGet();
            }
            if (number == 6) {
                hadTwoTurns.add(Thread.currentThread());
            }
        });

        try (var _ = new RunningLoad(new BenchNodes(List.of()), Collections.nCopies(WORKERS, worker))) {
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> hadTwoTurns.size() == WORKERS);
        }

        assertThat(most).hasValue(1);
    }
}
