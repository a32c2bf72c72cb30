package io.barnabas.metadata;

import io.barnabas.metadata.rules.AdaptiveElectionTimeout;
import io.barnabas.metadata.rules.LogLag;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.NodeLiveness;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.DivisionPropertiesImpl;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodic duties of the quorum's leader: it fences nodes whose heartbeats stay away, at once where the process is
 * gone, adds nodes without a vote as listeners, and records the addresses of members that have moved. Every member also lengthens its election timeouts when leaders do
 * not last. The timer never waits for an answer: a listener that is slow to join must not delay the fencing of other
 * nodes.
 */
final class LeaderDuties implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);
    private static final long TICK_MS = 100;

    /** A node that left the configuration more recently may be about to come back as a voter; see {@link VoterChanges}. */
    private static final long COMES_BACK_MS = 2_000;

    private final RatisMetadataQuorum quorum;
    private final StoredMembership stored;
    private final NodeLiveness liveness;

    /** Like {@link #strangersMs}, guarded by {@link #liveness}. */
    private final LogLag lag;

    /** When nodes last sent a heartbeat that are not registered. They fetch the metadata before they register. */
    private final Map<Integer, Long> strangersMs = new HashMap<>();

    private final long nodeTimeoutMs;
    private final LongSupplier clockMs;
    private final ScheduledExecutorService timer = TaskRunner.newThreads("metadata-leader-duties", 1);
    /** The commands of the last liveness check; like {@link #invitation}, used by the timer's thread only. */
    private CompletableFuture<?> verdicts = CompletableFuture.completedFuture(null);

    /** Used by the timer's thread only. */
    private final AdaptiveElectionTimeout adaptiveTimeout;

    private final Set<Integer> probing = ConcurrentHashMap.newKeySet();

    /** The division that was told not to stand for election; guarded by this object. */
    private RaftServer.@Nullable Division resting;

    /** The index that a node without files has to apply before its configuration counts, or -1; guarded by this object. */
    private long catchUpIndex = -1;

    /** When a peer was last seen in the configuration; used by the timer's thread only. */
    private final Map<RaftPeerId, Long> seenMs = new HashMap<>();

    private CompletableFuture<?> invitation = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> steppingDown = CompletableFuture.completedFuture(null);
    private volatile QuorumNetwork network = QuorumNetwork.GOOD;

    /**
     * Creates duties that begin with {@link #start}.
     *
     * @param electionTimeoutMs the longest configured election timeout
     * @param clockMs a clock that never jumps
     */
    LeaderDuties(
            RatisMetadataQuorum quorum,
            StoredMembership stored,
            long nodeTimeoutMs,
            long electionTimeoutMs,
            LongSupplier clockMs) {
        this.quorum = quorum;
        this.stored = stored;
        this.liveness = new NodeLiveness(nodeTimeoutMs);
        this.lag = new LogLag(nodeTimeoutMs);
        this.nodeTimeoutMs = nodeTimeoutMs;
        this.clockMs = clockMs;
        this.adaptiveTimeout = new AdaptiveElectionTimeout(electionTimeoutMs, clockMs.getAsLong());
    }

    void start(TaskRunner tasks) {
        tasks.start(
                new Task("watching the members of the metadata quorum", Duration.ofMillis(TICK_MS), this::tick)
                        .delayed()
                        .onlyWhile(quorum::isMember),
                timer);
    }

    /** See {@link MetadataQuorum#setNetwork}. */
    void setNetwork(QuorumNetwork changed) {
        network = changed;
    }

    /** Records a heartbeat, and returns whether the node is registered with that epoch. */
    boolean heartbeat(MetadataImage image, int nodeId, long epoch) throws NodeBehindException {
        synchronized (liveness) {
            long now = clockMs.getAsLong();
            NodeInfo node = image.node(nodeId).orElse(null);
            if (node == null) {
                strangersMs.put(nodeId, now);
            } else if (node.epoch() == epoch && lag.refuses(node, now)) {
                throw new NodeBehindException("node " + nodeId + " is too far behind in the metadata log");
            }
            return liveness.heartbeat(image, nodeId, epoch, now);
        }
    }

    /** Keeps this node, which is about to fetch the log from its beginning, out of elections until it has applied an index. */
    synchronized void catchUpTo(long index) throws IOException {
        stored.markIncomplete();
        catchUpIndex = index;
    }

    private void tick() throws IOException {
        RaftServer.Division division = quorum.division();
        standOrRest(division);
        settle(division);
        dialAbsentNodes(division);
        boolean mayLead = mayLead();
        if (!mayLead && division.getInfo().isLeader() && steppingDown.isDone()) {
            // The followers of a slow disk have the whole log, so one of them need not wait for an election timeout.
            steppingDown = isLeftBehind() ? quorum.resignLeadership() : quorum.stepDown();
        }
        if (!mayLead || !division.getInfo().isLeaderReady()) {
            return;
        }
        observeLag(division);
        if (verdicts.isDone()) {
            verdicts = judge(division.getInfo().getCurrentTerm());
            lookAtSuspects();
        }
        if (invitation.isDone()) {
            invitation = updateMembers(division);
        }
    }

    private void observeLag(RaftServer.Division division) {
        long term = division.getInfo().getCurrentTerm();
        long committed = division.getRaftLog().getLastCommittedIndex();
        Map<Integer, Long> matched = DivisionStatus.matchIndices(division);
        synchronized (liveness) {
            long now = clockMs.getAsLong();
            lag.observe(term, committed, matched, now);
            strangersMs.values().removeIf(heard -> now - heard > nodeTimeoutMs);
        }
    }

    private boolean mayLead() {
        return network.mayLead() && !isLeftBehind();
    }

    private boolean isLeftBehind() {
        return quorum.disk() == MetadataDisk.LEFT_BEHIND;
    }

    /**
     * Keeps this node from standing for election while it has no vote, or may not lead. Ratis makes a listener a voter when the
     * configuration says so, but a voter that loses its vote keeps its old role until it restarts. It would then stand
     * for election some day, find that it has no vote, and shut down. While its vote is being taken, the other voters
     * may still need it to elect a leader. A node that catches up passes through old configurations, in which it may have
     * been the only voter.
     */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    synchronized void standOrRest(RaftServer.Division division) throws IOException {
        if (catchUpIndex >= 0 && quorum.appliedIndex() >= catchUpIndex) {
            stored.markComplete();
            catchUpIndex = -1;
        }
        boolean votes = mayLead()
                && catchUpIndex < 0
                && Members.of(division.getRaftConf()).hasVoter(division.getId());
        if (votes == (division == resting)) {
            quorum.standForElection(votes);
            resting = votes ? null : division;
        }
    }

    /**
     * Adapts the division's election timeouts to the round-trip time, and to how long leaders last. A new division begins with the configured
     * timeouts.
     */
    private void settle(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        if (!network.reachesMajority() || isLeftBehind()) {
            adaptiveTimeout.excuse(clockMs.getAsLong());
        }
        int factor = Math.max(
                adaptiveTimeout.look(clockMs.getAsLong(), info.getCurrentTerm(), info.getLeaderId() != null),
                adaptiveTimeout.factorFor(network.roundTripMs()));
        if (((DivisionPropertiesImpl) division.properties()).stretch(factor)) {
            LOG.info(
                    "the election timeouts of the metadata quorum are now {} times the configured"
                            + " values, at most {} ms",
                    factor,
                    division.properties().maxRpcTimeoutMs());
        }
    }

    /**
     * Dials registered nodes outside the Raft configuration, such as a voter that was removed while it was down. If it comes
     * back with an empty disk, only these calls tell it that its cluster exists, and where.
     */
    private void dialAbsentNodes(RaftServer.Division division) {
        Members members = Members.of(division.getRaftConf());
        division.getRaftServer()
                .getServerRpc()
                .addRaftPeers(quorum.image().nodes().values().stream()
                        .filter(node -> node.fenced() && !members.has(RaftPeers.peerId(node.id())))
                        .map(node -> RaftPeers.listener(node.id(), node.metadataAddress()))
                        .toList());
    }

    private CompletableFuture<?> judge(long term) {
        List<MetadataCommand> commands;
        synchronized (liveness) {
            liveness.setReachedByOthers(network.reachedByOthers());
            commands = liveness.verdicts(quorum.image(), term, clockMs.getAsLong());
        }
        return CompletableFuture.allOf(commands.stream().map(this::decide).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Fences nodes that missed heartbeats and whose machine refuses connections to their port: their process is gone.
     * So the groups of a dead node do not wait for its session timeout, and a busy node is never taken for a dead one,
     * as it might be with a shorter timeout.
     */
    private void lookAtSuspects() {
        List<NodeInfo> suspects;
        synchronized (liveness) {
            suspects = liveness.suspects(quorum.image(), clockMs.getAsLong());
        }
        for (NodeInfo suspect : suspects) {
            if (probing.add(suspect.id())) {
                Thread.ofVirtual().name("metadata-port-probe").start(() -> lookAt(suspect));
            }
        }
    }

    private void lookAt(NodeInfo suspect) {
        try {
            boolean gone = PortProbe.isRefused(suspect.metadataAddress());
            synchronized (liveness) {
                gone &= liveness.isSuspect(quorum.image(), suspect.id(), suspect.epoch(), clockMs.getAsLong());
            }
            if (gone) {
                LOG.info(
                        "connection refused at {}: the process of node {} is not running",
                        suspect.metadataAddress(),
                        suspect.id());
                decide(new MetadataCommand.FenceNode(suspect.id(), suspect.epoch()));
            }
        } finally {
            probing.remove(suspect.id());
        }
    }

    private CompletableFuture<?> decide(MetadataCommand command) {
        LOG.info("{}", command);
        return quorum.proposeAsLeader(command).handle((reply, error) -> {
            if (error != null || !reply.isSuccess()) {
                LOG.info("{} was not committed: {}", command, error == null ? reply.getException() : error);
            }
            return null;
        });
    }

    /** Brings the Raft configuration in line with the registrations, one change at a time. */
    private CompletableFuture<?> updateMembers(RaftServer.Division division) {
        RaftConfiguration configuration = division.getRaftConf();
        MetadataImage image = quorum.image();
        Members present = Members.of(configuration);
        long now = clockMs.getAsLong();
        Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> configuration.getAllPeers(role).stream())
                .forEach(peer -> seenMs.put(peer.getId(), now));
        seenMs.values().removeIf(seen -> now - seen > COMES_BACK_MS);
        if (!configuration.getPreviousPeers().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // The addresses come first, since a listener that cannot be reached holds up its change again and again.
        return present.readdressed(
                        division.getId(),
                        peer -> image.node(RaftPeers.nodeId(peer.getId()))
                                .filter(node -> !node.fenced())
                                .map(NodeInfo::metadataAddress)
                                .orElse(peer.getAddress()))
                .or(() -> withRegisteredListeners(present, image))
                .<CompletableFuture<?>>map(wanted -> quorum.setConfiguration(present.changeTo(wanted))
                        .handle((reply, error) -> report(wanted, reply, error)))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /**
     * Returns the configuration with all running registered nodes that are outside it as listeners, and without listeners that
     * are neither registered nor about to be; empty when that is the present one.
     */
    private Optional<Members> withRegisteredListeners(Members present, MetadataImage image) {
        List<RaftPeer> listeners = new ArrayList<>(present.listeners());
        synchronized (liveness) {
            listeners.removeIf(
                    peer -> image.node(RaftPeers.nodeId(peer.getId())).isEmpty()
                            && !strangersMs.containsKey(RaftPeers.nodeId(peer.getId())));
            for (NodeInfo node : image.nodes().values()) {
                if ((!node.fenced() || lag.isWaiting(node.id())) && !seenMs.containsKey(RaftPeers.peerId(node.id()))) {
                    listeners.add(RaftPeers.listener(node.id(), node.metadataAddress()));
                }
            }
        }
        return listeners.equals(present.listeners())
                ? Optional.empty()
                : Optional.of(new Members(present.voters(), listeners));
    }

    private Void report(Members wanted, @Nullable RaftClientReply reply, @Nullable Throwable error) {
        if (reply != null && reply.isSuccess()) {
            LOG.info("the metadata quorum has the voters {} and the listeners {}", wanted.voters(), wanted.listeners());
        } else {
            LOG.info(
                    "the metadata quorum cannot have the voters {} and the listeners {} yet: {}",
                    wanted.voters(),
                    wanted.listeners(),
                    String.valueOf(reply == null ? error : reply.getException()));
            if (error != null && LeaderRequests.isStuck(error)) {
                quorum.resignLeadership();
            }
        }
        return null;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
