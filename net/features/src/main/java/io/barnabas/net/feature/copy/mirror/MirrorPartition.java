package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.mirror.MirrorProblem.Kind;
import io.barnabas.net.feature.copy.mirror.rules.LagClock;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * One partition that a {@link Mirror} copies, with its progress. It has at most one {@link CopyAttempt} at a time. Any failure
 * and any change of the source's leader epoch end the attempt, and the next one begins by verifying the copy.
 *
 * <p>For any thread. Lanes complete appends, so the lock is never held for long.
 */
public final class MirrorPartition {

    public static final long UNKNOWN = -1;

    private static final long FIRST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LAST_RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SLOW_COMMIT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_UNCOMMITTED_APPENDS = 64;
    private static final long MAX_UNCOMMITTED_BYTES = 48 << 20;

    private final TopicPartition id;
    private final Destination destination;
    private final LagClock lag = new LagClock();

    private Uuid sourceTopicId;
    private @Nullable Route route;
    private @Nullable CopyAttempt attempt;
    private long retryNs = System.nanoTime();
    private long backoffNs = FIRST_RETRY_NS;

    private boolean isVerified;
    private long end;
    /** The source's leader epoch of the batch with which the copy ends; negative when it is unknown. */
    private int endEpoch = -1;

    private long sourceStart = UNKNOWN;
    private long deletedBelow;
    private long emptyBelow;
    private long sourceEnd = UNKNOWN;
    private OptionalLong contactNs = OptionalLong.empty();
    private long copiedOffsets;
    private long copiedBytes;

    private int uncommittedAppends;
    private long uncommittedBytes;
    private long awaitsCommitSinceNs;

    private @Nullable MirrorProblem failure;
    private long failingSinceNs;
    private @Nullable MirrorProblem divergence;
    private @Nullable MirrorProblem delay;

    /** The leader of the partition at the source, by its fetcher. The epoch is negative if the source does not tell it. */
    record Route(SourceFetcher fetcher, int leaderEpoch, Uuid topicId) {}

    /**
     * The state of the copy at one moment.
     *
     * @param isVerified whether the copy agrees with the source, and is being continued
     * @param end the committed end offset of the copy; 0 until it was read
     * @param sourceStart the source's log start offset when it last agreed with the copy, or {@link #UNKNOWN}
     * @param sourceEnd its high watermark then, or {@link #UNKNOWN}
     * @param lagMs see {@link LagClock}; {@link #UNKNOWN} until the copy has caught up once
     * @param contactAgeMs the time since the source last served the partition, or {@link #UNKNOWN}
     * @param copiedOffsets the offsets that were committed so far, without those that the source had deleted
     * @param problemAgeMs the time for which the copying has been interrupted
     */
    public record Progress(
            boolean isVerified,
            long end,
            long sourceStart,
            long sourceEnd,
            long lagMs,
            long contactAgeMs,
            long copiedOffsets,
            long copiedBytes,
            Optional<MirrorProblem> problem,
            long problemAgeMs) {}

    /** @param sourceTopicId the id of the original; {@link Uuid#ZERO_UUID} accepts the first one that the source shows */
    public MirrorPartition(TopicPartition id, Uuid sourceTopicId, Destination destination) {
        this.id = id;
        this.sourceTopicId = sourceTopicId;
        this.destination = destination;
    }

    public TopicPartition id() {
        return id;
    }

    Destination destination() {
        return destination;
    }

