package io.barnabas.metadata.rules.group;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The partitions on which groups have committed recently. A commit is remembered for at least {@link OffsetExpiry#UNDER_WAY_MS},
 * and at most twice as long. It takes one bit in the current period, which replaces the previous one when it is that old.
 */
final class CommitsUnderWay {

    /** Higher partitions share the bits of lower ones, which can only delay their expiry. */
    private static final int MAX_BITS = 1 << 14;

    private Period previous = new Period(Long.MIN_VALUE);
    private Period current = new Period(Long.MIN_VALUE);

    private static final class Period {
        final Map<String, Map<String, BitSet>> topicsByGroup = new HashMap<>();
        final long firstMs;
        long lastMs;

        Period(long firstMs) {
            this.firstMs = firstMs;
            this.lastMs = firstMs;
        }

        Map<String, BitSet> topics(String group, long nowMs) {
            return lastMs + OffsetExpiry.UNDER_WAY_MS > nowMs ? topicsByGroup.getOrDefault(group, Map.of()) : Map.of();
        }

        boolean has(GroupRecord.CommittedOffset offset, long nowMs) {
            BitSet partitions = topics(offset.group(), nowMs).get(offset.topic());
            return partitions != null && partitions.get(Math.floorMod(offset.partition(), MAX_BITS));
        }
    }

    void add(String group, List<GroupRequest.OffsetToCommit> offsets, long nowMs) {
        if (current.firstMs + OffsetExpiry.UNDER_WAY_MS <= nowMs) {
            previous = current;
            current = new Period(nowMs);
        }
        current.lastMs = Math.max(current.lastMs, nowMs);
        Map<String, BitSet> topics = current.topicsByGroup.computeIfAbsent(group, _ -> new HashMap<>());
        for (GroupRequest.OffsetToCommit offset : offsets) {
            topics.computeIfAbsent(offset.topic(), _ -> new BitSet()).set(Math.floorMod(offset.partition(), MAX_BITS));
        }
    }

    boolean hasAny(String group, long nowMs) {
        return !current.topics(group, nowMs).isEmpty()
                || !previous.topics(group, nowMs).isEmpty();
    }

    /** Whether a commit may be about to replace a stored offset. */
    boolean mayReplace(GroupRecord.CommittedOffset offset, long nowMs) {
        return current.has(offset, nowMs) || previous.has(offset, nowMs);
    }
}
