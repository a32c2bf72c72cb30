package io.barnabas.metadata;

import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.MetadataCommand.AppendGroupRecords;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The group store, together with the positions that the leader has confirmed to this node, and that this node has not applied
 * yet. So a coordinator can answer a commit at once, and every later read of positions on its node still sees it. The
 * {@link #log} has only what is applied.
 *
 * <p>A read takes the unapplied positions before it reads the store, so a position that is applied meanwhile is in one of the two.
 */
final class ConfirmedRecords implements GroupRecords {

    /** The most heap that the positions take. */
    static final long MAX_BYTES = 8 << 20;

    /** The objects of a position and of its group, beside its {@link RecordSizes size}. */
    private static final long POSITION_BYTES = 250;

    private static final long ENTRY_BYTES = 200;

    private final GroupRecords store;
    private final LongSupplier appliedIndex;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final UnappliedPositions<CommittedOffset> offsets =
            new UnappliedPositions<>(offset -> new TopicPartition(offset.topic(), offset.partition()));
    private final UnappliedPositions<ShareProgress> progress =
            new UnappliedPositions<>(share -> new TopicPartition(share.topic(), share.partition()));
    private long bytes;

    private record Entry(long index, List<GroupRecord> records, long bytes) {}

    /** @param appliedIndex the Raft index up to which the store has all records */
    ConfirmedRecords(GroupRecords store, LongSupplier appliedIndex) {
        this.store = store;
        this.appliedIndex = appliedIndex;
    }

    /**
     * Whether a command may be confirmed before it is applied. The state of a transaction is read from the store only by its
     * next coordinator, but its offsets are read by the coordinator of their group.
     */
    static boolean canKeep(AppendGroupRecords command) {
        return command.shards().stream().allMatch(ConfirmedRecords::canKeep);
    }

    static boolean canKeep(ShardRecords shard) {
        for (GroupRecord record : shard.records()) {
            if (!record.replacesPosition()) {
                return false;
            }
        }
        for (TransactionRecord record : shard.transactions()) {
            if (record.groupOfOffsets().isPresent()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Shows the records of a committed command until they are applied.
     *
     * @param command one that this class {@link #canKeep}, and of which no shard was refused
     * @return false if the caller has to wait until the command is applied, since this node is far behind
     */
    synchronized boolean keep(long index, AppendGroupRecords command) {
        if (dropApplied() >= index) {
            return true;
        }
        List<GroupRecord> records = new ArrayList<>();
        command.shards().forEach(shard -> records.addAll(shard.records()));
        long size = ENTRY_BYTES;
        for (GroupRecord record : records) {
            size += POSITION_BYTES + RecordSizes.of(record);
        }
        if (bytes + size > MAX_BYTES || !entries.isEmpty() && entries.getLast().index() >= index) {
            return false;
        }
        entries.add(new Entry(index, records, size));
        bytes += size;
        for (GroupRecord record : records) {
            switch (record) {
                case CommittedOffset offset -> offsets.put(offset);
                case ShareProgress share -> progress.put(share);
                default -> throw new IllegalArgumentException("only positions can be kept, not " + record);
            }
        }
        return true;
    }

    /** Returns the applied index. */
    private long dropApplied() {
        long applied = appliedIndex.getAsLong();
        while (!entries.isEmpty() && entries.getFirst().index() <= applied) {
            Entry entry = entries.removeFirst();
            bytes -= entry.bytes();
            for (GroupRecord record : entry.records()) {
                if (record instanceof CommittedOffset offset) {
                    offsets.remove(offset);
                } else if (record instanceof ShareProgress share) {
                    progress.remove(share);
                }
            }
        }
        return applied;
    }

    private synchronized <T> T unapplied(Supplier<T> reader) {
        dropApplied();
        return reader.get();
    }

    @Override
    public List<CommittedOffset> offsets(String group) {
        return offsets.merge(unapplied(() -> offsets.of(group)), store.offsets(group));
    }

    @Override
    public Optional<CommittedOffset> offset(String group, String topic, int partition) {
        return unapplied(() -> offsets.of(group, topic, partition)).or(() -> store.offset(group, topic, partition));
    }

    @Override
    public List<ShareProgress> progress(String group) {
        return progress.merge(unapplied(() -> progress.of(group)), store.progress(group));
    }

    @Override
    public Optional<ShareProgress> progress(String group, String topic, int partition) {
        return unapplied(() -> progress.of(group, topic, partition)).or(() -> store.progress(group, topic, partition));
    }

    @Override
    public Set<String> groupsWithPositions(int shard) {
        Set<String> groups = new TreeSet<>(unapplied(() -> Stream.concat(offsets.groups(), progress.groups())
                .filter(group -> GroupShards.of(group) == shard)
                .toList()));
        groups.addAll(store.groupsWithPositions(shard));
        return groups;
    }

    @Override
    public Set<TopicPartition> pending(String group) {
        return store.pending(group);
    }

    @Override
    public void scan(int shard, Consumer<GroupRecord.Membership> reader) {
        store.scan(shard, reader);
    }

    @Override
    public void scanTransactions(int shard, Consumer<TransactionRecord> reader) {
        store.scanTransactions(shard, reader);
    }

    @Override
    public boolean isEmpty(int shard) {
        return store.isEmpty(shard);
    }

    @Override
    public GroupLog log() {
        return store.log();
    }

    @Override
    public long count(int shard, String prefix, boolean ofTransactions) {
        return store.count(shard, prefix, ofTransactions);
    }

    @Override
    public AuditRows.Dropped scanAudit(long sinceMs, Optional<String> user, Consumer<AuditEntry> reader) {
        return store.scanAudit(sinceMs, user, reader);
    }
}
