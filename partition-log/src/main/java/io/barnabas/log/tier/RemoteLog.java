package io.barnabas.log.tier;

import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.rules.CleanPlan;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteReader.Attempt;
import io.barnabas.log.tier.rules.EpochStart;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a replica's log that lies below the local one. Until the leader has read the manifest in its own epoch it does
 * not know where the log starts: readers then wait, and are never told that their offset is out of range. Only {@link #lastCandidates}
 * blocks.
 */
public final class RemoteLog {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteLog.class);

    /** Shorter than clients wait for a response, so that they ask again instead of giving the connection up. */
    private static final long LOOKUP_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long FINISH_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long LONGEST_POLL_PAUSE_MS = TimeUnit.DAYS.toMillis(1);
    private static final int MOST_LISTED = 25_000;
    private static final String UNREAD = "the leader has not read the manifest in the remote storage yet";

    private final LocalLog local;
    private final TieredStorage node;
    private final SeenUploads seen;
    private final UploadsAtStart atStart;
    private final AtomicBoolean isPolling = new AtomicBoolean();
    private volatile @Nullable Term term;
    private volatile Known known = new Known("", 0, 0);
    private volatile long polledMs;

    // Of the thread that ticks.
    private long polledOffset;
    private long pollPauseMs;

    /** The leadership of one epoch, with one directory in one store. */
    private record Term(Archiver archiver, RemoteReader reader, String directory) {
        Optional<Manifest> manifest() {
            return archiver.writer().current();
        }
    }

    /** Two offsets of some manifest of a directory, which have only grown since. */
    private record Known(String directory, long startOffset, long cleanedTo) {
        Known(String directory, Manifest manifest) {
            this(directory, manifest.startOffset(), manifest.cleanedTo());
        }
    }

    public RemoteLog(LocalLog local, TieredStorage node) {
        this.local = local;
        this.node = node;
        this.seen = new SeenUploads(local, node);
        this.atStart = new UploadsAtStart(local, node);
    }

    /** Whether the partition is tiered. */
    public boolean isEnabled() {
        return local.config().tiering().isEnabled();
    }

    /** Returns the present term, and begins it if need be; empty unless this replica leads a tiered partition. */
    private Optional<Term> term() {
        Leadership leadership = local.leadership();
        String directory = local.config().tiering().directory();
        Optional<ObjectStore> store = node.config().map(RemoteStorageConfig::store);
        if (!leadership.local() || directory.isEmpty() || store.isEmpty()) {
            return Optional.empty();
        }
        synchronized (this) {
            Term present = term;
            if (present == null
                    || present.archiver().epoch() != leadership.epoch()
                    || !present.directory().equals(directory)
                    || !present.archiver().stored().store().equals(store.get())) {
                endTerm();
                Archiver archiver = new Archiver(store.get(), directory, local, leadership.epoch(), node);
                present = new Term(
                        archiver, new RemoteReader(archiver.stored(), archiver.checks(), node, local), directory);
                term = present;
                present.archiver().begin();
            }
            return Optional.of(present);
        }
    }

    private synchronized void endTerm() {
        Term ended = term;
        if (ended != null) {
            ended.manifest().ifPresent(manifest -> known = new Known(ended.directory(), manifest));
            term = null;
        }
    }

    private Known known() {
        String directory = local.config().tiering().directory();
        Term present = term;
        Known last = present == null
                ? known
                : present.manifest()
                        .map(manifest -> new Known(present.directory(), manifest))
                        .orElse(known);
        return last.directory().equals(directory) ? last : new Known(directory, 0, 0);
    }

    /** Returns the log start offset, or a lower one while the manifest is not known. */
    public long startOffset(long localStart) {
        return isEnabled() ? known().startOffset() : localStart;
    }

    /** Returns the bounds of the whole log, given those of the local one. */
    public Offsets offsets(Offsets own) {
        if (!isEnabled()) {
            return own;
        }
        long start = Math.min(known().startOffset(), own.highWatermark());
        long localStart = Math.min(servedStart(own), own.highWatermark());
        return new Offsets(
                start,
                own.highWatermark(),
                own.logEndOffset(),
                Math.max(start, own.lastStableOffset()),
                Math.max(start, localStart));
    }

    /**
     * Returns the offset from which the local log is served. Records that other replicas have erased are only kept: they may have
     * been deleted from the whole log, which only the manifest shows.
     */
    private long servedStart(Offsets own) {
        return Math.max(own.localStartOffset(), local.withheldStart());
    }

    /** The offset up to which this replica may erase its local log; unlimited unless the partition is tiered. */
    public long trimLimit() {
        return seen.trimLimit();
    }

    /** Allows a trim that this replica has checked as the leader. */
    public void raiseTrimLimit(long offset) {
        seen.raiseTo(local.config().tiering().directory(), offset);
    }

    /** Looks for the uploads that this replica has to see before it trims as others do. Does not block. */
    public void trimWithheld() {
        node.config().ifPresent(seen::tick);
        node.requestTick(this);
    }

    /** See {@link io.barnabas.log.ObservableReplica#unseenUploads}. */
    public Optional<String> unseenUploads() {
        return seen.failure();
    }

    /** The offset below which the local log may be compacted. */
    public long cleanedTo() {
        return isEnabled() ? known().cleanedTo() : Long.MAX_VALUE;
    }

    UploadsAtStart uploadsAtStart() {
        return atStart;
    }

    /** Why appends are refused; empty when they are not. */
    public Optional<String> refusal() {
        Optional<String> behind = atStart.refusal();
        Term present = term;
        return behind.isPresent() || present == null || !isEnabled()
                ? behind
                : present.archiver().refusal();
    }

    private Attempt<Manifest> manifest(Optional<Term> present) {
        if (present.isEmpty()) {
            return Attempt.later("only the leader reads the remote storage");
        }
        Archiver archiver = present.get().archiver();
        return present.get()
                .manifest()
                .<Attempt<Manifest>>map(Attempt.Ready::new)
                .orElseGet(() -> Attempt.later(
                        archiver.failure().map(cause -> UNREAD + ": " + cause).orElse(UNREAD)));
    }

    /** Reads batches as {@link PartitionReplica#read} does, at an offset below the local log; downloads ahead up to another. */
    public ReadOutcome read(long offset, long endOffset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        Optional<Term> present = term();
        Attempt<Manifest> attempt = manifest(present);
        Offsets offsets = offsets(local.offsets());
        return switch (attempt) {
            case Attempt.Waiting<Manifest> waiting -> new ReadOutcome.Loading(offsets, waiting.reason());
            case Attempt.Ready<Manifest>(Manifest manifest)
            when offset < manifest.startOffset() -> new ReadOutcome.OutOfRange(offsets);
            case Attempt.Ready<Manifest>(Manifest manifest) -> {
                ReadOutcome read = present.orElseThrow()
                        .reader()
                        .read(manifest, new OffsetRange(offset, endOffset), maxBytes, atLeastOne, isolation, offsets);
                if (atLeastOne
                        && read instanceof ReadOutcome.Records none
                        && none.records().sizeInBytes() == 0) {
                    // A repair of the manifest has cut the segment within a gap that compaction has left.
                    none.records().release();
                    yield local.read(manifest.segmentAt(offset).orElseThrow().toOffset(), maxBytes, true, isolation);
                }
                yield read;
            }
        };
    }

    /**
     * Returns the newest offsets below the local log that may have a term, as {@link PartitionReplica#lastCandidates} does.
     * Waits a few seconds at most for the store.
     */
    public OffsetRange lastCandidates(long hash, OffsetRange within) {
        Optional<Term> present = term();
        if (present.isEmpty()) {
            return within;
        }
        long deadlineNs = System.nanoTime() + LOOKUP_NS;
        try {
            Manifest manifest = RemoteSeek.await(() -> manifest(present), deadlineNs);
            return new RemoteFilterSearch(present.get().reader(), manifest, hash).lastCandidates(within, deadlineNs);
        } catch (IOException e) {
            // The read that follows reports the cause.
            return within;
        }
    }

    /** Calls {@code wake} once, when a read at an offset below the local log is worth another attempt. */
    public Registration whenLoaded(long offset, Runnable wake) {
        Optional<Term> present = term();
        AtomicReference<Runnable> waiter = new AtomicReference<>(wake);
        if (manifest(present).then(manifest -> present.orElseThrow().reader().locate(manifest, offset, false))
                instanceof Attempt.Waiting<?> waiting) {
            Callbacks.whenComplete(
                    waiting.progress(),
                    (done, error) -> waiter.getAndSet(() -> {}).run());
        } else {
            wake.run();
        }
        return () -> waiter.set(() -> {});
    }

    /** Answers a ListOffsets query over both parts of a tiered log; fails when the store does not answer in time. */
    public CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query, IsolationLevel isolation) {
        boolean asksForRemote =
                query instanceof OffsetQuery.LatestTiered || query instanceof OffsetQuery.EarliestPendingUpload;
        if (query instanceof OffsetQuery.Latest
                || query instanceof OffsetQuery.EarliestLocal
                || !asksForRemote && servedStart(local.offsets()) == 0) {
            return local.offsetFor(query, isolation);
        }
        long deadlineNs = System.nanoTime() + LOOKUP_NS;
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return lookUp(query, isolation, deadlineNs);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private TimestampOffset lookUp(OffsetQuery query, IsolationLevel isolation, long deadlineNs) throws IOException {
        while (true) {
            long localStart = local.offsets().localStartOffset();
            Manifest manifest = RemoteSeek.await(() -> manifest(term()), deadlineNs);
            RemoteReader reader = term().orElseThrow(() -> new IOException(local.name() + " has another leader"))
                    .reader();
            RemoteSeek seek = new RemoteSeek(reader, manifest, localStart, deadlineNs);
            TimestampOffset found = switch (query) {
                case OffsetQuery.LatestTiered latest ->
                    manifest.live().isEmpty() ? TimestampOffset.NONE : at(manifest.endOffset() - 1, manifest);
                case OffsetQuery.EarliestPendingUpload pending -> at(manifest.endOffset(), manifest);
                case OffsetQuery.AtOrAfter(long timestampMs) -> {
                    TimestampOffset remote = seek.find(timestampMs);
                    yield notAfterHole(
                            remote.offset() >= 0
                                    ? remote
                                    : local.offsetFor(query, isolation).join(),
                            manifest,
                            localStart);
                }
                case OffsetQuery.MaxTimestamp max -> {
                    requireNoHoleBelow(localStart, manifest);
                    yield seek.findMaxTimestamp(
                            local.offsetFor(query, isolation).join());
                }
                default ->
                    manifest.startOffset() == localStart
                            ? local.offsetFor(query, isolation).join()
                            : at(manifest.startOffset(), manifest);
            };
            // Records that left the local log meanwhile were searched in neither part.
            if (local.offsets().localStartOffset() == localStart
                    || found.offset() >= 0
                            && found.offset() < localStart
                            && !(query instanceof OffsetQuery.MaxTimestamp)) {
                return found;
            }
        }
    }

    /** Refuses a record after a hole as the result of a time seek: timestamps need not rise, so the right one may be in it. */
    private static TimestampOffset notAfterHole(TimestampOffset found, Manifest manifest, long localStart)
            throws IOException {
        requireNoHoleBelow(found.offset() < 0 ? localStart : Math.min(found.offset(), localStart), manifest);
        return found;
    }

    private static void requireNoHoleBelow(long offset, Manifest manifest) throws IOException {
        List<OffsetRange> holes = manifest.holes();
        if (!holes.isEmpty() && holes.getFirst().from() < offset) {
            throw new IOException(RemoteReader.missing(holes.getFirst()));
        }
    }

    private static TimestampOffset at(long offset, Manifest manifest) {
        return new TimestampOffset(offset, -1, offset < manifest.endOffset() ? manifest.epochOf(offset) : -1);
    }

    /**
     * Returns the end of an epoch that is older than the local log. Without the manifest the local log's start stands in for
     * it: that is no lower, and all records below are committed, so no consumer has to go back.
     */
    public EpochEnd endOfOlder(int leaderEpoch) {
        long localStart = local.offsets().localStartOffset();
        int found = leaderEpoch;
        for (EpochStart start :
                term().flatMap(Term::manifest).map(Manifest::epochs).orElse(List.of())) {
            if (start.epoch() > leaderEpoch) {
                return new EpochEnd(found, Math.min(start.offset(), localStart));
            }
            found = start.epoch();
        }
        return new EpochEnd(found, localStart);
    }

    /** Deletes the records below an offset as {@link PartitionReplica#trimTo} does: in the metadata, the manifest, then on the disks. */
    public CompletableFuture<TrimOutcome> trimTo(long offset) {
        Optional<Term> present = term();
        long committed = local.offsets().highWatermark();
        long start = offset == PartitionReplica.HIGH_WATERMARK ? committed : offset;
        if (present.isEmpty() || local.config().tiering().needsRepair()) {
            return CompletableFuture.completedFuture(
                    new TrimOutcome.Refused(AppendRefusal.NOT_LEADER, local.name() + " is not the leader"));
        } else if (start < 0 || start > committed) {
            return CompletableFuture.completedFuture(new TrimOutcome.OutOfRange(committed));
        }
        return CompletableFuture.supplyAsync(() -> trim(present.get().archiver(), start), Thread::startVirtualThread);
    }

    private TrimOutcome trim(Archiver archiver, long start) {
        Optional<String> failure = archiver.failure();
        if (failure.isPresent()) {
            // Clients repeat the request at once; the archiver tries the store at its own pace.
            return new TrimOutcome.Refused(AppendRefusal.TIMED_OUT, local.name() + ": " + failure.get());
        }
        try {
            if (!archiver.backUpTo(start)) {
                return new TrimOutcome.Refused(
                        AppendRefusal.TIMED_OUT,
                        local.name() + ": the records are still being uploaded for the backup; try again, or set"
                                + " remote.log.copy.disable=true to delete them without a backup");
            }
            Manifest trimmed = archiver.writer().startAt(start);
            TrimOutcome outcome = local.trimTo(start).join();
            return outcome instanceof TrimOutcome.Trimmed ? new TrimOutcome.Trimmed(trimmed.startOffset()) : outcome;
        } catch (IOException e) {
            archiver.failed(e);
            return new TrimOutcome.Refused(AppendRefusal.TIMED_OUT, local.name() + ": " + e.getMessage());
        }
    }

    /** See {@link PartitionReplica#hasLostUploadsBelow}. False if the store has too many segments to list while a client waits. */
    public CompletableFuture<Boolean> hasLostUploadsBelow(long offset) {
        long below = Math.min(offset, local.offsets().localStartOffset());
        return term().filter(_ -> below > 0 && !local.config().tiering().needsRepair())
                .map(present -> CompletableFuture.supplyAsync(
                        () -> lacksUploads(present.archiver(), below), Thread::startVirtualThread))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private static boolean lacksUploads(Archiver archiver, long below) {
        try {
            Optional<String> failure = archiver.failure();
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
            Manifest manifest = archiver.writer().claimed();
            return below > manifest.startOffset()
                    && (manifest.holes().stream().anyMatch(hole -> hole.from() < below)
                            || (manifest.segments().size() <= MOST_LISTED
                                    && archiver.stored().lacksAny(manifest.between(manifest.startOffset(), below))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The condition of the remote part; empty unless this replica leads a tiered partition. */
    public Optional<RemoteStatus> status() {
        return term().map(present -> present.archiver().status(present.reader().failure()));
    }

    /** Uploads the rest of a partition whose topic is deleted, if this replica was its leader; never fails. */
    public CompletableFuture<Void> finish() {
        Term last = term;
        if (last == null || !isEnabled()) {
            return CompletableFuture.completedFuture(null);
        }
        long deadlineNs = System.nanoTime() + FINISH_NS;
        return CompletableFuture.runAsync(() -> last.archiver().finish(deadlineNs), node.uploads())
                .completeOnTimeout(null, FINISH_NS, TimeUnit.NANOSECONDS)
                .thenRun(last.archiver()::warnOfRest);
    }

    Optional<CleanableLog> cleanable() {
        return local.config().compaction().enabled()
                ? term().flatMap(present -> present.archiver().cleanable())
                : Optional.empty();
    }

    /** Does the periodic work that needs no answer of the store, and schedules the rest. */
    void tick(RemoteStorageConfig config) throws IOException {
        seen.tick(config);
        Optional<Term> present = term();
        if (present.isPresent()) {
            atStart.tick(config);
            present.get().archiver().tick(config);
            return;
        }
        endTerm();
        if (!isEnabled() || !waitsForCompaction()) {
            pollPauseMs = 0;
        } else if (isPollDue(config) && isPolling.compareAndSet(false, true)) {
            // The leader compacts by the store's sizes, and may see no need as long as nothing is written.
            long committed = local.offsets().highWatermark();
            pollPauseMs = committed == polledOffset
                    ? Math.min(2 * Math.max(pollPauseMs, config.uploadIntervalMs()), LONGEST_POLL_PAUSE_MS)
                    : 0;
            polledOffset = committed;
            node.uploads()
                    .execute(() -> poll(config.store(), local.config().tiering().directory()));
        }
    }

    boolean isDiskHung() {
        return local.isDiskHung();
    }

    /** Whether this replica has work that the next ticks continue. */
    boolean isBusy() {
        Term present = term;
        return present != null && present.archiver().isBusy() || seen.isWithholding();
    }

    private boolean isPollDue(RemoteStorageConfig config) {
        long pauseMs = local.offsets().highWatermark() == polledOffset ? pollPauseMs : 0;
        return TieredStorage.hasPassed(Math.max(pauseMs, config.uploadIntervalMs()), polledMs, node.nowMs());
    }

    /** Whether the local log is due for a compaction that reaches beyond that of the remote segments, as far as it is known. */
    private boolean waitsForCompaction() throws IOException {
        if (!local.config().compaction().enabled()) {
            return false;
        }
        SegmentLog segments = local.segments();
        CleanPlan plan = CleanPlan.of(
                segments.facts(),
                segments.cleanedTo(),
                local.offsets().lastStableOffset(),
                node.nowMs(),
                local.config().compaction());
        return plan.due() && plan.toOffset() > cleanedTo();
    }

    /** Learns as a follower how far the remote segments are compacted. */
    private void poll(ObjectStore store, String directory) {
        try {
            StoredPartition.of(store, directory, local.partition())
                    .manifestWithoutSegments()
                    .ifPresent(found -> known = new Known(directory, found));
            local.remoteChanged();
        } catch (IOException e) {
            LOG.debug("{}: the manifest cannot be read, so compaction waits", local.name(), e);
        } finally {
            polledMs = node.nowMs();
            isPolling.set(false);
        }
    }

    @Override
    public String toString() {
        return local.name();
    }
}
