package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.HeapBudget;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.SweepRule;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A partition's manifest after it was compared with the objects in the partition's directory. Segments that cannot be read are
 * taken out. Objects that the manifest does not list fill its holes and continue its end, or replace it when it is lost.
 *
 * @param manifest lists only segments whose objects are there with their size
 * @param unreadable the listed segments that were taken out, each with the reason
 * @param archived the keys of those that are intact, but in an archive storage class
 * @param isLost whether the store has no intact manifest
 * @param usesUnlisted whether objects are used that an intact manifest does not list below its end
 * @param uploadedMs the time of the last upload; 0 when there was none
 */
record CheckedManifest(
        Manifest manifest,
        Map<RemoteSegment, String> unreadable,
        List<String> archived,
        boolean isLost,
        boolean usesUnlisted,
        long uploadedMs) {

    /** How often an object is read before it counts as damaged: a transfer may have damaged it. */
    static final int ATTEMPTS = 3;

    /** The heap for an object in a listing, and in the sets that are made of it. */
    private static final int HEAP_PER_SEGMENT = 512;

    private static final int UNKNOWN_SEGMENTS = 1_000;

    /** @param untilMs the time for which the log is wanted, with the records that were deleted since */
    static CheckedManifest of(StoredPartition stored, OptionalLong untilMs, ReadLimits limits) throws IOException {
        Optional<Manifest> found = read(stored);
        // Without a manifest, nothing tells the size of the listing.
        long segments = found.map(manifest -> manifest.segments().size()).orElse(UNKNOWN_SEGMENTS);
        try (var _ = limits.listings().reserve(segments * HEAP_PER_SEGMENT)) {
            return compare(stored, found, untilMs, limits.downloads());
        }
    }

    private static CheckedManifest compare(
            StoredPartition stored, Optional<Manifest> found, OptionalLong untilMs, HeapBudget downloads)
            throws IOException {
        Map<SegmentName, ObjectStore.Listed> objects = new HashMap<>();
        for (ObjectStore.Listed listed : stored.store().list(stored.directory())) {
            SegmentName.parse(listed.name()).ifPresent(name -> objects.put(name, listed));
        }
        Manifest now = found.orElseGet(() -> standIn(objects.keySet()));
        Manifest then = untilMs.isPresent() ? now.asOf(untilMs.getAsLong()) : now;
        Directory directory = new Directory(stored, downloads, objects, ConcurrentHashMap.newKeySet());
        directory.findArchived(then.live());
        Map<RemoteSegment, String> unreadable = new HashMap<>();
        for (RemoteSegment segment : then.live()) {
            directory.defect(segment).ifPresent(reason -> unreadable.put(segment, reason));
        }
        // After a recovery from a shorter log, two objects may have different records at the same offset.
        long timeMs = untilMs.orElse(Long.MAX_VALUE);
        boolean isBeforeRecovery = now.abandoned().stream().anyMatch(segment -> segment.expiredMs() > timeMs);
        Set<SegmentName> spare = objects.keySet().stream()
                .filter(name -> !isBeforeRecovery || name.uploadedMs() <= timeMs)
                .collect(Collectors.toCollection(HashSet::new));
        spare.removeAll(now.unfitForRepair());
        unreadable.keySet().forEach(segment -> spare.remove(segment.name()));
        spare.removeIf(name -> name.nextOffset() > then.endOffset()
                && (isBeforeRecovery || name.leaderEpoch() < now.stamp().leaderEpoch()));
        if (found.isPresent()) {
            spare.removeAll(SweepRule.aheadOfUploads(then.endOffset(), spare));
        }
        long end = spare.stream().mapToLong(SegmentName::nextOffset).max().orElse(0);
        Manifest intact = SweepRule.withoutSuperseded(then.without(unreadable::containsKey), spare);
        Manifest filled = directory.fill(intact.reaching(end), spare);
        long uploadedMs = filled.from(then.endOffset()).stream()
                .mapToLong(segment -> segment.name().uploadedMs())
                .reduce(now.stamp().writtenMs(), Math::max);
        boolean usesUnlisted = found.isPresent()
                && intact.holes().stream()
                        .anyMatch(hole -> !filled.holes().contains(hole) && hole.from() < then.endOffset());
        return new CheckedManifest(
                filled,
                unreadable,
                directory.archived().stream().sorted().toList(),
                found.isEmpty(),
                usesUnlisted,
                uploadedMs);
    }

    private static Optional<Manifest> read(StoredPartition stored) {
        for (int attempt = 1; true; attempt++) {
            try {
                return stored.manifest().map(StoredPartition.Current::manifest);
            } catch (IOException damaged) {
                if (attempt == ATTEMPTS) {
                    return Optional.empty();
                }
            }
        }
    }

    /** Returns a manifest without segments that spans the offsets of some objects. */
    private static Manifest standIn(Set<SegmentName> names) {
        long start = names.stream().mapToLong(SegmentName::baseOffset).min().orElse(0);
        long end = names.stream().mapToLong(SegmentName::nextOffset).max().orElse(0);
        long writtenMs = names.stream().mapToLong(SegmentName::uploadedMs).max().orElse(0);
        return Manifest.empty(start).reaching(end).stamped(-1, writtenMs, end, false);
    }

    /** @param archived collects the keys of the needed objects that are archived */
    private record Directory(
            StoredPartition stored,
            HeapBudget downloads,
            Map<SegmentName, ObjectStore.Listed> objects,
            Set<String> archived) {

        /** Asks about the objects whose storage class may be an archive. With S3 Intelligent-Tiering, those are all. */
        void findArchived(List<RemoteSegment> segments) throws IOException {
            ReadLimits.forAll(
                    segments.stream()
                            .flatMap(segment -> Stream.ofNullable(objects.get(segment.name()))
                                    .filter(object -> object.mayBeArchived() && object.size() == segment.objectBytes()))
                            .toList(),
                    this::isArchived);
        }

        /** Returns why a listed segment cannot be read; empty when its object is there with its size. */
        Optional<String> defect(RemoteSegment segment) {
            ObjectStore.Listed object = objects.get(segment.name());
            String key = stored.directory() + segment.name();
            long size = segment.objectBytes();
            if (object == null) {
                return Optional.of(key + " is missing");
            } else if (object.size() != size) {
                return Optional.of(key + " has " + object.size() + " bytes instead of " + size);
            }
            return archived.contains(key) ? Optional.of(key + " is archived") : Optional.empty();
        }

        private boolean isArchived(ObjectStore.Listed object) throws IOException {
            boolean isArchived = stored.store().isArchived(stored.directory(), object);
            if (isArchived) {
                archived.add(stored.directory() + object.name());
            }
            return isArchived;
        }

        /** Fills each hole from the newest intact object that has its offsets. */
        Manifest fill(Manifest holed, Set<SegmentName> spare) throws IOException {
            Manifest filled = holed;
            for (int before = -1; before != spare.size(); ) {
                before = spare.size();
                List<SweepRule.Filling> fillings = SweepRule.fillings(filled, spare);
                List<Optional<RemoteSegment>> segments =
                        ReadLimits.forAll(fillings, filling -> describe(filling, holed));
                for (int i = 0; i < fillings.size(); i++) {
                    Optional<RemoteSegment> segment = segments.get(i);
                    if (segment.isPresent()) {
                        filled = filled.with(segment.get(), List.of());
                    } else {
                        spare.remove(fillings.get(i).name());
                    }
                }
            }
            return filled;
        }

        private Optional<RemoteSegment> describe(SweepRule.Filling filling, Manifest manifest) throws IOException {
            ObjectStore.Listed object = Objects.requireNonNull(objects.get(filling.name()));
            // A leader cannot have uploaded the records of a later epoch, so such an object has other records.
            if (filling.name().leaderEpoch()
                            < manifest.epochOf(filling.offsets().to() - 1)
                    || isArchived(object)) {
                return Optional.empty();
            }
            // The size of the index is not known yet.
            try (var _ = downloads.reserve(Math.min(object.size(), RemoteIndex.CHUNK_BYTES))) {
                return stored.describe(filling.name(), object.size())
                        .map(indexed -> indexed.segment()
                                .within(
                                        filling.offsets().from(),
                                        filling.offsets().to()));
            } catch (IOException deletedMeanwhile) {
                return Optional.empty();
            }
        }
    }
}
