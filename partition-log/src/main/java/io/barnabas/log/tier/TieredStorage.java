package io.barnabas.log.tier;

import io.barnabas.log.CleanerConfig;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.HangGuard;
import io.barnabas.log.MachineSize;
import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.ThreadPools;
import io.barnabas.log.TimeOfDay;
import io.barnabas.log.compact.CleanerThread;
import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.ScratchSegment;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads and caches that all tiered partitions of a node share. No thread here is ever interrupted. */
public final class TieredStorage implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TieredStorage.class);
    private static final long TICK_MS = 500;
    private static final int DOWNLOAD_THREADS = 16;
    private static final long INDEX_CACHE_BYTES = 16 << 20;
    private static final long SHARD_CACHE_BYTES = 4 << 20;

    private final Supplier<Optional<RemoteStorageConfig>> config;
    private final Supplier<List<RemoteLog>> logs;
    private final LogDirectories directories;
    private final DecompressionBudget decompression;
    private final long retentionCheckMs;
    private final TimeOfDay time;
    private final HangGuard guard = new HangGuard("remote-work");

    /** A thread for each log directory. Closing a chunk frees its blocks, and so waits for its disk. */
    private final Map<Path, Executor> closers = new ConcurrentHashMap<>();

    private final ExecutorService uploads = pool("remote-upload", MachineSize.HERE.uploadThreads());
    private final ExecutorService downloads = pool("remote-download", DOWNLOAD_THREADS);
    private final SharedTimeout checkTimeout = OutdatedLogCheck.newTimeout();
    private final DownloadCache<RemoteIndex> indexes =
            new DownloadCache<>(downloads(), () -> INDEX_CACHE_BYTES, TieredStorage::elapsedMs, index -> {});
    private final DownloadCache<byte[]> shards =
            new DownloadCache<>(downloads(), () -> SHARD_CACHE_BYTES, TieredStorage::elapsedMs, shard -> {});
    private final DownloadCache<ScratchSegment> chunks =
            new DownloadCache<>(downloads(), this::cacheLimit, TieredStorage::elapsedMs, this::discard);
    private final ScheduledExecutorService timer = TaskRunner.newThreads("remote-tick", 1);
    private final IoThrottle uploading = IoThrottle.of(
            () -> config().map(RemoteStorageConfig::uploadBytesPerSecond).orElse(0L));
    private final CleanerThread cleaner;
    private volatile List<LogDirectoryStatus> disks = List.of();
    private boolean isCleaning;
    /** The logs that need the next tick even if they do not change. */
    private final Set<RemoteLog> busy = ConcurrentHashMap.newKeySet();

    /**
     * @param config empty while the cluster has no {@code storage.url}
     * @param worklists returns a new worklist, which supplies the logs that have changed, and now and then all
     * @param retentionCheckMs {@code log.retention.check.interval.ms}
     */
    public TieredStorage(
            Supplier<Optional<RemoteStorageConfig>> config,
            Supplier<Supplier<List<RemoteLog>>> worklists,
            LogDirectories directories,
            Supplier<CleanerConfig> cleaning,
            DecompressionBudget decompression,
            long retentionCheckMs,
            TimeOfDay time) {
        this.time = time;
        this.config = config;
        this.logs = worklists.get();
        Supplier<List<RemoteLog>> toClean = worklists.get();
        this.directories = directories;
        this.decompression = decompression;
        this.retentionCheckMs = retentionCheckMs;
        // Threads of its own: a store that hangs must not hold up the compaction of other topics.
        this.cleaner = new CleanerThread(
                MachineSize.HERE.compactionThreads(),
                cleaning,
                decompression,
                () -> toClean.get().stream()
                        .flatMap(log -> log.cleanable().stream())
                        .toList(),
                time);
    }

    private static ExecutorService pool(String name, int threads) {
        ThreadPoolExecutor pool = ThreadPools.onDemand(name, threads);
        pool.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return pool;
    }

    public void start(TaskRunner tasks) {
        long tickMs = Math.min(TICK_MS, retentionCheckMs);
        tasks.start(
                new Task("scheduling the uploads of tiered partitions", Duration.ofMillis(tickMs), this::tick)
                        .delayed(),
                timer);
    }

    private void tick() {
        indexes.expire();
        shards.expire();
        chunks.expire();
        config.get().ifPresent(this::tickLogs);
    }

    private void tickLogs(RemoteStorageConfig present) {
        if (!isCleaning) {
            isCleaning = true;
            cleaner.start();
        }
        disks = directories.responsiveStatus();
        Set<RemoteLog> due = new HashSet<>(busy);
        due.addAll(logs.get());
        guard.forEach(due, RemoteLog::isDiskHung, log -> {
            busy.remove(log);
            try {
                log.tick(present);
            } catch (IOException | RuntimeException e) {
                if (!InternalErrors.reportIfUnexpected("tiering " + log, e)) {
                    // The replica has stopped, or was trimmed, in the middle of the tick.
                    LOG.debug("{}: tiering failed and will be retried", log, e);
                }
            }
            if (log.isBusy()) {
                busy.add(log);
            }
        });
    }

    /** Includes a log in the next tick. */
    void requestTick(RemoteLog log) {
        busy.add(log);
    }

    Optional<RemoteStorageConfig> config() {
        return config.get();
    }

    long uploadIntervalMs() {
        return config().map(RemoteStorageConfig::uploadIntervalMs).orElse(0L);
    }

    long maxBackoffMs() {
        return config().map(RemoteStorageConfig::maxBackoffMs).orElse(RemoteStorageConfig.MAX_BACKOFF_MS);
    }

    long retentionCheckMs() {
        return retentionCheckMs;
    }

    long nowMs() {
        return time.nowMs();
    }

    long expiryMs() {
        return time.expiryMs();
    }

    /** Reads the monotonic clock. */
    static long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Whether a pause is over that began at a time of {@link #nowMs}. A correction of that time ends it. */
    static boolean hasPassed(long pauseMs, long sinceMs, long nowMs) {
        return Math.abs(nowMs - sinceMs) >= pauseMs;
    }

    DecompressionBudget decompression() {
        return decompression;
    }

    Executor uploads() {
        return guard.around(uploads, directories::hung);
    }

    IoThrottle uploading() {
        return uploading;
    }

    Executor downloads() {
        return task -> guard.around(downloads, directories::hung).execute(task);
    }

    SharedTimeout checkTimeout() {
        return checkTimeout;
    }

    DownloadCache<RemoteIndex> indexes() {
        return indexes;
    }

    DownloadCache<byte[]> shards() {
        return shards;
    }

    DownloadCache<ScratchSegment> chunks() {
        return chunks;
    }

    /** The compaction of uploaded segments that is under way. */
    public CompactionBacklog compactionBacklog() {
        return cleaner.backlog();
    }

    /** Bytes of the chunks that are downloaded for consumers. */
    public long cachedBytes() {
        return chunks.bytes();
    }

    private static Optional<LogDirectoryStatus> emptiest(List<LogDirectoryStatus> disks) {
        return disks.stream()
                .filter(disk -> disk.offline().isEmpty())
                .max(Comparator.comparingLong(LogDirectoryStatus::usableBytes));
    }

    /** The cache never takes more than a quarter of the free space beyond the reserve. One chunk always fits. */
    private long cacheLimit() {
        long wanted = config().map(RemoteStorageConfig::cacheBytes).orElse(0L);
        return emptiest(disks)
                .filter(disk -> disk.usableBytes() >= 0)
                .map(disk -> Math.min(
                        wanted,
                        Math.max(
                                        0,
                                        disk.usableBytes()
                                                + chunks.bytes()
                                                - disk.limits().reserveBytes())
                                / 4))
                .orElse(wanted);
    }

    /** Creates a temporary file for a log: on its own disk, so that no other can hold it up, unless another has far more room. */
    ScratchSegment scratch(LocalLog log) throws IOException {
        List<LogDirectoryStatus> sampled = disks.isEmpty() ? directories.responsiveStatus() : disks;
        LogDirectoryStatus emptiest =
                emptiest(sampled).orElseThrow(() -> new IOException("no log directory is online"));
        LogDirectoryStatus chosen = sampled.stream()
                .filter(disk -> directories.at(disk.path()).equals(log.disk()))
                .filter(disk -> disk.stage() == SpaceStage.AMPLE && disk.usableBytes() >= emptiest.usableBytes() / 2)
                .findFirst()
                .orElse(emptiest);
        return new ScratchSegment(chosen.path(), decompression);
    }

    /** @throws IOException when a {@link #scratch} file of a compaction or an upload must not grow any more */
    void requireSpaceFor(ScratchSegment file) throws IOException {
        if (directories
                .at(file.directory())
                .filter(disk -> disk.space().stage() == SpaceStage.EXHAUSTED)
                .isPresent()) {
            throw new IOException("the disks are full, and the rest of their space is reserved");
        }
    }

    private void discard(ScratchSegment chunk) {
        closers.computeIfAbsent(chunk.directory(), _ -> ThreadPools.onDemand("remote-discard", 1))
                .execute(() -> close(chunk));
    }

    private static void close(ScratchSegment chunk) {
        try {
            chunk.close();
        } catch (IOException e) {
            LOG.debug("closing a downloaded chunk failed", e);
        }
    }

    /** Stops the work without waiting for the store: an upload that is cut off leaves garbage at worst. */
    @Override
    public void close() {
        timer.shutdown();
        uploads.shutdown();
        downloads.shutdown();
        cleaner.stop();
        chunks.clear();
    }
}
