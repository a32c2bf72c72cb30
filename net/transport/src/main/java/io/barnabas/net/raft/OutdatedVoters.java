package io.barnabas.net.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a candidate from counting the vote of a node that runs on an outdated disk. Such a node has forgotten entries that it
 * acknowledged, so its vote does not show that the candidate has them. The vote counts only if all voters vote for the candidate,
 * because then none of them has a newer log.
 *
 * <p>The node cannot know that its disk is outdated, but the others can: a leader sends every member's commit index to all
 * members, and each keeps them as its {@link VoterProgress}.
 */
final class OutdatedVoters {

    /** How often {@link #refresh} is to be called. */
    static final long REFRESH_MS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(OutdatedVoters.class);

    /** The pause between two writes of the file, unless the members change, as they do when a disk is replaced. */
    private static final long WRITE_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    /** Longer than the pause between two elections. */
    private static final long REJECTION_COUNTS_NS = TimeUnit.SECONDS.toNanos(30);

    private final RaftServer server;
    private final Function<RequestVoteRequestProto, CompletableFuture<RequestVoteReplyProto>> ask;
    private final Map<RaftGroupId, Group> groups = new ConcurrentHashMap<>();

    /** The voters for which a warning was logged, with the last entry that they had then. */
    private final Map<String, TermIndex> warned = new ConcurrentHashMap<>();

    /** When the vote of each outdated voter was last rejected, by {@link System#nanoTime}. */
    private final Map<String, Long> rejectedNs = new ConcurrentHashMap<>();

    /** Guarded by this object, which is also held while a file is written. */
    private boolean closed;

    OutdatedVoters(RaftServer server, Function<RequestVoteRequestProto, CompletableFuture<RequestVoteReplyProto>> ask) {
        this.server = server;
        this.ask = ask;
    }

