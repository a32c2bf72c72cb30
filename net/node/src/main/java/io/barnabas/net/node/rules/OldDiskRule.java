package io.barnabas.net.node.rules;

import io.barnabas.metadata.rules.image.DiskMarks;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides when a node writes new {@link DiskMarks}, and which of its directories are old copies. A copy is recognized if any mark
 * was reported after it was taken. So a node marks its directories when it starts, when it stops, and soon after it has stored
 * records. An idle node writes nothing. For one thread at a time.
 */
public final class OldDiskRule {

    private static final long PAUSE_NS = 5_000_000_000L;

    /**
     * The mark of one directory.
     *
     * @param directory identifies the directory, and its copies. One that was found to be an old copy continues under another id,
     *     so that the newer disk is not taken for old if it returns
     */
    public record Mark(UUID directory, long number) {}

    private final int nodeId;
    private long markedWrites = -1;
    private long dueNs;

    public OldDiskRule(int nodeId, long nowNs) {
        this.nodeId = nodeId;
        this.dueNs = nowNs;
    }

    /** @param image has every change that was committed before this process started */
    public boolean isOldCopy(MetadataImage image, Mark mark) {
        return mark.number() < reported(image, mark);
    }

    /** Whether a durable mark has yet to be reported. */
    public boolean isUnreported(MetadataImage image, Mark mark) {
        return mark.number() > reported(image, mark);
    }

    private long reported(MetadataImage image, Mark mark) {
        return image.diskMarks().of(nodeId).getOrDefault(mark.directory(), 0L);
    }

    /**
     * Returns the number of the marks to write now; empty if none is due.
     *
     * @param writes a count that changes whenever the node stores records
     */
    public OptionalLong next(MetadataImage image, Collection<Mark> marks, long writes, boolean isStopping, long nowNs) {
        boolean isDue = isStopping || writes != markedWrites && nowNs - dueNs >= 0;
        if (!isDue || !image.has(FeatureLevels.Feature.DISK_MARKS)) {
            return OptionalLong.empty();
        }
        markedWrites = writes;
        dueNs = nowNs + PAUSE_NS;
        return OptionalLong.of(1
                + Stream.concat(marks.stream().map(Mark::number), image.diskMarks().of(nodeId).values().stream())
                        .reduce(0L, Math::max));
    }
}
