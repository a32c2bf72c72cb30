package io.barnabas.net.raft;

import io.barnabas.metadata.CheckedSnapshots;
import io.barnabas.metadata.DamagedMetadataException;
import io.barnabas.net.raft.RaftTransportConfig.Window;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a snapshot to a follower that lacks purged or unreadable entries: in chunks, or, where the state machine has its own way to copy, by a
 * notification. While that goes on no entries are sent; heartbeats are.
 */
final class SnapshotSender {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    /** The timeout of a chunk since it was sent. It may wait behind a whole window, so only the wait for each answer is short. */
    private static final Duration CHUNK_TIMEOUT = Duration.ofHours(1);

    /** The pause between two notifications of a follower that copies by itself, which ask for its progress. */
    private static final long NOTIFICATION_PAUSE_MS = 100;

    private final EventLogAppender appender;
    private final Peer peer;
    private final boolean inChunks;
    private final Backlog backlog;
    private final AtomicBoolean underWay = new AtomicBoolean();

    SnapshotSender(EventLogAppender appender, Peer peer, Backlog backlog) {
        this.appender = appender;
        this.peer = peer;
        this.inChunks = RaftServerConfigKeys.Log.Appender.installSnapshotEnabled(
                appender.getServer().getRaftServer().getProperties());
        this.backlog = backlog;
    }

    boolean isUnderWay() {
        return underWay.get();
    }

    /** Starts to send a snapshot if the follower needs one; returns whether it does. */
    boolean beginIfNeeded() {
        if (inChunks) {
            return (lacksUnreadable() || needed() != null) && begin(this::sendIfNeeded);
        }
        TermIndex firstAvailable = appender.shouldNotifyToInstallSnapshot();
        return firstAvailable != null && begin(() -> notifyFollower(firstAvailable));
    }

    /** Sends the snapshot on a thread of its own, and returns the milliseconds until the appender goes on. */
    @FunctionalInterface
    private interface Attempt {
        long run() throws IOException;
    }

    private boolean begin(Attempt attempt) {
        if (!underWay.compareAndSet(false, true)) {
            return true;
        }
        try {
            peer.blocking().execute(() -> {
                long pauseMs = NOTIFICATION_PAUSE_MS;
                try {
                    pauseMs = attempt.run();
                } catch (DamagedMetadataException e) {
                    LOG.warn("node {} gets no snapshot: {}", appender.getFollowerId(), e.getMessage());
                    pauseMs = backlog.stallTimeout().toMillis();
                } catch (IOException | RuntimeException e) {
                    LOG.info("{}: no snapshot for the follower: {}", appender, e.toString());
                } finally {
                    underWay.set(false);
                    appender.pause(pauseMs);
                }
            });
        } catch (RejectedExecutionException e) {
            underWay.set(false);
        }
        return true;
    }

    /** Returns the snapshot that the follower needs; null if it needs none. */
    private @Nullable SnapshotInfo needed() {
        SnapshotInfo snapshot = appender.shouldInstallSnapshot();
        return snapshot == null || backlog.continuesAt(appender.getFollower().getNextIndex()) && !isNewMember()
                ? null
                : snapshot;
    }

    private boolean lacksUnreadable() {
        return appender.getFollower().getNextIndex() <= backlog.unreadableIndex();
    }

    /** Returns a snapshot with an entry, and takes one if the latest is older. */
    private SnapshotInfo including(long index) throws IOException {
        RaftServer.Division division = appender.getServer();
        SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
        if (snapshot == null || snapshot.getIndex() < index) {
            division.getRaftServer()
                    .snapshotManagement(SnapshotManagementRequest.newCreate(
                            ClientId.randomId(),
                            division.getId(),
                            division.getMemberId().getGroupId(),
                            0,
                            backlog.stallTimeout().toMillis(),
                            1));
            snapshot = division.getStateMachine().getLatestSnapshot();
        }
        if (snapshot == null || snapshot.getIndex() < index) {
            throw new IOException("entry " + index + " is neither readable nor in a snapshot");
        }
        return snapshot;
    }

    /** Ratis asks for a snapshot for each node that it adds to the configuration, whatever that has. */
    private boolean isNewMember() {
        return appender.getLeaderState().isFollowerBootstrapping(appender.getFollower())
                && !appender.getFollower().hasAttemptedToInstallSnapshot();
    }

    /** Asks the follower first: it may only be changing its role, or have installed a snapshot whose answer was lost. */
    private long sendIfNeeded() throws IOException {
        long committed = await(appender.askCommitIndex(), peer.config().requestTimeout());
        if (committed >= appender.getFollower().getNextIndex()) {
            continueAfter(committed);
        }
        SnapshotInfo snapshot = lacksUnreadable() ? including(backlog.unreadableIndex()) : needed();
        if (snapshot != null) {
            sendChunks(snapshot);
            continueAfter(snapshot.getIndex());
        }
        return 0;
    }

    private void continueAfter(long index) {
        appender.getFollower().setSnapshotIndex(index);
        appender.getFollower().setAttemptedToInstallSnapshot();
        appender.getLeaderState().onFollowerSuccessAppendEntries(appender.getFollower());
    }

