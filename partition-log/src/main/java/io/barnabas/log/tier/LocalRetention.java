package io.barnabas.log.tier;

import io.barnabas.log.AppendRefusal;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.SweepRule;
import io.barnabas.log.tier.rules.TieredRetention;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Deletes local segments that are beyond the local retention, once the store is known to have their records. Four things
 * come first: the objects are downloaded and checked, a listing shows them with their sizes beside the manifest, the cluster
 * still owns them, and the
 * metadata has the log start offset.
 *
 * <p>The segments then stay until a majority of the replicas has {@linkplain SeenUploads seen the uploads} too, and has erased
 * its own. That may never happen, so no thread waits for it.
 */
final class LocalRetention {
    /** Checks go on for at least so many times as long as a listing takes, which is seconds for a large local log. */
    private static final int CHECKS_PER_LISTING = 4;

    private static final long TRIM_TIMEOUT_S = 20;
    private static final TrimOutcome UNSEEN =
            new TrimOutcome.Refused(AppendRefusal.TIMED_OUT, "too few replicas have seen the uploads");

    private final StoredPartition stored;
    private final LocalLog local;
    private final ObjectChecks checks;
    private final ReplicatedStart replicated;

    /** The last stable offset when this leader began. */
    private final long firstStableOffset;

    private long listingNs;
    private volatile boolean hasFailed;

    /** The offset of the last trim that this leader has begun, and that was not refused. */
    private volatile long releasedTo;

    LocalRetention(StoredPartition stored, LocalLog local, ObjectChecks checks, ReplicatedStart replicated) {
        this.stored = stored;
        this.local = local;
        this.checks = checks;
        this.replicated = replicated;
        this.firstStableOffset = local.offsets().lastStableOffset();
    }

    /** Applies the local retention to the records below an offset, given that the store has those below another. */
    private TieredRetention.Local apply(long storedTo, long upperOffset, long nowMs) throws IOException {
        return TieredRetention.local(rule(), local.segments().facts(), storedTo, upperOffset, nowMs);
    }

    private RetentionRule rule() {
        LogConfig.Tiering tiering = local.config().tiering();
        return new RetentionRule(tiering.localMs(), tiering.localBytes());
    }

    /** Returns the offset up to which the manifest has the local records without a hole. */
    private long storedTo(Manifest manifest) {
        boolean isFirstUpload = local.offsets().localStartOffset() <= manifest.startOffset()
                && manifest.endOffset() < firstStableOffset;
        if (isFirstUpload && local.config().compaction().enabled()) {
            // Each replica was compacted on its own until now. The next leader may lack the tombstone of a value that
            // is
            // uploaded, and must then be able to upload the whole log again.
            return 0;
        }
        return SweepRule.localHole(manifest, local.rangeOf(manifest))
                .map(OffsetRange::from)
                .orElse(manifest.endOffset());
    }

    /** Returns the bytes of closed segments below an offset that stay only because the store does not have them. */
    long overdueBytes(Optional<Manifest> written, long upperOffset, long nowMs) throws IOException {
        long storedTo = hasFailed ? 0 : written.map(this::storedTo).orElse(0L);
        return apply(storedTo, upperOffset, nowMs).overdueBytes();
    }

    private long wantedStart(Manifest manifest, long nowMs) throws IOException {
        // The store has these records, so the hold is not worth a full disk.
        if (local.config().holdsDeletions() && !local.isShortOfSpace()) {
            return 0;
        }
        long storedTo = storedTo(manifest);
        long committed = local.offsets().highWatermark();
        long early = local.isShortOfSpace()
                ? TieredRetention.early(rule(), local.segments().facts(), Math.min(storedTo, committed))
                : 0;
        return Math.max(early, apply(storedTo, committed, nowMs).startOffset());
    }

    /** Whether segments are to be deleted, or records have left the disks of which the metadata does not know. */
    boolean isDue(Manifest manifest, long nowMs) throws IOException {
        long localStart = local.offsets().localStartOffset();
        return wantedStart(manifest, nowMs) > Math.max(localStart, releasedTo)
                || localStart > manifest.startOffset() && replicated.isBelow(manifest.startOffset());
    }

