package io.barnabas.net.node;

import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.NodeBehindException;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node in the eyes of the metadata quorum.
 *
 * <pre>
 *   joining --registered--> member --heartbeat says unknown--> joining
 *      \                       |
 *       `------- leave() ------+--> left
 * </pre>
 *
 * <p>All state belongs to the control thread.
 */
final class Membership {

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long RETRY_MS = 200;
    private static final long COMPLAIN_EVERY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_HEARTBEATS_IN_FLIGHT = 3;
    /**
     * How long a node may know no leader before it is cut off. An election takes less, unless the machine has no processor
     * left for it.
     */
    private static final long CUT_OFF_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    private final MetadataQuorum quorum;
    private final TaskRunner tasks;
    private final ScheduledExecutorService control;
    private final boolean voter;
    private final Duration sessionTimeout;
    private final MetadataCommand.RegisterNode registration;
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final AtomicInteger heartbeatsInFlight = new AtomicInteger();

    private enum State {
        JOINING,
        MEMBER,
        LEFT
    }

    private State state = State.JOINING;
    private long epoch = -1;
    /** When the last heartbeat that was answered was sent; the quorum counts the session timeout from a later time. */
    private volatile long heardNs = System.nanoTime();

    /** When this node last knew a leader of the metadata quorum. */
    private volatile long ledNs = System.nanoTime();

    /** Whether this node sends no heartbeats, so that it stays fenced. */
    private volatile boolean isWithdrawn;

    /** Whether this node sends no heartbeats until it has the metadata, because the quorum's leader has found it too far behind. */
    private volatile boolean isCatchingUp;

    private volatile boolean isLeaderUnreachable;

    private long complainedNs = System.nanoTime() - COMPLAIN_EVERY_NS;

    Membership(
            MetadataQuorum quorum,
            TaskRunner tasks,
            ScheduledExecutorService control,
            boolean voter,
            Duration sessionTimeout,
            MetadataCommand.RegisterNode registration) {
        this.quorum = quorum;
        this.tasks = tasks;
        this.control = control;
        this.voter = voter;
        this.sessionTimeout = sessionTimeout;
        this.registration = registration;
    }

    /**
     * Waits until the quorum answers this node and the node has caught up with the metadata log, however long
     * that takes: once the node has registered, other nodes count on it.
     */
    CompletableFuture<Void> reach() {
        control.execute(() -> fetchThen(() -> reached.complete(null)));
        return reached;
    }

    private void fetchThen(Runnable next) {
        if (state != State.JOINING) {
            return;
        }
        Callbacks.whenCompleteAsync(
                quorum.fetchMetadata(),
                (done, error) -> {
                    if (error == null) {
                        next.run();
                    } else {
                        noAnswer(error, () -> fetchThen(next));
                    }
                },
                control);
    }

    private void noAnswer(Throwable error, Runnable again) {
        complain("the metadata quorum does not respond yet: " + Causes.message(error));
        control.schedule(again, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Registers the node, however long it takes, and then keeps the registration alive with heartbeats.
     *
     * @return completes when this node's image shows the registration; fails with {@link NodeStartException} when the quorum
     *     will never take this node
     */
    CompletableFuture<Void> join(Duration heartbeatInterval) {
        control.execute(this::register);
        tasks.start(new Task("sending a heartbeat", heartbeatInterval, this::heartbeat), control);
        return joined;
    }

    private void register() {
        if (state != State.JOINING) {
            return;
        }
        boolean unnamed = voter && quorum.image().clusterId().isEmpty();
        CompletableFuture<CommandResult> named = unnamed
                ? quorum.propose(new MetadataCommand.InitClusterAtLevel(registration.clusterId(), FeatureLevels.NEWEST))
                : CompletableFuture.completedFuture(null);
        long registeredNs = System.nanoTime();
        Callbacks.whenCompleteAsync(
                named.thenCompose(result ->
                        result instanceof CommandResult.Refused ? named : quorum.propose(shortestRegistration())),
                (result, error) -> registered(result, error, registeredNs),
                control);
    }

    /** The list of replicas matters only if the node last ran on other disks, which an image shows only after it has caught up. */
    private MetadataCommand.RegisterNode shortestRegistration() {
        return quorum.image()
                        .node(registration.nodeId())
                        .filter(node -> node.storage().equals(registration.storage()))
                        .isPresent()
                ? registration.withoutKept()
                : registration;
    }

    private void registered(CommandResult result, Throwable error, long registeredNs) {
        if (state != State.JOINING) {
            return;
        }
        if (error != null) {
            noAnswer(error, this::register);
            return;
        }
        switch (result) {
            case CommandResult.Accepted(CommandReply.NodeEpoch reply, long index) -> {
                epoch = reply.epoch();
                state = State.MEMBER;
                heardNs = registeredNs;
                LOG.info(
                        "registered as node {} with epoch {} in cluster {}",
                        registration.nodeId(),
                        epoch,
                        registration.clusterId());
                joined.complete(null);
                warnIfDecommissioned();
            }
            case CommandResult.Accepted other ->
                throw new IllegalStateException("unexpected response to a registration: " + other);
            case CommandResult.Refused(Refusal reason, String message)
            when reason == Refusal.INCONSISTENT_CLUSTER_ID
                    && !quorum.image().clusterId().isEmpty() -> {
                joined.completeExceptionally(new NodeStartException(
                        "the metadata quorum rejected this node: " + message + "; correct quorum.voters or log.dirs"));
                if (!joined.isCompletedExceptionally()) {
                    complain("the metadata quorum rejected this node: " + message);
                    retry();
                }
            }
            case CommandResult.Refused(Refusal reason, String message) -> {
                complain("the metadata quorum temporarily rejected this node: " + message);
                retry();
            }
        }
    }

    private void warnIfDecommissioned() {
        int id = registration.nodeId();
        if (NodeOverrides.isDecommissioned(quorum.image(), id)) {
            LOG.warn("node " + id
                    + " is decommissioned: it gets no replicas, cannot vote, and is unregistered once it is empty"
                    + " and stopped. To use it again, run 'barnabas node decommission " + id + " --undo'");
        }
    }

    private void retry() {
        control.schedule(this::register, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    private void heartbeat() {
        if (isLed()) {
            ledNs = System.nanoTime();
        }
        if (state != State.MEMBER
                || isWithdrawn
                || isCatchingUp
                || heartbeatsInFlight.get() >= MAX_HEARTBEATS_IN_FLIGHT) {
            return;
        }
        heartbeatsInFlight.incrementAndGet();
        long sentWith = epoch;
        long sentNs = System.nanoTime();
        Callbacks.whenCompleteAsync(
                quorum.heartbeat(sentWith),
                (known, error) -> {
                    heartbeatsInFlight.decrementAndGet();
                    if (error != null && Causes.of(error) instanceof NodeBehindException) {
                        refused();
                    } else if (error != null) {
                        complain("a heartbeat got no response: " + Causes.message(error));
                    } else if (!known && state == State.MEMBER && epoch == sentWith) {
                        LOG.warn("the metadata quorum does not know epoch {} of this node; registering again", epoch);
                        state = State.JOINING;
                        fetchThen(this::register);
                    } else if (known) {
                        heard(sentNs);
                    }
                },
                control);
    }

    /** The leader sees only what this node has stored, so a node without a session also applies that before it returns. */
    private void refused() {
        if (isCatchingUp || isHeard()) {
            return;
        }
        complain("this node is behind in the metadata log, and stays fenced until it has caught up");
        isCatchingUp = true;
        Callbacks.whenCompleteAsync(
                quorum.fetchMetadata(),
                // After a failure, the leader refuses the next heartbeat again.
                (_, _) -> isCatchingUp = false,
                control);
    }

    /**
     * Notes that a heartbeat reached the quorum. When none had for a session timeout, the quorum may have given this node's
     * duties to others, and this node must learn of that before it goes on with them: a process that was frozen has an image
     * of long ago.
     */
    private void heard(long sentNs) {
        if (isHeard()) {
            heardNs = sentNs;
            return;
        }
        Callbacks.whenCompleteAsync(
                quorum.propose(MetadataCommand.NOTHING),
                (result, error) -> {
                    if (error == null) {
                        heardNs = sentNs;
                    }
                },
                control);
    }

    /**
     * Whether a heartbeat has reached the quorum within the session timeout, and this node has since learned what changed
     * while none had; from any thread.
     */
    boolean isHeard() {
        return !isWithdrawn && System.nanoTime() - heardNs < sessionTimeout.toNanos();
    }

    /** Has this node fenced although its heartbeats may still pass, or lets it return. */
    void setWithdrawn(boolean withdrawn) {
        if (withdrawn == isWithdrawn || state != State.MEMBER && withdrawn) {
            return;
        }
        isWithdrawn = withdrawn;
        if (withdrawn) {
            LOG.warn(
                    "this node fences itself: {}",
                    quorum.disk() == MetadataDisk.LEFT_BEHIND
                            ? "its metadata disk hangs or is very slow, or the node has stopped applying metadata"
                            : "its connections with a majority of the voters do not work");
            // Afterwards the node has to learn what has changed, however short the time was.
            heardNs = System.nanoTime() - sessionTimeout.toNanos();
            // If this fails, the missing heartbeats have the same effect a little later.
            quorum.propose(new MetadataCommand.FenceNode(registration.nodeId(), epoch));
        } else {
            LOG.info("this node sends heartbeats again");
            // Partitions without another replica wait for this.
            heartbeat();
        }
    }

    /** See {@link #setWithdrawn}; from any thread. */
    boolean isWithdrawn() {
        return isWithdrawn;
    }

    /** Notes whether the route to the leader that this node knows has failed. A node without a vote never forgets its leader. */
    void setLeaderUnreachable(boolean isUnreachable) {
        isLeaderUnreachable = isUnreachable;
    }

    /** Whether other nodes most likely have newer metadata than this one; from any thread. */
    boolean isBehind() {
        return isCutOff() || isWithdrawn || isCatchingUp || isLeaderUnreachable;
    }

    /** Whether this node waits for metadata that the quorum has committed; from any thread. */
    boolean isFetching() {
        return quorum.isFetching();
    }

    private boolean isLed() {
        return quorum.status().leader() >= 0;
    }

    /** Whether this process has registered, and is not cut off; from any thread. */
    boolean isEstablished() {
        return joined.isDone() && !isCutOff();
    }

    /** Whether this node has known no leader of the metadata quorum for a second, and knows none now; from any thread. */
    boolean isCutOff() {
        return System.nanoTime() - ledNs > CUT_OFF_NS && !isLed();
    }

    /** Fences this node so that clients are not sent here any more; completes when that was tried. */
    CompletableFuture<Void> leave() {
        // Not on the control thread, which drops its queued work when the node stops.
        NodeStartException stopped = new NodeStartException("the node was stopped during startup");
        reached.completeExceptionally(stopped);
        joined.completeExceptionally(stopped);
        return CompletableFuture.supplyAsync(
                        () -> {
                            State before = state;
                            state = State.LEFT;
                            return before == State.MEMBER
                                    ? quorum.propose(new MetadataCommand.FenceNode(registration.nodeId(), epoch))
                                    : CompletableFuture.<CommandResult>completedFuture(null);
                        },
                        control)
                .thenCompose(fenced -> fenced)
                .orTimeout(LEAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((result, error) -> {
                    if (error != null) {
                        LOG.info(
                                "could not notify the metadata quorum that this node is stopping: {}",
                                Causes.message(error));
                    }
                    return null;
                });
    }

    private void complain(String message) {
        long now = System.nanoTime();
        if (now - complainedNs >= COMPLAIN_EVERY_NS) {
            complainedNs = now;
            LOG.warn(message);
        }
    }
}
