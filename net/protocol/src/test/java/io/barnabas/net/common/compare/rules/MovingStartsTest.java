package io.barnabas.net.common.compare.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class MovingStartsTest {

    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 100).mapToObj(i -> new TopicPartition("logs", i)).toList();

    /** The start offset of all partitions. */
    private long start;

    private Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> start));
    }

    @Test
    void allPartitionsAreReadWhileRetentionGoesOn() {
        Map<TopicPartition, Long> read = new HashMap<>();
        AtomicInteger calls = new AtomicInteger();

        MovingStarts.read(PARTITIONS, _ -> Long.MAX_VALUE, this::starts, from -> {
            assertThat(from.values()).containsOnly(start);
            start += 10;
            if (calls.incrementAndGet() % 2 == 1) {
                return from.keySet();
            }
            read.putAll(from);
            return List.of();
        });

        assertThat(read).containsOnlyKeys(PARTITIONS);
    }

    @Test
    void smallPartitionsAreReadInLargerGroups() {
        assertThat(groupsOf(Long.MAX_VALUE)).containsExactly(16, 16, 16, 16, 16, 16, 4);
        assertThat(groupsOf(10_000)).containsExactly(80, 20);
        assertThat(groupsOf(0)).containsExactly(100);
    }

    private List<Integer> groupsOf(long offsets) {
        List<Integer> sizes = new ArrayList<>();
        MovingStarts.read(PARTITIONS, _ -> offsets, this::starts, from -> {
            sizes.add(from.size());
            return List.of();
        });
        return sizes;
    }

    @Test
    void aFailureWithAnotherCauseIsNotRepeated() {
        assertThat(attemptsWhenTheStartMovesBy(0)).isOne();
    }

    @Test
    void aPartitionThatIsAlwaysDeletedFirstIsGivenUp() {
        assertThat(attemptsWhenTheStartMovesBy(1)).isEqualTo(3);
    }

    private int attemptsWhenTheStartMovesBy(long offsets) {
        AtomicInteger attempts = new AtomicInteger();
        MovingStarts.read(PARTITIONS.subList(0, 1), _ -> Long.MAX_VALUE, this::starts, from -> {
            attempts.incrementAndGet();
            start += offsets;
            return from.keySet();
        });
        return attempts.get();
    }
}