    public synchronized Progress progress() {
        long nowNs = System.nanoTime();
        OptionalLong lagNs = lag.lagNs(nowNs);
        MirrorProblem problem = divergence != null ? divergence : failure;
        long problemAgeMs = problem == null ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(nowNs - failingSinceNs);
        if (problem == null) {
            problem = uncommittedAppends > 0 && nowNs - awaitsCommitSinceNs > SLOW_COMMIT_NS
                    ? new MirrorProblem(Kind.DESTINATION, "too few replicas in this cluster have stored the records")
                    : delay;
        }
        return new Progress(
                isVerified,
                end,
                sourceStart,
                sourceEnd,
                lagNs.isEmpty() ? UNKNOWN : TimeUnit.NANOSECONDS.toMillis(lagNs.getAsLong()),
                contactNs.isEmpty() ? UNKNOWN : TimeUnit.NANOSECONDS.toMillis(nowNs - contactNs.getAsLong()),
                copiedOffsets,
                copiedBytes,
                Optional.ofNullable(problem),
                problemAgeMs);
    }

    /**
     * The offset below which the source was seen deleting its records, or below which none was copied. A start
     * offset that rose between two attempts does not count: the source may have restarted without its oldest segments.
     */
    public synchronized long deletedBelow() {
        return deletedBelow;
    }

    /** The offset below which no record was copied; 0 unless the copy has begun with this object. */
    public synchronized long emptyBelow() {
        return emptyBelow;
    }

    /** Whether the source's topic of this name has another id than the original, which ends the copying. */
    synchronized boolean isOfAnotherTopicThan(Uuid found) {
        if (sourceTopicId.equals(Uuid.ZERO_UUID)) {
            sourceTopicId = found;
        }
        if (found.equals(Uuid.ZERO_UUID) || found.equals(sourceTopicId)) {
            return false;
        }
        lost(new MirrorProblem(
                Kind.TOPIC_RECREATED,
                "the other cluster has deleted the topic and created it again (its id was " + sourceTopicId + " and is "
                        + found + ")"));
        return true;
    }

    /** Notes where the source's metadata say that the partition is; returns the fetcher that has it from now on. */
    synchronized Optional<SourceFetcher> located(Route found) {
        // Some brokers learn of an election later than others.
        if (route != null && isVerified && found.leaderEpoch() < route.leaderEpoch()) {
            return fetcher();
        }
        if (!found.equals(route)) {
            route = found;
            endAttempt();
            retryNs = System.nanoTime();
        }
        return fetcher();
    }

    /**
     * Notes that the source's metadata do not say where the partition is. They may be stale, so an attempt that works goes on.
     *
     * @return the fetcher that still has the partition
     */
    synchronized Optional<SourceFetcher> notLocated(MirrorProblem problem) {
        if (!isVerified) {
            lost(problem);
        }
        return fetcher();
    }

    private Optional<SourceFetcher> fetcher() {
        return Optional.ofNullable(route).map(Route::fetcher);
    }

    private void lost(MirrorProblem problem) {
        route = null;
        fail(problem);
    }

    /** Ends the copying, as the partition has left its mirror. */
    synchronized void detach() {
        route = null;
        endAttempt();
    }

    /** Returns the attempt that a fetcher is to work on, beginning one if it is time; null if there is none. */
    synchronized @Nullable CopyAttempt attempt(SourceFetcher fetcher, long nowNs) {
        if (route == null || !Objects.equals(route.fetcher(), fetcher)) {
            return null;
        }
        if (attempt == null && uncommittedAppends == 0 && nowNs - retryNs >= 0) {
            attempt = new CopyAttempt(this, route, nowNs);
        }
        return attempt;
    }

    private boolean isCurrent(CopyAttempt by) {
        return by.equals(attempt);
    }

    private void endAttempt() {
        attempt = null;
        isVerified = false;
        delay = null;
    }

    synchronized void failed(CopyAttempt by, MirrorProblem problem) {
        if (isCurrent(by)) {
            fail(problem);
        }
    }

    private void fail(MirrorProblem problem) {
        long nowNs = System.nanoTime();
        if (failure == null) {
            failingSinceNs = nowNs;
        }
        failure = problem;
        if (problem.kind() == Kind.DIVERGED) {
            divergence = problem;
        } else if (problem.kind() == Kind.TOPIC_RECREATED || problem.kind() == Kind.TOPIC_DELETED) {
            divergence = null;
        }
        endAttempt();
        retryNs = nowNs + backoffNs;
        backoffNs = Math.min(2 * backoffNs, LAST_RETRY_NS);
    }

