package io.barnabas.log.tier;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.segment.CorruptLogException;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.UploadLag;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a tiered partition's leader in one epoch: uploads, retention in the store and on the disks, and the protection
 * of the disk when uploads fall behind. {@link #tick} never waits for the store, so it goes on while a {@link #step} hangs.
 */
final class Archiver {
    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);

    private static final long FIRST_BACKOFF_MS = 250;

    /** A trim waits so long for the upload of its records, which is less than clients wait for the response. */
    private static final long UPLOAD_BEFORE_TRIM_NS = TimeUnit.SECONDS.toNanos(20);

    private final StoredPartition stored;
    private final LocalLog local;
    private final int epoch;
    private final TieredStorage node;
    private final ManifestWriter writer;
    private final SegmentUploader uploader;
    private final LogUploader tail;
    private final ObjectChecks checks;
    private final Sweeper sweeper;
    private final LocalRetention localRetention;
    private final RemoteRetention remoteRetention;
    private final LogRepair repair;
    private final UploadLag lag;
    private final CompactionFailures compactionFailures = new CompactionFailures();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final ReentrantLock stepping = new ReentrantLock();
    private volatile long retryAtMs = Long.MIN_VALUE;
    private volatile long backoffMs = FIRST_BACKOFF_MS;
    private volatile long retainedMs;

    private volatile long pendingBytes;
    private volatile Optional<String> failure = Optional.empty();
    private volatile Optional<String> refusal = Optional.empty();

    Archiver(ObjectStore store, String directory, LocalLog local, int epoch, TieredStorage node) {
        ReplicatedStart replicated = new ReplicatedStart(node, directory, local.partition(), epoch);
        this.stored = StoredPartition.of(store, directory, local.partition());
        this.local = local;
        this.epoch = epoch;
        this.node = node;
        this.writer = new ManifestWriter(stored, local, replicated, node::nowMs);
        this.uploader = new SegmentUploader(stored, epoch, node, local);
        this.tail = new LogUploader(local, writer, uploader, node);
        this.checks = new ObjectChecks(stored);
        this.sweeper = new Sweeper(stored, local, writer, uploader, checks, node::expiryMs);
        this.localRetention = new LocalRetention(stored, local, checks, replicated);
        this.remoteRetention = new RemoteRetention(stored);
        this.repair = new LogRepair(
                stored,
                local,
                new LeadingGap(stored, local, writer, tail),
                sweeper,
                tail,
                writer,
                localRetention,
                replicated);
        this.lag = new UploadLag(node.nowMs());
    }

    StoredPartition stored() {
        return stored;
    }

    int epoch() {
        return epoch;
    }

    ManifestWriter writer() {
        return writer;
    }

    ObjectChecks checks() {
        return checks;
    }

    /** Why the last step failed; empty when it did not. */
    Optional<String> failure() {
        return failure;
    }

    /** Why producers are refused; empty when they are not. */
    Optional<String> refusal() {
        return refusal;
    }

    /** Has the manifest read and claimed, ahead of all uploads: consumers may wait for it. */
    void begin() {
        schedule(node.downloads(), writer::claimed);
    }

    /** Deletes local records that have left the log, guards the disk, and schedules a step if there is work. */
    void tick(RemoteStorageConfig config) throws IOException {
        long nowMs = node.nowMs();
        if (needsRepair()) {
            schedule(node.uploads(), () -> repair.run(config));
            return;
        }
        Offsets offsets = local.offsets();
        Optional<Manifest> written = writer.written();
        long storedTo = written.map(Manifest::endOffset).orElse(0L);
        long start = written.map(Manifest::startOffset).orElse(0L);
        if (start > offsets.localStartOffset() && isLeader()) {
            local.trimTo(start);
        }
        guard(written, offsets, config, nowMs);
        pendingBytes =
                tail
                        .pending(
                                local.segments().facts(),
                                writer.current().map(Manifest::endOffset).orElse(0L))
                        .stream()
                        .mapToLong(SegmentFacts::sizeInBytes)
                        .sum();
        lag.committed(local.maxCommittedOffset(), nowMs);
        lag.stored(storedTo);
        if (written.isEmpty()) {
            begin();
        } else if (failure.isPresent()
                || storedTo < offsets.localStartOffset()
                || tail.due(written.get(), config.uploadIntervalMs()).isPresent()
                || local.config().tiering().uploads()
                        && tail.localHole(written.get()).isPresent()
                || localRetention.isDue(written.get(), nowMs)
                || checks.hasQueued()
                || TieredStorage.hasPassed(node.retentionCheckMs(), retainedMs, nowMs)
                || sweeper.isDue(written.get(), config, nowMs)) {
            schedule(node.uploads(), () -> step(config));
        }
    }

    /** Whether records wait for their upload, or a step is under way or has to be repeated. */
    boolean isBusy() {
        return isScheduled.get()
                || failure.isPresent()
                || refusal.isPresent()
                || needsRepair()
                || checks.hasQueued()
                || writer.written()
                        .map(manifest -> local.config().tiering().uploads()
                                && manifest.endOffset() < local.offsets().logEndOffset())
                        .orElse(true);
    }

    private boolean isLeader() {
        Leadership now = local.leadership();
        return now.local() && now.epoch() == epoch;
    }

    private boolean needsRepair() {
        return local.config().tiering().needsRepair();
    }

    private void guard(Optional<Manifest> written, Offsets offsets, RemoteStorageConfig config, long nowMs)
            throws IOException {
        long overdueBytes = local.config().tiering().uploads()
                ? localRetention.overdueBytes(written, offsets.highWatermark(), nowMs)
                : 0;
        // The records of an open transaction cannot be uploaded, and it cannot end while its producer is refused.
        boolean isAboveLimit = config.maxBacklogBytes() >= 0
                && overdueBytes > config.maxBacklogBytes()
                && localRetention.overdueBytes(written, offsets.lastStableOffset(), nowMs) > config.maxBacklogBytes();
        Optional<String> now = Optional.empty();
        if (isAboveLimit || overdueBytes > 0 && local.isShortOfSpace()) {
            now = Optional.of(local.name() + " rejects writes until uploads to remote storage catch up: "
                    + Math.ceilDiv(overdueBytes, 1 << 20) + " MB beyond its local retention are waiting for upload, "
                    + (isAboveLimit ? "more than storage.max.backlog.bytes" : "and a disk is nearly full")
                    + condition()
                            .obstacle()
                            .map(cause -> "; " + cause.message())
                            .orElse(""));
        }
        if (now.isPresent() && refusal.isEmpty()) {
            LOG.warn("{}", now.get());
        }
        refusal = now;
    }

    private interface Work {
        void run() throws IOException;
    }

    private void schedule(Executor threads, Work work) {
        if (TieredStorage.elapsedMs() >= retryAtMs && isScheduled.compareAndSet(false, true)) {
            threads.execute(() -> {
                try {
                    if (isLeader()) {
                        attempt(work);
                    }
                } finally {
                    isScheduled.set(false);
                }
            });
        }
    }

    private void attempt(Work work) {
        if (local.isDiskHung()) {
            return;
        }
        stepping.lock();
        try {
            work.run();
            failure.ifPresent(over -> LOG.info("{}: remote storage is available again", local.name()));
            failure = Optional.empty();
            backoffMs = FIRST_BACKOFF_MS;
        } catch (CorruptLogException e) {
            local.fail("the upload found that " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            InternalErrors.reportIfUnexpected("tiering " + local.name(), e);
            failed(e);
        } finally {
            stepping.unlock();
        }
    }

    /** Notes a failure of the store, which is tried again after a pause. */
    void failed(Exception e) {
        noteFailure(e);
        long pauseMs = Math.min(backoffMs, node.maxBackoffMs());
        retryAtMs = TieredStorage.elapsedMs() + ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs);
        backoffMs = 2 * pauseMs;
    }

    private void noteFailure(Exception e) {
        if (failure.isEmpty() && isLeader()) {
            LOG.warn(
                    "{}: retrying remote storage: {}",
                    local.name(),
                    DiskFault.reasonOf(e),
                    e instanceof IOException ? null : e);
        }
        failure = Optional.of(DiskFault.reasonOf(e));
    }

    /** Does each kind of work once. One that fails does not hold up the others: uploads go on without the metadata quorum. */
    private void step(RemoteStorageConfig config) throws IOException {
        long nowMs = node.nowMs();
        writer.claimed();
        List<Work> kinds = List.of(
                () -> retain(config, nowMs),
                () -> checks.checkQueued(System.nanoTime() + LogUploader.STEP_NS),
                () -> sweep(config, nowMs),
                () -> upload(config, nowMs),
                () -> localRetention.step(writer.claimed(), nowMs));
        IOException first = null;
        for (Work work : kinds) {
            try {
                work.run();
            } catch (CorruptLogException e) {
                throw e;
            } catch (IOException e) {
                first = first == null ? e : first;
                noteFailure(first);
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private void sweep(RemoteStorageConfig config, long nowMs) throws IOException {
        if (sweeper.isDue(writer.claimed(), config, nowMs)) {
            sweeper.sweep(config, nowMs);
        }
    }

    private void upload(RemoteStorageConfig config, long nowMs) throws IOException {
        long deadlineNs = System.nanoTime() + LogUploader.STEP_NS;
        for (boolean more = local.config().tiering().uploads(); more; ) {
            more = tail.refill() && System.nanoTime() - deadlineNs < 0;
        }
        lag.committed(local.maxCommittedOffset(), nowMs);
        tail.upload(config.uploadIntervalMs());
        lag.stored(writer.claimed().endOffset());
    }

    /**
     * Uploads the records below an offset before they are trimmed, so that a restore can bring them back.
     *
     * @return false when that takes too long
     */
    boolean backUpTo(long offset) throws IOException {
        long stable = Math.min(offset, local.offsets().lastStableOffset());
        long deadlineNs = System.nanoTime() + UPLOAD_BEFORE_TRIM_NS;
        boolean isKept =
                node.config().filter(config -> config.keepExpiredMs() > 0).isPresent();
        while (isKept && local.config().tiering().uploads() && writer.claimed().endOffset() < stable) {
            if (!lockUntil(deadlineNs)) {
                return false;
            }
            try {
                if (!tail.upload(0)) {
                    break;
                }
            } finally {
                stepping.unlock();
            }
        }
        return true;
    }

    private boolean lockUntil(long deadlineNs) throws InterruptedIOException {
        long leftNs = deadlineNs - System.nanoTime();
        try {
            return leftNs > 0 && stepping.tryLock(leftNs, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before an upload");
        }
    }

    /** Uploads what is left of a partition whose topic is deleted, so that a restore finds all its records. */
    void finish(long deadlineNs) {
        attempt(() -> {
            tail.includeRest();
            boolean more = true;
            while (more && System.nanoTime() - deadlineNs < 0) {
                more = tail.upload(0);
            }
            writer.seal();
        });
    }

    /** Logs the records that vanish with the replica. */
    void warnOfRest() {
        long end =
                writer.written().map(Manifest::endOffset).orElse(local.offsets().localStartOffset());
        if (end < local.maxCommittedOffset()) {
            LOG.warn(
                    "{} is deleted, and {} may not be in the remote storage{}",
                    local.name(),
                    new OffsetRange(end, local.maxCommittedOffset()),
                    condition()
                            .obstacle()
                            .map(trouble -> ": " + trouble.message())
                            .orElse(""));
        }
    }

    private void retain(RemoteStorageConfig config, long nowMs) throws IOException {
        // Local segments that leave the whole log need no check of their objects.
        if (TieredStorage.hasPassed(node.retentionCheckMs(), retainedMs, nowMs)
                || localRetention.isDue(writer.claimed(), nowMs)) {
            retainedMs = deleteExpired(writer.claimed(), config) ? nowMs : 0;
        }
    }

    /** Returns false if the next step has to continue. */
    private boolean deleteExpired(Manifest manifest, RemoteStorageConfig config) throws IOException {
        LogConfig settings = local.config();
        LogConfig.Retention retention = settings.retention();
        if (!retention.enabled() || settings.holdsDeletions()) {
            return true;
        }
        long nowMs = node.expiryMs();
        List<SegmentFacts> segments =
                retention.ms() < 0 ? local.segments().facts() : local.segments().factsForExpiry(nowMs - retention.ms());
        RemoteRetention.Start next = remoteRetention.logStart(
                new RetentionRule(retention.ms(), retention.bytes()),
                manifest,
                tail.pending(segments, manifest.endOffset()),
                local.offsets().highWatermark(),
                nowMs);
        long start = next.offset();
        if (start > manifest.startOffset()) {
            LOG.info(
                    "{}: retention moves the log start from offset {} to {}",
                    local.name(),
                    manifest.startOffset(),
                    start);
            if (start > manifest.endOffset() && config.keepExpiredMs() > 0) {
                // The retention may have been shortened by mistake. One step uploads the last interval's records, and
                // does not let a backlog of expired ones fill the disk.
                tail.upload(0);
            }
            writer.startAt(start);
        }
        return next.isComplete();
    }

    /** The uploaded segments as the cleaner sees them; empty when they cannot be compacted now. */
    Optional<CleanableLog> cleanable() {
        Optional<Manifest> whole = writer.written()
                .filter(manifest -> failure.isEmpty()
                        && local.config().tiering().uploads()
                        && !needsRepair()
                        && checks.damagedIn(manifest).isEmpty()
                        && manifest.holes().isEmpty());
        try {
            return whole.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new RemoteCompaction(
                            stored, local, writer, uploader, node, tail.finalTo(whole.get()), this::compactionFailed));
        } catch (IOException stopped) {
            return Optional.empty();
        }
    }

    private void compactionFailed(Exception e) {
        writer.current().ifPresent(manifest -> {
            checks.downloadFailed(manifest.live(), e);
            compactionFailures.note(DiskFault.reasonOf(e), manifest.cleanedTo(), node.nowMs());
        });
    }

    /** @param readFailure why a consumer's last download failed, if it did */
    RemoteStatus status(Optional<String> readFailure) {
        return condition().status(pendingBytes, refusal, readFailure);
    }

    private ArchiveCondition condition() {
        long nowMs = node.nowMs();
        Optional<Manifest> manifest = writer.current();
        return new ArchiveCondition(
                local,
                stored.directory(),
                manifest,
                manifest.map(checks::damagedIn).orElse(List.of()),
                manifest.flatMap(checks::overlapIn),
                new ArchiveCondition.Failures(
                        failure,
                        sweeper.failure(),
                        manifest.flatMap(known -> compactionFailures.lasting(known.cleanedTo(), nowMs))),
                lag.ms(nowMs),
                node.uploadIntervalMs());
    }
}
