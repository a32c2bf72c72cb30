package io.barnabas.net.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PartitionTrafficTest {

    private static final UUID PARTITION = new UUID(1, 2);
    private static final long WINDOW_MS = 60_000;

    private final PartitionTraffic first = new PartitionTraffic();
    private final PartitionTraffic second = new PartitionTraffic();

    private void write(PartitionTraffic leader, int seconds, long bytesPerSecond) {
        for (int i = 0; i < seconds; i++) {
            leader.written(PARTITION, bytesPerSecond, bytesPerSecond / 100);
            first.sample(1_000, WINDOW_MS);
            second.sample(1_000, WINDOW_MS);
        }
    }

    private long sum() {
        AtomicLong sum = new AtomicLong();
        first.forEachRate((_, in, _) -> sum.addAndGet(in));
        second.forEachRate((_, in, _) -> sum.addAndGet(in));
        return sum.get();
    }

    @Test
    void theAverageIsRightFromTheStartAndAcrossAChangeOfTheLeader() {
        write(first, 3, 1_000_000);
        assertThat(sum()).isEqualTo(1_000_000);
        write(second, 20, 1_000_000);
        assertThat(sum()).isBetween(999_999L, 1_000_001L);
    }

    @Test
    void trafficTooSmallForTheAveragesIsStillTakenOnce() {
        first.written(PARTITION, 70, 1);
        first.read(PARTITION, 140, 2);
        first.sample(3_600_000, WINDOW_MS);

        Map<UUID, Traffic> counted = Map.of(PARTITION, new Traffic(70, 140, 1, 2));
        assertThat(first.peek()).isEqualTo(counted);
        assertThat(first.take()).isEqualTo(counted);
        assertThat(first.take()).isEmpty();
    }

    @Test
    void anIdlePartitionIsForgotten() {
        write(first, 3, 1_000_000);
        write(first, 600, 0);
        first.forEachRate((id, _, _) -> assertThat(id).isNull());
        assertThat(sum()).isZero();
    }
}
