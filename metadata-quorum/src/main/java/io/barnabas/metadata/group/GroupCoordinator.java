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

    /** The transactional ids that this node coordinates; empty until it has read them all. The future never fails. */
    CompletableFuture<Optional<List<TransactionSummary>>> transactions();

    /** Returns the groups in the shards that this node coordinates; never fails. */
    CompletableFuture<Listing> list();

    /** The groups of a node. They are not complete while shards wait for a new epoch. */
    record Listing(List<GroupSummary> groups, boolean isComplete) {}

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
