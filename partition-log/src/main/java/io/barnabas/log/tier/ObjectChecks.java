package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteSegment;
import io.barnabas.log.tier.rules.SegmentName;
import io.barnabas.log.tier.rules.TransferWindow;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads a partition's objects to check their checksums, and remembers the results for the leader's epoch. No other copy
 * of a segment's records is deleted before such a check has passed.
 */
final class ObjectChecks {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectChecks.class);

    private final StoredPartition stored;
    private final TransferWindow window = new TransferWindow();
    private final Set<RemoteSegment> queued = ConcurrentHashMap.newKeySet();
    private final Set<SegmentName> intact = ConcurrentHashMap.newKeySet();
    private final Map<SegmentName, String> damaged = new ConcurrentHashMap<>();
    private volatile boolean hasNewDamage;
    private volatile boolean hasFailedRead;
    private volatile Optional<Overlap> overlap = Optional.empty();

    /** A segment that cannot be read from an offset on, because its batch there ends in the next segment. */
    record Overlap(RemoteSegment segment, long offset) {}

    ObjectChecks(StoredPartition stored) {
        this.stored = stored;
    }

    /**
     * Checks objects now, and returns for each whether it is intact. Fails when one cannot be read. For one thread at a time.
     *
     * @param segments of which only the first are checked: as many as can be at the same time
     */
    List<Boolean> checkFirst(List<RemoteSegment> segments) throws IOException {
        return StoreCalls.map(segments.subList(0, Math.min(segments.size(), window.calls())), window, this::check);
    }

    private boolean check(RemoteSegment segment) throws IOException {
        intact.remove(segment.name());
        try {
            stored.verify(segment);
        } catch (DamagedObjectException e) {
            if (damaged.put(segment.name(), String.valueOf(e.getMessage())) == null) {
                LOG.warn("{}", e.getMessage());
                hasNewDamage = true;
            }
            return false;
        } catch (IOException e) {
            hasFailedRead = true;
            throw e;
        }
        damaged.remove(segment.name());
        intact.add(segment.name());
        return true;
    }

    /** Asks for a check by a later call of {@link #checkQueued}. */
    void queue(RemoteSegment segment) {
        queued.add(segment);
    }

    boolean hasQueued() {
        return !queued.isEmpty();
    }

    /** Checks queued objects until a deadline. */
    void checkQueued(long deadlineNs) throws IOException {
        while (hasQueued() && System.nanoTime() - deadlineNs < 0) {
            List<RemoteSegment> some = queued.stream().limit(window.calls()).toList();
            some.forEach(queued::remove);
            checkFirst(some);
        }
    }

    /** Notes that a download failed. A wrong checksum may come from the transfer, so the object is checked again. */
    void downloadFailed(List<RemoteSegment> suspects, Throwable cause) {
        if (cause instanceof DamagedObjectException) {
            suspects.stream().filter(segment -> !isDamaged(segment.name())).forEach(this::queue);
        } else {
            hasFailedRead = true;
        }
    }

    boolean isIntact(SegmentName name) {
        return intact.contains(name);
    }

    boolean isDamaged(SegmentName name) {
        return damaged.containsKey(name);
    }

    /** Returns the live segments that are known to be damaged. */
    List<RemoteSegment> damagedIn(Manifest manifest) {
        return damaged.keySet().stream()
                .flatMap(name ->
                        manifest
                                .between(Math.max(name.baseOffset(), manifest.startOffset()), name.nextOffset())
                                .stream()
                                .filter(segment -> segment.name().equals(name)))
                .sorted(Comparator.comparingLong(RemoteSegment::fromOffset))
                .toList();
    }

    void foundOverlap(Overlap found) {
        overlap = Optional.of(found);
    }

    /** Returns the last overlap that a consumer has met, until its segment is trimmed or replaced. */
    Optional<Overlap> overlapIn(Manifest manifest) {
        return overlap.filter(found -> manifest.segmentAt(found.segment().toOffset() - 1)
                .filter(found.segment()::equals)
                .isPresent());
    }

    /** Whether damage was found since the last sweep began. */
    boolean hasNewDamage() {
        return hasNewDamage;
    }

    /** Whether an object could not be read since the last sweep began; a listing shows whether it is missing or too short. */
    boolean hasFailedRead() {
        return hasFailedRead;
    }

    void sweepBegins() {
        hasNewDamage = false;
        hasFailedRead = false;
    }

    /**
     * Forgets the results that are of no more use.
     *
     * @param present the objects that are in the store
     * @param needed the objects on which a deletion still depends
     */
    void retain(Predicate<SegmentName> present, Set<SegmentName> needed) {
        damaged.keySet().removeIf(present.negate());
        intact.retainAll(needed);
    }
}
