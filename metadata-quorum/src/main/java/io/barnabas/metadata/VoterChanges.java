package io.barnabas.metadata;

import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the voters of the quorum and its leader, from any node. A change is requested from Raft's leader until this
 * node's own configuration shows it committed. Each step names the configuration that it changes, so that a concurrent
 * change, as when a listener joins, is never undone. To be called on threads that may block.
 */
final class VoterChanges {

    private static final Logger LOG = LoggerFactory.getLogger(VoterChanges.class);
    private static final long PAUSE_MS = 50;
    private static final int TRANSFER_MS = 1_000;

    private final LocalDivision local;
    private final LeaderRequests requests;
    private final Supplier<MetadataImage> image;

    VoterChanges(LocalDivision local, LeaderRequests requests, Supplier<MetadataImage> image) {
        this.local = local;
        this.requests = requests;
        this.image = image;
    }

    /** Gives a registered node a vote; see {@link MetadataQuorum#addVoter}. */
    CommandResult add(int nodeId, Duration within) throws MetadataUnavailableException {
        RaftPeerId id = RaftPeers.peerId(nodeId);
        Optional<NodeInfo> node = image.get().node(nodeId);
        if (configured().hasVoter(id)) {
            return refuse(Refusal.DUPLICATE_VOTER, "node " + nodeId + " is already a voter of the metadata quorum");
        }
        if (node.isEmpty()) {
            return refuse(Refusal.UNKNOWN_NODE, "node " + nodeId + " is not registered; start it first");
        }
        if (node.get().fenced()) {
            return refuse(Refusal.INVALID_REQUEST, "node " + nodeId + " is not live; start it first");
        }
        RaftPeer voter = RaftPeers.voter(nodeId, node.get().metadataAddress());
        return settle(id, members -> members.hasVoter(id), others -> others.withVoter(voter), within);
    }

    /**
     * Makes a voter a listener; a voter that is not live only leaves the configuration, and becomes a listener when it
     * is back.
     */
    CommandResult remove(int nodeId, Duration within) throws MetadataUnavailableException {
        RaftPeerId id = RaftPeers.peerId(nodeId);
        Members members = configured();
        if (!members.hasVoter(id)) {
            return refuse(Refusal.VOTER_NOT_FOUND, "node " + nodeId + " is not a voter of the metadata quorum");
        }
        List<Integer> left = members.voters().stream()
                .map(peer -> RaftPeers.nodeId(peer.getId()))
                .filter(voter -> voter != nodeId)
                .toList();
        List<Integer> live = left.stream().filter(this::isLive).toList();
        if (live.size() <= left.size() / 2) {
            return refuse(
                    Refusal.INVALID_REQUEST,
                    "without node " + nodeId + " the voters would be " + left + ", of which only " + live
                            + " are live, which is not a majority. Start or add voters first");
        }
        return settle(
                id,
                present -> !present.hasVoter(id) && (present.has(id) || !isLive(nodeId)),
                others -> live(nodeId)
                        .map(node -> others.withListener(RaftPeers.listener(nodeId, node.metadataAddress())))
                        .orElse(others),
                within);
    }

    /** Makes a voter the leader. */
    CommandResult transfer(int nodeId, Duration within) throws MetadataUnavailableException {
        RaftPeerId id = RaftPeers.peerId(nodeId);
        if (!configured().hasVoter(id)) {
            return refuse(Refusal.VOTER_NOT_FOUND, "node " + nodeId + " is not a voter of the metadata quorum");
        }
        long deadline = System.nanoTime() + within.toNanos();
        while (true) {
            RaftPeerId leader = division().getInfo().getLeaderId();
            if (id.equals(leader)) {
                return accepted();
            }
            if (leader != null) {
                transfer(leader, id, deadline);
            }
            pauseBefore(
                    deadline,
                    "node " + nodeId + " did not become the leader; check that it is running and has caught up");
        }
    }

    private boolean isLive(int nodeId) {
        return live(nodeId).isPresent();
    }

    private Optional<NodeInfo> live(int nodeId) {
        return image.get().node(nodeId).filter(node -> !node.fenced());
    }

