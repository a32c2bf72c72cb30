package io.barnabas.metadata;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.GroupLog.End;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Writes the offsets and the membership of a {@link GroupDatabase}, and gives those rows that belong to the {@link GroupLog} their
 * offsets in it. Until the topic is created, rows are written as earlier releases wrote them. The log's own rows are:
 *
 * <pre>
 *   0                                 the state as of the last checkpoint
 *   1, partition (4)                  the partition's last tombstone, which never expires: readers need an entry before the end
 *   2, partition (4), time, offset    a tombstone
 * </pre>
 */
final class GroupLogWriter {

    /** Kafka's default of {@code delete.retention.ms}. */
    static final Duration TOMBSTONE_RETENTION = Duration.ofDays(1);

    /** The most rows that one command numbers, so that the state machine is held up for milliseconds only. */
    static final int NUMBERED_AT_ONCE = 4_000;

    /** Above the entries that a partition can have had on lost voters but not on a survivor. */
    static final long SKIPPED_OFFSETS = 10_000_000_000L;

    private static final int NUMBERED_BYTES_AT_ONCE = 4 << 20;
    private static final byte[] STATE = {0};
    private static final byte LAST_TOMBSTONE = 1;
    private static final byte TOMBSTONE = 2;
    private static final RecordCodec<State> STATES = new RecordCodec<>(State.class, List.of());

    /** The rows that {@link #number} visits next. */
    enum Numbering {
        @Tag(1)
        MEMBERSHIP,
        @Tag(2)
        OFFSETS,
        @Tag(3)
        DONE
    }

    record StoredEnd(
            @Tag(1) long offset,
            @Tag(value = 2, form = Tag.Form.ZIGZAG) long maxTimeMs,
            @Tag(value = 3, form = Tag.Form.ZIGZAG) long maxTimeOffset) {}

    record State(
            @Tag(1) List<StoredEnd> ends,
            @Tag(2) long lowestOffset,
            @Tag(3) Numbering numbering,
            @Tag(4) ByteString nextKey) {}

    private final GroupDatabase db;
    private final LongSupplier clock;
    private final Consumer<StoredEntry> written;

    /** By partition; empty until the topic is created. */
    private final List<End> ends = new ArrayList<>();

    /** No new entry gets an offset below this. */
    private long lowestOffset;

    private Numbering numbering = Numbering.MEMBERSHIP;
    private byte[] nextKey = {};

    /** @param written gets each new entry, before its batch is written */
    GroupLogWriter(GroupDatabase db, LongSupplier clock, Consumer<StoredEntry> written)
            throws RocksDBException, InvalidProtocolBufferException {
        this.db = db;
        this.clock = clock;
        this.written = written;
        byte[] stored = db.get(db.log(), STATE);
        if (stored != null) {
            State state = STATES.decode(stored);
            lowestOffset = state.lowestOffset();
            numbering = state.numbering();
            nextKey = state.nextKey().toByteArray();
            state.ends().forEach(end -> ends.add(end(end.offset(), end.maxTimeMs(), end.maxTimeOffset())));
        }
    }

    private End end(long offset, long maxTimeMs, long maxTimeOffset) {
        return new End(offset, Math.max(offset, lowestOffset), maxTimeMs, maxTimeOffset);
    }

    List<End> ends() {
        return List.copyOf(ends);
    }

    boolean isComplete() {
        return numbering == Numbering.DONE;
    }

    /** Adds the row of a committed offset or of a membership record to a batch. */
    void put(WriteBatch batch, byte[] key, GroupRecord record, byte[] encoded) throws RocksDBException {
        batch.put(family(record instanceof GroupRecord.CommittedOffset), key, logged(key, record, encoded));
    }

    /** Gives a row its offset in the log if it belongs there, and returns the value that the caller has to store. */
    byte[] logged(byte[] key, GroupRecord record, byte[] encoded) {
        boolean isOffset = record instanceof GroupRecord.CommittedOffset;
        if (!isLogged(isOffset, key)) {
            return encoded;
        }
        long timeMs = switch (record) {
            case GroupRecord.CommittedOffset offset -> offset.committedMs();
            case GroupRecord.ClassicGroupState group -> group.sinceMs();
            default -> clock.getAsLong();
        };
        int partition = OffsetsTopic.partitionOf(record.group(), ends.size());
        byte[] stored = StoredEntry.withHeader(nextOffset(partition, timeMs), timeMs, encoded);
        written.accept(StoredEntry.ofValue(partition, isOffset, key, stored));
        return stored;
    }

    /** Adds the removal of a row to a batch. */
    void delete(WriteBatch batch, boolean isOffset, byte[] key) throws RocksDBException {
        batch.delete(family(isOffset), key);
        if (isLogged(isOffset, key)) {
            addTombstone(batch, isOffset, key);
        }
    }

