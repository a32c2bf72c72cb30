package io.barnabas.metadata;

import io.barnabas.metadata.rules.MetadataCommand.AppendGroupRecords;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Marks the entries that only {@link #awaitingNodes some nodes} wait to apply, if any. The leader sends them at once to the majority
 * and to those nodes, and brings the others up to date in bulk. The mark is a bit of the proposal's call id, which earlier releases
 * never set and do not read.
 */
public final class UnawaitedEntries {

    private static final long MARK = 1L << 48;

    private UnawaitedEntries() {}

    /** Returns a call id with the mark. */
    public static long mark(long callId) {
        return callId | MARK;
    }

    static long unmark(long callId) {
        return callId & ~MARK;
    }

    public static boolean includes(LogEntryProto entry) {
        return (entry.getStateMachineLogEntry().getCallId() & MARK) != 0;
    }

    /**
     * Returns the nodes that wait to apply group records: a coordinator that cannot {@link ConfirmedRecords#canKeep keep} its own, and
     * the coordinator of each group that has offsets in a transaction.
     */
    static Set<Integer> awaitingNodes(MetadataImage image, AppendGroupRecords command) {
        Set<Integer> nodes = new HashSet<>();
        for (ShardRecords shard : command.shards()) {
            if (!ConfirmedRecords.canKeep(shard) && shard.shard() >= 0 && shard.shard() < GroupShards.COUNT) {
                nodes.add(image.coordinators().get(shard.shard()).nodeId());
            }
            for (TransactionRecord record : shard.transactions()) {
                record.groupOfOffsets()
                        .ifPresent(group -> nodes.add(image.coordinator(group).nodeId()));
            }
        }
        return nodes;
    }
}
