package io.barnabas.net.common.compare;

import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** Reads the offsets of groups in pages of a few megabytes. Sizes are not known before, so the pages start small and grow. */
public final class GroupPages {

    private static final long PAGE_BYTES = 4 << 20;
    private static final int MAX_GROUPS = 200;
    private static final int OFFSET_BYTES = 200;

    private final List<CopiedItem> groups;
    private final Function<List<CopiedItem>, Map<CopiedItem, Map<TopicPartition, GroupPosition>>> reader;
    private int from;
    private int size = 4;
    private long largestGroupBytes = 1;

    public GroupPages(
            Collection<CopiedItem> groups,
            Function<List<CopiedItem>, Map<CopiedItem, Map<TopicPartition, GroupPosition>>> reader) {
        this.groups = List.copyOf(groups);
        this.reader = reader;
    }

    public boolean hasNext() {
        return from < groups.size();
    }

    public Map<CopiedItem, Map<TopicPartition, GroupPosition>> next() {
        int to = Math.min(groups.size(), from + size);
        Map<CopiedItem, Map<TopicPartition, GroupPosition>> page = reader.apply(groups.subList(from, to));
        from = to;
        for (Map<TopicPartition, GroupPosition> offsets : page.values()) {
            largestGroupBytes = Math.max(
                    largestGroupBytes,
                    offsets.values().stream()
                            .mapToLong(
                                    offset -> OFFSET_BYTES + offset.metadata().length())
                            .sum());
        }
        size = Math.min(4 * size, fitting());
        return page;
    }

    /** The number of groups that fit into a page if all are as large as the largest so far. */
    public int fitting() {
        return Math.clamp(PAGE_BYTES / largestGroupBytes, 1, MAX_GROUPS);
    }
}
