package io.barnabas.log.tier;

import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how far a replica may erase its tiered log: up to the uploads that its own node has seen in the store, or to the log
 * start offset in the metadata. The leader's word is not enough, since its store may be one that no other node has.
 *
 * <p>A leader checks the uploads before it begins a trim, in {@link LocalRetention}. Every other replica looks for them when it
 * learns of the trim: it reads the manifest's entries for those offsets, and the index at the end of each object.
 */
final class SeenUploads {

    private static final Logger LOG = LoggerFactory.getLogger(SeenUploads.class);
    private static final long FIRST_BACKOFF_MS = 250;

    private final LocalLog local;
    private final TieredStorage node;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile Seen seen = new Seen("", 0);
    private volatile long retryAtMs = Long.MIN_VALUE;
    private volatile long backoffMs = FIRST_BACKOFF_MS;
    private volatile Optional<String> failure = Optional.empty();

    /** The store has all local records below an offset in a topic's directory. */
    private record Seen(String directory, long toOffset) {

        long in(String present) {
            return directory.equals(present) ? toOffset : 0;
        }
    }

    SeenUploads(LocalLog local, TieredStorage node) {
        this.local = local;
        this.node = node;
    }

    /** See {@link RemoteLog#trimLimit}. */
    long trimLimit() {
        String directory = local.config().tiering().directory();
        // A repair removes records that differ from their uploads, which no replica may keep.
        if (directory.isEmpty() || local.config().tiering().needsRepair()) {
            return Long.MAX_VALUE;
        }
        return node.config()
                .map(RemoteStorageConfig::starts)
                .map(starts -> starts.allowsWithheldTrims()
                        ? Math.max(
                                seen.in(directory),
                                starts.known(directory, local.partition()).orElse(0))
                        : Long.MAX_VALUE)
                .orElse(0L);
    }

    /** Notes that this node has seen the uploads of the local records below an offset. */
    synchronized void raiseTo(String directory, long offset) {
        seen = new Seen(directory, Math.max(offset, seen.in(directory)));
    }

    /** Whether this replica keeps records that others erase. */
    boolean isWithholding() {
        return local.withheldStart() > local.offsets().localStartOffset();
    }

    /** Why this replica cannot see the uploads for which a trim waits; empty when nothing has failed. */
    Optional<String> failure() {
        return failure.filter(_ -> isWithholding());
    }

    /** Applies the limit, and schedules a look at the store if a trim waits for that. Does not block. */
    void tick(RemoteStorageConfig config) {
        local.updateTrimLimit();
        if (!isWithholding() || local.withheldStart() <= trimLimit()) {
            endFailure();
        } else if (TieredStorage.elapsedMs() >= retryAtMs && isScheduled.compareAndSet(false, true)) {
            node.uploads().execute(() -> attempt(config.store()));
        }
    }

    private void attempt(ObjectStore store) {
        try {
            look(store, local.config().tiering().directory());
            endFailure();
        } catch (IOException | RuntimeException e) {
            InternalErrors.reportIfUnexpected("looking for the uploads of " + local.name(), e);
            // A single failure may come from an object that the leader has just replaced.
            if (backoffMs > FIRST_BACKOFF_MS) {
                if (failure.isEmpty()) {
                    LOG.warn("{} keeps records that are said to be uploaded: {}", local.name(), DiskFault.reasonOf(e));
                }
                failure = Optional.of(DiskFault.reasonOf(e));
            }
            long pauseMs = Math.min(backoffMs, node.maxBackoffMs());
            retryAtMs = TieredStorage.elapsedMs() + ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs);
            backoffMs = 2 * Math.max(pauseMs, FIRST_BACKOFF_MS);
        } finally {
            isScheduled.set(false);
            local.updateTrimLimit();
        }
    }

    private void endFailure() {
        failure = Optional.empty();
        backoffMs = FIRST_BACKOFF_MS;
    }

    /** Raises the limit towards the withheld start, as far as the objects can be read in one step. */
    private void look(ObjectStore store, String directory) throws IOException {
        long wanted = local.withheldStart();
        long from = Math.max(local.offsets().localStartOffset(), trimLimit());
        if (from >= wanted) {
            return;
        }
        StoredPartition stored = StoredPartition.of(store, directory, local.partition());
        ObjectStore.requireMarker(store);
        Manifest manifest = stored.manifestFor(new OffsetRange(from, wanted));
        long deadlineNs = System.nanoTime() + LogUploader.STEP_NS;
        long seenTo = Math.max(from, manifest.startOffset());
        for (RemoteSegment segment : manifest.between(seenTo, wanted)) {
            if (segment.fromOffset() > seenTo) {
                break;
            }
            stored.index(segment);
            seenTo = segment.toOffset();
            raiseTo(directory, Math.min(seenTo, wanted));
            if (System.nanoTime() - deadlineNs > 0) {
                return;
            }
        }
        raiseTo(directory, Math.min(seenTo, wanted));
        if (seenTo < wanted) {
            throw new IOException(
                    stored.directory() + StoredPartition.MANIFEST + " lists no upload of offset " + seenTo);
        }
    }
}
