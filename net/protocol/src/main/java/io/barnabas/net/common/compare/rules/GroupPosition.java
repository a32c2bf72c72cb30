package io.barnabas.net.common.compare.rules;

import io.barnabas.net.common.text.RedriveRanges;
import org.jspecify.annotations.Nullable;

/**
 * A committed offset with its metadata, or the start offset of a share group, as it is copied to another cluster. Records have the
 * same offsets in both clusters. Leader epochs differ, so a position has none.
 */
public record GroupPosition(long offset, String metadata) {

    public GroupPosition(long offset) {
        this(offset, "");
    }

    /** Returns the position for a copy that ends at an offset. Beyond it, the group would skip the records that are written next. */
    public GroupPosition upTo(long end, String groupId) {
        return new GroupPosition(Math.min(offset, end), RedriveRanges.below(end, groupId, metadata));
    }

    /** As {@link #upTo}, for a copy that also lacks the records before a start offset. */
    public GroupPosition within(long start, long end, String groupId) {
        return new GroupPosition(Math.max(offset, start), metadata).upTo(end, groupId);
    }

    /**
     * Whether this position may be written to a cluster to which the group may have moved already. It moves the group back only from
     * an offset that was itself copied, never from one that the group has committed there.
     *
     * @param present the group's position in that cluster
     * @param copied the position that was copied last
     */
    public boolean mayReplace(@Nullable GroupPosition present, @Nullable GroupPosition copied) {
        return present == null || present.offset <= offset || (copied != null && copied.offset == present.offset);
    }
}
