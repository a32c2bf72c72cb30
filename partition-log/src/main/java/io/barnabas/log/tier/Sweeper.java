package io.barnabas.log.tier;

import io.barnabas.log.RemoteStorageConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.tier.rules.ListedSegments;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.PageName;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.SweepRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a partition's objects with its manifest, for the leader. It drops objects that are missing, too short or damaged
 * from the manifest, and fills holes with objects that the manifest has lost. It deletes garbage once it has seen it twice, so
 * that reads which had begun can end, and the segments that replace it have been checked. For one thread at a time.
 */
final class Sweeper {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final long LONGEST_GRACE_MS = 3_600_000;
    private static final long SHORTEST_GRACE_MS = 1_000;
    private static final long LONGEST_ROUTINE_MS = 86_400_000;
    private static final int SHORTEST_ROUTINE_INTERVALS = 4;
    private static final long AFTER_FAILED_READ_MS = 10_000;

    /** The most objects that one sweep takes into the manifest. */
    private static final int MOST_FILLED = 1_000;

    /** A sweep lists all objects, so its pause grows by one grace period for this many segments, up to a day. */
    private static final int SEGMENTS_PER_GRACE = 25_000;

    private final StoredPartition stored;
    private final LocalLog local;
    private final ManifestWriter writer;
    private final SegmentUploader uploader;
    private final ObjectChecks checks;
    private final LongSupplier expiryMs;
    private Set<SegmentName> condemned = Set.of();
    private Set<PageName> condemnedPages = Set.of();
    private long condemnedMs;
    private volatile long sweptMs;
    private volatile long sweptRevision = -1;
    private volatile int sweptLosses;
    private volatile boolean isUnfinished;
    private volatile Optional<String> failure = Optional.empty();

    Sweeper(
            StoredPartition stored,
            LocalLog local,
            ManifestWriter writer,
            SegmentUploader uploader,
            ObjectChecks checks,
            LongSupplier expiryMs) {
        this.expiryMs = expiryMs;
        this.stored = stored;
        this.local = local;
        this.writer = writer;
        this.uploader = uploader;
        this.checks = checks;
    }

    private static long graceMs(RemoteStorageConfig config) {
        return Math.clamp(config.keepExpiredMs(), SHORTEST_GRACE_MS, LONGEST_GRACE_MS);
    }

    /** Returns the time before which records must have left the log to leave the backup too. */
    private long expiredMs(RemoteStorageConfig config) {
        return local.config().holdsDeletions() ? Long.MIN_VALUE : expiryMs.getAsLong() - config.keepExpiredMs();
    }

    /** Whether a sweep is due: at once for a new leader or new damage, soon while something is wrong, and rarely when nothing changes. */
    boolean isDue(Manifest manifest, RemoteStorageConfig config, long nowMs) {
        if (checks.hasNewDamage() || writer.losses() != sweptLosses) {
            return true;
        }
        boolean hasChanged = manifest.hasExpired(expiredMs(config))
                || isUnfinished
                || manifest.stamp().revision() != sweptRevision;
        int periods = 1 + manifest.segments().size() / SEGMENTS_PER_GRACE;
        long pauseMs = hasChanged ? Math.min(periods * graceMs(config), routineMs(config)) : routineMs(config);
        if (failure.isPresent()
                || !manifest.holes().isEmpty()
                || !checks.damagedIn(manifest).isEmpty()) {
            pauseMs = Math.min(pauseMs, config.uploadIntervalMs());
        }
        if (checks.hasFailedRead()) {
            pauseMs = Math.min(pauseMs, Math.min(config.uploadIntervalMs(), AFTER_FAILED_READ_MS));
        }
        return TieredStorage.hasPassed(pauseMs, sweptMs, nowMs);
    }

