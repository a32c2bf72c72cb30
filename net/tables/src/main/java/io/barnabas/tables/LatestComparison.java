package io.barnabas.tables;

import com.google.common.hash.Hashing;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.LogRecord;
import io.barnabas.tables.rules.RowDigest;
import io.barnabas.tables.rules.RowKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** Compares a table of mode latest with the last record of each key. Many keys take several passes, each for a part of them. */
final class LatestComparison {
    private static final int MAX_KEYS = 800_000;

    private final Verification verification;
    private final RecordRows rows;
    private final RowDigest digest;
    private final Map<UUID, Last> keys = new HashMap<>();

    /** The keys that have records which the table has not read. Compaction may have removed their earlier ones. */
    private final Set<UUID> changed = new HashSet<>();

    private long compared;
    private long others;

    /** @param digest null for a tombstone */
    private record Last(
            int partition,
            long offset,
            long timestampMs,
            @Nullable Long digest) {}

    /** The keys whose hash has a remainder. */
    private record Part(long divisor, long remainder) {
        boolean has(UUID key) {
            return Long.remainderUnsigned(key.getLeastSignificantBits(), divisor) == remainder;
        }
    }

    LatestComparison(Verification verification) {
        this.verification = verification;
        this.rows = new RecordRows(verification.context, verification.state);
        this.digest = new RowDigest(verification.state.columns());
    }

    Verification.Counts run() throws IOException {
        long count = 1 + verification.state.totals().rows() / (MAX_KEYS * 3 / 4);
        Deque<Part> parts = new ArrayDeque<>();
        LongStream.range(0, count).forEach(remainder -> parts.add(new Part(count, remainder)));
        for (Part part = parts.poll(); part != null; part = parts.poll()) {
            if (readLog(part)) {
                readTable(part);
            } else {
                parts.add(new Part(2 * part.divisor(), part.remainder()));
                parts.add(new Part(2 * part.divisor(), part.remainder() + part.divisor()));
            }
        }
        return new Verification.Counts(compared, others);
    }

    private static UUID hash(byte[] identity) {
        ByteBuffer bytes =
                ByteBuffer.wrap(Hashing.murmur3_128().hashBytes(identity).asBytes());
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    private Optional<UUID> keyOf(LogRecord record, Part part) throws IOException {
        return record.key() instanceof ByteBuffer key && keys.size() + changed.size() <= MAX_KEYS
                ? Optional.of(hash(rows.keys().of(record, key, false).identity()))
                        .filter(part::has)
                : Optional.empty();
    }

    /** Returns false if the part has too many keys. */
    private boolean readLog(Part part) throws IOException {
        keys.clear();
        changed.clear();
        for (int partition : verification.offsets.keySet()) {
            verification.readLog(partition, record -> {
                if (keyOf(record, part).orElse(null) instanceof UUID key
                        && rows.of(partition, record) instanceof StructLike row) {
                    Last last = new Last(
                            partition,
                            record.offset(),
                            KafkaColumn.timestampMs(row),
                            KafkaColumn.key(row) == null ? null : digest.of(row));
                    // Partitions are read in their order, which decides between equal timestamps.
                    keys.merge(
                            key,
                            last,
                            (old, _) -> old.partition() == partition || old.timestampMs() <= last.timestampMs()
                                    ? last
                                    : old);
                }
            });
            StoredPartition stored = verification.context.partition(partition);
            Cursor unread = Cursor.at(
                    Objects.requireNonNull(verification.state.positions().get(partition))
                            .nextOffset());
            UploadedLog.readAll(
                    stored,
                    unread,
                    new UploadedLog(stored).manifest().endOffset(),
                    record -> keyOf(record, part).ifPresent(changed::add));
        }
        return keys.size() + changed.size() <= MAX_KEYS;
    }

    private void readTable(Part part) throws IOException {
        Set<UUID> seen = new HashSet<>();
        verification.readTable(row -> {
            UUID key = hash(RowKey.identityOf(KafkaColumn.sortKey(row)));
            if (part.has(key)) {
                if (!seen.add(key)) {
                    verification.differences.add("a key has several rows");
                }
                compare(row, keys.remove(key), changed.contains(key));
            }
        });
        keys.forEach((key, last) -> {
            if (last.digest() != null && !changed.contains(key)) {
                note(last.partition(), last.offset(), "is the last record of its key, and has no row");
            }
        });
    }

    private void compare(StructLike row, @Nullable Last last, boolean hasChanged) {
        int partition = KafkaColumn.partition(row);
        long offset = KafkaColumn.offset(row);
        boolean isItsRecord = last != null && last.partition() == partition && last.offset() == offset;
        // The record of a key that has moved may have expired, while an older one has not.
        boolean mayBeNewer =
                last == null || (last.partition() != partition && last.timestampMs() <= KafkaColumn.timestampMs(row));
        if (!isItsRecord && (hasChanged || (mayBeNewer && !verification.isCompared(row)))) {
            others++;
            return;
        }
        compared++;
        if (last == null || !isItsRecord) {
            note(partition, offset, "has a row, and is not the last record of its key");
        } else if (!Objects.equals(last.digest(), digest.of(row))) {
            verification.noteOtherValues(partition);
        }
    }

    private void note(int partition, long offset, String difference) {
        if (verification.differences.size() < Verification.MAX_DIFFERENCES) {
            verification.differences.add("offset " + offset + " of partition " + partition + " " + difference);
        }
    }
}
