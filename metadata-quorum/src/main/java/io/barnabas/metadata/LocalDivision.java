package io.barnabas.metadata;

import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages this node's division: its member of the metadata's Raft group. No request of this class goes to another node. */
final class LocalDivision {

    /** Operators know these messages, and set their level, under the name of the quorum's class. */
    private static final Logger LOG = LoggerFactory.getLogger(RatisMetadataQuorum.class);

    private static final long RESIGN_TIMEOUT_MS = 1_000;
    private static final long SNAPSHOT_TIMEOUT_MS = 60_000;

    private final RaftServer server;
    private final RaftPeerId peerId;
    private final ClientId clientId;
    private final LeaderRequests requests;

    LocalDivision(RaftServer server, ClientId clientId, LeaderRequests requests) {
        this.server = server;
        this.peerId = server.getId();
        this.clientId = clientId;
        this.requests = requests;
    }

    /**
     * Returns the division, which is another object after it was opened again.
     *
     * @throws IOException while there is none, or while it has no log or no role yet
     */
    RaftServer.Division get() throws IOException {
        RaftServer.Division division = server.getDivision(RatisMetadataQuorum.GROUP_ID);
        // Ratis sets the role after it has opened the log. A node outside the configuration keeps the state STARTING.
        if (division.getInfo().isAlive() && division.getInfo().getCurrentRole() == null) {
            throw new IOException("this node's part of the metadata quorum is starting");
        }
        return division;
    }

    /** Starts the Raft group on this server; the members in {@code group} count on an empty storage only. */
    void add(RaftGroup group) throws IOException {
        RaftClientReply reply = server.groupManagement(
                GroupManagementRequest.newAdd(clientId, peerId, requests.nextCallId(), group, false));
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }

    /** Removes the Raft group from this server, and keeps its files. They can be opened again on return. */
    void remove() throws IOException {
        RaftServer.Division removed = server.getDivision(RatisMetadataQuorum.GROUP_ID);
        server.groupManagement(GroupManagementRequest.newRemove(
                clientId, peerId, requests.nextCallId(), RatisMetadataQuorum.GROUP_ID, false, false));
        // Ratis installs a snapshot under this lock, and closes a division without it.
        synchronized (removed) {
            LOG.debug("{} no longer changes its snapshots", removed.getMemberId());
        }
    }

    /** Has Ratis take a snapshot after the entries that it is applying. */
    void requestSnapshot() {
        try {
            server.snapshotManagement(SnapshotManagementRequest.newCreate(
                    clientId, peerId, RatisMetadataQuorum.GROUP_ID, requests.nextCallId(), SNAPSHOT_TIMEOUT_MS, 1));
        } catch (IOException e) {
            // The division starts or stops. Ratis reports a failure of the snapshot itself.
            LOG.debug("the request for a metadata snapshot failed", e);
        }
    }

    /** See {@link MetadataQuorum#recordedAddress}. */
    Optional<String> recordedAddress() {
        try {
            return Optional.ofNullable(
                            get().getRaftConf().getPeer(peerId, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER))
                    .map(RaftPeer::getAddress);
        } catch (IOException e) {
            // A node without files does not run the Raft group yet.
            return Optional.empty();
        }
    }

    CompletableFuture<RaftClientReply> setConfiguration(SetConfigurationRequest.Arguments arguments) {
        try {
            return server.setConfigurationAsync(new SetConfigurationRequest(
                    clientId, peerId, RatisMetadataQuorum.GROUP_ID, requests.nextCallId(), arguments));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Sets whether this node stands for election when it hears from no leader. If its timeout has passed meanwhile, Ratis
     * has made it a candidate that never asks for votes, and it may have the only log that can win. Its division is then
     * closed by the {@code closer}, and so opened again.
     */
    void standForElection(boolean stands, Executor closer) throws IOException {
        long call = requests.nextCallId();
        RaftServer.Division division = get();
        Callbacks.watch(server.leaderElectionManagementAsync(
                        stands
                                ? LeaderElectionManagementRequest.newResume(
                                        clientId, peerId, RatisMetadataQuorum.GROUP_ID, call)
                                : LeaderElectionManagementRequest.newPause(
                                        clientId, peerId, RatisMetadataQuorum.GROUP_ID, call))
                .thenRun(() -> {
                    if (stands && division.getInfo().isCandidate()) {
                        closer.execute(division::close);
                    }
                }));
    }

    /** Hands the leadership to another voter, if this node leads; {@code prepare} runs before that. */
    CompletableFuture<Void> resignLeadership(Runnable prepare) {
        try {
            RaftServer.Division division = get();
            if (!division.getInfo().isLeader()) {
                return CompletableFuture.completedFuture(null);
            }
            prepare.run();
            // A named successor stands for election at once; stepping down without one costs an election timeout. When
            // no other voter answers, as when a whole cluster stops, there is no successor to wait for.
            long heardSince = System.currentTimeMillis() - RESIGN_TIMEOUT_MS;
            return DivisionStatus.members(division, RaftPeerRole.FOLLOWER, -1).stream()
                    .filter(member -> member.nodeId() != RaftPeers.nodeId(peerId) && member.lastFetchMs() >= heardSince)
                    .max(Comparator.comparingLong(QuorumStatus.Member::logEndIndex))
                    .map(member -> transfer(RaftPeers.peerId(member.nodeId()))
                            .thenCompose(done -> done ? CompletableFuture.completedFuture(true) : transfer(null))
                            .<Void>thenApply(done -> null))
                    .orElseGet(() -> CompletableFuture.completedFuture(null));
        } catch (IOException e) {
            LOG.info("cannot transfer the leadership of the metadata quorum: {}", e.getMessage());
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Completes with whether this node has handed the leadership to a successor, or without one has stepped down. */
    CompletableFuture<Boolean> transfer(@Nullable RaftPeerId successor) {
        try {
            return server.transferLeadershipAsync(new TransferLeadershipRequest(
                            clientId,
                            peerId,
                            RatisMetadataQuorum.GROUP_ID,
                            requests.nextCallId(),
                            successor,
                            RESIGN_TIMEOUT_MS))
                    .orTimeout(RESIGN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .handle((reply, error) -> error == null && reply.isSuccess());
        } catch (IOException e) {
            return CompletableFuture.completedFuture(false);
        }
    }
}
