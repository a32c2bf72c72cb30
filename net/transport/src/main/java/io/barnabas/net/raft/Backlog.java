package io.barnabas.net.raft;

import io.barnabas.net.common.text.CatchUp;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the log that one follower lacks. A purge does not overtake a follower that makes progress: its entries go on in a
 * {@link KeptLog}, while it receives a snapshot and while it replays the log.
 *
 * <p>They are given up when the follower stalls, or when they are much larger than a snapshot. A follower whose link carries
 * more than the log's growth never meets that limit, since less than a snapshot's size is written during the transfer.
 */
final class Backlog {

    private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

    /** The request timeouts after which a follower that has received nothing has stalled. */
    private static final int STALL_TIMEOUTS = 10;

    /** The kept log may exceed the size of a snapshot by this many windows of bytes. */
    private static final int SPARE_WINDOWS = 32;

    private static final long REVIEW_EVERY_NS = TimeUnit.SECONDS.toNanos(1);

    private final EventLogAppender appender;
    private final Peer peer;
    private final KeptLog kept;
    private final AtomicBoolean isReviewing = new AtomicBoolean();

    /** Used by one review at a time. */
    private final CatchUp catchUp = new CatchUp();

    private volatile CatchUp.Trend trend = CatchUp.Trend.NONE;
    private volatile long progressNs = System.nanoTime();

    /** The last entry of the last snapshot that was begun, and its bytes that have not arrived. */
    private volatile long snapshotIndex = RaftLog.INVALID_LOG_INDEX;

    private volatile long snapshotBytesLeft;

    private volatile long unreadableIndex = RaftLog.INVALID_LOG_INDEX;

    /** The time of the last review, and the commit index at that time. For the thread of the heartbeats. */
    private long reviewedNs = System.nanoTime();

    private long reviewedCommit = RaftLog.INVALID_LOG_INDEX;

    Backlog(EventLogAppender appender, Peer peer) {
        this.appender = appender;
        this.peer = peer;
        this.kept = new KeptLog(appender.getServer()
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath());
    }

    /** The time after which a follower that has received nothing has stalled. */
    Duration stallTimeout() {
        return peer.config().requestTimeout().multipliedBy(STALL_TIMEOUTS);
    }

    /** Notes that the follower has stored entries, or lacks none. */
    void progressed() {
        progressNs = System.nanoTime();
        snapshotBytesLeft = 0;
    }

    /** Notes that the follower has begun to receive a snapshot, or has stored a part of it. */
    void progressed(SnapshotInfo snapshot, long bytesLeft) {
        progressNs = System.nanoTime();
        snapshotIndex = snapshot.getIndex();
        snapshotBytesLeft = bytesLeft;
    }

    private boolean hasStalled() {
        return System.nanoTime() - progressNs > stallTimeout().toNanos();
    }

    /** Returns the last entry that the follower has, or gets with its snapshot. */
    private long position() {
        FollowerInfo follower = appender.getFollower();
        long sent = follower.getNextIndex() - 1;
        long matched = follower.getMatchIndex();
        return Math.max(snapshotIndex, matched < 0 ? sent : Math.min(matched, sent));
    }

    /** Keeps the entries up to an index that the follower needs, before Ratis purges them. */
    void keep(long upTo) {
        if (hasStalled() || kept.isEmpty() && !peer.data().isOpen()) {
            kept.dropAll();
            return;
        }
        try {
            kept.keep(position(), upTo, appender.getRaftLog()::getTermIndex);
            SnapshotInfo snapshot = appender.getServer().getStateMachine().getLatestSnapshot();
            long limit = (snapshot == null ? 0 : SnapshotChunks.sizeOf(snapshot))
                    + (long) SPARE_WINDOWS * peer.config().window().bytes();
            if (kept.bytes() > limit) {
                throw new IOException("it is more than " + (limit >> 20) + " MiB behind");
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("the metadata log is not kept for node {}: {}", appender.getFollowerId(), e.getMessage());
            kept.dropAll();
        }
    }

    /** Whether the log can be sent from an entry on, although Ratis has purged that or the one before it. */
    boolean continuesAt(long index) {
        return kept.termIndex(index - 1) != null
                || kept.termIndex(index) != null
                        && index == appender.getFollower().getSnapshotIndex() + 1;
    }

    /** Returns the term and index of the entry before one; null when that is not known. Never waits for the disk. */
    @Nullable
    TermIndex previous(long index) {
        TermIndex previous = appender.getPrevious(index);
        return previous != null ? previous : kept.termIndex(index - 1);
    }

    LogEntryProto get(long index) throws IOException {
        LogEntryProto entry;
        try {
            entry = appender.getRaftLog().get(index);
        } catch (RaftLogIOException e) {
            unreadableIndex = index;
            throw e;
        }
        return entry != null ? entry : kept.get(index);
    }

    /** The last entry that the leader could not read from its own log, or -1. The follower gets it in a snapshot instead. */
    long unreadableIndex() {
        return unreadableIndex;
    }

    /** The bytes that the follower lacks, if it responds and is more than a second behind. */
    Optional<CatchUp.Trend> trend() {
        return Optional.of(trend).filter(now -> now.gap() > 0);
    }

    /** Called now and then on the thread of the heartbeats. It starts a review only for a follower that is behind. */
    void look() {
        long matched = appender.getFollower().getMatchIndex();
        long committed = appender.getRaftLog().getLastCommittedIndex();
        if (matched >= committed) {
            progressed();
        }
        if (System.nanoTime() - reviewedNs < REVIEW_EVERY_NS) {
            return;
        }
        boolean isFetching = matched < reviewedCommit && responds();
        reviewedNs = System.nanoTime();
        reviewedCommit = committed;
        if ((isFetching || trend.gap() > 0 || !kept.isEmpty()) && isReviewing.compareAndSet(false, true)) {
            onOwnThread(() -> review(isFetching));
        }
    }

    private boolean responds() {
        // Heartbeats come several times within an election timeout.
        long limitMs = appender.getServer().properties().maxRpcTimeoutMs()
                + peer.config().requestTimeout().toMillis();
        return appender.getFollower().getLastRpcResponseTime().elapsedTimeMs() < limitMs;
    }

    private void review(boolean isFetching) {
        try {
            long position = position();
            kept.dropBefore(hasStalled() ? Long.MAX_VALUE : position);
            long end = appender.getRaftLog().getNextIndex();
            catchUp.observe(
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                    isFetching ? snapshotBytesLeft + kept.bytesBetween(position + 1, end) : 0);
            trend = catchUp.trend();
        } catch (IOException | IllegalStateException e) {
            // A segment was renamed or purged meanwhile, or the log is closed.
            LOG.debug("{} cannot measure its backlog", appender, e);
        } finally {
            isReviewing.set(false);
        }
    }

    void close() {
        onOwnThread(kept::close);
    }

    private void onOwnThread(Runnable task) {
        try {
            peer.blocking().execute(task);
        } catch (RejectedExecutionException e) {
            kept.close();
        }
    }
}