    /** Takes in the commit indexes that this node has heard of, and stores them if that is due. May block. */
    synchronized void refresh() {
        if (closed) {
            return;
        }
        for (RaftGroupId id : server.getGroupIds()) {
            try {
                RaftServer.Division division = server.getDivision(id);
                if (division.getInfo().getLifeCycleState().isRunning()) {
                    group(division).writeIfDue(division);
                    if (division.getInfo().getLeaderId() != null) {
                        rejectedNs.clear();
                    }
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("the division closes, so the progress of the voters was not stored", e);
            }
        }
    }

    /** Returns the voters whose votes did not count in this node's recent elections. */
    List<Integer> rejected() {
        return rejectedNs.entrySet().stream()
                .filter(voter -> System.nanoTime() - voter.getValue() < REJECTION_COUNTS_NS)
                .map(voter -> Integer.valueOf(voter.getKey()))
                .sorted()
                .toList();
    }

    /** No file is written after this returns. */
    synchronized void close() {
        closed = true;
    }

    /** Completes with the reply, or with a rejection if its vote must not count. */
    CompletableFuture<RequestVoteReplyProto> check(RequestVoteRequestProto request, RequestVoteReplyProto reply)
            throws IOException {
        RaftServer.Division division = server.getDivision(
                ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
        String voter = request.getServerRequest().getReplyId().toStringUtf8();
        TermIndex last = TermIndex.valueOf(reply.getLastEntry());
        if (!reply.getServerReply().getSuccess()
                || !group(division).update(division).isOutdated(voter, last)) {
            return CompletableFuture.completedFuture(reply);
        }
        List<String> others = otherVoters(division).stream()
                .filter(other -> !other.equals(voter))
                .sorted()
                .toList();
        // Ratis asks them too, but would not wait. A voter gives the same candidate its vote again.
        return others.stream()
                .map(other -> votes(request, other))
                .reduce(
                        CompletableFuture.completedFuture(true),
                        (one, next) -> one.thenCombine(next, Boolean::logicalAnd))
                .thenApply(unanimous -> unanimous ? reply : rejection(reply, voter, others));
    }

    private CompletableFuture<Boolean> votes(RequestVoteRequestProto request, String voter) {
        return ask.apply(request.toBuilder()
                        .setServerRequest(request.getServerRequest().toBuilder()
                                .setReplyId(RaftPeerId.valueOf(voter).toByteString()))
                        .build())
                .handle((reply, error) ->
                        error == null && reply.getServerReply().getSuccess());
    }

    private RequestVoteReplyProto rejection(RequestVoteReplyProto reply, String voter, List<String> others) {
        TermIndex last = TermIndex.valueOf(reply.getLastEntry());
        rejectedNs.put(voter, System.nanoTime());
        if (!last.equals(warned.put(voter, last))) {
            LOG.warn(
                    "node {} runs on an outdated disk: its metadata ends at entry {}, but it has had later entries. Until it"
                            + " has caught up, its vote counts only together with those of nodes {}; see"
                            + " docs/operate/recover/nodes.md#a-node-cannot-join-the-quorum",
                    voter,
                    last.getIndex(),
                    others);
        }
        return reply.toBuilder()
                .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                .build();
    }

    /** Returns the voters but this node, during a change of members those of both configurations. */
    private static Set<String> otherVoters(RaftServer.Division division) {
        Set<String> voters = new HashSet<>();
        division.getRaftConf()
                .getAllPeers(RaftPeerRole.FOLLOWER)
                .forEach(peer -> voters.add(peer.getId().toString()));
        voters.remove(division.getId().toString());
        return voters;
    }

    private Group group(RaftServer.Division division) {
        return groups.computeIfAbsent(
                division.getMemberId().getGroupId(),
                _ -> new Group(division.getRaftStorage()
                        .getStorageDir()
                        .getRoot()
                        .toPath()
                        .resolve(VoterProgress.FILE)));
    }

    /** The progress of one group's voters, and its file. */
    private static final class Group {

        private final Path file;

        /** Guarded by this object, so that an election does not wait for the disk. */
        private VoterProgress progress;

        private VoterProgress written;
        private long writtenConfiguration = RaftLog.INVALID_LOG_INDEX;
        private long writtenNs = System.nanoTime();
        private boolean isFailing;

        Group(Path file) {
            this.file = file;
            this.progress = read(file);
            this.written = progress;
        }

        private static VoterProgress read(Path file) {
            try {
                return VoterProgress.read(file);
            } catch (IOException e) {
                LOG.warn(
                        "cannot read {}, so no outdated disk is recognized until there is a leader: {}",
                        file,
                        e.toString());
                return VoterProgress.NONE;
            }
        }

        synchronized VoterProgress update(RaftServer.Division division) {
            RaftLog log = division.getRaftLog();
            Map<String, TermIndex> reported = new HashMap<>();
            for (CommitInfoProto member : division.getCommitInfos()) {
                // Above its own commit index, this node may have entries of another term.
                TermIndex entry = log.getTermIndex(Math.min(member.getCommitIndex(), log.getLastCommittedIndex()));
                if (entry != null) {
                    reported.put(member.getServer().getId().toStringUtf8(), entry);
                }
            }
            progress = progress.with(reported, otherVoters(division));
            return progress;
        }

        void writeIfDue(RaftServer.Division division) {
            long configuration = division.getRaftConf().getLogEntryIndex();
            VoterProgress now = update(division);
            boolean isDue = configuration != writtenConfiguration || System.nanoTime() - writtenNs >= WRITE_PAUSE_NS;
            if (isDue && !now.equals(written)) {
                write(now);
                writtenConfiguration = configuration;
                writtenNs = System.nanoTime();
            }
        }

        private void write(VoterProgress now) {
            try {
                now.write(file);
                written = now;
                isFailing = false;
            } catch (IOException e) {
                if (!isFailing) {
                    LOG.warn(
                            "cannot write {}, so an outdated disk may not be recognized after a restart: {}",
                            file,
                            e.toString());
                }
                isFailing = true;
            }
        }
    }
}
