package io.barnabas.metadata;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** This node's access to the metadata quorum, whether the node votes in it or follows as a listener. */
public interface MetadataQuorum extends AutoCloseable {

    /** The newest image this node has applied; never null, {@link MetadataImage#EMPTY} at first. */
    MetadataImage image();

    /**
     * Proposes a change, from any node. The future completes once the command is committed <em>and</em> applied on this
     * node, so that {@link #image()} shows its effect. It fails with {@link MetadataUnavailableException} when no
     * majority answers in time, and then the command may or may not take effect later. Committed records of groups are
     * never reported as failed, however long this node takes to apply them.
     */
    CompletableFuture<CommandResult> propose(MetadataCommand command);

    /**
     * Completes once this node has applied every command that was committed before the call, and fails as {@link #propose} does.
     * Readers call this, since it normally adds no entry to the log.
     */
    default CompletableFuture<CommandResult> catchUp() {
        return propose(MetadataCommand.NOTHING);
    }

    /**
     * Proposes the records of this node's coordinator, as {@link #propose} does. The future completes once they are committed
     * and {@link #groupRecords} shows their positions, which may be before this node has applied them. It may complete on a
     * thread of Raft, so dependent actions must not take time.
     *
     * @param timer for the timeout; the caller's own thread costs least
     */
    default CompletableFuture<CommandResult> append(
            MetadataCommand.AppendGroupRecords records, ScheduledExecutorService timer) {
        return propose(records);
    }

    /**
     * Calls {@code listener} with every new image, in order, on one thread, beginning with the present one. The
     * listener must not block. It misses images if this node installs a snapshot, or if the listeners are far behind.
     */
    Subscription subscribe(Consumer<MetadataImage> listener);

    /**
     * Completes when this node is no more than about a second behind the quorum, however long that takes. A node outside the
     * quorum's configuration becomes a listener for that. Fails as {@link #propose} does while there is no majority.
     */
    default CompletableFuture<?> fetchMetadata() {
        return catchUp();
    }

    /** Whether {@link #fetchMetadata} waits for entries that the quorum has committed. */
    default boolean isFetching() {
        return false;
    }

    /**
     * Sends a heartbeat to the quorum's leader; completes with false when the leader no longer knows this node's epoch. Fails
     * with a {@link NodeBehindException} when this node has to {@link #fetchMetadata} first.
     */
    CompletableFuture<Boolean> heartbeat(long nodeEpoch);

    /** The Raft index up to which this node has applied all commands. */
    long appliedIndex();

    /**
     * The index of the last applied command that the leader announces to a node at once, which some {@link UnawaitedEntries} are
     * not. That node has {@link #reached} it sooner than {@link #appliedIndex}.
     */
    default long announcedIndex(int nodeId) {
        return appliedIndex();
    }

    /** Completes once this node has applied an index, at once if it has done so already. */
    CompletableFuture<Void> reached(long index);

    /**
     * The records of groups that this node has applied, and the positions that its coordinator has confirmed. Those of other
     * coordinators come up to 0.3 s later, or with the next {@link #catchUp}. Readable until the quorum is closed.
     */
    GroupRecords groupRecords();

    /** The state of the quorum as this node knows it. */
    QuorumStatus status();

    /** Whether this node is the quorum's leader, as far as it knows. Never blocks. */
    default boolean isLeader() {
        return false;
    }

    /**
     * Whether this node has heard from no leader for much longer than an election takes. Its {@link #status} may still name one,
     * because only a node that stands for election forgets its leader.
     */
    default boolean isLeaderSilent() {
        return false;
    }

    /** The condition of this node's metadata disk. Never blocks. */
    default MetadataDisk disk() {
        return MetadataDisk.WORKING;
    }

    /** The address of this node in its copy of the Raft configuration; empty when it has none. */
    default Optional<String> recordedAddress() {
        return Optional.empty();
    }

    /**
     * Gives a vote to a registered, live node, which was a listener so far. The future completes when the change is
     * committed and this node knows of it, and fails as that of {@link #propose} does.
     */
    CompletableFuture<CommandResult> addVoter(int nodeId);

    /**
     * Takes a voter's vote; a registered node stays in the quorum as a listener. Refused when the other live voters
     * would be no majority.
     */
    CompletableFuture<CommandResult> removeVoter(int nodeId);

    /** Makes a voter the quorum's leader. */
    CompletableFuture<CommandResult> transferLeadership(int nodeId);

    /**
     * Hands leadership to another voter if this node is the leader, for a graceful stop. Completes after the attempt,
     * even if it fails.
     */
    CompletableFuture<Void> resignLeadership();

    /** Tells the quorum about this node's network. */
    default void setNetwork(QuorumNetwork network) {}

    @Override
    void close();

    /** Ends a subscription when closed. */
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