    /** Deletes the segments that are due, as far as their objects can be checked in one step. */
    void step(Manifest manifest, long nowMs) throws IOException {
        boolean isDone = false;
        try {
            if (isDue(manifest, nowMs)) {
                replicated.raiseTo(manifest.startOffset());
                release(manifest, wantedStart(manifest, nowMs));
            }
            isDone = true;
        } finally {
            hasFailed = !isDone;
        }
    }

    private void release(Manifest manifest, long wanted) throws IOException {
        long deadlineNs = System.nanoTime() + Math.max(LogUploader.STEP_NS, CHECKS_PER_LISTING * listingNs);
        long localStart = Math.max(local.offsets().localStartOffset(), releasedTo);
        NavigableSet<Long> ends = local.segments().facts().stream()
                .map(SegmentFacts::nextOffset)
                .filter(end -> end > localStart && end <= wanted)
                .collect(Collectors.toCollection(TreeSet::new));
        if (ends.isEmpty()) {
            return;
        }
        long checkedTo = check(
                manifest,
                Math.max(localStart, manifest.startOffset()),
                ends.last(),
                reached -> reached < ends.first() || System.nanoTime() - deadlineNs < 0);
        long start = Objects.requireNonNullElse(ends.floor(checkedTo), localStart);
        if (start > localStart) {
            CompletableFuture<TrimOutcome> trim = beginTrim(manifest, localStart, start);
            releasedTo = start;
            Callbacks.whenComplete(trim, (outcome, _) -> {
                if (!(outcome instanceof TrimOutcome.Trimmed)) {
                    releasedTo = 0;
                }
            });
        }
    }

    /** Checks the objects between two offsets, and returns the offset up to which they are intact. */
    long check(Manifest manifest, long fromOffset, long toOffset) throws IOException {
        return check(manifest, fromOffset, toOffset, _ -> true);
    }

    /** @param goesOn is given the offset that the checks have reached */
    private long check(Manifest manifest, long fromOffset, long toOffset, LongPredicate goesOn) throws IOException {
        long checkedTo = fromOffset;
        List<RemoteSegment> segments = manifest.between(fromOffset, toOffset);
        for (int done = 0; done < segments.size() && (done == 0 || goesOn.test(checkedTo)); ) {
            for (boolean isIntact : checks.checkFirst(segments.subList(done, segments.size()))) {
                RemoteSegment segment = segments.get(done++);
                if (segment.fromOffset() > checkedTo || !isIntact) {
                    return checkedTo;
                }
                checkedTo = segment.toOffset();
            }
        }
        return checkedTo;
    }

    /** Deletes the local records below an offset, whose objects have passed {@link #check}, and waits for that. */
    void deleteBelow(Manifest manifest, long offset) throws IOException {
        TrimOutcome outcome = beginTrim(manifest, local.offsets().localStartOffset(), offset)
                .copy()
                .completeOnTimeout(UNSEEN, TRIM_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        if (outcome instanceof TrimOutcome.Refused refused) {
            throw new IOException("the local segments cannot be deleted: " + refused.message());
        }
    }

    private CompletableFuture<TrimOutcome> beginTrim(Manifest manifest, long fromOffset, long offset)
            throws IOException {
        List<RemoteSegment> needed = manifest.between(Math.max(fromOffset, manifest.startOffset()), offset);
        long first = needed.stream().mapToLong(one -> one.name().baseOffset()).reduce(offset, Math::min);
        long begunNs = System.nanoTime();
        try {
            Set<SegmentName> missing = SweepRule.missing(
                    needed, stored.objectsBesideManifest(manifest, first).segments());
            if (!missing.isEmpty()) {
                throw new IOException(
                        stored.directory() + missing.iterator().next() + " is missing, or has a wrong size");
            }
        } catch (IOException e) {
            checks.downloadFailed(needed, e);
            throw e;
        }
        listingNs = System.nanoTime() - begunNs;
        stored.store().requireOwner();
        replicated.raiseTo(manifest.startOffset());
        return local.trimTo(offset);
    }
}
