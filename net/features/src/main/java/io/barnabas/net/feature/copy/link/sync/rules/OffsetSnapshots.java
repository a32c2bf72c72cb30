package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan.Sides;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the source's group offsets the standby may have. An application writes its output, to any topic, before
 * it commits. So offsets are safe once the standby has reached the ends that the source had after they were read,
 * and has compared its logs with the source since.
 *
 * <p>The newest offsets are seldom safe, so one earlier snapshot waits for its records and for the next fetch.
 */
public final class OffsetSnapshots {
    /** The end of a partition whose leader at the source does not answer. */
    public static final long UNKNOWN_END = Long.MAX_VALUE;

    private @Nullable Snapshot waiting;

    /**
     * The source's offsets at one time.
     *
     * @param atNs the time at which the reading of the offsets began
     * @param readNs the time at which it ended
     * @param groups the groups whose offsets differed from the standby's
     * @param isComplete whether these are all such groups
     * @param ends the source's ends after that time, for all partitions that the link can mirror
     */
    public record Snapshot(
            long atNs, long readNs, PackedOffsets groups, boolean isComplete, Map<TopicPartition, Long> ends) {
        /** Returns the partitions that end earlier on the standby, or were not compared since the reading. */
        public List<TopicPartition> behind(MirrorEnds here) {
            Map<TopicPartition, Long> mirrored = here.verifiedAfter(readNs);
            return ends.entrySet().stream()
                    .filter(end -> mirrored.getOrDefault(end.getKey(), 0L) < end.getValue())
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** Forgets the partitions that have left the link, and replaces ends that were unknown or have been truncated. */
        private Snapshot within(Map<TopicPartition, Long> laterEnds) {
            Snapshot next = new Snapshot(
                    atNs, readNs, groups.without(id -> !laterEnds.containsKey(id)), isComplete, new HashMap<>());
            laterEnds.forEach((id, end) -> next.ends.put(id, Math.min(end, ends.getOrDefault(id, 0L))));
            return next;
        }
    }

    /** Takes the present snapshot, and returns the newest one that has become safe. */
    public Optional<Snapshot> next(Snapshot now, MirrorEnds here) {
        if (now.behind(here).isEmpty()) {
            waiting = null;
            return Optional.of(now.within(now.ends()));
        }
        Snapshot earlier = waiting == null ? now : waiting.within(now.ends());
        boolean isSafe = earlier.behind(here).isEmpty();
        waiting = isSafe ? now : earlier;
        return isSafe ? Optional.of(earlier) : Optional.empty();
    }

    /** Returns the partitions on which the source's offset is new, or beyond both the standby's and the safe one. */
    public static List<TopicPartition> ahead(Sides group, Map<TopicPartition, GroupPosition> safe) {
        return group.source().entrySet().stream()
                .filter(source -> known(source.getKey(), group, safe)
                        .allMatch(known -> known.offset() < source.getValue().offset()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Replaces the source's offsets that are {@link #ahead}. None stays missing or below the start of its log, since a consumer
     * would then follow its {@code auto.offset.reset}, by default to the end.
     */
    public static void holdBack(
            Sides group, Map<TopicPartition, GroupPosition> safe, Map<TopicPartition, Long> starts) {
        for (TopicPartition id : ahead(group, safe)) {
            group.source().computeIfPresent(id, (_, source) -> {
                GroupPosition start = new GroupPosition(Math.min(source.offset(), starts.getOrDefault(id, 0L)));
                return known(id, group, safe)
                        .reduce(start, (one, other) -> other.offset() >= one.offset() ? other : one);
            });
        }
    }

    private static Stream<GroupPosition> known(
            TopicPartition id, Sides group, Map<TopicPartition, GroupPosition> safe) {
        return Stream.concat(Stream.ofNullable(group.here().get(id)), Stream.ofNullable(safe.get(id)));
    }
}
