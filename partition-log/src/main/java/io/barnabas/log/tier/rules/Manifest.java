package io.barnabas.log.tier.rules;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.rules.OffsetRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of a partition's segments in the object store, and where its log starts. An object counts only
 * once it is listed here.
 *
 * <pre>
 *              start                       end
 *   | expired  | live segments, or holes   |  not uploaded yet
 * </pre>
 *
 * @param segments by offset, without overlap; those below the start are kept for a restore
 * @param abandoned segments that were dropped when the partition was recovered from a shorter log, kept for a restore
 * @param endOffset the offset at which the next upload begins
 * @param cleanedTo the offset up to which the segments have been compacted
 * @param epochs the leader epochs of the records, oldest first
 */
public record Manifest(
        Stamp stamp,
        Start start,
        long endOffset,
        long cleanedTo,
        PagedSegments segments,
        List<RemoteSegment> abandoned,
        CompactionHistory compactions,
        List<EpochStart> epochs) {
    /**
     * The circumstances of the last write.
     *
     * @param leaderEpoch the epoch of the leader that wrote; a leader of an older epoch must not write any more
     * @param revision grows with each write, so that no two have the same bytes
     * @param highWatermark the partition's high watermark at the time
     * @param isFinal whether the topic was deleted, so that it has had no later records
     */
    public record Stamp(int leaderEpoch, long revision, long writtenMs, long highWatermark, boolean isFinal) {
        /** Whether this write came before another one. */
        public boolean isBefore(Stamp other) {
            return leaderEpoch != other.leaderEpoch ? leaderEpoch < other.leaderEpoch : revision < other.revision;
        }
    }

    /**
     * The log start offset, and when it moved there.
     *
     * @param earlier the starts before, oldest first, as far as a restore can still go back to them
     */
    public record Start(long offset, long movedMs, List<EarlierStart> earlier) {
        /** With more moves than this the oldest ones are merged, so that a restore brings back more records, never fewer. */
        static final int MAX_EARLIER = 20_000;

        public Start(long offset, long movedMs) {
            this(offset, movedMs, List.of());
        }

        Start movedTo(long next, long nowMs) {
            List<EarlierStart> all = new ArrayList<>(earlier);
            if (all.size() >= MAX_EARLIER) {
                all.remove(1);
            }
            all.add(new EarlierStart(offset, movedMs));
            return new Start(next, nowMs, List.copyOf(all));
        }

        /** When the start at a position of {@link #earlier} was replaced. */
        private long replacedMs(int index) {
            return index + 1 < earlier.size() ? earlier.get(index + 1).sinceMs() : movedMs;
        }

        Start forgetting(long timeMs) {
            int first = 0;
            while (first < earlier.size() && replacedMs(first) <= timeMs) {
                first++;
            }
            return new Start(offset, movedMs, List.copyOf(earlier.subList(first, earlier.size())));
        }

        /** Returns the log start offset at a time; empty when that is before all known moves. */
        Optional<Long> at(long timeMs) {
            return movedMs <= timeMs
                    ? Optional.of(offset)
                    : earlier.reversed().stream()
                            .filter(start -> start.sinceMs() <= timeMs)
                            .map(EarlierStart::offset)
                            .findFirst();
        }
    }

    /** An offset at which the log started from a time on. */
    public record EarlierStart(long offset, long sinceMs) {}

    /** Returns the manifest of a log that starts at an offset, of which nothing is uploaded. */
    public static Manifest empty(long offset) {
        return new Manifest(
                new Stamp(-1, 0, 0, offset, false),
                new Start(offset, 0),
                offset,
                0,
                PagedSegments.of(List.of()),
                List.of(),
                CompactionHistory.NONE,
                List.of());
    }

    public long startOffset() {
        return start.offset();
    }

    /** The segments that have records from the log start offset on. */
    public List<RemoteSegment> live() {
        return from(startOffset());
    }

    /** The segments that reach beyond an offset. */
    public List<RemoteSegment> from(long offset) {
        return segments.subList(segments.firstBeyond(offset), segments.size());
    }

    /** The segments that have offsets of a range. */
    public List<RemoteSegment> between(long fromOffset, long toOffset) {
        return fromOffset >= toOffset
                ? List.of()
                : from(fromOffset).stream()
                        .takeWhile(one -> one.fromOffset() < toOffset)
                        .toList();
    }

    /** Returns the segment that holds an offset; empty in a hole and beyond the end. */
    public Optional<RemoteSegment> segmentAt(long offset) {
        return from(offset).stream().findFirst().filter(segment -> segment.fromOffset() <= offset);
    }

    /** Whether an object is among the {@link #segments}. */
    boolean hasSegment(SegmentName name) {
        return between(name.baseOffset(), name.nextOffset()).stream()
                .anyMatch(one -> one.name().equals(name));
    }

    /** The offsets between start and end that no segment holds, since objects were lost. */
    public List<OffsetRange> holes() {
        return holesFrom(startOffset());
    }

    /** The lowest offset that a restore to an earlier time may ask for, apart from those of listed segments. */
    public long oldestStartOffset() {
        return start.earlier().isEmpty()
                ? startOffset()
                : start.earlier().getFirst().offset();
    }

    /** The offsets from a given one to the end that no segment holds. */
    public List<OffsetRange> holesFrom(long offset) {
        List<OffsetRange> holes = new ArrayList<>();
        long next = offset;
        for (SegmentPage page : segments.pages()) {
            for (OffsetRange held : page.ranges()) {
                if (held.from() > next) {
                    holes.add(new OffsetRange(next, held.from()));
                }
                next = Math.max(next, held.to());
            }
        }
        if (next < endOffset) {
            holes.add(new OffsetRange(next, endOffset));
        }
        return holes;
    }

    /** The leader epoch of the record at an offset; -1 when it is not known. */
    public int epochOf(long offset) {
        return epochs.reversed().stream()
                .filter(epoch -> epoch.offset() <= offset)
                .mapToInt(EpochStart::epoch)
                .findFirst()
                .orElse(-1);
    }

    /** Returns this manifest as a leader writes it. */
    public Manifest stamped(int leaderEpoch, long nowMs, long highWatermark, boolean isFinal) {
        Stamp next = new Stamp(leaderEpoch, stamp.revision() + 1, nowMs, highWatermark, isFinal);
        return new Manifest(next, start, endOffset, cleanedTo, segments, abandoned, compactions, epochs);
    }

    /**
     * Returns this manifest with a segment in place of all that share offsets with it.
     *
     * @param itsEpochs the leader epochs of the segment's batches
     */
    public Manifest with(RemoteSegment added, List<EpochStart> itsEpochs) {
        Map<Integer, Long> firsts = new TreeMap<>();
        Stream.concat(epochs.stream(), itsEpochs.stream().filter(epoch -> epoch.offset() < added.toOffset()))
                .forEach(epoch -> firsts.merge(epoch.epoch(), epoch.offset(), Math::min));
        return new Manifest(
                stamp,
                start,
                Math.max(endOffset, added.toOffset()),
                cleanedTo,
                segments.with(added),
                abandoned,
                compactions,
                firsts.entrySet().stream()
                        .map(first -> new EpochStart(first.getKey(), first.getValue()))
                        .toList());
    }

    /** Returns this manifest with a compacted segment in place of others, which a restore can use for {@code keepMs}. */
    public Manifest withCompacted(RemoteSegment compacted, long nowMs, long keepMs) {
        // A recovery ends a period, because the same offsets have other records afterwards.
        long closedMs = Math.max(recoveredMs(), nowMs - keepMs / CompactionHistory.PERIODS);
        CompactionHistory history =
                compactions.with(between(compacted.fromOffset(), compacted.toOffset()), nowMs, closedMs);
        return new Manifest(stamp, start, endOffset, cleanedTo, segments.with(compacted), abandoned, history, epochs);
    }

    private long recoveredMs() {
        return abandoned.stream().mapToLong(RemoteSegment::expiredMs).max().orElse(Long.MIN_VALUE);
    }

    /** The objects that are listed for a restore of an earlier time. */
    public Set<SegmentName> keptForRestore() {
        return abandonedAnd(compactions.segments());
    }

    /** The objects among {@link #keptForRestore} that must not stand in for a lost segment. */
    public Set<SegmentName> unfitForRepair() {
        return abandonedAnd(compactions.outdated(recoveredMs()));
    }

    private Set<SegmentName> abandonedAnd(Stream<RemoteSegment> others) {
        return Stream.concat(abandoned.stream(), others)
                .map(RemoteSegment::name)
                .collect(Collectors.toSet());
    }

    /** Returns this manifest without some segments, which leave holes. */
    public Manifest without(Predicate<RemoteSegment> gone) {
        return withSegments(segments.edited(page -> page.filter(gone.negate())));
    }

    /** Returns this manifest with pages of segments in its holes. */
    public Manifest withPages(List<SegmentPage> pages) {
        return pages.isEmpty() ? this : withSegments(segments.withPages(pages));
    }

    public Manifest withSegments(PagedSegments others) {
        return new Manifest(stamp, start, endOffset, cleanedTo, others, abandoned, compactions, epochs);
    }

    /** Returns this manifest with an end at or beyond an offset; what was not uploaded below is a hole. */
    public Manifest reaching(long offset) {
        return new Manifest(
                stamp, start, Math.max(endOffset, offset), cleanedTo, segments, abandoned, compactions, epochs);
    }

    public Manifest cleanedTo(long offset) {
        return new Manifest(
                stamp, start, endOffset, Math.min(offset, endOffset), segments, abandoned, compactions, epochs);
    }

    /** Returns this manifest with the records below an offset expired. */
    public Manifest startingAt(long offset, long nowMs) {
        if (offset <= startOffset()) {
            return this;
        }
        PagedSegments all = segments.editedUpTo(
                offset,
                page -> page.map(one -> one.toOffset() <= offset && one.expiredMs() == 0 ? one.expiredAt(nowMs) : one));
        return new Manifest(
                        stamp, start.movedTo(offset, nowMs), endOffset, cleanedTo, all, abandoned, compactions, epochs)
                .reaching(offset);
    }

    /** Returns this manifest without the expiry of the records from an offset on. Those that it no longer lists are a hole. */
    public Manifest startingNoLaterThan(long offset) {
        if (offset >= startOffset()) {
            return this;
        }
        List<EarlierStart> earlier =
                start.earlier().stream().filter(one -> one.offset() < offset).toList();
        long movedMs = earlier.size() < start.earlier().size()
                ? start.earlier().get(earlier.size()).sinceMs()
                : start.movedMs();
        PagedSegments all = segments.editedUpTo(
                startOffset(), page -> page.map(one -> one.toOffset() > offset ? one.expiredAt(0) : one));
        return new Manifest(
                stamp, new Start(offset, movedMs, earlier), endOffset, cleanedTo, all, abandoned, compactions, epochs);
    }

    /** Whether {@link #forgetting} a time would remove anything. */
    public boolean hasExpired(long timeMs) {
        return !start.earlier().isEmpty() && start.replacedMs(0) <= timeMs
                || !compactions.replacedBetween(Long.MIN_VALUE, timeMs).isEmpty()
                || Stream.concat(segments.stream().limit(1), abandoned.stream().limit(1))
                        .anyMatch(oldest -> oldest.expiredMs() > 0 && oldest.expiredMs() <= timeMs);
    }

    /** Returns this manifest without the segments that expired, or were abandoned or compacted, at or before a time. */
    public Manifest forgetting(long timeMs) {
        Predicate<RemoteSegment> stays = one -> one.expiredMs() == 0 || one.expiredMs() > timeMs;
        PagedSegments kept = segments.edited(page -> page.filter(stays));
        int oldest = epochOf(kept.isEmpty() ? endOffset - 1 : kept.getFirst().fromOffset());
        return new Manifest(
                stamp,
                start.forgetting(timeMs),
                endOffset,
                cleanedTo,
                kept,
                abandoned.stream().filter(stays).toList(),
                compactions.after(timeMs),
                epochs.stream().filter(epoch -> epoch.epoch() >= oldest).toList());
    }

    /** Returns this manifest ending at an offset, so that uploads go on from there. */
    public Manifest truncatedTo(long offset) {
        return new Manifest(
                stamp,
                offset < startOffset() ? new Start(offset, start.movedMs()) : start,
                Math.min(offset, endOffset),
                Math.min(offset, cleanedTo),
                segments.edited(
                        page -> page.filter(one -> one.fromOffset() < offset).map(one -> one.within(0, offset))),
                abandoned,
                compactions,
                epochs.stream().filter(epoch -> epoch.offset() < offset).toList());
    }

    /** As {@link #truncatedTo}, for records that the log has lost: they stay in the store for {@link #asOf}. */
    public Manifest abandonedFrom(long offset, long nowMs) {
        Manifest cut = truncatedTo(offset);
        List<RemoteSegment> all = Stream.concat(
                        abandoned.stream(),
                        from(Math.max(offset, startOffset())).stream().map(one -> one.expiredAt(nowMs)))
                .toList();
        return new Manifest(stamp, cut.start, cut.endOffset, cut.cleanedTo, cut.segments, all, compactions, cut.epochs);
    }

    /**
     * Returns the log as it was at a time, as far as its segments are still listed: with the records that were deleted, compacted
     * or abandoned since. Records that were appended since are not cut off.
     */
    public Manifest asOf(long timeMs) {
        Manifest then = this;
        long undoneMs = Long.MAX_VALUE;
        for (RemoteSegment lost : abandoned.stream()
                .filter(one -> one.expiredMs() > timeMs)
                .sorted(Comparator.comparingLong(RemoteSegment::expiredMs).reversed())
                .toList()) {
            if (lost.expiredMs() != undoneMs) {
                then = then.overlaid(compactions.replacedBetween(lost.expiredMs(), undoneMs))
                        .truncatedTo(lost.fromOffset());
                undoneMs = lost.expiredMs();
            }
            then = then.with(lost.expiredAt(0), List.of());
        }
        then = then.overlaid(compactions.replacedBetween(timeMs, undoneMs));
        long oldestListed = then.segments.stream()
                .filter(one -> one.expiredMs() == 0 || one.expiredMs() > timeMs)
                .mapToLong(RemoteSegment::fromOffset)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        Start earlier = new Start(start.at(timeMs).orElse(Math.min(oldestListed, oldestStartOffset())), 0);
        return new Manifest(
                stamp,
                earlier,
                then.endOffset,
                then.cleanedTo,
                then.segments,
                List.of(),
                CompactionHistory.NONE,
                then.epochs);
    }

    /** Returns this manifest with each offset in the first of some segments that has it. Other offsets stay where they are. */
    private Manifest overlaid(List<RemoteSegment> older) {
        Manifest result = this;
        for (RemoteSegment segment : older.reversed()) {
            List<RemoteSegment> displaced = result.between(segment.fromOffset(), segment.toOffset());
            result = result.with(segment.expiredAt(0), List.of());
            for (RemoteSegment one : displaced) {
                for (RemoteSegment rest :
                        List.of(one.within(0, segment.fromOffset()), one.within(segment.toOffset(), Long.MAX_VALUE))) {
                    result = rest.fromOffset() < rest.toOffset() ? result.with(rest, List.of()) : result;
                }
            }
        }
        return result;
    }

    /**
     * Returns the live segments that compaction may have written after a time. A compaction that was interrupted has not raised
     * {@link #cleanedTo}, but its segments are newer than one that follows them.
     */
    public List<RemoteSegment> rewrittenAfter(long timeMs) {
        List<RemoteSegment> rewritten = new ArrayList<>();
        long oldestMs = Long.MAX_VALUE;
        for (RemoteSegment segment : live().reversed()) {
            long uploadedMs = segment.name().uploadedMs();
            if (uploadedMs > timeMs && (segment.fromOffset() < cleanedTo || uploadedMs > oldestMs)) {
                rewritten.add(segment);
            }
            oldestMs = segment.isPlaceholder() ? oldestMs : Math.min(oldestMs, uploadedMs);
        }
        return rewritten.reversed();
    }

    /**
     * Returns the offset up to which a leader's log has the records that this manifest lists (KIP-101). That is the
     * manifest's end unless the partition was recovered from a replica that lacked committed records.
     *
     * @param endOf the log's largest epoch at or below a given one, with its end; undefined when the log starts later
     */
    public long agreedEnd(IntFunction<EpochEnd> endOf) {
        long end = endOffset;
        for (EpochStart epoch : epochs.reversed()) {
            EpochEnd local = endOf.apply(epoch.epoch());
            if (local.leaderEpoch() < 0) {
                return end;
            } else if (local.leaderEpoch() == epoch.epoch()) {
                return Math.min(end, local.endOffset());
            }
            end = Math.min(epoch.offset(), local.endOffset());
        }
        return end;
    }

    /**
     * Whether a log can continue with this manifest of another history. It cannot if that history has deleted or compacted the
     * log's records, or has replaced some that are no longer local.
     *
     * @param remoteOnly from the log's start to its local start
     * @param agreedEnd see {@link #agreedEnd}
     */
    public boolean preserves(OffsetRange remoteOnly, long agreedEnd) {
        return startOffset() <= remoteOnly.from()
                && cleanedTo <= agreedEnd
                && agreedEnd >= Math.min(remoteOnly.to(), endOffset);
    }
}
