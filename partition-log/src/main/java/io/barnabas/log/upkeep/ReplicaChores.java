package io.barnabas.log.upkeep;

import io.barnabas.log.CleanerConfig;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.FlushMode;
import io.barnabas.log.HangGuard;
import io.barnabas.log.MachineSize;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.TimeOfDay;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.compact.CleanerStatus;
import io.barnabas.log.compact.CleanerThread;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.RetentionRule;
import io.barnabas.log.rules.SegmentFacts;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic work for all replicas of a node: retention, compaction, flushing, scrubbing, restoring the indexes,
 * and building key filters.
 */
public final class ReplicaChores implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaChores.class);

    /**
     * The interval between recovery points. After a crash of the process, damage beyond the recovery point is taken for a
     * torn write and cut; lost batches below it are noticed.
     */
    private static final long RECOVERY_POINT_MS = 5_000;

    private static final long REMOVAL_LIMIT_MS = 2_000;

    /** A pass covers all changed replicas, and may have to wait for another one to free a thread. */
    private static final Duration HANG_TIMEOUT = Duration.ofMinutes(15);

    /** The longest time for which a slow disk delays the next syncs of the others. */
    private static final long FLUSH_WAIT_MS = 5_000;

    private static final long EARLY_RETENTION_NS = TimeUnit.SECONDS.toNanos(2);

    private final Worklists<? extends KeptReplica> worklists;
    private final Pace pace;
    private final TimeOfDay time;
    private final CleanerThread cleaner;
    private final IndexRebuild indexRebuild;
    private final Scrubber scrubber;
    private final FilterBuilding filters;
    private final Supplier<? extends List<? extends KeptReplica>> toRetain;
    private long retainedEarlyNs = System.nanoTime();
    private volatile long flushedNs = System.nanoTime();
    private final ScheduledExecutorService timer = TaskRunner.newThreads("log-upkeep", 2);
    private final HangGuard guard = new HangGuard("log-retention");

    /**
     * The intervals and rates of the work.
     *
     * @param flushMode {@code log.flush}
     * @param flushIntervalMs {@code log.flush.interval.ms}, of use with {@link FlushMode#ASYNC} only
     * @param retentionCheckMs {@code log.retention.check.interval.ms}
     * @param cleaner how logs are compacted
     * @param scrub {@code log.scrub.*}
     * @param indexBytesPerSecond how fast segments are read to restore an index
     */
    public record Pace(
            FlushMode flushMode,
            LongSupplier flushIntervalMs,
            long retentionCheckMs,
            Supplier<CleanerConfig> cleaner,
            ScrubConfig scrub,
            long indexBytesPerSecond) {}

    /** @param worklists supply the replicas for each kind of work */
    public ReplicaChores(
            Worklists<? extends KeptReplica> worklists, Pace pace, DecompressionBudget decompression, TimeOfDay time) {
        this.time = time;
        this.worklists = worklists;
        this.pace = pace;
        Supplier<? extends List<? extends KeptReplica>> toClean = worklists.newList();
        this.cleaner = new CleanerThread(
                MachineSize.HERE.compactionThreads(),
                pace.cleaner(),
                decompression,
                () -> cleanable(toClean.get()),
                time);
        this.indexRebuild = new IndexRebuild(worklists.newList(), pace.indexBytesPerSecond());
        this.scrubber = new Scrubber(worklists.newList(), pace.scrub(), time::nowMs);
        this.filters = new FilterBuilding(worklists.newList());
        this.toRetain = worklists.newList();
    }

    /** Starts the work. */
    public void start(TaskRunner tasks) {
        cleaner.start();
        indexRebuild.start();
        scrubber.start();
        filters.start();
        if (pace.flushMode() == FlushMode.ASYNC) {
            Supplier<? extends List<? extends KeptReplica>> written = worklists.newList();
            tasks.start(
                    new Task("syncing the logs", this::flushPause, () -> flushIfDue(written)).hangsAfter(HANG_TIMEOUT),
                    timer);
        }
        tasks.start(
                every(
                        "storing recovery points",
                        RECOVERY_POINT_MS,
                        worklists.newList(),
                        KeptReplica::noteRecoveryPoint),
                timer);
        tasks.start(
                every(
                        "sending the limits of compaction",
                        REMOVAL_LIMIT_MS,
                        worklists.newList(),
                        KeptReplica::sendRemovalLimit),
                timer);
        tasks.start(
                new Task("applying the retention", Duration.ofMillis(pace.retentionCheckMs()), this::retainAll)
                        .delayed()
                        .hangsAfter(HANG_TIMEOUT),
                timer);
        tasks.start(
                every(
                                "expiring idle producers",
                                pace.retentionCheckMs(),
                                worklists.newList(),
                                KeptReplica::expireProducers)
                        .onlyWhile(time::isKnown),
                timer);
    }

    /** Applies the retention now, unless this method did so a moment ago. For one thread, while a disk is full. */
    public void retainEarly() {
        long nowNs = System.nanoTime();
        if (nowNs - retainedEarlyNs >= EARLY_RETENTION_NS) {
            retainedEarlyNs = nowNs;
            timer.execute(this::retainAll);
        }
    }

    private long untilFlushNs() {
        return TimeUnit.MILLISECONDS.toNanos(pace.flushIntervalMs().getAsLong()) - (System.nanoTime() - flushedNs);
    }

    /** The interval is read again each second, since it may have been shortened. */
    private Duration flushPause() {
        return Duration.ofNanos(Math.clamp(untilFlushNs(), 0, TimeUnit.SECONDS.toNanos(1)));
    }

    private void flushIfDue(Supplier<? extends List<? extends KeptReplica>> written) {
        if (untilFlushNs() <= 0) {
            try {
                CompletableFuture.allOf(
                                written.get().stream().map(KeptReplica::sync).toArray(CompletableFuture[]::new))
                        .completeOnTimeout(null, FLUSH_WAIT_MS, TimeUnit.MILLISECONDS)
                        .join();
            } finally {
                flushedNs = System.nanoTime();
            }
        }
    }

    private static Task every(
            String name,
            long ms,
            Supplier<? extends List<? extends KeptReplica>> replicas,
            Consumer<KeptReplica> chore) {
        return new Task(name, Duration.ofMillis(ms), () -> forEach(replicas.get(), chore))
                .delayed()
                .hangsAfter(HANG_TIMEOUT);
    }

    /** A worklist names a replica only once, so the failure of one must not skip the others. */
    private static void forEach(List<? extends KeptReplica> replicas, Consumer<KeptReplica> chore) {
        RuntimeException first = null;
        for (KeptReplica replica : replicas) {
            try {
                chore.accept(replica);
            } catch (RuntimeException e) {
                first = first == null ? new IllegalStateException(replica + ": " + e, e) : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** The limit on the reads of the scrubber, which the comparison of replicas shares. */
    public IoThrottle scrubThrottle() {
        return scrubber.throttle();
    }

    /** The work of the log cleaner on this node. */
    public CleanerStatus cleanerStatus() {
        return cleaner.status();
    }

    /** The compaction of local logs that is under way. */
    public CompactionBacklog compactionBacklog() {
        return cleaner.backlog();
    }

    private static List<CleanableLog> cleanable(List<? extends KeptReplica> replicas) {
        return replicas.stream()
                .filter(replica -> replica.config().compaction().enabled())
                .map(KeptReplica::cleanable)
                .flatMap(Optional::stream)
                .toList();
    }

    private void retainAll() {
        guard.forEach(toRetain.get(), KeptReplica::isDiskHung, this::retain);
    }

    /** Deletes the records that are beyond the retention, if the replica leads. A tiered log has its own retention. */
    private void retain(KeptReplica replica) {
        Optional<SegmentLog> segments = replica.segments();
        // A replica has the node's defaults until it gets its topic's settings, and leads only after that.
        boolean leads = replica.leads();
        LogConfig config = replica.config();
        LogConfig.Retention retention = config.retention();
        if (segments.isEmpty()
                || !retention.enabled()
                || config.holdsDeletions()
                || !leads
                || config.tiering().isEnabled()) {
            return;
        }
        try {
            Offsets offsets = replica.offsets();
            long nowMs = time.expiryMs();
            List<SegmentFacts> facts =
                    retention.ms() < 0 ? segments.get().facts() : segments.get().factsForExpiry(nowMs - retention.ms());
            long start = new RetentionRule(retention.ms(), retention.bytes())
                    .startAfter(facts, offsets.logStartOffset(), offsets.highWatermark(), nowMs);
            if (start > offsets.logStartOffset()) {
                LOG.info(
                        "{}: retention moves the log start from offset {} to {}",
                        replica,
                        offsets.logStartOffset(),
                        start);
                replica.trimTo(start);
            }
        } catch (IOException | RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("the retention of " + replica, e)) {
                LOG.warn("{}: retention failed and will be retried", replica, e);
            }
        }
    }

    @Override
    public void close() {
        indexRebuild.close();
        scrubber.close();
        filters.close();
        cleaner.close();
        // An interrupt would fail the log that is being synced, which then could not write its last batches.
        timer.shutdown();
    }
}
