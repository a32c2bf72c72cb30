package io.barnabas.net.common.compare.rules;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;

/**
 * Orders the reading of partitions for a comparison while retention deletes their first records. The comparison of a large
 * cluster takes hours, so start offsets are looked up just before each group of partitions is read. A partition is read again if
 * the reading failed and its start offset has moved.
 */
public final class MovingStarts {

    /** The number of partitions that are read together; each compacted one holds its keys in memory meanwhile. */
    private static final int PARTITIONS_AT_ONCE = 16;

    private static final int ATTEMPTS = 3;

    private MovingStarts() {}

    /**
     * Reads all partitions.
     *
     * @param starts returns the first offset that the source and the copy both have now, for some partitions
     * @param reader reads partitions from the given offsets on, and returns those that it could not read
     */
    public static void read(
            List<TopicPartition> partitions,
            Function<Collection<TopicPartition>, Map<TopicPartition, Long>> starts,
            Function<Map<TopicPartition, Long>, Collection<TopicPartition>> reader) {
        for (List<TopicPartition> page : partitions.stream()
                .gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE))
                .toList()) {
            Map<TopicPartition, Long> left = starts.apply(page);
            for (int attempt = 0; attempt < ATTEMPTS && !left.isEmpty(); attempt++) {
                Collection<TopicPartition> failed = reader.apply(left);
                left = failed.isEmpty() ? Map.of() : moved(left, starts.apply(failed));
            }
        }
    }

    private static Map<TopicPartition, Long> moved(Map<TopicPartition, Long> before, Map<TopicPartition, Long> now) {
        Map<TopicPartition, Long> moved = new HashMap<>(now);
        moved.entrySet().removeIf(start -> start.getValue() <= requireNonNull(before.get(start.getKey())));
        return moved;
    }
}
