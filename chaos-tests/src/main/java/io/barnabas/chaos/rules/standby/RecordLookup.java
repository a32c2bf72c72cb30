package io.barnabas.chaos.rules.standby;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Looks up records in {@link Logs}. */
final class RecordLookup {

    private record Position(TopicPartition partition, long offset) {}

    private final Map<Position, RecordId> ids = new HashMap<>();
    private final Map<TopicPartition, Map<String, Logs.Entry>> newest = new HashMap<>();

    RecordLookup(Logs logs) {
        logs.partitions().forEach((partition, entries) -> {
            entries.forEach(entry -> ids.put(new Position(partition, entry.offset()), entry.id()));
            if (logs.isCompacted(partition)) {
                newest.put(partition, logs.newestByKey(partition));
            }
        });
    }

    /** Returns whether the record is at its offset, or the offset is empty and compaction had a later record of its key. */
    boolean keeps(Write write) {
        RecordId found = ids.get(new Position(write.partition(), write.offset()));
        if (found != null) {
            return found.equals(write.id());
        }
        Logs.Entry later = newest.getOrDefault(write.partition(), Map.of()).get(write.key());
        return later != null && later.offset() > write.offset();
    }
}
