package io.barnabas.metadata;

import io.barnabas.metadata.VoterPolls.Answer;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.IdentityRule.Decision;
import io.barnabas.metadata.rules.identity.IdentityRule.Others;
import io.barnabas.metadata.rules.identity.IdentityRule.PeerState;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a node with an empty Raft storage into the metadata quorum. Such a node is new, or it has lost its vote and the
 * entries that it acknowledged; if it voted again, a term could get two leaders. So its server runs without the Raft
 * group, where the node neither votes nor acknowledges, until the other voters have told whether it is a member:
 *
 * <pre>
 *   asking --every other voter is empty, and this node never was a member--&gt; voter of a new cluster
 *      |
 *      |--the leader counts it as a voter--&gt; its vote is taken --&gt; asking
 *      |
 *      '--the leader does not count it--&gt; listener --caught up, when its vote was taken--&gt; voter
 * </pre>
 *
 * <p>{@link IdentityRule} chooses each step. The node asks the configured voters, the {@link KnownPeers}, and the voters that their answers name. So it finds the
 * leader when the configured voters are out of date, and the node that began a cluster alone does not begin another.
 *
 * <p>A node that was formatted to join never founds a cluster. It votes in a new one only after another voter has founded it,
 * which is how the nodes with join tokens complete a new secure cluster.
 *
 * <p>The voter with the lowest id founds a cluster first, and the others follow it. So one node can give the new log an identity,
 * which tells it from that of an earlier cluster with the same voters; see {@link KnownPeers#beforeFounding}.
 *
 * <p>Once the change that takes the node's vote is committed, a majority of the other voters knows of it, and the old
 * voters can no longer form a majority with this node's help.
 */
final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final long PAUSE_MS = 30;
    private static final long COMPLAIN_EVERY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REQUEST_NS = TimeUnit.SECONDS.toNanos(2);

    /** How long the other voters wait for the first one, which waits for them instead if it was formatted to join. */
    private static final long FIRST_VOTER_NS = TimeUnit.SECONDS.toNanos(10);

    private final MetadataQuorumConfig config;
    private final RaftPeerId self;
    private final MembershipMark mark;
    private final VoterPolls polls;
    private final LeaderRequests requests;
    private final Self node;
    /** Voters that this node has found without a log entry since it started. */
    private final Set<Integer> seenEmpty = new HashSet<>();

    /** The voters that the last answers have named. */
    private volatile List<RaftPeer> named = List.of();

    /** Whether a leader has let this node in since it started. */
    private boolean follows;

    /** The last reason that was logged. */
    private String told = "";

    /** When this node was first ready to found a cluster. */
    private @Nullable Long readySinceNs;

    private long complainedNs = System.nanoTime() - COMPLAIN_EVERY_NS / 2;

    /** The actions of this node when it is let in. */
    interface Self {

        /** Starts to vote in a new cluster. */
        void found() throws IOException;

        /** Starts to follow the voters as a listener; {@code committed} is an index that their leader has committed. */
        void follow(List<RaftPeer> voters, long committed) throws IOException;

        /** Whether Ratis has closed this node's Raft division. */
        boolean isClosed() throws IOException;

        /** Opens this node's Raft division again. */
        void reopen() throws IOException;

        /** Asks for a vote if this node has caught up; returns whether the node has one now. */
        boolean regainVote() throws MetadataUnavailableException, InterruptedException;
    }

    Admission(MetadataQuorumConfig config, MembershipMark mark, VoterPolls polls, LeaderRequests requests, Self node) {
        this.config = config;
        this.self = RaftPeers.peerId(config.nodeId());
        this.mark = mark;
        this.polls = polls;
        this.requests = requests;
        this.node = node;
    }

    /**
     * Finds out from the other voters whether a node without files is a member, and lets it in; ends when the thread is
     * interrupted.
     */
    void begin() {
        guarded(() -> {
            while (!isLetIn()) {
                Thread.sleep(PAUSE_MS);
            }
            resume();
        });
    }

    /** Continues the admission where an earlier run of a member stopped. */
    void resume() {
        guarded(() -> {
            boolean returning = mark.read() == MemberState.RETURNING;
            // Other nodes ask to become listeners when they catch up; see OwnCatchUp.
            if (returning || follows && config.isVoter()) {
                while (!isInConfiguration()) {
                    Thread.sleep(PAUSE_MS);
                }
            }
            if (returning) {
                regainVote();
            }
            if (mark.read() != MemberState.MEMBER) {
                mark.write(MemberState.MEMBER);
            }
        });
    }

    /** Opens this node's Raft division again, once Ratis has closed it: since the node has no vote, or after a fault. */
    void comeBack() {
        guarded(() -> {
            while (!node.isClosed()) {
                Thread.sleep(PAUSE_MS);
            }
            LOG.info("Ratis has closed the metadata server of node {}; reopening it", config.nodeId());
            node.reopen();
            while (!isInConfiguration()) {
                Thread.sleep(PAUSE_MS);
            }
        });
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private void guarded(Task task) {
        try {
            task.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                if (!InternalErrors.reportIfUnexpected("joining the metadata quorum", e)) {
                    LOG.error("this node cannot take part in the metadata quorum", e);
                }
                config.storageFailed().accept(String.valueOf(e.getMessage()));
            }
        }
    }

    private Map<RaftPeerId, Answer> askOthers() {
        Map<RaftPeerId, RaftPeer> others = new HashMap<>();
        // Of several addresses of a node the last counts, which is the most recent.
        Stream.of(
                        RaftPeers.voters(config).stream(),
                        named.stream(),
                        config.peers().members().entrySet().stream()
                                .map(member -> RaftPeers.voter(member.getKey(), member.getValue())))
                .flatMap(peers -> peers)
                .forEach(peer -> others.put(peer.getId(), peer));
        others.remove(self);
        Map<RaftPeerId, Answer> answers = polls.ask(others.values());
        named = answers.values().stream()
                .flatMap(answer -> answer instanceof Answer.Holds holds ? holds.members().stream() : Stream.empty())
                .flatMap(members -> members.voters().stream())
                .distinct()
                .toList();
        return answers;
    }

    private boolean isLetIn() throws IOException, InterruptedException {
        // Read first: a member that has called until now is among those that are asked.
        Optional<String> obstacle = config.isOnlyVoter() ? config.peers().obstacleToFounding() : Optional.empty();
        Map<RaftPeerId, Answer> answers = askOthers();
        answers.forEach((id, answer) -> {
            if (answer instanceof Answer.Empty) {
                seenEmpty.add(RaftPeers.nodeId(id));
            }
        });
        Map<Integer, PeerState> states = new HashMap<>();
        answers.forEach((id, answer) -> states.put(RaftPeers.nodeId(id), stateOf(answer)));
        boolean isFirstVoterLate = readySinceNs != null && System.nanoTime() - readySinceNs >= FIRST_VOTER_NS;
        NodeIdentity identity = config.identity(false, mark.read());
        Decision decision = IdentityRule.decide(
                identity,
                new Others(config.voters().keySet(), states, seenEmpty, obstacle.isPresent(), isFirstVoterLate));
        switch (decision) {
            case FOUND -> {
                found();
                return true;
            }
            case JOIN -> {
                Map.Entry<RaftPeerId, Answer> leader = answers.entrySet().stream()
                        .filter(answer -> stateOf(answer.getValue()) == PeerState.LEADS)
                        .findFirst()
                        .orElseThrow();
                return isLetInBy(leader.getKey(), (Answer.Holds) leader.getValue());
            }
            case WAIT_FOR_FIRST_VOTER -> readySinceNs = Objects.requireNonNullElseGet(readySinceNs, System::nanoTime);
            case WAIT_FOR_FOUNDER ->
                complain("This node was formatted with --join, so it does not create a cluster. Start the"
                        + " other nodes, or list a running voter in quorum.voters");
            case WAIT_FOR_LEADER -> complain(obstacle.orElseGet(() -> reason(identity, answers)));
            default -> throw new IllegalStateException("a node that runs without a log cannot " + decision);
        }
        return false;
    }

    private static PeerState stateOf(Answer answer) {
        return switch (answer) {
            case Answer.Silent _ -> PeerState.SILENT;
            case Answer.Empty empty -> empty.isFounding() ? PeerState.FOUNDING : PeerState.EMPTY;
            case Answer.Holds holds -> holds.leads().isPresent() ? PeerState.LEADS : PeerState.HAS_LOG;
        };
    }

    private void found() throws IOException {
        LOG.info("no voter has any metadata: node {} becomes a voter of a new cluster", config.nodeId());
        if (config.nodeId() == config.firstVoter()) {
            config.peers().beforeFounding();
        }
        node.found();
    }

    private boolean isLetInBy(RaftPeerId leader, Answer.Holds holds) throws IOException, InterruptedException {
        Optional<Members> members = holds.members();
        if (members.isEmpty()) {
            return false;
        }
        long deadline = System.nanoTime() + REQUEST_NS;
        RaftClientReply committed;
        try {
            // A deposed leader that does not know it yet may have an old configuration, but it cannot commit anything.
            Message nothing =
                    Message.valueOf(UnsafeByteOperations.unsafeWrap(CommandCodec.encode(MetadataCommand.NOTHING)));
            committed = requests.commit(leader, nothing, deadline);
            if (!committed.isSuccess()) {
                return false;
            }
            if (members.get().hasVoter(self)) {
                giveUpVote(leader, members.get(), deadline);
                return false;
            }
        } catch (IOException | TimeoutException e) {
            tell(leader, e);
            return false;
        }
        if (!(polls.ask(leader) instanceof Answer.Holds still)
                || !still.leads().equals(holds.leads())
                || !still.members().equals(members)) {
            return false;
        }
        node.follow(members.get().voters(), committed.getLogIndex());
        follows = true;
        return true;
    }

    private void giveUpVote(RaftPeerId leader, Members members, long deadline)
            throws IOException, InterruptedException, TimeoutException {
        if (mark.read() != MemberState.RETURNING) {
            LOG.warn(
                    "node {} is a voter of the metadata quorum, but its files are missing from {}: it"
                            + " stops voting until it has caught up",
                    config.nodeId(),
                    config.storage());
            mark.write(MemberState.RETURNING);
        }
        // The node does not become a listener in the same change, see VoterChanges.step.
        requests.setConfiguration(leader, members.changeTo(members.without(self)), deadline);
    }

    /** Whether a leader's configuration contains this node; if not, asks that leader to add it as a listener. */
    boolean isInConfiguration() throws InterruptedException {
        for (Map.Entry<RaftPeerId, Answer> answer : askOthers().entrySet()) {
            if (answer.getValue() instanceof Answer.Holds holds
                    && holds.leads().isPresent()
                    && holds.members().isPresent()) {
                Members members = holds.members().get();
                if (members.has(self)) {
                    return true;
                }
                Members with = members.withListener(RaftPeers.listener(config.nodeId(), config.address()));
                try {
                    requests.setConfiguration(answer.getKey(), members.changeTo(with), System.nanoTime() + REQUEST_NS);
                } catch (IOException | TimeoutException e) {
                    tell(answer.getKey(), e);
                }
            }
        }
        return false;
    }

    /** Logs why a leader has to be asked again; once, not at each of many attempts. */
    private void tell(RaftPeerId leader, Exception refusal) {
        String reason = reason(refusal);
        if (!reason.equals(told)) {
            told = reason;
            LOG.info("node {} does not accept this node as a follower yet: {}", leader, reason);
        }
    }

    static String reason(Exception refusal) {
        return refusal instanceof ReconfigurationInProgressException
                ? "its quorum allows one membership change at a time, and another change is in progress"
                : refusal.toString();
    }

    private void regainVote() throws InterruptedException {
        while (true) {
            try {
                if (node.regainVote()) {
                    LOG.info("node {} has caught up and votes in the metadata quorum again", config.nodeId());
                    return;
                }
            } catch (MetadataUnavailableException e) {
                LOG.info("node {} is not a voter of the metadata quorum yet: {}", config.nodeId(), e.getMessage());
            }
            Thread.sleep(PAUSE_MS);
        }
    }

    private void complain(String reason) {
        long now = System.nanoTime();
        if (now - complainedNs < COMPLAIN_EVERY_NS) {
            return;
        }
        complainedNs = now;
        LOG.warn("node {} has no metadata and is waiting to join the metadata quorum. {}", config.nodeId(), reason);
    }

    private String reason(NodeIdentity identity, Map<RaftPeerId, Answer> answers) {
        List<RaftPeerId> voters = (named.isEmpty() ? RaftPeers.voters(config) : named)
                .stream().map(RaftPeer::getId).toList();
        List<RaftPeerId> empty = ids(answers, Answer.Empty.class).stream()
                .filter(voters::contains)
                .toList();
        // Without an answer that names the voters, the configured ones count only if no other node is known.
        boolean knowsVoters = !named.isEmpty() || voters.containsAll(answers.keySet());
        // Committed entries were on a majority of the voters, so the voters that may still have them must be a
        // majority.
        boolean founded = IdentityRule.knowsCluster(identity)
                || answers.values().stream().anyMatch(Answer.Holds.class::isInstance);
        if (founded && answers.isEmpty()) {
            return "Its directories belong to an existing cluster, so it does not create a new one. Start the other nodes."
                    + " If there are none, see docs/operate/recover/nodes.md#the-only-node-has-lost-its-metadata";
        }
        if (founded && knowsVoters && voters.contains(self) && voters.size() - empty.size() - 1 <= voters.size() / 2) {
            return "A majority of the voters have lost their metadata (this node"
                    + (empty.isEmpty() ? "" : " and " + empty) + "); see docs/operate/recover/majority-lost.md";
        }
        List<String> silent = answers.values().stream()
                .flatMap(answer ->
                        answer instanceof Answer.Silent(String why, boolean _) ? Stream.of(why) : Stream.empty())
                .sorted()
                .toList();
        if (!silent.isEmpty()) {
            return "Voters " + ids(answers, Answer.Silent.class) + " do not respond: " + String.join("; ", silent)
                    + (founded ? "" : ". A new cluster starts when all its voters are running");
        }
        return "The other voters have no leader yet";
    }

    private static List<RaftPeerId> ids(Map<RaftPeerId, Answer> answers, Class<? extends Answer> kind) {
        return answers.entrySet().stream()
                .filter(answer -> kind.isInstance(answer.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toList());
    }
}
