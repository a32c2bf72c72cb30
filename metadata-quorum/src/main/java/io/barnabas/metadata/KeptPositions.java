package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupRecord.ShareHolder;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The part of the {@link GroupStore} that keeps the groups' positions in {@link KeptTopics}. Positions are stored by the topic's
 * name, and coordinators remove or replace those of a deleted topic. Just before that, each is copied to a row of its own:
 *
 * <pre>
 *   3, topic id (16), kind (1), the record's key     the record
 * </pre>
 *
 * <p>These rows lie beside those of the {@link GroupLogWriter}. So a deletion reads no positions, however many groups there are.
 */
final class KeptPositions {

    private static final byte ROWS = 3;

    /** In the order in which they are written back. */
    private static final List<Class<?>> KINDS =
            List.of(CommittedOffset.class, ShareHolder.class, GroupRecord.ShareProgress.class);

    private static final int FIRST_SHARE_EPOCH = 1;

    private final GroupStore store;
    private final KeptTopics topics;
    private final Set<String> names;

    /** Adds a record to a batch. */
    interface Writer {
        void write(GroupRecord record) throws RocksDBException, InvalidProtocolBufferException;
    }

    KeptPositions(GroupStore store, KeptTopics topics) {
        this.store = store;
        this.topics = topics;
        this.names =
                topics.byId().values().stream().map(kept -> kept.topic().name()).collect(Collectors.toSet());
    }

    @SuppressWarnings("ReferenceEquality") // What a command has not touched is shared.
    boolean isFor(KeptTopics others) {
        return topics.byId() == others.byId();
    }

    /** Whether a record may remove or replace a position that has to be kept. */
    boolean isAffectedBy(GroupRecord record) {
        return !names.isEmpty()
                && switch (record) {
                    case CommittedOffset offset -> names.contains(offset.topic());
                    case GroupRecord.OffsetRemoved removed -> names.contains(removed.topic());
                    case ShareHolder holder -> names.contains(holder.topic());
                    case GroupRecord.ShareHolderRemoved removed -> names.contains(removed.topic());
                    case GroupRecord.GroupRemoved _ -> true;
                    default -> false;
                };
    }

    /** Copies the positions that a record is about to remove or replace. What the batch has is written first, so that it is found. */
    void before(GroupRecord record, GroupDatabase db, WriteBatch batch)
            throws RocksDBException, InvalidProtocolBufferException {
        if (!isAffectedBy(record)) {
            return;
        }
        db.write(batch);
        batch.clear();
        String group = record.group();
        switch (record) {
            case CommittedOffset offset ->
                keepOffset(store.offset(group, offset.topic(), offset.partition()), db, batch);
            case GroupRecord.OffsetRemoved removed ->
                keepOffset(store.offset(group, removed.topic(), removed.partition()), db, batch);
            case GroupRecord.GroupRemoved _ -> {
                for (CommittedOffset offset : store.offsets(group)) {
                    keepOffset(Optional.of(offset), db, batch);
                }
            }
            default -> keepShare(db.get(db.membership(), GroupKeys.of(record)), db, batch);
        }
    }

    private void keepOffset(Optional<CommittedOffset> stored, GroupDatabase db, WriteBatch batch)
            throws RocksDBException {
        if (stored.isPresent()) {
            keep(stored.get().topicId(), stored.get(), db, batch);
        }
    }

    private void keepShare(byte @Nullable [] stored, GroupDatabase db, WriteBatch batch)
            throws RocksDBException, InvalidProtocolBufferException {
        if (stored != null && GroupStore.membership(stored) instanceof ShareHolder holder) {
            Optional<GroupRecord.ShareProgress> progress =
                    store.progress(holder.group(), holder.topic(), holder.partition());
            if (progress.isPresent()) {
                keep(holder.topicId(), holder, db, batch);
                keep(holder.topicId(), progress.get(), db, batch);
            }
        }
    }

    private void keep(UUID topicId, GroupRecord record, GroupDatabase db, WriteBatch batch) throws RocksDBException {
        if (topics.byId().containsKey(topicId)) {
            byte[] prefix = prefix(topicId);
            byte[] key = GroupKeys.of(record);
            batch.put(
                    db.log(),
                    ByteBuffer.allocate(prefix.length + 1 + key.length)
                            .put(prefix)
                            .put((byte) KINDS.indexOf(record.getClass()))
                            .put(key)
                            .array(),
                    GroupStore.RECORDS.encode(record));
        }
    }

    private static byte[] prefix(UUID topicId) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put(ROWS)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .array();
    }

    /** Removes the rows of the topics that are no longer kept, and writes back those of the topics that were undeleted. */
    void settle(MetadataImage image, GroupDatabase db, WriteBatch batch, Writer writer)
            throws RocksDBException, InvalidProtocolBufferException {
        try (GroupDatabase.Range range = db.range(db.log(), new byte[] {ROWS + 1})) {
            RocksIterator rows = range.entries();
            rows.seek(new byte[] {ROWS});
            while (rows.isValid()) {
                ByteBuffer key = ByteBuffer.wrap(rows.key()).position(1);
                UUID topicId = new UUID(key.getLong(), key.getLong());
                if (topics.byId().containsKey(topicId)) {
                    rows.seek(GroupKeys.after(prefix(topicId)));
                    continue;
                }
                if (image.topic(topicId).isPresent()) {
                    writeBack(GroupStore.RECORDS.decode(rows.value()), db, writer);
                }
                batch.delete(db.log(), rows.key());
                rows.next();
            }
            rows.status();
        }
    }

    /** A group that has expired for lack of positions comes back too. One that is of another kind by now gets none. */
    private void writeBack(GroupRecord record, GroupDatabase db, Writer writer)
            throws RocksDBException, InvalidProtocolBufferException {
        String group = record.group();
        boolean isShare = !(record instanceof CommittedOffset);
        GroupRecord state = isShare
                ? new GroupRecord.ShareGroupState(group, FIRST_SHARE_EPOCH, 0, Map.of())
                : new GroupRecord.ClassicGroupState(group, "", Optional.empty(), Optional.empty(), 0, 0, List.of());
        if (!exists(group, db)) {
            writer.write(state);
        } else if (isShare != (db.get(db.membership(), GroupKeys.shareGroup(group)) != null)) {
            return;
        }
        // A commit that was under way at the deletion may have come after the copy.
        if (!(record instanceof CommittedOffset offset)
                || store.offset(group, offset.topic(), offset.partition())
                        .filter(now -> now.topicId().equals(offset.topicId()))
                        .isEmpty()) {
            writer.write(record);
        }
    }

    private static boolean exists(String group, GroupDatabase db) throws RocksDBException {
        byte[] prefix = GroupKeys.group(group);
        try (GroupDatabase.Range range = db.range(db.membership(), GroupKeys.after(prefix))) {
            range.entries().seek(prefix);
            range.entries().status();
            return range.entries().isValid();
        }
    }
}
