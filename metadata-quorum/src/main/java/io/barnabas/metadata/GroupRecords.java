package io.barnabas.metadata;

import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.group.CommittedOffsets;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The committed group records of all shards, as far as this node has applied them. Reads go to this node's disk. They
 * fail with {@link java.io.UncheckedIOException} when the disk cannot be read or the quorum is closed.
 */
public interface GroupRecords extends CommittedOffsets {

    /** Reads the membership records of a shard: everything of its groups but offsets and the progress of share groups. */
    void scan(int shard, Consumer<GroupRecord.Membership> reader);

    /** Returns the groups of a shard that have committed offsets, or progress as a share group. */
    Set<String> groupsWithPositions(int shard);

    /** Reads the transactions of a shard. The state of each transaction comes before its partitions and groups. */
    void scanTransactions(int shard, Consumer<TransactionRecord> reader);

    /** Whether this node has applied no group and no transactional id of a shard. */
    boolean isEmpty(int shard);

    /** Returns the records as the log that clients read as {@code __consumer_offsets}. */
    GroupLog log();

    /** Counts the groups of a shard, or its transactional ids, that begin with a prefix. */
    long count(int shard, String prefix, boolean ofTransactions);

    /** Passes on the entries of the audit trail from a time on, in no order. With a user, only its entries and the gaps. */
    AuditRows.Dropped scanAudit(long sinceMs, Optional<String> user, Consumer<AuditEntry> reader);
}
