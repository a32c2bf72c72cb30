package io.barnabas.log.tier;

import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.store.ObjectStore.Ancestry;
import io.barnabas.log.tier.rules.Manifest;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cluster that runs on old copies of its disks from using the offsets of its newer uploads again. An outage of the store at the
 * start refuses no writes. But once the directory is known to be disputed, a log that was not compared is not taken for a current one.
 * For any thread.
 */
final class UploadsAtStart {
    private static final Logger LOG = LoggerFactory.getLogger(UploadsAtStart.class);
    private static final long UNREAD = -1;
    private static final long RETRY_MS = 2_000;

    private final LocalLog local;
    private final TieredStorage node;
    private final AtomicBoolean isWorking = new AtomicBoolean();
    /** The end of the uploads at this replica's start, until it is known that the cluster is no old copy; else 0. */
    private final AtomicLong endOffset = new AtomicLong();

    private volatile long startedMs;
    private volatile long retryAtMs = Long.MIN_VALUE;

    UploadsAtStart(LocalLog local, TieredStorage node) {
        this.local = local;
        this.node = node;
    }

    /** Notes that the replica starts, and that the uploads are unknown until {@link #found}. */
    void begin() {
        startedMs = node.nowMs();
        endOffset.set(UNREAD);
    }

    /** Returns the manifest, unless it may belong to a history that the operator has given up. Blocks. */
    Optional<Manifest> read(RemoteStorageConfig config) throws IOException {
        return StoredPartition.of(config.store(), local.config().tiering().directory(), local.partition())
                .manifestWithoutSegments()
                .filter(manifest ->
                        manifest.stamp().writtenMs() >= config.starts().rivalGivenUpMs());
    }

    void found(Optional<Manifest> manifest) {
        endOffset.compareAndSet(UNREAD, manifest.map(Manifest::endOffset).orElse(0L));
    }

    /** On the leader, repeats a read that has failed at the start, and reports uploads beyond the log. Does not block. */
    void tick(RemoteStorageConfig config) {
        long end = endOffset.get();
        if (end == 0 || TieredStorage.elapsedMs() < retryAtMs) {
            return;
        }
        Ancestry ancestry = ancestry();
        boolean hasWork = end == UNREAD ? ancestry != Ancestry.OWN : ancestry == Ancestry.UNCONFIRMED && isBehind(end);
        if (hasWork && isWorking.compareAndSet(false, true)) {
            node.downloads().execute(() -> readOrReport(config));
        }
    }

    private void readOrReport(RemoteStorageConfig config) {
        try {
            if (endOffset.get() == UNREAD) {
                // A copy that has written since the start is not this cluster's lost future, and must not stop it.
                found(read(config).filter(manifest -> manifest.stamp().writtenMs() < startedMs));
            }
            if (local.leadership().local() && isBehind(endOffset.get())) {
                config.store().reportUploadsAhead();
            }
        } catch (IOException e) {
            LOG.debug("{}: the comparison with the uploads will be retried", local.name(), e);
        } finally {
            retryAtMs = TieredStorage.elapsedMs() + Math.min(RETRY_MS, config.maxBackoffMs());
            isWorking.set(false);
        }
    }

    private boolean isBehind(long end) {
        return local.offsets().logEndOffset() < end;
    }

    /** Why appends are refused; empty when they are not. */
    Optional<String> refusal() {
        long end = endOffset.get();
        if (end == 0) {
            return Optional.empty();
        }
        Ancestry ancestry = ancestry();
        if (ancestry == Ancestry.OWN || (end != UNREAD && !isBehind(end))) {
            // A later clone must not stop this partition.
            endOffset.set(0);
            return Optional.empty();
        } else if (end == UNREAD && ancestry == Ancestry.UNCONFIRMED) {
            return Optional.empty();
        }
        return Optional.of(local.name() + " rejects writes, because its uploads "
                + (end == UNREAD ? "cannot be read and may go" : "go")
                + " beyond its log: these disks may be old copies or clones; run 'barnabas status'");
    }

    private Ancestry ancestry() {
        return node.config()
                .filter(_ -> local.config().tiering().isEnabled())
                .map(config -> config.store().ancestry())
                .orElse(Ancestry.OWN);
    }
}