    /** Adds the removal of a group's offsets or membership to a batch. What the batch has is written first, so that it is found. */
    void deleteAll(WriteBatch batch, boolean isOffset, byte[] group) throws RocksDBException {
        if (ends.isEmpty()) {
            batch.deleteRange(family(isOffset), group, GroupKeys.after(group));
            return;
        }
        db.write(batch);
        batch.clear();
        // Row by row: each deleted range would make the iterator for the next group slower.
        try (GroupDatabase.Range range = db.range(family(isOffset), GroupKeys.after(group))) {
            RocksIterator rows = range.entries();
            for (rows.seek(group); rows.isValid(); rows.next()) {
                delete(batch, isOffset, rows.key());
            }
            rows.status();
        }
    }

    private void addTombstone(WriteBatch batch, boolean isOffset, byte[] key) throws RocksDBException {
        int partition = OffsetsTopic.partitionOf(GroupKeys.groupOf(key), ends.size());
        long timeMs = clock.getAsLong();
        long offset = nextOffset(partition, timeMs);
        byte[] row = StoredEntry.tombstone(offset, timeMs, isOffset, key);
        batch.put(db.log(), tombstoneKey(partition, timeMs, offset), row);
        batch.put(db.log(), lastTombstoneKey(partition), row);
        written.accept(StoredEntry.ofTombstone(partition, row));
    }

    private boolean isLogged(boolean isOffset, byte[] key) {
        return !ends.isEmpty() && (isOffset || GroupKeys.loggedKind(key).isPresent());
    }

    private ColumnFamilyHandle family(boolean isOffset) {
        return isOffset ? db.offsets() : db.membership();
    }

    private long nextOffset(int partition, long timeMs) {
        End end = ends.get(partition);
        long offset = Math.max(end.offset(), lowestOffset);
        ends.set(
                partition,
                timeMs > end.maxTimeMs()
                        ? end(offset + 1, timeMs, offset)
                        : end(offset + 1, end.maxTimeMs(), end.maxTimeOffset()));
        return offset;
    }

    /** Begins the log unless it exists, and gives offsets to some more of the rows that were stored before. */
    void number(WriteBatch batch, int partitions) throws RocksDBException {
        if (ends.isEmpty()) {
            ends.addAll(Collections.nCopies(partitions, End.EMPTY));
        }
        if (numbering == Numbering.MEMBERSHIP && numberRows(batch, false)) {
            numbering = Numbering.OFFSETS;
        }
        if (numbering == Numbering.OFFSETS && numberRows(batch, true)) {
            numbering = Numbering.DONE;
        }
    }

    /** Returns whether the last row was reached. */
    private boolean numberRows(WriteBatch batch, boolean isOffset) throws RocksDBException {
        try (GroupDatabase.Range range = db.range(family(isOffset), GroupKeys.shard(GroupShards.COUNT))) {
            RocksIterator rows = range.entries();
            rows.seek(nextKey);
            long bytes = 0;
            for (int i = 0; i < NUMBERED_AT_ONCE && bytes < NUMBERED_BYTES_AT_ONCE && rows.isValid(); i++) {
                byte[] key = rows.key();
                if (isLogged(isOffset, key)) {
                    byte[] encoded = StoredEntry.withoutHeader(rows.value());
                    put(batch, key, StoredEntry.record(isOffset, key, encoded), encoded);
                    bytes += encoded.length;
                }
                rows.next();
            }
            rows.status();
            nextKey = rows.isValid() ? rows.key() : new byte[0];
            return !rows.isValid();
        }
    }

    /**
     * Has all rows numbered again, far above the present ends. After a recovery of the quorum, readers may have seen entries that
     * are lost; they must get the values that hold again, and no offset may get a second meaning.
     */
    void skipLostEntries() {
        if (!ends.isEmpty()) {
            lowestOffset = ends.stream().mapToLong(End::knownOffset).max().orElseThrow() + SKIPPED_OFFSETS;
            numbering = Numbering.MEMBERSHIP;
            nextKey = new byte[0];
        }
    }

    /** Adds the state for a checkpoint to a batch, and the removal of expired tombstones. */
    void prepareCheckpoint(WriteBatch batch) throws RocksDBException {
        if (ends.isEmpty()) {
            return;
        }
        List<StoredEnd> stored = ends.stream()
                .map(end -> new StoredEnd(end.offset(), end.maxTimeMs(), end.maxTimeOffset()))
                .toList();
        long expiredMs = Math.max(0, clock.getAsLong() - TOMBSTONE_RETENTION.toMillis());

        batch.put(
                db.log(),
                STATE,
                STATES.encode(new State(stored, lowestOffset, numbering, ByteString.copyFrom(nextKey))));
        for (int partition = 0; partition < ends.size(); partition++) {
            batch.deleteRange(db.log(), tombstoneKey(partition, 0, 0), tombstoneKey(partition, expiredMs, 0));
        }
    }

    static byte[] lastTombstoneKey(int partition) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(LAST_TOMBSTONE)
                .putInt(partition)
                .array();
    }

    static byte[] tombstoneKey(int partition, long timeMs, long offset) {
        return ByteBuffer.allocate(1 + Integer.BYTES + 2 * Long.BYTES)
                .put(TOMBSTONE)
                .putInt(partition)
                .putLong(timeMs)
                .putLong(offset)
                .array();
    }
}
