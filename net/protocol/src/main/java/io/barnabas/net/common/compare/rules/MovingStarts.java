package io.barnabas.net.common.compare.rules;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * Orders the reading of partitions for a comparison while retention deletes their first records. The comparison of a large
 * cluster takes hours, so start offsets are looked up just before each group of partitions is read. A partition is read again if
 * the reading failed and its start offset has moved.
 */
public final class MovingStarts {

    /** The keys that the partitions which are read together may hold in memory, if they are compacted. */
    private static final long KEYS_AT_ONCE = 16L * RecordTally.MAX_KEYS;

    /** Each group costs several round trips and the metadata of its topics, so small partitions form large groups. */
    private static final int PARTITIONS_AT_ONCE = 500;

    private static final int ATTEMPTS = 3;

    private MovingStarts() {}

    /**
     * Reads all partitions.
     *
     * @param offsets returns the number of offsets that are compared of a partition
     * @param starts returns the first offset that the source and the copy both have now, for some partitions
     * @param reader reads partitions from the given offsets on, and returns those that it could not read
     */
    public static void read(
            List<TopicPartition> partitions,
            ToLongFunction<TopicPartition> offsets,
            Function<Collection<TopicPartition>, Map<TopicPartition, Long>> starts,
            Function<Map<TopicPartition, Long>, Collection<TopicPartition>> reader) {
        for (List<TopicPartition> page : pages(partitions, offsets)) {
            Map<TopicPartition, Long> left = starts.apply(page);
            for (int attempt = 0; attempt < ATTEMPTS && !left.isEmpty(); attempt++) {
                Collection<TopicPartition> failed = reader.apply(left);
                left = failed.isEmpty() ? Map.of() : moved(left, starts.apply(failed));
            }
        }
    }

    private static List<List<TopicPartition>> pages(
            List<TopicPartition> partitions, ToLongFunction<TopicPartition> offsets) {
        List<List<TopicPartition>> pages = new ArrayList<>();
        long room = 0;
        for (TopicPartition partition : partitions) {
            long keys =
                    Math.clamp(offsets.applyAsLong(partition), KEYS_AT_ONCE / PARTITIONS_AT_ONCE, RecordTally.MAX_KEYS);
            if (keys > room) {
                pages.add(new ArrayList<>());
                room = KEYS_AT_ONCE;
            }
            pages.getLast().add(partition);
            room -= keys;
        }
        return pages;
    }

    private static Map<TopicPartition, Long> moved(Map<TopicPartition, Long> before, Map<TopicPartition, Long> now) {
        Map<TopicPartition, Long> moved = new HashMap<>(now);
        moved.entrySet().removeIf(start -> start.getValue() <= requireNonNull(before.get(start.getKey())));
        return moved;
    }
}