    /** A chunk that is not answered yet. */
    private record Sent(CompletableFuture<Frame> answer, int bytes) {}

    /** Sends the chunks within the same window as entries. Returns when the follower has all that the snapshot has. */
    private void sendChunks(SnapshotInfo snapshot) throws IOException {
        long left = SnapshotChunks.sizeOf(snapshot);
        LOG.info("{}: sending snapshot {} of {} bytes", appender, snapshot.getTermIndex(), left);
        backlog.progressed(snapshot, left);
        Window window = peer.config().window();
        Deque<Sent> inFlight = new ArrayDeque<>();
        try (SnapshotChunks chunks = new SnapshotChunks(appender, snapshot)) {
            if (appender.getServer().getStateMachine() instanceof CheckedSnapshots checked) {
                checked.check(snapshot);
            }
            while (chunks.hasNext() || !inFlight.isEmpty()) {
                if (!appender.isRunning()) {
                    throw new IOException("the leader has stopped replicating to this follower");
                }
                if (chunks.hasNext()
                        && inFlight.size() < window.requests()
                        && inFlight.stream().mapToInt(Sent::bytes).sum() < window.bytes()) {
                    InstallSnapshotRequestProto chunk = chunks.next();
                    inFlight.add(new Sent(
                            peer.data().call(CallMethod.INSTALL_SNAPSHOT, chunk, CHUNK_TIMEOUT),
                            chunk.getSnapshotChunk().getFileChunks(0).getData().size()));
                    appender.getFollower().updateLastRpcSendTime(false);
                } else if (isInstalled(reply(inFlight.element().answer()))) {
                    return;
                } else {
                    left -= inFlight.remove().bytes();
                    backlog.progressed(snapshot, left);
                }
            }
        } catch (TimeoutIOException e) {
            // The connection would hold the unanswered chunks.
            peer.data().reopen();
            throw e;
        }
    }

    /** Returns whether the follower had the snapshot before, and fails if it has not taken the chunk. */
    private boolean isInstalled(InstallSnapshotReplyProto reply) throws IOException {
        return switch (reply.getResult()) {
            case SUCCESS, IN_PROGRESS -> false;
            case ALREADY_INSTALLED -> true;
            case NOT_LEADER -> {
                appender.onFollowerTerm(reply.getTerm());
                throw new IOException("the follower follows another leader");
            }
            default -> throw new IOException("the follower answers " + reply.getResult());
        };
    }

    private long notifyFollower(TermIndex firstAvailable) throws IOException {
        InstallSnapshotRequestProto request = appender.newInstallSnapshotNotificationRequest(firstAvailable);
        appender.getFollower().updateLastRpcSendTime(false);
        InstallSnapshotReplyProto reply =
                reply(peer.data().call(CallMethod.INSTALL_SNAPSHOT, request, backlog.stallTimeout()));
        FollowerInfo follower = appender.getFollower();
        switch (reply.getResult()) {
            case SUCCESS -> follower.setAttemptedToInstallSnapshot();
            case SNAPSHOT_UNAVAILABLE -> {
                follower.setAttemptedToInstallSnapshot();
                tellStateMachine(InstallSnapshotResult.SNAPSHOT_UNAVAILABLE, RaftLog.INVALID_LOG_INDEX);
            }
            case ALREADY_INSTALLED -> {
                installed(reply);
                return 0;
            }
            case SNAPSHOT_INSTALLED -> {
                installed(reply);
                if (reply.getSnapshotIndex() + 1 >= appender.getRaftLog().getStartIndex()) {
                    tellStateMachine(InstallSnapshotResult.SUCCESS, reply.getSnapshotIndex());
                }
                return 0;
            }
            case NOT_LEADER -> appender.onFollowerTerm(reply.getTerm());
            case IN_PROGRESS -> LOG.debug("{}: the follower copies", appender);
            default -> LOG.warn("{}: the follower answers {}", appender, reply.getResult());
        }
        return NOTIFICATION_PAUSE_MS;
    }

    private void installed(InstallSnapshotReplyProto reply) {
        long index = reply.getSnapshotIndex();
        FollowerInfo follower = appender.getFollower();
        follower.setSnapshotIndex(index);
        follower.setAttemptedToInstallSnapshot();
        appender.getLeaderState().onFollowerCommitIndex(follower, index);
        follower.updateNextIndex(index + 1);
    }

    private void tellStateMachine(InstallSnapshotResult result, long index) {
        appender.getServer()
                .getStateMachine()
                .event()
                .notifySnapshotInstalled(result, index, appender.getFollower().getPeer());
    }

    private InstallSnapshotReplyProto reply(CompletableFuture<Frame> answer) throws IOException {
        InstallSnapshotReplyProto reply = Frame.parse(
                InstallSnapshotReplyProto.parser(),
                await(answer, backlog.stallTimeout()).rest(),
                false);
        appender.getFollower().updateLastRpcResponseTime();
        return reply;
    }

    private static <T> T await(CompletableFuture<T> answer, Duration timeout) throws IOException {
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new TimeoutIOException("the follower did not respond within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this node is stopping");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }
}
