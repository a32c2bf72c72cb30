package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata backups that precede deletions of uploaded topics, because a deletion also removes the groups' positions. The
 * node that receives the request takes the backup. The deletion waits until it is captured, but not for the store.
 */
final class FinalBackups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FinalBackups.class);
    private static final Duration CAPTURE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** The size of all backups that wait for the store, unless there is only one. */
    private static final int WAITING_BYTES = 64 << 20;

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final ClusterStorage storage;
    private final Path directory;
    private final ExecutorService captures = thread("backup-capture");
    private final ExecutorService uploads = thread("backup-upload");
    private final Semaphore freeBytes = new Semaphore(WAITING_BYTES);
    private Batch waiting = new Batch();

    /** The deletions that share one backup. */
    private record Batch(Set<String> topics, CompletableFuture<Void> captured) {
        Batch() {
            this(new HashSet<>(), new CompletableFuture<>());
        }
    }

    FinalBackups(ReplicaAccess broker, MetadataQuorum quorum, ClusterStorage storage, Path directory) {
        this.broker = broker;
        this.quorum = quorum;
        this.storage = storage;
        this.directory = directory;
    }

    private static ExecutorService thread(String name) {
        return Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name(name).factory());
    }

    /** Completes when the topic may be deleted, also if the backup has failed. */
    public synchronized CompletableFuture<Void> beforeDeleting(TopicInfo topic) {
        if (captures.isShutdown()
                || StorageLayout.directoryOf(broker.image(), topic).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (waiting.topics().isEmpty()) {
            captures.execute(() -> capture(takeWaiting()));
        }
        waiting.topics().add(topic.name());
        return waiting.captured()
                .copy()
                .orTimeout(CAPTURE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    warn(Set.of(topic.name()), failure);
                    return null;
                });
    }

    private synchronized Batch takeWaiting() {
        Batch batch = waiting;
        waiting = new Batch();
        return batch;
    }

    private void capture(Batch batch) {
        try {
            // This node may not have applied the last commits yet.
            MetadataBackups.await(quorum.propose(MetadataCommand.NOTHING));
            if (new BackupWriter(quorum.image(), quorum.groupRecords()).hasPositionsIn(batch.topics())) {
                BackupWriter.Encoded backup =
                        BackupWriter.capture(broker, quorum, quorum.status().term(), directory);
                int bytes = (int) Math.min(backup.bytes().size(), WAITING_BYTES);
                if (!freeBytes.tryAcquire(bytes)) {
                    backup.close();
                    throw new IOException("too many backups are waiting for the store");
                }
                long deadlineNs = System.nanoTime() + UPLOAD_TIMEOUT.toNanos();
                uploads.execute(() -> {
                    try (backup) {
                        upload(backup, deadlineNs);
                    } catch (IOException | InterruptedException | RuntimeException e) {
                        InternalErrors.reportIfUnexpected("the backup of deleted topics", e);
                        warn(batch.topics(), e);
                    } finally {
                        freeBytes.release(bytes);
                    }
                });
            }
            batch.captured().complete(null);
        } catch (IOException | RuntimeException e) {
            batch.captured().completeExceptionally(e);
        }
    }

    private void upload(BackupWriter.Encoded backup, long deadlineNs) throws IOException, InterruptedException {
        ObjectStore objects = storage.at(backup.image()).orElseThrow(() -> new IOException("storage.url is not set"));
        Waits.INTERRUPTIBLE.retry(
                Waits.Backoff.on(IOException.class, Duration.ofNanos(deadlineNs - System.nanoTime()), RETRY_PAUSE),
                () -> {
                    ObjectStore.requireMarker(objects);
                    BackupWriter.upload(objects, backup);
                    return backup;
                });
    }

    private static void warn(Set<String> topics, Throwable failure) {
        LOG.warn(
                "the last group offsets of {} were not backed up, so a restore gets earlier ones: {}",
                topics,
                Causes.message(failure));
    }

    @Override
    public synchronized void close() {
        captures.shutdownNow();
        uploads.shutdownNow();
    }
}