    /** The pause for an idle partition: a day, or the time for which the backup keeps records if that is shorter. */
    private static long routineMs(RemoteStorageConfig config) {
        long shortestMs = SHORTEST_ROUTINE_INTERVALS * Math.min(config.uploadIntervalMs(), LONGEST_ROUTINE_MS);
        return Math.min(LONGEST_ROUTINE_MS, Math.max(shortestMs, Math.max(config.keepExpiredMs(), graceMs(config))));
    }

    /** Why the last sweep failed; empty when it did not. */
    Optional<String> failure() {
        return failure;
    }

    /** Sweeps once. A store that refuses to list or to delete must not hold up uploads, so a failure is only noted. */
    void sweep(RemoteStorageConfig config, long nowMs) {
        String doing = "the objects cannot be compared with the manifest: ";
        try {
            Compared compared = compare(config);
            doing = "old objects cannot be removed: ";
            removeGarbage(compared, config, nowMs);
            failure = Optional.empty();
            sweptMs = compared.isComplete() ? nowMs : 0;
        } catch (IOException e) {
            if (failure.isEmpty()) {
                LOG.warn("{}: {}{}", local.name(), doing, e.getMessage());
            }
            failure = Optional.of(doing + e.getMessage());
            sweptMs = nowMs;
        }
    }

    /**
     * A manifest that agrees with a listing.
     *
     * @param uploading the objects that were on their way into the manifest
     * @param isComplete whether all objects that fill holes have been taken
     */
    record Compared(
            Manifest manifest,
            ListedSegments objects,
            Set<SegmentName> uploading,
            Set<PageName> unusedPages,
            boolean isComplete) {}

    /** Makes the manifest list the objects that are there, and deletes nothing. */
    Compared compare(RemoteStorageConfig config) throws IOException {
        checks.sweepBegins();
        sweptLosses = writer.losses();
        Manifest before = writer.verified();
        sweptLosses = writer.losses();
        StoredPartition.Listing listing = stored.objectsBesideManifest(before, 0);
        ListedSegments objects = listing.segments();
        Set<SegmentName> uploading = uploader.unlisted();
        Set<PageName> unusedPages = writer.comparePages(listing.pages());
        Set<SegmentName> missing = SweepRule.missing(before.live(), objects);
        Set<SegmentName> usable = new HashSet<>(objects.others());
        usable.removeIf(name -> missing.contains(name) || checks.isDamaged(name));
        Manifest reduced = withoutLost(before, missing, usable);
        List<StoredPartition.Indexed> found = fillings(reduced, usable, objects);
        boolean isRepaired = !reduced.equals(before) || !found.isEmpty();
        long expiredMs = expiredMs(config);
        // The write proves that no later leader has taken over, and settles earlier writes whose outcome was unknown.
        Manifest after = isRepaired || !condemned.isEmpty() || !condemnedPages.isEmpty() || before.hasExpired(expiredMs)
                ? writer.update(manifest ->
                        filled(withoutLost(manifest, missing, usable), found).forgetting(expiredMs))
                : before;
        if (isRepaired) {
            LOG.warn(
                    "{}: {} segments were missing or too short in the remote storage, {} were damaged, and {} were missing in"
                            + " its manifest; now missing: {}",
                    local.name(),
                    missing.size(),
                    checks.damagedIn(before).size(),
                    found.size(),
                    after.holes().isEmpty() ? "nothing" : after.holes().getFirst());
        }
        // An operator may have put a good copy in its place.
        checks.damagedIn(after).forEach(checks::queue);
        sweptRevision = after.stamp().revision();
        return new Compared(after, objects, uploading, unusedPages, found.size() < MOST_FILLED);
    }

    private Manifest withoutLost(Manifest manifest, Set<SegmentName> missing, Set<SegmentName> usable) {
        Manifest rest = manifest.without(one -> missing.contains(one.name()));
        for (RemoteSegment damaged : checks.damagedIn(rest)) {
            rest = SweepRule.withoutDamaged(rest, damaged, local.rangeOf(manifest), usable);
        }
        return SweepRule.withoutSuperseded(rest, usable);
    }

