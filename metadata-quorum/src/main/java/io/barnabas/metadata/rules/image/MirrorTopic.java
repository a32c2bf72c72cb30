package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The state that a link has for one of its topics. The topic has the same name in both clusters.
 *
 * @param sourceTopicId the topic's id at the source, as Kafka prints it; empty if the source has no topic ids
 * @param index the Raft index at which the link got the topic, or last added partitions to it
 * @param forkOffsets by partition number, the offsets below which both clusters have the same records; {@link #UNKNOWN_FORK}
 *     for a partition that did not report its end. Only links that are failed over or reversed have them.
 * @param gaps the offsets at which the topic is known to differ from its source
 * @param removed the records that a reversal has removed, and that are not known to be mirrored back
 * @param divergedAtFork the partitions that had diverged before the failover, so that they differ below their fork offsets. Only
 *     reversed links have them, from feature level 9.
 * @param sharedStarts by partition number, the offsets from which the link's source is known to have had the records of this cluster:
 *     its log start offsets when the link adopted the topic, or at the failover that the link reverses. A link that has failed over
 *     has those of this cluster. Negative where unknown, and empty below feature level 9.
 */
public record MirrorTopic(
        @Tag(1) String sourceTopicId,
        @Tag(2) long index,
        @Tag(value = 3, form = Tag.Form.ZIGZAG) List<Long> forkOffsets,
        @Tag(4) List<MirrorGap> gaps,
        @Tag(5) Optional<RemovedRecords> removed,
        @Tag(110) List<Integer> divergedAtFork,
        @Tag(value = 111, form = Tag.Form.ZIGZAG) List<Long> sharedStarts) {

    public static final long UNKNOWN_FORK = -1;

    public MirrorTopic {
        forkOffsets = List.copyOf(forkOffsets);
        gaps = List.copyOf(gaps);
        divergedAtFork = List.copyOf(divergedAtFork);
        sharedStarts = List.copyOf(sharedStarts);
    }

    /** Creates the state of a topic without gaps. */
    public MirrorTopic(String sourceTopicId, long index, List<Long> forkOffsets) {
        this(sourceTopicId, index, forkOffsets, List.of(), Optional.empty(), List.of(), List.of());
    }

    /** The fork offset of a partition; empty if it is unknown, or the partition was not mirrored. */
    public OptionalLong forkOffset(int partition) {
        return partition < forkOffsets.size() && forkOffsets.get(partition) >= 0
                ? OptionalLong.of(forkOffsets.get(partition))
                : OptionalLong.empty();
    }

    /**
     * Whether a partition that begins at {@code start} may have originals: records that the source never had, so that its start offset
     * is no reason to delete them.
     */
    public boolean mayHaveOriginals(int partition, long start) {
        long shared = partition < sharedStarts.size() ? sharedStarts.get(partition) : -1;
        return start < (shared >= 0 ? shared : forkOffset(partition).orElse(0));
    }

    /** The last gap of a partition with this cause. */
    public Optional<MirrorGap> gap(int partition, MirrorGap.Cause cause) {
        return gaps.stream()
                .filter(gap -> gap.partition() == partition && gap.cause() == cause)
                .reduce((_, later) -> later);
    }

    /** Returns the state after a failover, which replaces what is known of an earlier one. */
    public MirrorTopic withFork(List<Long> starts, List<Long> ends) {
        return new MirrorTopic(sourceTopicId, index, ends, gaps, removed, List.of(), starts);
    }

    public MirrorTopic withGaps(List<MirrorGap> next) {
        return new MirrorTopic(sourceTopicId, index, forkOffsets, next, removed, divergedAtFork, sharedStarts);
    }

    public MirrorTopic withoutGaps(Predicate<MirrorGap> isRemoved) {
        return withGaps(gaps.stream().filter(isRemoved.negate()).toList());
    }

    public MirrorTopic withIndex(long next) {
        return new MirrorTopic(sourceTopicId, next, forkOffsets, gaps, removed, divergedAtFork, sharedStarts);
    }

    public MirrorTopic withRemoved(Optional<RemovedRecords> next) {
        return new MirrorTopic(sourceTopicId, index, forkOffsets, gaps, next, divergedAtFork, sharedStarts);
    }

    public MirrorTopic withSharedStarts(List<Long> next) {
        return new MirrorTopic(sourceTopicId, index, forkOffsets, gaps, removed, divergedAtFork, next);
    }

    public MirrorTopic withDivergedAtFork(List<Integer> next) {
        return new MirrorTopic(sourceTopicId, index, forkOffsets, gaps, removed, next, sharedStarts);
    }
}
