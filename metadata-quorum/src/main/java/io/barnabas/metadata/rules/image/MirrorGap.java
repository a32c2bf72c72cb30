package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Offsets at which a mirror partition is known to differ from its source.
 *
 * @param to the offset after the last one
 */
public record MirrorGap(
        @Tag(1) int partition,
        @Tag(2) Cause cause,
        @Tag(3) long from,
        @Tag(4) long to) {

    /** The number of gaps with one cause that are kept apart in a partition. */
    public static final int MOST = 4;

    /** The reason why the logs differ. */
    public enum Cause {
        /** Retention or a client deleted all records of the range. */
        @Tag(1)
        RETENTION,
        /** Compaction may have removed tombstones, so the mirror may have keys that the source has deleted. */
        @Tag(2)
        COMPACTION,
        /** The source does not have the records with which the mirror ends. The range is the mirror's last offset. */
        @Tag(110)
        DIVERGED,
        /** The link's user may not read the partition. The range is the offset after the mirror's end. */
        @Tag(111)
        DENIED,
        /** The source has these records, and the mirror begins after them. */
        @Tag(112)
        MISSING_START,
        /** The source begins after these records, and may have lost them. The mirror keeps them. */
        @Tag(113)
        KEPT_START,
        /** This cluster deleted these records beyond its fork offset before a reverse had saved them. */
        @Tag(114)
        UNSAVED;

        /** Whether the partition's leader checks for such a gap, so that an operator cannot dismiss it. */
        public boolean isRechecked() {
            return this == DIVERGED || this == DENIED || this == MISSING_START || this == KEPT_START;
        }

        /** The feature that a cluster needs to store such a gap. */
        public FeatureLevels.Feature feature() {
            return this == RETENTION || this == COMPACTION
                    ? FeatureLevels.Feature.LINKS
                    : FeatureLevels.Feature.HISTORIES;
        }
    }

    /** Whether both have the same partition and cause. */
    public boolean isLike(MirrorGap other) {
        return partition == other.partition && cause == other.cause;
    }

    /** Returns gaps with this one, sorted. Gaps that touch are joined, and so are the oldest when there are too many. */
    public List<MirrorGap> addedTo(List<MirrorGap> gaps) {
        List<MirrorGap> all = new ArrayList<>();
        List<MirrorGap> alike = new ArrayList<>();
        MirrorGap added = this;
        for (MirrorGap gap : gaps) {
            if (!isLike(gap)) {
                all.add(gap);
            } else if (gap.from <= to && from <= gap.to) {
                added = added.joined(gap);
            } else {
                alike.add(gap);
            }
        }
        alike.add(added);
        alike.sort(Comparator.comparingLong(MirrorGap::from));
        if (alike.size() > MOST) {
            MirrorGap oldest = alike.removeFirst();
            alike.set(0, oldest.joined(alike.getFirst()));
        }
        all.addAll(alike);
        all.sort(Comparator.comparingInt(MirrorGap::partition).thenComparingLong(MirrorGap::from));
        return all;
    }

    private MirrorGap joined(MirrorGap other) {
        return new MirrorGap(partition, cause, Math.min(from, other.from), Math.max(to, other.to));
    }
}