    /**
     * Requests a change of a node's role until this node's configuration shows it committed.
     *
     * @param join adds the node in its new role to the other members
     */
    private CommandResult settle(RaftPeerId node, Predicate<Members> done, UnaryOperator<Members> join, Duration within)
            throws MetadataUnavailableException {
        long deadline = System.nanoTime() + within.toNanos();
        while (true) {
            RaftServer.Division division = division();
            RaftConfiguration configuration = division.getRaftConf();
            RaftPeerId leader = division.getInfo().getLeaderId();
            if (configuration.getPreviousPeers().isEmpty()) {
                Members present = Members.of(configuration);
                if (!done.test(present)) {
                    step(leader, node, present, join, deadline);
                } else if (division.getRaftLog().getLastCommittedIndex() >= configuration.getLogEntryIndex()) {
                    return accepted();
                }
            }
            pauseBefore(deadline, "the metadata quorum did not agree on its voters in time");
        }
    }

    /**
     * Removes the node from the configuration, then adds it in its new role. In one change it would be a voter in the
     * old configuration and a listener in the new one, or the reverse: Ratis counts it twice when a leader is elected
     * meanwhile, which fails that leader and each one after it.
     */
    private void step(
            @Nullable RaftPeerId leader, RaftPeerId node, Members present, UnaryOperator<Members> join, long deadline) {
        if (leader == null) {
            return;
        }
        if (leader.equals(node)) {
            // Raft's leader cannot give up its vote and go on as a listener; another voter takes over leadership first.
            replace(leader, present, deadline);
            return;
        }
        Members others = present.without(node);
        if (change(leader, present, others, deadline)) {
            change(leader, others, join.apply(others), deadline);
        }
    }

    private boolean change(RaftPeerId leader, Members present, Members wanted, long deadline) {
        if (wanted.equals(present)) {
            return true;
        }
        LOG.info("changing the members of the metadata quorum from {} to {}", present, wanted);
        return ask("a membership change", () -> requests.setConfiguration(leader, present.changeTo(wanted), deadline));
    }

    private void replace(RaftPeerId leader, Members present, long deadline) {
        present.voters().stream()
                .map(RaftPeer::getId)
                .filter(voter -> !voter.equals(leader) && isLive(RaftPeers.nodeId(voter)))
                .findFirst()
                .ifPresent(successor -> transfer(leader, successor, deadline));
    }

    private void transfer(RaftPeerId leader, RaftPeerId successor, long deadline) {
        LOG.info("transferring leadership of the metadata quorum from {} to {}", leader, successor);
        ask("a leadership transfer", () -> requests.transferLeadership(leader, successor, TRANSFER_MS, deadline));
    }

    @FunctionalInterface
    private interface Question {
        RaftClientReply ask() throws IOException, InterruptedException, TimeoutException;
    }

    /** @return whether the leader has made the change; callers repeat a failed one */
    private static boolean ask(String what, Question question) {
        try {
            RaftClientReply reply = question.ask();
            if (reply.isSuccess()) {
                return true;
            }
            LOG.info("{} was not accepted yet: {}", what, String.valueOf(reply.getException()));
        } catch (IOException | TimeoutException e) {
            LOG.info("{} got no response: {}", what, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private Members configured() throws MetadataUnavailableException {
        return Members.of(division().getRaftConf());
    }

    private RaftServer.Division division() throws MetadataUnavailableException {
        try {
            return local.get();
        } catch (IOException e) {
            throw new MetadataUnavailableException("this node's part of the metadata quorum is closed", e);
        }
    }

    private CommandResult accepted() throws MetadataUnavailableException {
        return new CommandResult.Accepted(
                new CommandReply.Done(), division().getRaftLog().getLastCommittedIndex());
    }

    private static CommandResult refuse(Refusal reason, String message) {
        return new CommandResult.Refused(reason, message);
    }

    private static void pauseBefore(long deadline, String otherwise) throws MetadataUnavailableException {
        if (System.nanoTime() - deadline >= 0) {
            throw new MetadataUnavailableException(otherwise, null);
        }
        MetadataUnavailableException.WAITS.pause(Duration.ofMillis(PAUSE_MS));
    }
}
