package io.barnabas.net.feature.copy.link.reverse.rules;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import org.apache.kafka.common.utils.Utils;

/** Decides whether compaction explains why one log lacks records of another. It keeps the last record of each key. */
final class SupersededKeys {

    /** The number of keys that are held in memory. Logs differ at their ends, so these are the last keys of the range. */
    private static final int MOST = 100_000;

    private SupersededKeys() {}

    /** Whether {@code other} has a later record for every key that {@code log} has from {@code from} to below {@code to}. */
    static boolean all(LogCursor log, long from, long to, LogCursor other) throws IOException {
        SequencedMap<UUID, Long> offsets = new LinkedHashMap<>();
        long next = from;
        for (Optional<LogRecord> record; (record = log.first(next, to)).isPresent(); ) {
            long offset = record.get().offset();
            keyHash(record.get()).ifPresent(key -> offsets.putLast(key, offset));
            if (offsets.size() > MOST) {
                offsets.pollFirstEntry();
            }
            next = offset + 1;
        }
        next = from;
        for (Optional<LogRecord> record;
                !offsets.isEmpty() && (record = other.first(next, Long.MAX_VALUE)).isPresent(); ) {
            long offset = record.get().offset();
            keyHash(record.get())
                    .filter(key -> offsets.getOrDefault(key, offset) < offset)
                    .ifPresent(offsets::remove);
            next = offset + 1;
        }
        return offsets.isEmpty();
    }

    /** A record without a key is older than the topic's compaction, which may remove it. */
    private static Optional<UUID> keyHash(LogRecord record) {
        ByteBuffer key = record.key();
        return key == null ? Optional.empty() : Optional.of(UUID.nameUUIDFromBytes(Utils.toArray(key)));
    }
}
