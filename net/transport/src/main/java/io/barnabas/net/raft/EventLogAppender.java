package io.barnabas.net.raft;

import io.barnabas.metadata.UnawaitedEntries;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the log to one follower without a thread of its own: whatever may allow more to be sent schedules
 * {@link #drain} on the event loop of the follower's data connection, once however often it is requested. Heartbeats go over
 * the other connection ({@link HeartbeatSender}) and never wait for entries, nor for the lock of the {@link SendWindow}.
 */
final class EventLogAppender extends LogAppenderBase {

    private static final Logger LOGGER = LoggerFactory.getLogger(EventLogAppender.class);

    /**
     * Entries that a follower may be behind before they are read on another thread: they may be on the disk, which must not
     * hold up an event loop.
     */
    private static final int MAX_LAG_IN_MEMORY = 1_000;

    private static final int MAX_DEFERRED_ENTRIES = 256;
    private static final int MAX_DEFERRED_BYTES = 1 << 20;

    /** Numbers appenders of this process, so that a late reply is never taken for one to a later appender. */
    private static final AtomicLong IDS = new AtomicLong(System.nanoTime());

    private final long id = IDS.incrementAndGet();
    private final Peer peer;
    private final RaftTransportConfig config;
    private final RetryPolicy retryPolicy;
    private final Backlog backlog;
    private final SnapshotSender snapshots;
    private final HeartbeatSender heartbeatSender;
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** The requests to fill the window that are not done yet. Only the one that raises it from 0 fills, and then asks again for the others. */
    private final AtomicInteger fills = new AtomicInteger();

    private final Map<Long, Timestamp> heartbeats = new ConcurrentHashMap<>();

    private final Followers followers;
    private final Pacing pacing = new Pacing(System.nanoTime());
    private final AtomicBoolean isDeferring = new AtomicBoolean();
    private final SendWindow window;
    private volatile boolean paused;
    private volatile @Nullable Question question;

    /** The unsent entries that are known to be unawaited, and their size. For the thread that fills the window. */
    private long deferredFirst;

    private long deferredEnd;
    private long deferredBytes;

    /** The end of the entries that a timer is about to send, so that their commit need not wake the event loop; else -1. */
    private volatile long timedEnd = RaftLog.INVALID_LOG_INDEX;

    /** Waits for the follower's commit index in the answer to a heartbeat with this call id, or a later one. */
    private record Question(long callId, CompletableFuture<Long> commitIndex) {}

    EventLogAppender(
            RaftServer.Division server,
            LeaderState leaderState,
            FollowerInfo follower,
            Peer peer,
            Followers followers) {
        super(server, leaderState, follower);
        this.followers = followers;
        this.peer = peer;
        this.config = peer.config();
        this.window =
                new SendWindow(this, config.window(), this::getNextIndexForError, this::getNextIndexForInconsistency);
        this.retryPolicy = RetryPolicy.parse(
                RaftServerConfigKeys.Log.Appender.retryPolicy(
                        server.getRaftServer().getProperties()),
                RaftServerConfigKeys.Log.Appender.RETRY_POLICY_KEY);
        this.backlog = new Backlog(this, peer);
        this.snapshots = new SnapshotSender(this, peer, backlog);
        this.heartbeatSender = new HeartbeatSender(this, peer);
    }

    long id() {
        return id;
    }

    Backlog backlog() {
        return backlog;
    }

    @Override
    public void start() {
        peer.add(this);
        followers.add(this);
        heartbeatSender.start();
        drainSoon();
    }

    /** Not supported, since the appender has no thread. */
    @Override
    public void run() {
        throw new UnsupportedOperationException("driven by events");
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        unregister();
        return super.stopAsync();
    }

    void unregister() {
        peer.remove(this);
        followers.remove(this);
        backlog.close();
    }

    @Override
    public long getCallId() {
        return callIds.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Long::compare;
    }

    @Override
    public boolean hasPendingDataRequests() {
        return !window.isEmpty();
    }

    /**
     * Sends new entries, and a heartbeat when an entry is committed that the follower's node may be waiting to apply. If that
     * heartbeat is lost, the next one that is due has the commit index too. Ratis calls this for each new entry and for each
     * commit, here and at any follower.
     */
    @Override
    public void notifyLogAppender() {
        AddedListeners.endBootstrap(getServer(), getLeaderState(), getFollower());
        if (hasAppendEntries() && getRaftLog().getNextIndex() != timedEnd) {
            drainSoon();
        }
        if (pacing.announces(committedAtFollower())) {
            sendHeartbeat();
        }
    }

    /** See {@link io.barnabas.metadata.LogReaders#sendAtOnce}. */
    void sendAtOnce() {
        pacing.await(getRaftLog().getNextIndex());
        schedule(() -> {
            timedEnd = RaftLog.INVALID_LOG_INDEX;
            if (isRunning()) {
                notifyLogAppender();
            }
        });
    }

    private long committedAtFollower() {
        return Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
    }

    boolean isCommitIndexOverdue(long nowNs) {
        return pacing.isOverdue(committedAtFollower(), nowNs);
    }

    private void drainSoon() {
        if (scheduled.compareAndSet(false, true)) {
            schedule(this::drain);
        }
    }

    private void schedule(Runnable task) {
        try {
            peer.data().loop().execute(task);
        } catch (RejectedExecutionException e) {
            LOGGER.debug("{} stops with its node", this);
        }
    }

    @Override
    public long getHeartbeatWaitTimeMs() {
        return Math.min(super.getHeartbeatWaitTimeMs(), heartbeatSender.waitMs());
    }

    @Override
    public void triggerHeartbeat() {
        super.triggerHeartbeat();
        sendHeartbeat();
    }

    /** Sends a heartbeat without waiting until one is due. */
    void sendHeartbeat() {
        heartbeatSender.sendNow();
    }

    /** Asks the follower for the last entry that it knows to be committed. */
    CompletableFuture<Long> askCommitIndex() {
        Question asked = new Question(callIds.get(), new CompletableFuture<>());
        question = asked;
        sendHeartbeat();
        return asked.commitIndex();
    }

    private void drain() {
        scheduled.set(false);
        if (!isRunning()) {
            unregister();
            return;
        }
        if (fills.getAndIncrement() > 0) {
            return;
        }
        long next = getFollower().getNextIndex();
        if (getRaftLog().getNextIndex() - next <= MAX_LAG_IN_MEMORY
                && next >= getRaftLog().getStartIndex()) {
            fillOnce();
            return;
        }
        try {
            peer.blocking().execute(this::fillOnce);
        } catch (RejectedExecutionException e) {
            fills.set(0);
        }
    }

    private void fillOnce() {
        try {
            fill();
        } finally {
            if (fills.getAndSet(0) > 1) {
                drainSoon();
            }
        }
    }

    /** Sends all entries that may be sent now. */
    private void fill() {
        PeerLink link = peer.data();
        if (!link.isOpen()) {
            link.connect();
            return;
        }
        if (paused || snapshots.isUnderWay()) {
            return;
        }
        boolean wrote = false;
        try {
            if (snapshots.beginIfNeeded()) {
                return;
            }
            while (link.isWritable() && isRunning() && !defers()) {
                ByteBuf frame = next();
                if (frame == null) {
                    break;
                }
                link.write(frame);
                wrote = true;
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Direct memory may run out for a moment, when many followers are behind.
            if (isRunning()) {
                LOGGER.warn("{} cannot send entries: {}", this, e.toString());
                failed();
            }
        }
        if (wrote) {
            link.flushSoon();
        }
    }

    /** Returns whether the unsent entries are left for later, and then has them sent in time. */
    private boolean defers() throws RaftLogIOException {
        long first = getFollower().getNextIndex();
        long end = getRaftLog().getNextIndex();
        if (first >= end || end - first > MAX_DEFERRED_ENTRIES) {
            return false;
        }
        boolean isListener = getServer().getRaftConf().getPeer(getFollowerId()) == null;
        long delayNs = pacing.sendDelayNs(first, isListener, System.nanoTime());
        if (delayNs == 0 || !followers.isSpare(this) || !areUnawaited(first, end)) {
            return false;
        }
        timedEnd = end;
        if (isDeferring.compareAndSet(false, true)) {
            peer.data()
                    .loop()
                    .schedule(
                            () -> {
                                isDeferring.set(false);
                                timedEnd = RaftLog.INVALID_LOG_INDEX;
                                drain();
                            },
                            delayNs,
                            TimeUnit.NANOSECONDS);
        }
        return true;
    }

    /** Whether entries are all unawaited, and small enough to wait. It reads each only once. */
    private boolean areUnawaited(long first, long end) throws RaftLogIOException {
        if (deferredFirst != first) {
            deferredFirst = first;
            deferredEnd = first;
            deferredBytes = 0;
        }
        for (; deferredEnd < end; deferredEnd++) {
            LogEntryProto entry = getRaftLog().get(deferredEnd);
            if (entry == null || !UnawaitedEntries.includes(entry)) {
                return false;
            }
            deferredBytes += entry.getSerializedSize();
        }
        return deferredBytes <= MAX_DEFERRED_BYTES;
    }

    private @Nullable ByteBuf next() throws IOException {
        long first = window.begin();
        if (first == SendWindow.NOTHING) {
            return null;
        }
        TermIndex previous = backlog.previous(first);
        if (previous == null
                && first > RaftLog.LEAST_VALID_LOG_INDEX
                && first != getFollower().getSnapshotIndex() + 1) {
            // The entry was purged meanwhile: a snapshot is due, which the next heartbeat's round finds out.
            return null;
        }
        long end = Math.min(getRaftLog().getNextIndex(), first + Math.max(1, window.mostEntries()));
        EntryBatch batch = EntryBatch.gather(backlog, config, first, end);
        long callId = callIds.getAndIncrement();
        AppendEntriesRequestProto request = paced(request(batch.entries(), previous, callId));
        if (!window.sent(callId, first, batch)) {
            return null;
        }
        getFollower().updateLastRpcSendTime(false);
        return Frames.append(peer.data().alloc(), id, request);
    }

    /**
     * Returns a request that commits only entries which it has shown to match. Without a previous entry, Ratis counts one too
     * many, so a follower would commit an entry of a former leader, and reject this leader's for ever.
     */
    private AppendEntriesRequestProto request(List<LogEntryProto> entries, @Nullable TermIndex previous, long callId) {
        AppendEntriesRequestProto request =
                getLeaderState().newAppendEntriesRequestProto(getFollower(), entries, previous, callId);
        long lastMatching = entries.isEmpty()
                ? RaftLog.INVALID_LOG_INDEX
                : entries.getLast().getIndex();
        return previous != null || request.getLeaderCommit() <= lastMatching
                ? request
                : request.toBuilder().setLeaderCommit(lastMatching).build();
    }

    private AppendEntriesRequestProto paced(AppendEntriesRequestProto request) {
        long lastAwaited = RaftLog.INVALID_LOG_INDEX;
        for (LogEntryProto entry : request.getEntriesList()) {
            lastAwaited = UnawaitedEntries.includes(entry) ? lastAwaited : entry.getIndex();
        }
        long committed = pacing.sending(lastAwaited, request.getLeaderCommit(), System.nanoTime());
        return committed == request.getLeaderCommit()
                ? request
                : request.toBuilder().setLeaderCommit(committed).build();
    }

    /** Returns the next heartbeat; null when this node no longer leads. */
    @Nullable
    AppendEntriesRequestProto heartbeat() {
        // Reset before the call id is taken, so that a read index requested meanwhile gets a heartbeat of its own.
        resetHeartbeatTrigger();
        try {
            long next = getFollower().getNextIndex();
            // The follower commits no further than this entry. Entries in flight may arrive after the heartbeat.
            long afterPrevious = window.isEmpty() ? next : getFollower().getMatchIndex() + 1;
            TermIndex previous = snapshots.isUnderWay() ? null : backlog.previous(afterPrevious);
            long callId = callIds.getAndIncrement();
            AppendEntriesRequestProto request = request(List.of(), previous, callId);
            pacing.told(request.getLeaderCommit(), System.nanoTime());
            heartbeats.put(callId, Timestamp.currentTime());
            getFollower().updateLastRpcSendTime(true);
            return request;
        } catch (RuntimeException e) {
            LOGGER.debug("{} sends no heartbeat", this, e);
            return null;
        }
    }

    /** Checks for timeouts now and then, on the thread of the heartbeats. */
    void look() {
        long limitMs = config.requestTimeout().toMillis();
        heartbeats.values().removeIf(sent -> sent.elapsedTimeMs() > limitMs);
        if (window.expire(limitMs)) {
            LOGGER.warn(
                    "node {} has not acknowledged entries of the metadata log within {} ms; they are sent again",
                    getFollowerId(),
                    limitMs);
        }
        if (getLeaderState().isFollowerBootstrapping(getFollower())
                && getFollower().getLastRpcResponseTime().elapsedTimeMs() > limitMs) {
            // Despite its name this only has the leader check its new members, which a busy leader never does by
            // itself.
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
        backlog.look();
        getLeaderState().checkHealth(getFollower());
        notifyLogAppender();
    }

    void replied(AppendEntriesReplyProto reply) {
        long callId = reply.getServerReply().getCallId();
        boolean heartbeat = reply.getIsHearbeat();
        InFlight.Sent sent = null;
        Timestamp sentTime;
        if (heartbeat) {
            sentTime = heartbeats.remove(callId);
        } else {
            sent = window.answered(callId);
            sentTime = sent == null ? null : sent.time();
        }
        FollowerInfo follower = getFollower();
        if (sentTime != null) {
            follower.updateLastRespondedAppendEntriesSendTime(sentTime);
            follower.updateLastRpcResponseTime();
        }
        if (!isRunning()) {
            return;
        }
        switch (reply.getResult()) {
            case SUCCESS -> succeeded(reply);
            case NOT_LEADER -> {
                peer.blocking().execute(() -> onFollowerTerm(reply.getTerm()));
                return;
            }
            case INCONSISTENCY -> inconsistent(reply, heartbeat, sent);
            case UNRECOGNIZED -> LOGGER.warn("{} got a reply that this version does not know", this);
        }
        Question asked = question;
        if (heartbeat && asked != null && callId >= asked.callId()) {
            asked.commitIndex().complete(reply.getFollowerCommit());
        }
        getLeaderState().onAppendEntriesReply(this, reply);
        notifyLogAppender();
    }

    private void succeeded(AppendEntriesReplyProto reply) {
        FollowerInfo follower = getFollower();
        follower.getErrorState().updateErrorCount(false);
        if (!reply.getIsHearbeat()) {
            window.agreed();
            backlog.progressed();
        }
        getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
        // A heartbeat's reply does not say how far the logs match.
        if (!reply.getIsHearbeat() && follower.updateMatchIndex(reply.getMatchIndex())) {
            follower.updateNextIndex(reply.getMatchIndex() + 1);
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
    }

    private void inconsistent(AppendEntriesReplyProto reply, boolean heartbeat, InFlight.@Nullable Sent sent) {
        boolean outdated = heartbeat ? snapshots.isUnderWay() : sent == null;
        if (!outdated && window.disagreed(sent, reply.getNextIndex())) {
            failed();
        }
    }

    /** Handles a request that the follower's node could not carry out. */
    void refused(long callId, boolean heartbeat, String reason) {
        LOGGER.debug("{}: {}", this, reason);
        if (heartbeat) {
            heartbeats.remove(callId);
            return;
        }
        if (window.refused(callId) && isRunning()) {
            failed();
        }
    }

    /** Handles the loss of the data connection: it is unknown which requests have arrived. */
    void disconnected() {
        heartbeats.clear();
        window.restart();
    }

    void reconnected() {
        window.restart();
        notifyLogAppender();
    }

    /** Pauses after a failure, longer the more failures come in a row. */
    private void failed() {
        int errors = getFollower().getErrorState().updateErrorCount(true);
        TimeDuration pause = retryPolicy.handleAttemptFailure(() -> errors).getSleepTime();
        pause(pause.toLong(TimeUnit.MILLISECONDS));
    }

    void pause(long ms) {
        paused = true;
        try {
            peer.data()
                    .loop()
                    .schedule(
                            () -> {
                                paused = false;
                                drainSoon();
                            },
                            ms,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOGGER.debug("{} stops with its node", this);
        }
    }
}
