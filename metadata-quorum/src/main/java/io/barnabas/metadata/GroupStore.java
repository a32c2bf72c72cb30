package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.StoredForms.OffsetValue;
import io.barnabas.metadata.StoredForms.ProgressValue;
import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.codec.RecordCodec;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Stores the records of groups and transactions of all shards in RocksDB. The store is no more durable than Raft needs:
 * {@link #restore} begins with the last {@link #checkpoint}, and the Raft log brings the records written since then
 * again.
 */
final class GroupStore implements GroupRecords, AutoCloseable {

    static final RecordCodec<GroupRecord> RECORDS = new RecordCodec<>(GroupRecord.class, StoredForms.ALL);
    private static final RecordCodec<OffsetValue> OFFSETS = new RecordCodec<>(OffsetValue.class, List.of());
    private static final RecordCodec<ProgressValue> PROGRESS = new RecordCodec<>(ProgressValue.class, List.of());

    /** {@link #restore} and {@link #close} take the write lock, since RocksDB must not be used once it is closed. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    private final StoredGroupLog log;
    private @Nullable GroupDatabase database;
    private volatile Consumer<String> onDamage = _ -> {};

    /** For the thread that applies commands. */
    private KeptPositions kept = new KeptPositions(this, KeptTopics.NONE);

    GroupStore() {
        this(System::currentTimeMillis);
    }

    /** @param clock gives tombstones their time, in milliseconds since 1970 */
    GroupStore(LongSupplier clock) {
        log = new StoredGroupLog(lock, this::open, clock);
    }

    /** Sets the listener for reads that meet a damaged block. */
    void reportDamageTo(Consumer<String> listener) {
        onDamage = listener;
    }

    /**
     * Replaces the store's content by that of a checkpoint, whose files are left as they are.
     *
     * @param directory the directory of the live files; emptied first
     * @param checkpoint a checkpoint's directory, on the same file system, or none for an empty store
     */
    void restore(Path directory, Optional<Path> checkpoint) throws IOException {
        lock.writeLock().lock();
        try {
            close();
            database = GroupDatabase.create(directory, checkpoint);
            log.restored();
        } catch (RocksDBException e) {
            throw new IOException("the groups in " + directory + " cannot be opened: " + e.getMessage(), e);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Writes what an accepted command changes in the store. The records of shards that the rules have refused are left out. */
    void apply(MetadataCommand command, Outcome.Changed outcome) throws IOException {
        MetadataImage image = outcome.image();
        boolean hasOtherTopics = !kept.isFor(image.keptTopics());
        if (hasOtherTopics) {
            kept = new KeptPositions(this, image.keptTopics());
        }
        // After a restore, the topics that were kept before this command are not known.
        if (hasOtherTopics || command instanceof KeptTopicCommand || command instanceof MetadataCommand.BeginHistory) {
            write((batch, writer) -> kept.settle(image, open(), batch, record -> write(batch, writer, record)));
        }
        if (command instanceof MetadataCommand.AppendGroupRecords append
                && outcome.reply() instanceof CommandReply.GroupRecordsAppended reply) {
            apply(append.shards().stream()
                    .filter(records -> !reply.refusedShards().contains(records.shard()))
                    .toList());
        } else if (command instanceof MetadataCommand.AppendAudit(List<AuditEntry> entries)) {
            audit(entries, AuditRows.MAX_CHANGE_BYTES);
        } else if (command instanceof MetadataCommand.PrepareOffsetsTopic) {
            number(OffsetsTopic.of(outcome.image()).orElseThrow().partitions());
        }
    }

    void audit(List<AuditEntry> entries, long maxChangeBytes) throws IOException {
        write((batch, _) -> new AuditRows(open(), maxChangeBytes).add(entries, batch));
    }

    @Override
    public AuditRows.Dropped scanAudit(long sinceMs, Optional<String> user, Consumer<AuditEntry> reader) {
        lock.readLock().lock();
        try {
            return new AuditRows(open(), AuditRows.MAX_CHANGE_BYTES).scan(sinceMs, user, reader);
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Writes records that the quorum has accepted. */
    void apply(Collection<ShardRecords> shards) throws IOException {
        if (hasOnlyPositions(shards)) {
            write((_, writer) -> buffer(shards, writer));
            return;
        }
        write((batch, writer) -> {
            for (ShardRecords shard : shards) {
                for (GroupRecord record : shard.records()) {
                    write(batch, writer, record);
                }
                for (TransactionRecord record : shard.transactions()) {
                    new TransactionStore(open()).write(batch, writer, record, kept);
                }
            }
        });
    }

    private boolean hasOnlyPositions(Collection<ShardRecords> shards) {
        for (ShardRecords shard : shards) {
            for (GroupRecord record : shard.records()) {
                if (!record.replacesPosition() || kept.isAffectedBy(record)) {
                    return false;
                }
            }
            if (!shard.transactions().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private void buffer(Collection<ShardRecords> shards, GroupLogWriter writer) throws RocksDBException {
        List<BufferedRows.Row> offsets = new ArrayList<>();
        List<BufferedRows.Row> progress = new ArrayList<>();
        for (ShardRecords shard : shards) {
            for (GroupRecord record : shard.records()) {
                byte[] key = GroupKeys.of(record);
                switch (record) {
                    case GroupRecord.CommittedOffset offset ->
                        offsets.add(new BufferedRows.Row(key, writer.logged(key, offset, encoded(offset))));
                    case GroupRecord.ShareProgress share -> progress.add(new BufferedRows.Row(key, encoded(share)));
                    default -> throw new IllegalArgumentException("only positions can be buffered, not " + record);
                }
            }
        }
        open().buffer(offsets, progress);
    }

    /** Removes the offsets that open transactions would commit for a group. */
    void removePending(String group) throws IOException {
        byte[] key = GroupKeys.group(group);
        write((batch, writer) -> batch.deleteRange(open().pendingOffsets(), key, GroupKeys.after(key)));
    }

    /** See {@link GroupLogWriter#number}. */
    void number(int partitions) throws IOException {
        write((batch, writer) -> writer.number(batch, partitions));
    }

    /** See {@link GroupLogWriter#skipLostEntries}. */
    void skipLostEntries() throws IOException {
        write((batch, writer) -> writer.skipLostEntries());
    }

    private void write(StoredGroupLog.Change change) throws IOException {
        lock.readLock().lock();
        try {
            log.write(change);
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw new IOException("group records cannot be written: " + e.getMessage(), e);
        } finally {
            lock.readLock().unlock();
        }
    }

    private void write(WriteBatch batch, GroupLogWriter writer, GroupRecord record)
            throws RocksDBException, InvalidProtocolBufferException {
        GroupDatabase db = open();
        kept.before(record, db, batch);
        byte[] key = GroupKeys.of(record);
        switch (record) {
            case GroupRecord.CommittedOffset offset -> writer.put(batch, key, offset, encoded(offset));
            case GroupRecord.OffsetRemoved removed -> writer.delete(batch, true, key);
            case GroupRecord.RegexRemoved removed -> writer.delete(batch, false, key);
            case GroupRecord.ConsumerMemberRemoved(String group, String member) -> {
                writer.delete(batch, false, key);
                writer.delete(batch, false, GroupKeys.targetAssignment(group, member));
                writer.delete(batch, false, GroupKeys.currentAssignment(group, member));
            }
            case GroupRecord.MembershipRemoved removed -> writer.deleteAll(batch, false, key);
            case GroupRecord.GroupRemoved removed -> {
                writer.deleteAll(batch, true, key);
                writer.deleteAll(batch, false, key);
                batch.deleteRange(db.pendingOffsets(), key, GroupKeys.after(key));
                batch.deleteRange(db.progress(), key, GroupKeys.after(key));
            }
            case GroupRecord.ClassicGroupState value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ConsumerGroupState value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ConsumerMemberState value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.TargetAssignment value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.CurrentAssignment value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ResolvedRegex value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.StreamsMemberRemoved removed -> writer.delete(batch, false, key);
            case GroupRecord.OfStreamsGroup value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ShareGroupState value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ShareMemberState value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ShareMemberRemoved removed -> writer.delete(batch, false, key);
            case GroupRecord.ShareHolder value -> writer.put(batch, key, value, RECORDS.encode(value));
            case GroupRecord.ShareHolderRemoved(String group, String topic, int partition) -> {
                writer.delete(batch, false, key);
                batch.delete(db.progress(), GroupKeys.offset(group, topic, partition));
            }
            case GroupRecord.ShareProgress progress -> batch.put(db.progress(), key, encoded(progress));
            case GroupRecord.ShareChanges changes ->
                batch.merge(db.progress(), key, PROGRESS.encode(ProgressValue.of(changes)));
        }
    }

    /** Returns the value that is stored for an offset, committed or pending. */
    static byte[] encoded(GroupRecord.CommittedOffset offset) {
        return OFFSETS.encode(OffsetValue.of(offset));
    }

    private static byte[] encoded(GroupRecord.ShareProgress progress) {
        return PROGRESS.encode(ProgressValue.of(progress));
    }

    static GroupRecord.Membership membership(byte[] stored) throws InvalidProtocolBufferException {
        return (GroupRecord.Membership) RECORDS.decode(StoredEntry.withoutHeader(stored));
    }

    /**
     * Makes a durable checkpoint of the store. It links the store's tables, so that its cost does not depend on their
     * size.
     *
     * @param target a directory that does not exist yet, on the same file system
     */
    void checkpoint(Path target) throws IOException {
        write((batch, writer) -> writer.prepareCheckpoint(batch));
        lock.readLock().lock();
        try {
            open().checkpoint(target);
        } catch (RocksDBException e) {
            throw new IOException("cannot create a checkpoint of the groups: " + e.getMessage(), e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public void scan(int shard, Consumer<GroupRecord.Membership> reader) {
        byte[] prefix = GroupKeys.shard(shard);
        lock.readLock().lock();
        try (GroupDatabase.Range range = open().range(open().membership(), GroupKeys.after(prefix))) {
            RocksIterator entries = range.entries();
            for (entries.seek(prefix); entries.isValid(); entries.next()) {
                reader.accept(membership(entries.value()));
            }
            entries.status();
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public boolean isEmpty(int shard) {
        byte[] prefix = GroupKeys.shard(shard);
        lock.readLock().lock();
        try {
            for (ColumnFamilyHandle family : List.of(open().membership(), open().transactions())) {
                try (GroupDatabase.Range range = open().range(family, GroupKeys.after(prefix))) {
                    range.entries().seek(prefix);
                    if (range.entries().isValid()) {
                        return false;
                    }
                    range.entries().status();
                }
            }
            return true;
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public Set<String> groupsWithPositions(int shard) {
        byte[] prefix = GroupKeys.shard(shard);
        Set<String> groups = new TreeSet<>();
        lock.readLock().lock();
        try {
            for (ColumnFamilyHandle family : List.of(open().offsets(), open().progress())) {
                try (GroupDatabase.Range range = open().range(family, GroupKeys.after(prefix))) {
                    RocksIterator entries = range.entries();
                    entries.seek(prefix);
                    while (entries.isValid()) {
                        String group = GroupKeys.groupOf(entries.key());
                        groups.add(group);
                        entries.seek(GroupKeys.afterGroupOf(entries.key()));
                    }
                    entries.status();
                }
            }
            return groups;
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public long count(int shard, String prefix, boolean ofTransactions) {
        byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
        lock.readLock().lock();
        try (GroupDatabase.Range range = open().range(
                        ofTransactions ? open().transactions() : open().membership(),
                        GroupKeys.after(GroupKeys.shard(shard)))) {
            RocksIterator entries = range.entries();
            long count = 0;
            // The ids are sorted by their length first, so those with the prefix form one range for each length.
            entries.seek(GroupKeys.ids(shard, start.length, start));
            while (entries.isValid()) {
                byte[] key = entries.key();
                int length = GroupKeys.lengthOfGroup(key);
                byte[] first = GroupKeys.ids(shard, length, start);
                int order = Arrays.compareUnsigned(key, 0, first.length, first, 0, first.length);
                count += order == 0 ? 1 : 0;
                entries.seek(
                        order == 0
                                ? GroupKeys.afterGroupOf(key)
                                : order < 0 ? first : GroupKeys.ids(shard, length + 1, start));
            }
            entries.status();
            return count;
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Decodes the value that is stored for a group, a topic and a partition. */
    private interface ValueReader<T> {
        T read(String group, String topic, int partition, byte[] value) throws InvalidProtocolBufferException;
    }

    static GroupRecord.CommittedOffset committed(String group, String topic, int partition, byte[] value)
            throws InvalidProtocolBufferException {
        return OFFSETS.decode(StoredEntry.withoutHeader(value)).at(group, topic, partition);
    }

    private static GroupRecord.ShareProgress shared(String group, String topic, int partition, byte[] value)
            throws InvalidProtocolBufferException {
        return PROGRESS.decode(value).at(group, topic, partition);
    }

    @Override
    public List<GroupRecord.CommittedOffset> offsets(String group) {
        return all(GroupDatabase::offsets, group, GroupStore::committed);
    }

    @Override
    public Optional<GroupRecord.CommittedOffset> offset(String group, String topic, int partition) {
        return one(GroupDatabase::offsets, group, topic, partition, GroupStore::committed);
    }

    @Override
    public List<GroupRecord.ShareProgress> progress(String group) {
        return all(GroupDatabase::progress, group, GroupStore::shared);
    }

    @Override
    public Optional<GroupRecord.ShareProgress> progress(String group, String topic, int partition) {
        return one(GroupDatabase::progress, group, topic, partition, GroupStore::shared);
    }

    private <T> List<T> all(Function<GroupDatabase, ColumnFamilyHandle> family, String group, ValueReader<T> reader) {
        byte[] prefix = GroupKeys.group(group);
        List<T> values = new ArrayList<>();
        lock.readLock().lock();
        try (GroupDatabase.Range range = open().range(family.apply(open()), GroupKeys.after(prefix))) {
            RocksIterator entries = range.entries();
            for (entries.seek(prefix); entries.isValid(); entries.next()) {
                GroupKeys.Place place = GroupKeys.place(entries.key(), prefix.length);
                values.add(reader.read(group, place.topic(), place.partition(), entries.value()));
            }
            entries.status();
            return values;
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    private <T> Optional<T> one(
            Function<GroupDatabase, ColumnFamilyHandle> family,
            String group,
            String topic,
            int partition,
            ValueReader<T> reader) {
        lock.readLock().lock();
        try {
            byte[] value = open().get(family.apply(open()), GroupKeys.offset(group, topic, partition));
            return value == null ? Optional.empty() : Optional.of(reader.read(group, topic, partition, value));
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public Set<TopicPartition> pending(String group) {
        lock.readLock().lock();
        try {
            return new TransactionStore(open()).pending(group);
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public void scanTransactions(int shard, Consumer<TransactionRecord> reader) {
        lock.readLock().lock();
        try {
            new TransactionStore(open()).scan(shard, reader);
        } catch (RocksDBException | InvalidProtocolBufferException e) {
            throw failed(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public GroupLog log() {
        return log;
    }

    private GroupDatabase open() {
        if (database == null) {
            throw new UncheckedIOException(new IOException("the group store is closed"));
        }
        return database;
    }

    private UncheckedIOException failed(Exception read) {
        if (GroupFiles.isDamage(read)) {
            onDamage.accept(String.valueOf(read.getMessage()));
        }
        return unreadable(read);
    }

    static UncheckedIOException unreadable(Exception cause) {
        return new UncheckedIOException(new IOException("group records cannot be read: " + cause.getMessage(), cause));
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (database != null) {
                database.close();
                database = null;
            }
        } finally {
            lock.writeLock().unlock();
        }
    }
}
