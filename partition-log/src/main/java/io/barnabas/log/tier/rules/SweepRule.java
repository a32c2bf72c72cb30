package io.barnabas.log.tier.rules;

import io.barnabas.log.rules.OffsetRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a manifest with the objects that are in the store. */
public final class SweepRule {
    private SweepRule() {}

    /**
     * Returns the objects that may be deleted: the manifest does not list them, no later leader has uploaded them, and
     * their offsets are in other segments or have expired for longer than a restore goes back. An object that may hold the
     * only copy of a record stays.
     *
     * @param manifest as this leader has written it after the objects were listed
     */
    public static Set<SegmentName> garbage(Manifest manifest, Collection<SegmentName> objects) {
        Predicate<SegmentName> listed = listed(manifest);
        List<OffsetRange> holes =
                manifest.without(RemoteSegment::isPlaceholder).holesFrom(manifest.oldestStartOffset());
        return objects.stream()
                .filter(name -> !listed.test(name)
                        && name.leaderEpoch() <= manifest.stamp().leaderEpoch()
                        && name.nextOffset() <= manifest.endOffset()
                        && holes.stream()
                                .noneMatch(hole -> name.baseOffset() < hole.to() && name.nextOffset() > hole.from()))
                .collect(Collectors.toSet());
    }

    private static Predicate<SegmentName> listed(Manifest manifest) {
        Set<SegmentName> kept = manifest.keptForRestore();
        return name -> kept.contains(name) || manifest.hasSegment(name);
    }

    /** Returns the segments that stand for an unlisted object, and must be intact before it is deleted. */
    public static List<RemoteSegment> replacements(Manifest manifest, SegmentName unlisted) {
        return manifest.between(unlisted.baseOffset(), unlisted.nextOffset());
    }

    /** Returns the segments whose objects are missing, or have another size than was uploaded. */
    public static Set<SegmentName> missing(List<RemoteSegment> segments, ListedSegments objects) {
        return segments.stream()
                .filter(segment -> objects.sizeOf(segment.name()) != segment.objectBytes())
                .map(RemoteSegment::name)
                .collect(Collectors.toSet());
    }

    /**
     * Returns a manifest without the offsets of a damaged segment that another copy has: the local log, or other objects.
     * The rest stays listed, since the object's intact chunks can still be read.
     *
     * @param others the objects that are not known to be damaged
     */
    public static Manifest withoutDamaged(
            Manifest manifest, RemoteSegment damaged, OffsetRange local, Collection<SegmentName> others) {
        Manifest without = manifest.without(damaged::equals);
        long from = Math.max(damaged.fromOffset(), manifest.startOffset());
        long covered = fillings(without, others).stream()
                .map(Filling::offsets)
                .mapToLong(filled ->
                        Math.max(0, Math.min(filled.to(), damaged.toOffset()) - Math.max(filled.from(), from)))
                .sum();
        if (covered == damaged.toOffset() - from) {
            return without;
        } else if (local.from() >= local.to() || damaged.toOffset() <= local.from() || from >= local.to()) {
            return manifest;
        }
        Manifest below = from < local.from() ? without.with(damaged.within(0, local.from()), List.of()) : without;
        return damaged.toOffset() > local.to()
                ? below.with(damaged.within(local.to(), Long.MAX_VALUE), List.of())
                : below;
    }

    /** Returns the first offsets that no segment holds and the local log has; empty when there are none. */
    public static Optional<OffsetRange> localHole(Manifest manifest, OffsetRange local) {
        return manifest.holesFrom(Math.max(local.from(), manifest.startOffset())).stream()
                .findFirst()
                .filter(hole -> hole.from() < local.to())
                .map(hole -> new OffsetRange(hole.from(), Math.min(hole.to(), local.to())));
    }

    /** Returns the end of all uploads that the store shows. Its manifest may be older than its objects. */
    public static long uploadedEnd(Manifest manifest, Collection<SegmentName> objects) {
        return unlisted(manifest, objects).mapToLong(SegmentName::nextOffset).reduce(manifest.endOffset(), Math::max);
    }

    /**
     * Returns the objects whose uploads have overtaken one that is unfinished. They follow the first offset beyond a manifest's end
     * that no object holds. If they are more than a leader sends at a time, an object was lost instead, and none is returned.
     */
    public static Set<SegmentName> aheadOfUploads(long endOffset, Collection<SegmentName> objects) {
        long reached = endOffset;
        Set<SegmentName> ahead = new HashSet<>();
        for (SegmentName name : objects.stream()
                .sorted(Comparator.comparingLong(SegmentName::baseOffset))
                .toList()) {
            if (name.baseOffset() <= reached) {
                reached = Math.max(reached, name.nextOffset());
            } else {
                ahead.add(name);
            }
        }
        return ahead.stream().map(SegmentName::baseOffset).distinct().count() < TransferWindow.MAX_CALLS
                ? ahead
                : Set.of();
    }

    /** Returns a manifest without the placeholders for which an object has returned. {@link #fillings} then closes their holes. */
    public static Manifest withoutSuperseded(Manifest manifest, Collection<SegmentName> objects) {
        Set<RemoteSegment> superseded = unlisted(manifest, objects)
                .flatMap(name ->
                        manifest
                                .between(Math.max(name.baseOffset(), manifest.startOffset()), name.nextOffset())
                                .stream())
                .filter(RemoteSegment::isPlaceholder)
                .collect(Collectors.toSet());
        return manifest.without(superseded::contains);
    }

    private static Stream<SegmentName> unlisted(Manifest manifest, Collection<SegmentName> objects) {
        Predicate<SegmentName> listed = listed(manifest);
        return objects.stream().filter(name -> !name.isPlaceholder() && !listed.test(name));
    }

    /** An object, and the offsets that are to be read from it. */
    public record Filling(SegmentName name, OffsetRange offsets) {}

    /** Returns the objects that fill a manifest's holes, as far as there are any. Of two, the newer one is taken. */
    public static List<Filling> fillings(Manifest manifest, Collection<SegmentName> objects) {
        Set<SegmentName> unfit = manifest.unfitForRepair();
        TreeMap<Long, OffsetRange> holes = new TreeMap<>();
        manifest.holes().forEach(hole -> holes.put(hole.from(), hole));
        List<Filling> fillings = new ArrayList<>();
        for (SegmentName name : objects.stream()
                .filter(name -> !unfit.contains(name))
                .sorted(SegmentName.BY_AGE.reversed())
                .toList()) {
            List<OffsetRange> touched = holes.headMap(name.nextOffset(), false).descendingMap().values().stream()
                    .takeWhile(hole -> hole.to() > name.baseOffset())
                    .toList();
            for (OffsetRange hole : touched) {
                OffsetRange filled = new OffsetRange(
                        Math.max(hole.from(), name.baseOffset()), Math.min(hole.to(), name.nextOffset()));
                fillings.add(new Filling(name, filled));
                holes.remove(hole.from());
                Stream.of(new OffsetRange(hole.from(), filled.from()), new OffsetRange(filled.to(), hole.to()))
                        .filter(rest -> rest.from() < rest.to())
                        .forEach(rest -> holes.put(rest.from(), rest));
            }
        }
        return fillings;
    }
}