    private void recovered() {
        failure = null;
        backoffNs = FIRST_RETRY_NS;
    }

    /** Returns the divergence that an earlier attempt found, unless a later one has verified the copy. */
    synchronized Optional<MirrorProblem> divergence() {
        return divergence == null && destination.hasDiverged()
                ? Optional.of(
                        new MirrorProblem(Kind.DIVERGED, "the other cluster no longer has the last copied record"))
                : Optional.ofNullable(divergence);
    }

    /** Notes the ends of both logs at the start of an attempt; returns the source's epoch of the copy's last batch, if known. */
    synchronized Optional<Integer> beginAt(CopyAttempt by, long copyEnd, long latest) {
        if (isCurrent(by)) {
            endEpoch = copyEnd == end ? endEpoch : -1;
            end = copyEnd;
            lag.restartAt(latest);
        }
        return endEpoch < 0 ? Optional.empty() : Optional.of(endEpoch);
    }

    /** Notes that an attempt has to find its place in the source's log again. */
    synchronized void interrupted(CopyAttempt by) {
        isVerified &= !isCurrent(by);
    }

    synchronized void forgetEpoch() {
        endEpoch = -1;
    }

    /**
     * Notes a response that continues the copy.
     *
     * @param atNs a time at or before which the source read its offsets
     * @param isAtEnd whether the source had nothing to fetch
     * @param slow the reason why the copy does not catch up although nothing fails
     */
    synchronized void served(
            CopyAttempt by, long start, long highWatermark, long atNs, boolean isAtEnd, @Nullable MirrorProblem slow) {
        if (!isCurrent(by)) {
            return;
        }
        if (end == 0 || (isVerified && sourceStart != UNKNOWN && start > sourceStart)) {
            deletedBelow = start;
        }
        emptyBelow = end == 0 ? start : emptyBelow;
        isVerified = true;
        divergence = null;
        delay = slow;
        sourceStart = start;
        sourceEnd = highWatermark;
        contactNs = OptionalLong.of(atNs);
        lag.committed(end);
        lag.observed(highWatermark, atNs);
        // These two are over only when the batch that failed is stored.
        if (failure != null && (isAtEnd || (failure.kind() != Kind.DESTINATION && failure.kind() != Kind.UNREADABLE))) {
            recovered();
        }
    }

    /** Whether the destination has so much to commit that nothing more is fetched for it. */
    synchronized boolean isBackedUp() {
        return uncommittedAppends >= MAX_UNCOMMITTED_APPENDS || uncommittedBytes >= MAX_UNCOMMITTED_BYTES;
    }

    /** Counts an append that must be followed by {@link #appended}; returns false if the attempt has ended. */
    synchronized boolean beginAppend(CopyAttempt by, int bytes) {
        if (!isCurrent(by)) {
            return false;
        }
        if (uncommittedAppends++ == 0) {
            awaitsCommitSinceNs = System.nanoTime();
        }
        uncommittedBytes += bytes;
        return true;
    }

    synchronized void appended(CopyAttempt by, int bytes, long nextOffset, int sourceEpoch, @Nullable Throwable error) {
        uncommittedAppends--;
        uncommittedBytes -= bytes;
        awaitsCommitSinceNs = System.nanoTime();
        if (error != null) {
            failed(by, destinationFailure(error));
        } else if (nextOffset > end) {
            copiedOffsets += Math.max(0, nextOffset - Math.max(end, sourceStart));
            copiedBytes += bytes;
            end = nextOffset;
            endEpoch = sourceEpoch;
            lag.committed(end);
            if (isCurrent(by)) {
                recovered();
            }
        }
    }

    static MirrorProblem destinationFailure(Throwable error) {
        return new MirrorProblem(Kind.DESTINATION, Causes.message(error), Causes.of(error));
    }
}
