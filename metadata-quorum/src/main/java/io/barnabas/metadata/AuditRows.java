package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.codec.Tag;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The audit trail in the {@link GroupStore}. Its rows lie beside those of the {@link GroupLogWriter}:
 *
 * <pre>
 *   4                                              the sizes of the lanes
 *   5, lane (1), time (8), process (8), number (8)  an entry
 * </pre>
 *
 * <p>Users are spread over lanes by their names. When the trail is full, the largest lane loses its oldest entries, so a busy user
 * pushes out its own changes. Rejections and gaps have small lanes of their own.
 */
public final class AuditRows {

    static final long MAX_CHANGE_BYTES = 32 << 20;

    private static final int USER_LANES = 250;
    private static final int REJECTIONS = USER_LANES;
    private static final int GAPS = USER_LANES + 1;
    private static final int SIDE_LANE_SHARE = 16;
    private static final byte[] STATE = {4};
    private static final byte ENTRIES = 5;

    private static final RecordCodec<AuditEntry> CODEC = new RecordCodec<>(AuditEntry.class, List.of());
    private static final RecordCodec<Lanes> STATES = new RecordCodec<>(Lanes.class, List.of());

    /** @param droppedMs the time of the newest entry that was removed; 0 if none was */
    record Lane(@Tag(1) long bytes, @Tag(2) long droppedMs) {}

    record Lanes(@Tag(1) Map<Integer, Lane> byNumber) {}

    /**
     * The times up to which entries have been removed to make room; 0 where none were.
     *
     * @param changesMs of the user that was asked for, or of any user
     */
    public record Dropped(long changesMs, long rejectionsMs) {}

    private final GroupDatabase db;
    private final long maxChangeBytes;
    private final Map<Integer, Lane> lanes = new TreeMap<>();

    AuditRows(GroupDatabase db, long maxChangeBytes) throws RocksDBException, InvalidProtocolBufferException {
        this.db = db;
        this.maxChangeBytes = maxChangeBytes;
        byte[] stored = db.get(db.log(), STATE);
        if (stored != null) {
            lanes.putAll(STATES.decode(stored).byNumber());
        }
    }

    private Lane lane(int number) {
        return lanes.getOrDefault(number, new Lane(0, 0));
    }

    private static int laneOf(String user) {
        return Math.floorMod(user.hashCode(), USER_LANES);
    }

    private static byte[] key(int lane, long timeMs, long process, long number) {
        return ByteBuffer.allocate(2 + 3 * Long.BYTES)
                .put(ENTRIES)
                .put((byte) lane)
                .putLong(timeMs)
                .putLong(process)
                .putLong(number)
                .array();
    }

    void add(List<AuditEntry> entries, WriteBatch batch) throws RocksDBException {
        for (AuditEntry entry : entries) {
            int number = switch (entry.kind()) {
                case CHANGE -> laneOf(entry.user());
                case REJECTION -> REJECTIONS;
                case GAP -> GAPS;
            };
            Lane lane = lane(number);
            if (entry.timeMs() >= lane.droppedMs()) {
                byte[] key = key(number, entry.timeMs(), entry.process(), entry.number());
                byte[] value = CODEC.encode(entry);
                byte[] old = db.get(db.log(), key);
                batch.put(db.log(), key, value);
                lanes.put(
                        number,
                        new Lane(lane.bytes() + value.length - (old == null ? 0 : old.length), lane.droppedMs()));
            }
        }
        db.write(batch);
        batch.clear();
        for (int side : List.of(REJECTIONS, GAPS)) {
            drop(side, lane(side).bytes() - maxChangeBytes / SIDE_LANE_SHARE, batch);
        }
        long excess = IntStream.range(0, USER_LANES)
                        .mapToLong(number -> lane(number).bytes())
                        .sum()
                - maxChangeBytes;
        if (excess > 0) {
            drop(
                    IntStream.range(0, USER_LANES)
                            .boxed()
                            .max(Comparator.comparingLong(number -> lane(number).bytes()))
                            .orElseThrow(),
                    excess,
                    batch);
        }
        batch.put(db.log(), STATE, STATES.encode(new Lanes(lanes)));
    }

    /** Removes the oldest entries of a lane. It begins after the removed ones, whose tombstones would take long to pass. */
    private void drop(int number, long bytes, WriteBatch batch) throws RocksDBException {
        if (bytes <= 0) {
            return;
        }
        try (GroupDatabase.Range range = db.range(db.log(), key(number + 1, 0, 0, 0))) {
            RocksIterator rows = range.entries();
            long wanted = lane(number).bytes() - bytes;
            for (rows.seek(key(number, lane(number).droppedMs(), 0, 0));
                    rows.isValid() && lane(number).bytes() > wanted;
                    rows.next()) {
                batch.delete(db.log(), rows.key());
                lanes.put(
                        number,
                        new Lane(
                                lane(number).bytes() - rows.value().length,
                                ByteBuffer.wrap(rows.key()).getLong(2)));
            }
            rows.status();
        }
    }

    /** Passes on the entries from a time on, in no order: those of one user and all gaps, or all. */
    Dropped scan(long sinceMs, Optional<String> user, Consumer<AuditEntry> reader)
            throws RocksDBException, InvalidProtocolBufferException {
        long changesMs = 0;
        for (int number : lanes.keySet()) {
            if (number < USER_LANES
                    && user.filter(name -> laneOf(name) != number).isPresent()) {
                continue;
            }
            changesMs =
                    Math.max(changesMs, number == REJECTIONS ? 0 : lane(number).droppedMs());
            try (GroupDatabase.Range range = db.range(db.log(), key(number + 1, 0, 0, 0))) {
                RocksIterator rows = range.entries();
                for (rows.seek(key(number, Math.max(sinceMs, lane(number).droppedMs()), 0, 0));
                        rows.isValid();
                        rows.next()) {
                    AuditEntry entry = CODEC.decode(rows.value());
                    if (entry.kind() == AuditEntry.Kind.GAP
                            || user.map(entry.user()::equals).orElse(true)) {
                        reader.accept(entry);
                    }
                }
                rows.status();
            }
        }
        return new Dropped(changesMs, lane(REJECTIONS).droppedMs());
    }
}