    /** Reads the indexes of the objects that fill holes. An object with a damaged index makes way for older ones. */
    private List<StoredPartition.Indexed> fillings(Manifest manifest, Set<SegmentName> usable, ListedSegments objects)
            throws IOException {
        List<StoredPartition.Indexed> found = new ArrayList<>();
        Set<SegmentName> candidates = new HashSet<>(usable);
        Manifest rest = manifest;
        for (int before = -1; before != candidates.size(); ) {
            before = candidates.size();
            for (SweepRule.Filling filling : SweepRule.fillings(rest, candidates)) {
                if (found.size() == MOST_FILLED) {
                    return found;
                }
                Optional<StoredPartition.Indexed> whole =
                        stored.describe(filling.name(), objects.sizeOf(filling.name()));
                if (whole.isEmpty()) {
                    candidates.remove(filling.name());
                } else {
                    RemoteSegment part = whole.get()
                            .segment()
                            .within(filling.offsets().from(), filling.offsets().to());
                    found.add(new StoredPartition.Indexed(part, whole.get().index()));
                    rest = rest.with(part, List.of());
                }
            }
        }
        return found;
    }

    private Manifest filled(Manifest manifest, List<StoredPartition.Indexed> found) {
        Manifest filled = manifest;
        for (StoredPartition.Indexed one : found) {
            if (one.segment().toOffset() > filled.startOffset()) {
                // The object may be from before a compaction.
                filled = filled.with(one.segment(), one.index().epochs())
                        .cleanedTo(Math.min(filled.cleanedTo(), one.segment().fromOffset()));
            }
        }
        if (!local.config().compaction().enabled() || local.config().tiering().needsRepair()) {
            return filled;
        }
        // The local log may still have values whose tombstones the later objects have dropped, so all of it goes up
        // again.
        return SweepRule.localHole(filled, local.rangeOf(filled))
                .map(OffsetRange::from)
                .map(filled::truncatedTo)
                .orElse(filled);
    }

    private void removeGarbage(Compared compared, RemoteStorageConfig config, long nowMs) throws IOException {
        Manifest manifest = compared.manifest();
        Set<SegmentName> garbage = new HashSet<>(SweepRule.garbage(
                manifest, compared.objects().notSharedWith(manifest).toList()));
        garbage.removeAll(compared.uploading());
        if (!local.config().holdsDeletions()
                && stored.store().allowsDeletion()
                && expiryMs.getAsLong() - condemnedMs >= graceMs(config)) {
            List<SegmentName> due = garbage.stream()
                    .filter(condemned::contains)
                    .filter(name -> SweepRule.replacements(manifest, name).stream()
                            .allMatch(one -> compared.objects().contains(one.name()) && checks.isIntact(one.name())))
                    .toList();
            if (!due.isEmpty()) {
                stored.delete(due);
                due.forEach(garbage::remove);
            }
            removePages(compared.unusedPages());
            condemned = garbage;
            condemnedMs = nowMs;
        }
        Set<RemoteSegment> needed = garbage.stream()
                .flatMap(name -> SweepRule.replacements(manifest, name).stream())
                .filter(one -> compared.objects().contains(one.name()))
                .collect(Collectors.toSet());
        needed.stream().filter(one -> !checks.isIntact(one.name())).forEach(checks::queue);
        checks.retain(
                compared.objects()::contains,
                needed.stream().map(RemoteSegment::name).collect(Collectors.toSet()));
        isUnfinished = !garbage.isEmpty() || !compared.unusedPages().isEmpty();
    }

    private void removePages(Set<PageName> unused) throws IOException {
        List<PageName> due = unused.stream().filter(condemnedPages::contains).toList();
        if (!due.isEmpty()) {
            stored.delete(due);
        }
        condemnedPages = unused;
    }
}
