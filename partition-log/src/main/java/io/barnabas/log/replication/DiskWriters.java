package io.barnabas.log.replication;

import io.barnabas.log.HangGuard;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.DiskDelays;
import io.barnabas.log.journal.DiskThreads;
import io.barnabas.log.journal.DiskWriter;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link DiskWriter} of each log directory of a node, and the journals that a crash has left there. */
final class DiskWriters implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWriters.class);
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    /** The time between two calls of {@link DiskWriter#step}. */
    private static final Duration STEP_TIME = Duration.ofSeconds(1);

    /** The part of the heap for batches that wait for their segments. */
    private static final int HEAP_SHARE = 32;

    private final MemoryShare buffers = new MemoryShare(
            "batches that wait for their segments", Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    private volatile boolean isCheckpointed;

    private final PartitionHostConfig config;
    private final LogDirectories directories;
    private final LogMetrics metrics;
    private final Runnable afterRound;
    private final Map<LogDirectory, DiskWriter> writers = new ConcurrentHashMap<>();
    /** The journals from before the start that are still needed. No new one begins in their directories. */
    private final Map<LogDirectory, JournalRecovery> left = new ConcurrentHashMap<>();

    private final Set<LogDirectory> stalled = ConcurrentHashMap.newKeySet();
    private final List<RunningTask> probes = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = TaskRunner.newThreads("log-disk-timer", 2);
    private final HangGuard guard = new HangGuard("log-journal-release");

    /** @param afterRound as for {@link DiskWriter} */
    DiskWriters(PartitionHostConfig config, LogDirectories directories, LogMetrics metrics, Runnable afterRound) {
        this.config = config;
        this.directories = directories;
        this.metrics = metrics;
        this.afterRound = afterRound;
    }

    /** Reads the journals that a crash has left; before any replica is opened. A directory whose journal cannot be read fails. */
    void readJournals() {
        for (LogDirectory directory : directories.online()) {
            try {
                JournalRecovery.of(directory, directories, config.files())
                        .ifPresent(recovery -> left.put(directory, recovery));
            } catch (IOException e) {
                directories.takeOffline(directory, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns what a replica's log has to replay when it is opened. */
    ReplicaLog.Replay replayOf(UUID partition) {
        return directories
                .of(partition)
                .map(left::get)
                .<ReplicaLog.Replay>map(recovery -> recovery)
                .orElse(ReplicaLog.Replay.NOTHING);
    }

    /** Returns the writes that the journal keeps for a replica which could not be opened, or not be synced when it stopped. */
    List<JournaledWrite> unreplayed(UUID partition) throws IOException {
        Optional<JournalRecovery> recovery = directories
                .of(partition)
                .filter(home -> home.offline().isEmpty())
                .map(left::get);
        List<JournaledWrite> writes =
                new ArrayList<>(recovery.isPresent() ? recovery.get().unreplayedWritesOf(partition) : List.of());
        writers.values().forEach(writer -> writes.addAll(writer.keptWrites(partition, _ -> true)));
        return writes;
    }

    /** Whether a stopped replica still needs the journal that is being written. */
    boolean keeps(UUID partition) {
        return writers.values().stream().anyMatch(writer -> writer.keeps(partition));
    }

    /** Notes that a replica has left this node, and needs no journal. */
    void removed(UUID partition) {
        writers.forEach((directory, writer) -> {
            writer.release(partition);
            writer.eraseJournal();
            directory.releaseFilesOf(partition);
        });
    }

    /** Gives up the journals that were replayed, and begins the checkpoints; after all replicas were opened. */
    void start() {
        releaseJournals();
        left.forEach((directory, recovery) -> LOG.warn(
                "the journal of {} is kept for {} replicas that could not be opened. Until they are repaired, or the node "
                        + "restarts and opens them, each log there syncs its own segments, which is slower",
                directory,
                recovery.unreplayed().size()));
        Duration interval = Duration.ofMillis(config.journal().checkpointMs());
        config.tasks()
                .start(new Task("making checkpoints of the journals", interval, this::checkpoint).delayed(), timer);
        config.tasks()
                .start(
                        new Task(
                                        "writing buffered batches",
                                        STEP_TIME,
                                        () -> writers.values().forEach(DiskWriter::step))
                                .delayed(),
                        timer);
    }

    private void checkpoint() {
        writers.forEach((directory, writer) -> {
            if (directory.offline().isEmpty()) {
                writer.tick();
            }
        });
        releaseJournals();
    }

    /** Begins to watch for slow disks. {@code onStall} gets each sample of a stalled disk, until it is responsive again. */
    void watchDelays(BiConsumer<LogDirectory, DiskDelays> onStall) {
        Duration interval = Duration.ofMillis(DiskDelays.SAMPLE_MS);
        config.tasks()
                .start(
                        new Task("measuring the delays of the disks", interval, () -> sampleDelays(onStall)).delayed(),
                        timer);
    }

    private void sampleDelays(BiConsumer<LogDirectory, DiskDelays> onStall) {
        writers.forEach((directory, writer) -> {
            writer.sampleDelays();
            DiskDelays delays = writer.delays();
            directory.sampled(delays);
            if ((delays.isStalled() || delays.isBlocked()) && stalled.add(directory)) {
                LOG.warn("the disk of {} hangs or is very slow; other replicas take over where they can", directory);
            }
            if (stalled.contains(directory)) {
                onStall.accept(directory, delays);
                if (delays.isResponsive() && !delays.isBlocked()) {
                    stalled.remove(directory);
                    LOG.info("the disk of {} responds again", directory);
                }
            }
        });
    }

    /** See {@link ReplicaHost#startProbes}. */
    void startProbes() {
        for (LogDirectory directory : directories.online()) {
            DiskDelays delays =
                    writers.computeIfAbsent(directory, this::newWriter).delays();
            Task.Step probe = () -> {
                delays.syncBegins();
                try {
                    // A deleted directory is no fault of the disk. Its replicas notice it when they need their files.
                    if (!Files.notExists(directory.partitions())) {
                        directories.check(directory);
                    }
                } finally {
                    delays.syncEnded();
                }
            };
            probes.add(config.tasks()
                    .start(new Task("probing the disk of " + directory, STEP_TIME, probe).delayed(), "log-disk-probe"));
        }
    }

    /** Whether a disk is {@linkplain DiskDelays#isBlocked blocked}. On a node with one disk, producers wait instead. */
    boolean refusesBatches(LogDirectory directory) {
        DiskWriter writer = config.directories().size() > 1 ? writers.get(directory) : null;
        return writer != null && writer.delays().isBlocked();
    }

    /** Whether all disks are {@linkplain DiskDelays#isResponsive responsive}. */
    boolean areResponsive() {
        return writers.values().stream().allMatch(writer -> writer.delays().isResponsive());
    }

    /** See {@link PartitionHost#isSlow}. */
    boolean isSlow(Path directory) {
        return writers.entrySet().stream()
                .anyMatch(writer -> writer.getKey().path().equals(directory)
                        && writer.getValue().delays().isSlow());
    }

    private void releaseJournals() {
        guard.forEach(left.keySet(), LogDirectory::isHung, directory -> {
            JournalRecovery recovery = left.get(directory);
            if (recovery != null && recovery.release()) {
                left.remove(directory);
            }
        });
    }

    /** Returns the writer of the log directory in which a replica is. */
    DiskWriter of(UUID partition) throws IOException {
        LogDirectory directory =
                directories.of(partition).orElseThrow(() -> new IOException("its log directory is not in log.dirs"));
        return writers.computeIfAbsent(directory, this::newWriter);
    }

    private DiskWriter newWriter(LogDirectory directory) {
        return new DiskWriter(
                new DiskWriter.Disk(
                        config.files(),
                        directory.journal(),
                        mark -> storeMark(directory, mark),
                        () -> directory.space().roomBytes(),
                        () -> directory.space().roomForReplicas()),
                new DiskWriter.Settings(
                        config.flushMode(), config.journal(), () -> !left.containsKey(directory), buffers),
                DiskThreads.named(String.valueOf(directories.online().indexOf(directory))),
                metrics,
                afterRound);
    }

    /** The journal of an offline directory stays as it is: it may have the last batches of replicas that have left meanwhile. */
    private static CompletableFuture<Void> storeMark(LogDirectory directory, byte @Nullable [] mark) {
        return directory.offline().isPresent()
                ? CompletableFuture.failedFuture(new IOException(directory + " is offline"))
                : directory.storeJournalMark(mark);
    }

    /** Ends the journals, after the replicas were closed. One that cannot be ended is replayed at the next start. */
    @Override
    public void close() {
        timer.shutdown();
        try {
            CompletableFuture.allOf(Stream.concat(
                                    probes.stream().map(RunningTask::stop),
                                    writers.values().stream().map(DiskWriter::close))
                            .toArray(CompletableFuture[]::new))
                    .get(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            isCheckpointed = left.isEmpty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the last checkpoint failed, so the next start replays the journal: {}", e.toString());
        }
        left.values().forEach(JournalRecovery::close);
    }

    /** Whether {@link #close} has ended all journals. */
    boolean isCheckpointed() {
        return isCheckpointed;
    }
}
