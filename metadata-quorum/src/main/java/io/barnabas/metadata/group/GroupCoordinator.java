package io.barnabas.metadata.group;

import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Coordinates groups and transactions on this node: those in all shards that the metadata image gives to it. */
public interface GroupCoordinator extends AutoCloseable {

    /**
     * Sends a request to the coordinator of its group, from any thread and without blocking. The future never fails: a
     * group in another node's shard is refused with {@code NOT_COORDINATOR}, and a request beyond those that the
     * coordinator can queue with {@code COORDINATOR_LOAD_IN_PROGRESS}. The future completes once all records that the
     * answer rests on are committed, for a join when the group has gathered its members. Callers cancel it when they no
     * longer wait for the answer.
     */
    CompletableFuture<GroupResponse> submit(GroupRequest request);

    /** Sends a request to the coordinator of its transactional id, in the same way. */
    CompletableFuture<TransactionResponse> submit(TransactionRequest request);

    /** The transactional ids of the shards that {@link #listForClient} covers; empty if some may be missing. The future never fails. */
    CompletableFuture<Optional<List<TransactionSummary>>> transactions();

    /** Returns the groups in the shards that this node coordinates; never fails. */
    CompletableFuture<Listing> list();

    /**
     * Returns this node's part of a list that a client gathers from all nodes; never fails. It covers each shard that was given to
     * this node before the call, and those that have just left it.
     */
    default CompletableFuture<Listing> listForClient() {
        return list();
    }

    /**
     * Notes that clients are about to be served again after a restart. Some may still wait for a list from the earlier process. Its
     * shards are unknown, so lists cover all shards for a few seconds.
     */
    default void restarted() {}

    /** The groups of a node. They are not complete while shards wait for a new epoch, or the node stops. */
    record Listing(List<GroupSummary> groups, boolean isComplete) {
        static final Listing NONE = new Listing(List.of(), false);
    }

    /** Sets the way to the other coordinators. Until then, a space with a limit gets new ids only while this node has all shards. */
    default void setCensus(SpaceCensus others) {}

    /** Answers the {@link SpaceCensus} of another node. */
    default CompletableFuture<SpaceCensus.Count> count(SpaceCensus.Question question) {
        return CompletableFuture.completedFuture(new SpaceCensus.Count(List.of(), 0, 0));
    }

    /** Reads the stored offsets of a group before any request that is submitted later takes effect. */
    default CompletableFuture<List<GroupRecord.CommittedOffset>> offsetsSoFar(String group) {
        return CompletableFuture.completedFuture(committedOffsets(group));
    }

    /** Notes which share of its limits the last reading of the groups' lag has used. */
    default void reportLagLoad(double share) {}

    /**
     * Reads the stored offsets of a group on the caller's thread, which may block. They include those of deleted topics.
     *
     * @throws java.io.UncheckedIOException when the store cannot be read
     */
    List<GroupRecord.CommittedOffset> committedOffsets(String group);

    @Override
    void close();
}
