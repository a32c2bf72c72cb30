package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The progress of a link, stored so that its lag is still known after a restart or a change of leaders. Its size does not
 * depend on the number of topics: only those that are furthest behind have a time of their own. Times are on this cluster's
 * clocks, and 0 is unknown.
 *
 * @param index the index of the image whose mirror topics it covers
 * @param caughtUpMs a time at which all topics but those in {@code behind} had all that the source had
 * @param behind that time for the other topics, by id
 * @param syncedMs the time of the last complete synchronization, by its subject, such as {@code groups}
 */
public record LinkCheckpoint(
        @Tag(1) long index,
        @Tag(2) long caughtUpMs,
        @Tag(3) Map<UUID, Long> behind,
        @Tag(4) Map<String, Long> syncedMs) {

    public static final LinkCheckpoint NONE = new LinkCheckpoint(0, 0, Map.of(), Map.of());

    public static final int MOST_TOPICS_BEHIND = 100;

    public LinkCheckpoint {
        behind = Map.copyOf(behind);
        syncedMs = Map.copyOf(syncedMs);
    }

    /**
     * Makes a checkpoint that reports no topic as more recent than it is.
     *
     * @param caughtUpMs for every mirror topic of the image with that index, the earliest time of its partitions, or 0
     */
    public static LinkCheckpoint of(long index, Map<UUID, Long> caughtUpMs, Map<String, Long> syncedMs) {
        List<Map.Entry<UUID, Long>> oldestFirst = caughtUpMs.entrySet().stream()
                .sorted(Map.Entry.<UUID, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .limit(MOST_TOPICS_BEHIND + 1)
                .toList();
        long others = oldestFirst.isEmpty() ? 0 : oldestFirst.getLast().getValue();
        Map<UUID, Long> behind = oldestFirst.stream()
                .filter(topic -> topic.getValue() < others)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new LinkCheckpoint(index, others, behind, syncedMs);
    }

    OptionalLong caughtUpMs(UUID topicId) {
        long time = behind.getOrDefault(topicId, caughtUpMs);
        return time == 0 ? OptionalLong.empty() : OptionalLong.of(time);
    }
}
