package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.transaction.TransactionRecord;

/**
 * Gives the entries of the metadata log a time: the latest time of any offset commit so far. It never goes back, although the
 * coordinators' clocks differ. It is 0 before the first commit.
 */
final class CommitClock {

    private long firstMs;
    private long nowMs;

    void advance(MetadataCommand command) {
        if (command instanceof MetadataCommand.AppendGroupRecords append) {
            for (MetadataCommand.ShardRecords shard : append.shards()) {
                shard.records().forEach(record -> {
                    if (record instanceof CommittedOffset offset) {
                        advance(offset);
                    }
                });
                shard.transactions().forEach(record -> {
                    if (record instanceof TransactionRecord.OffsetPending pending) {
                        advance(pending.offset());
                    }
                });
            }
        }
        firstMs = firstMs == 0 ? nowMs : firstMs;
    }

    private void advance(CommittedOffset offset) {
        nowMs = Math.max(nowMs, offset.committedMs());
    }

    /** The time of the first entry with a commit. */
    long firstMs() {
        return firstMs;
    }

    long nowMs() {
        return nowMs;
    }
}
