package io.barnabas.net.feature.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.barnabas.net.broker.Traffic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TrafficHistoryTest {

    private static final UUID ONE = new UUID(1, 0);
    private static final UUID OTHER = new UUID(1, 1);

    private static Traffic written(double records) {
        return new Traffic(100 * records, 0, records, 0);
    }

    private static List<Double> recordsIn(TrafficHistory history, UUID id) {
        return history.rates(id::equals).stream().map(Traffic::recordsIn).toList();
    }

    @Test
    void stepsEndNowAndShareTheIntervalsThatTheyOverlap() {
        TrafficHistory history = TrafficHistory.startingAt(-7_000, 100)
                .plus(3_000, Map.of(ONE, written(100), OTHER, written(7)))
                .plus(13_000, Map.of())
                .plus(18_000, Map.of(ONE, written(20)));

        assertThat(recordsIn(history, ONE)).containsExactly(5.0, 5.0, 2.0);
        assertThat(history.currentRates()).isEqualTo(Map.of(ONE, written(2)));
    }

    @Test
    void trafficIsForgottenAfterAnHourAndIdlenessTakesNoMemory() {
        TrafficHistory history = TrafficHistory.startingAt(0, 100).plus(10_000, Map.of(ONE, written(100)));

        assertThat(recordsIn(history.plus(3_600_000, Map.of()), ONE))
                .hasSize(360)
                .startsWith(10.0, 0.0);
        assertThat(history.plus(3_610_000, Map.of()).entries()).isZero();
    }

    @Test
    void aFullHistoryBecomesCoarserAndLosesNothing() {
        Map<UUID, Traffic> step = new HashMap<>();
        for (int i = 0; i < 50; i++) {
            step.put(new UUID(1, i), written(10));
        }
        TrafficHistory history = TrafficHistory.startingAt(0, 1_000);
        for (int i = 1; i <= 1_000; i++) {
            step.put(OTHER, written(i));
            history = history.plus(i * 10_000L, step).compacted();
            assertThat(history.entries()).isLessThanOrEqualTo(1_000);
            if (i == 300) {
                assertThat(recordsIn(history, OTHER).stream()
                                .mapToDouble(rate -> 10 * rate)
                                .sum())
                        .isCloseTo(300 * 301 / 2.0, within(0.01));
            }
        }

        assertThat(recordsIn(history, ONE)).hasSize(360).allMatch(rate -> Math.abs(rate - 1) < 1e-9);
        assertThat(recordsIn(history, OTHER)).last().isEqualTo(100.0);
    }

    @Test
    void moreActiveIdsThanTheLimitLeaveAtMostThreeIntervals() {
        Map<UUID, Traffic> step = Map.of(ONE, written(10), OTHER, written(20));
        TrafficHistory history = TrafficHistory.startingAt(0, 1);
        for (int i = 1; i <= 1_500; i++) {
            history = history.plus(i * 10_000L, step).compacted();
            assertThat(history.entries()).isLessThanOrEqualTo(3 * step.size());
        }

        assertThat(recordsIn(history, OTHER)).hasSize(360).allMatch(rate -> Math.abs(rate - 2) < 1e-9);
    }
}
