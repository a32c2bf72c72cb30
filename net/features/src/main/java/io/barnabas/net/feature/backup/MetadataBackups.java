package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.BackupStatus;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The duty of the quorum's leader to back the metadata up, at intervals and soon after topics change, and to sweep the store.
 * Each of the two has a thread, so that a long purge delays no backup.
 */
public final class MetadataBackups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataBackups.class);
    private static final Duration TICK = Duration.ofMillis(500);
    private static final long MAX_SWEEP_PAUSE_MS = Duration.ofHours(1).toMillis();
    private static final long RETRY_MS = 10_000;
    /** Changes of topics cause one backup in this time, after a burst of {@link #BURST}. */
    private static final long CHANGE_PAUSE_MS = 10_000;

    private static final int BURST = 10;

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final TaskRunner tasks;
    private final ClusterStorage storage;
    private final Path directory;
    private final ScheduledExecutorService threads = TaskRunner.newThreads("backup", 2);

    private volatile @Nullable Tenure tenure;

    /** The state of the duty while this node leads one term and the cluster has one store. */
    private final class Tenure {
        final long term;
        final ObjectStore objects;
        final BackupSweeper sweeper;
        volatile OptionalLong writtenMs = OptionalLong.empty();
        volatile Optional<String> writeFailure = Optional.empty();
        volatile Optional<String> sweepFailure = Optional.empty();

        // Of the writing task; times are those of ticksMs().
        long triedMs;
        long changesPaidMs = ticksMs();
        int writtenTopics;
        long comparedIndex = -1;

        // Of the sweeping task.
        OptionalLong sweptMs = OptionalLong.empty();

        Tenure(long term, ObjectStore objects) {
            this.term = term;
            this.objects = objects;
            this.sweeper = new BackupSweeper(objects, () -> barrier(this), broker::nowMs);
        }
    }

    MetadataBackups(
            ReplicaAccess broker, MetadataQuorum quorum, TaskRunner tasks, ClusterStorage storage, Path directory) {
        this.broker = broker;
        this.quorum = quorum;
        this.tasks = tasks;
        this.storage = storage;
        this.directory = directory;
    }

    /** Starts the duty, which does nothing while the cluster has no store or another node leads the quorum. */
    void start() {
        repeat(new Task("backing up the metadata", TICK, this::writeIfDue).hangsAfter(Duration.ofHours(1)));
        repeat(new Task("purging the remote storage", TICK, this::sweepIfDue).hangsAfter(Duration.ofDays(1)));
    }

    /** On other nodes than the leader, {@link #current} ends the tenure. */
    private void repeat(Task task) {
        tasks.start(task.delayed().onlyWhile(broker::leadsQuorum, this::current), threads);
    }

    private static long ticksMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns the present tenure, and publishes its status; empty when this node has no duty. */
    private synchronized Optional<Tenure> current() {
        Optional<Tenure> current = storage.at(quorum.image()).flatMap(objects -> {
            QuorumStatus status = quorum.status();
            return status.leader() != broker.nodeId()
                    ? Optional.empty()
                    : Optional.ofNullable(tenure)
                            .filter(old -> old.term == status.term() && old.objects.equals(objects))
                            .or(() -> Optional.of(new Tenure(status.term(), objects)));
        });
        tenure = current.orElse(null);
        storage.report(current.map(now -> new BackupStatus(
                now.writtenMs, now.writeFailure.or(() -> now.sweepFailure), now.sweeper.kept(quorum.image()))));
        return current;
    }

    private MetadataImage barrier(Tenure expected) throws IOException {
        await(quorum.propose(MetadataCommand.NOTHING));
        MetadataImage image = quorum.image();
        if (!current().equals(Optional.of(expected))) {
            throw new IOException("the quorum's leader or storage.url has changed");
        }
        return image;
    }

    static <T> T await(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new IOException(Causes.message(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is stopping");
        }
    }

    private void writeIfDue() {
        current().filter(this::takeTurn).ifPresent(now -> {
            now.writeFailure = attempt(now, "the metadata backup", now.writeFailure, () -> write(now));
            now.triedMs = ticksMs();
            current();
        });
    }

    /** Returns whether a backup is due, and counts one that a change causes against the rate limit. */
    private boolean takeTurn(Tenure now) {
        MetadataImage image = quorum.image();
        long intervalMs = DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(NodeOverrides.ofAll(image));
        long sinceMs = ticksMs() - now.triedMs;
        if (now.writeFailure.isPresent()) {
            return sinceMs >= Math.min(intervalMs, RETRY_MS);
        }
        if (now.writtenMs.isEmpty() || sinceMs >= intervalMs) {
            return true;
        }
        if (image.index() == now.comparedIndex || now.changesPaidMs - ticksMs() > BURST * CHANGE_PAUSE_MS) {
            return false;
        }
        now.comparedIndex = image.index();
        if (topicsOf(image) == now.writtenTopics) {
            return false;
        }
        now.changesPaidMs = Math.max(now.changesPaidMs, ticksMs()) + CHANGE_PAUSE_MS;
        return true;
    }

    /** Returns a hash of the topics that does not change with their leaders and replicas. */
    private static int topicsOf(MetadataImage image) {
        return image.topics().values().stream()
                .mapToInt(topic -> Objects.hash(topic.id(), topic.partitions().size(), topic.configs()))
                .reduce(0, (all, one) -> 31 * all + one);
    }

    private void write(Tenure now) throws IOException {
        ObjectStore.requireMarker(now.objects);
        barrier(now);
        try (BackupWriter.Encoded backup = BackupWriter.capture(broker, quorum, now.term, directory)) {
            BackupWriter.upload(now.objects, backup);
            now.writtenMs = OptionalLong.of(backup.name().timeMs());
            now.writtenTopics = topicsOf(backup.image());
        }
    }

    private void sweepIfDue() {
        current().filter(_ -> broker.clock().isKnown()).ifPresent(now -> {
            long intervalMs = DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(NodeOverrides.ofAll(quorum.image()));
            long pauseMs = now.sweepFailure.isPresent()
                    ? Math.min(intervalMs, RETRY_MS)
                    : Math.min(Math.max(intervalMs, BackupSweeper.retentionMs(quorum.image()) / 4), MAX_SWEEP_PAUSE_MS);
            if (now.sweptMs.isEmpty() || ticksMs() - now.sweptMs.getAsLong() >= pauseMs) {
                now.sweepFailure =
                        attempt(now, "the purge of the remote storage", now.sweepFailure, now.sweeper::sweep);
                now.sweptMs = OptionalLong.of(ticksMs());
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    /** Returns why the work failed, which is logged when the attempt before succeeded. */
    private Optional<String> attempt(Tenure now, String what, Optional<String> before, Work work) {
        try {
            work.run();
            before.ifPresent(_ -> LOG.info("{} succeeded again", what));
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            InternalErrors.reportIfUnexpected(what, e);
            String failure = what + " failed: " + Causes.message(e);
            // The end of a tenure interrupts its work, which the next one repeats.
            if (before.isEmpty() && !threads.isShutdown() && current().equals(Optional.of(now))) {
                LOG.warn(failure);
                LOG.debug("cause of the failure", e);
            }
            return Optional.of(failure);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
