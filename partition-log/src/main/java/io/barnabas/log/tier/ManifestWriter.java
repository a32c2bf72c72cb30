package io.barnabas.log.tier;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.RemoteCodec.Head;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.SegmentName;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and replaces a partition's manifest for the leader of one epoch. Each write is a compare-and-set that carries the
 * epoch, so an earlier leader's write fails, and that leader stops when it reads the manifest again. After a write whose
 * outcome is unknown the manifest is read and written again, which also fences that write if it is still on its way.
 *
 * <p>A manifest that is missing, damaged or old never shortens the log. The leader writes its own last one again, or begins
 * one in which the offsets from the {@link ReplicatedStart} up to the local log are a hole, which the {@link Sweeper} fills.
 */
final class ManifestWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestWriter.class);
    private static final long LOCK_WAIT_SECONDS = 60;
    private static final int ATTEMPTS = 3;
    private static final int MAX_SKIPPED_EPOCHS = 1_000_000;

    private final StoredPartition stored;
    private final ManifestPages pages;
    private final LocalLog local;
    private final int epoch;
    private final ReplicatedStart replicated;
    private final LongSupplier clockMs;
    private final ReentrantLock lock = new ReentrantLock();

    /** The version of {@link #written}; empty when the store may have another. */
    private volatile Optional<String> version = Optional.empty();

    private volatile @Nullable Manifest current;
    private volatile @Nullable Manifest written;
    private volatile boolean isFinal;
    private final AtomicInteger losses = new AtomicInteger();

    ManifestWriter(StoredPartition stored, LocalLog local, ReplicatedStart replicated, LongSupplier clockMs) {
        this.stored = stored;
        this.pages = new ManifestPages(stored);
        this.local = local;
        this.epoch = replicated.epoch();
        this.replicated = replicated;
        this.clockMs = clockMs;
    }

    /** The manifest for readers, who need no store that takes writes; empty until it was read in this epoch. */
    Optional<Manifest> current() {
        return Optional.ofNullable(current);
    }

    /** The manifest that this leader wrote last: only by that may local records be deleted. */
    Optional<Manifest> written() {
        return Optional.ofNullable(written);
    }

    /** Whether the replica still leads this writer's epoch. */
    boolean leads() {
        Leadership now = local.leadership();
        return now.local() && now.epoch() == epoch;
    }

    /** How often the store has lost a manifest of this leader. It may have lost segments at the same time. */
    int losses() {
        return losses.get();
    }

    /** Returns the manifest that is in the store with this leader's epoch, and writes it if need be. */
    Manifest claimed() throws IOException {
        Manifest last = written;
        boolean holds = last != null
                && version.isPresent()
                && last.endOffset() >= local.offsets().localStartOffset();
        return holds ? Objects.requireNonNull(last) : update(UnaryOperator.identity());
    }

    /** As {@link #claimed}, but asks the store, and writes the manifest again if the store has lost it. */
    Manifest verified() throws IOException {
        acquire();
        try {
            if (version.isPresent()
                    && stored.manifestObject().filter(this::isWritten).isEmpty()) {
                version = Optional.empty();
            }
            return claimed();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Compares the manifest's pages with a listing, and writes those again that the store has lost.
     *
     * @return the listed pages that neither this leader nor a later one uses
     */
    Set<PageName> comparePages(Map<PageName, Long> sizes) throws IOException {
        acquire();
        try {
            if (pages.forgetMissing(sizes)) {
                LOG.warn("{}: pages of the manifest are missing in remote storage; rewriting them", local.name());
                version = Optional.empty();
            }
            claimed();
            return sizes.keySet().stream()
                    .filter(name -> name.leaderEpoch() <= epoch && !pages.isUsed(name))
                    .collect(Collectors.toSet());
        } finally {
            lock.unlock();
        }
    }

    private boolean isWritten(ObjectStore.Versioned object) {
        try {
            return stored.decode(object)
                    .manifest()
                    .stamp()
                    .equals(Objects.requireNonNull(written).stamp());
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Deletes the records below an offset from the log: first in the metadata, so that they stay deleted without a manifest. */
    Manifest startAt(long offset) throws IOException {
        replicated.raiseTo(Math.max(offset, claimed().startOffset()));
        return update(manifest -> manifest.startingAt(offset, clockMs.getAsLong()));
    }

    /**
     * Writes a changed manifest, and returns it.
     *
     * @param change may be called again, also with a manifest that has the change already
     */
    Manifest update(UnaryOperator<Manifest> change) throws IOException {
        acquire();
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                Optional<String> expected = version;
                Manifest before = written;
                if (before == null
                        || expected.isEmpty()
                        || before.endOffset() < local.offsets().localStartOffset()) {
                    Optional<ObjectStore.Versioned> found = stored.manifestObject();
                    expected = found.map(ObjectStore.Versioned::version);
                    before = matched(found.isPresent() ? intact(found.get()) : Optional.empty());
                    current = before;
                    local.remoteChanged();
                    // The manifest may have strayed into an empty store that stood in for the right one.
                    ObjectStore.requireMarker(stored.store());
                }
                Manifest after =
                        change.apply(before).stamped(epoch, clockMs.getAsLong(), local.maxCommittedOffset(), isFinal);

                version = Optional.empty();
                Head head = pages.store(after);
                Optional<String> replaced = stored.replace(expected, head);
                if (replaced.isPresent()) {
                    if (expected.isEmpty()) {
                        // An empty store accepts a new manifest too, and may have taken the right one's place
                        // meanwhile.
                        ObjectStore.requireMarker(stored.store());
                    }
                    current = after;
                    written = after;
                    version = replaced;
                    local.remoteChanged();
                    return after;
                }
            }
            throw new IOException("another writer keeps changing the manifest");
        } finally {
            lock.unlock();
        }
    }

    /** Writes the last manifest of a deleted topic, and returns it. */
    Manifest seal() throws IOException {
        isFinal = true;
        return update(UnaryOperator.identity());
    }

    private void acquire() throws IOException {
        try {
            if (!lock.tryLock(LOCK_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("an earlier write of the manifest has not ended");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before a write of the manifest");
        }
    }

    private Optional<Head> intact(ObjectStore.Versioned object) throws IOException {
        try {
            return Optional.of(stored.decode(object));
        } catch (DamagedObjectException e) {
            LOG.warn("{}: {}", local.name(), e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the manifest that goes with the local log and the metadata, given the one that the store has. */
    private Manifest matched(Optional<Head> head) throws IOException {
        Optional<Manifest> found = head.map(Head::manifest);
        if (found.isPresent() && found.get().stamp().leaderEpoch() > epoch) {
            throw fencedBy(found.get());
        }
        if (found.isEmpty()) {
            ObjectStore.requireMarker(stored.store());
        }
        Optional<Manifest> newest =
                written().filter(own -> found.isEmpty() || found.get().stamp().isBefore(own.stamp()));
        if (newest.isPresent()) {
            LOG.warn("{}: the manifest in remote storage is missing or outdated; rewriting it", local.name());
            losses.incrementAndGet();
        } else if (head.isPresent()) {
            newest = Optional.of(withPages(head.get()));
        }
        long localStart = local.offsets().localStartOffset();
        Manifest manifest = newest.isEmpty()
                        || newest.get().segments().isEmpty() && newest.get().endOffset() < localStart
                ? begun(newest, localStart)
                : newest.get();
        long start = replicated.known().orElse(0);
        if (local.config().tiering().needsRepair()) {
            // The store has what this log may lack, and LogRepair brings the log up to it.
            requireLeader();
            // Recovered metadata may also have missed the cluster's own deletions, which must stay.
            Manifest own = manifest.stamp().writtenMs() < replicated.foreignStartsBeforeMs()
                    ? withOwnStart(manifest, localStart)
                    : manifest;
            return own.startingAt(start, clockMs.getAsLong()).reaching(localStart);
        }
        return followingLog(withOwnStart(manifest, localStart), localStart)
                .startingAt(Math.min(start, local.offsets().highWatermark()), clockMs.getAsLong());
    }

    /** A cluster reports each deletion to its metadata first. A later start in the manifest is that of a copy of the cluster. */
    private Manifest withOwnStart(Manifest manifest, long localStart) throws IOException {
        return manifest.startOffset() > replicated.known().orElse(localStart)
                ? manifest.startingNoLaterThan(replicated.latest().orElse(localStart))
                : manifest;
    }

    private Manifest withPages(Head head) throws IOException {
        Manifest own = written;
        if (own != null && own.stamp().equals(head.manifest().stamp())) {
            return own;
        }
        StoredPartition.Current loaded = pages.load(head);
        if (!loaded.lost().isEmpty()) {
            LOG.warn(
                    "{}: {} pages of the manifest in remote storage are missing or unreadable, such as {}; searching"
                            + " the uploaded segments",
                    local.name(),
                    loaded.lost().size(),
                    loaded.lost().getFirst());
            losses.incrementAndGet();
        }
        return loaded.manifest();
    }

    /**
     * Returns the failure for a manifest of a higher epoch. If the operator has given its writer up, this leader resigns so
     * that the next one can claim the manifest. Otherwise the writer may still run, and its uploads must stay.
     */
    private IOException fencedBy(Manifest found) {
        int writer = found.stamp().leaderEpoch();
        long localStart = local.offsets().localStartOffset();
        OffsetRange remoteOnly = new OffsetRange(replicated.known().orElse(localStart), localStart);
        if (local.config().tiering().needsRepair()
                || found.stamp().writtenMs() < replicated.takenOverMs()
                        && found.preserves(remoteOnly, local.agreedEnd(found))) {
            // The writer's history may use the epochs that follow its own. Half of all epochs are left to elections.
            int skip =
                    writer < Integer.MAX_VALUE / 2 ? ThreadLocalRandom.current().nextInt(MAX_SKIPPED_EPOCHS) : 0;
            local.resignForEpochAbove(writer + skip);
        }
        return new IOException("a leader of epoch " + writer + " has written the manifest, but this leader has epoch "
                + epoch + "; after a 'quorum recover', see docs/operate/recover/rival-histories.md");
    }

    /** Returns a manifest that reaches the local log's start, and lists nothing beyond it that the log lacks. */
    private Manifest followingLog(Manifest manifest, long localStart) throws IOException {
        long agreed = Math.clamp(
                local.agreedEnd(manifest),
                localStart,
                Math.max(localStart, local.offsets().logEndOffset()));
        requireLeader();
        if (agreed < manifest.endOffset()) {
            if (current == null) {
                LOG.warn(
                        "{}: the log was recovered without {}, which remote storage still has. To restore"
                                + " them within storage.backup.retention.ms, run 'barnabas restore --until' with a"
                                + " time before now",
                        local.name(),
                        new OffsetRange(agreed, manifest.endOffset()));
            }
            return manifest.abandonedFrom(agreed, clockMs.getAsLong());
        }
        if (manifest.stamp().leaderEpoch() < epoch
                && local.segments().cleanedTo() > manifest.endOffset()
                && manifest.endOffset() > localStart) {
            // This log was compacted before it was tiered, and may lack tombstones of values that another leader
            // uploaded.
            return manifest.truncatedTo(Math.max(localStart, manifest.startOffset()));
        }
        return manifest.reaching(localStart);
    }

    /** The log of a replica that has become a follower may have been emptied, and says nothing about the manifest. */
    private void requireLeader() throws IOException {
        Leadership now = local.leadership();
        if (now.epoch() != epoch) {
            throw new IOException("this replica no longer leads epoch " + epoch);
        }
    }

    /**
     * Begins a manifest, or continues one without segments. The log begins where the local one does only if neither the
     * metadata nor an object shows that records have left the disks.
     */
    private Manifest begun(Optional<Manifest> old, long localStart) throws IOException {
        boolean needsRepair = local.config().tiering().needsRepair();
        OptionalLong reported = localStart > 0 || needsRepair ? replicated.latest() : OptionalLong.empty();
        List<SegmentName> objects = stored.objects().keySet().stream()
                .filter(name -> old.isEmpty() || name.nextOffset() > old.get().startOffset())
                .toList();
        if (needsRepair
                && reported.isPresent()
                && old.isEmpty()
                && objects.isEmpty()
                && local.offsets().logEndOffset() == 0) {
            // The metadata shows that the log had records, and nothing says where it ended.
            throw new IOException(
                    stored.directory() + " is empty or missing, and no disk has its records: restore it, or discard the"
                            + " records with remote.storage.enable=false and remote.log.delete.on.disable=true");
        }
        long first = objects.stream().mapToLong(SegmentName::baseOffset).reduce(localStart, Math::min);
        long start = reported.orElse(
                first < localStart ? old.map(Manifest::startOffset).orElse(first) : localStart);
        long end = needsRepair
                ? objects.stream().mapToLong(SegmentName::nextOffset).reduce(localStart, Math::max)
                : localStart;
        if (start < end) {
            LOG.warn(
                    "{}: the manifest in remote storage is missing or outdated; searching the uploaded"
                            + " segments for {}",
                    local.name(),
                    new OffsetRange(start, end));
        }
        return old.orElseGet(() -> Manifest.empty(Math.min(first, start)))
                .startingAt(start, clockMs.getAsLong())
                .reaching(end);
    }
}
