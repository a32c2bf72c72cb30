package io.barnabas.metadata.rules.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PartitionIdsTest {

    private static final int RUNS = 20_000;

    @Test
    void packingKeepsThePartitionAndTellsTopicsApart() {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        Set<UUID> groups = new HashSet<>();
        for (int run = 0; run < RUNS; run++) {
            UUID topic = new UUID(random.nextLong(), random.nextLong());
            UUID other = new UUID(random.nextLong(), random.nextLong());
            int partition = random.nextInt(1 + random.nextInt(1 << 20));
            UUID group = PartitionIds.of(topic, partition);
            assertThat(PartitionIds.partition(group)).as("seed %d", seed).isEqualTo(partition);
            assertThat(PartitionIds.belongs(group, topic)).as("seed %d", seed).isTrue();
            assertThat(PartitionIds.belongs(group, other)).as("seed %d", seed).isFalse();
            assertThat(PartitionIds.of(topic, partition)).isEqualTo(group);
            assertThat(groups.add(group)).as("seed %d", seed).isTrue();
            if (partition > 0) {
                assertThat(PartitionIds.of(topic, partition - 1))
                        .as("seed %d", seed)
                        .isNotEqualTo(group);
            }
        }
    }

    @Test
    void onlyTheLow32BitsCarryThePartition() {
        UUID topic = UUID.fromString("01234567-89ab-cdef-0123-456789abcdef");
        assertThat(PartitionIds.of(topic, 0)).hasToString("01234567-89ab-cdef-0123-456700000000");
        assertThat(PartitionIds.of(topic, 0xfffff)).hasToString("01234567-89ab-cdef-0123-4567000fffff");
        assertThatThrownBy(() -> PartitionIds.of(topic, -1)).isInstanceOf(IllegalArgumentException.class);
    }
}
