package io.barnabas.metadata.rules.group.streams;

import io.barnabas.metadata.rules.group.streams.StreamsStatus.Code;
import io.barnabas.metadata.rules.group.streams.Topology.InternalTopic;
import io.barnabas.metadata.rules.group.streams.Topology.Subtopology;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks of a topology, given the topics that exist.
 *
 * @param tasks the number of tasks by subtopology; empty while there is an obstacle
 * @param missing the internal topics to create, each with its number of partitions
 * @param obstacle the reason why no task can run
 */
public record TaskLayout(
        Map<String, Integer> tasks, Map<String, InternalTopic> missing, Optional<StreamsStatus> obstacle) {

    /** The greatest number of tasks in a group; one member's record must hold them all. */
    public static final int MAX_TASKS = 20_000;

    private static final int NAMES_SHOWN = 5;

    /**
     * Derives the layout of a topology that has no {@link Topology#validationError}.
     *
     * @param existing gives the number of a topic's partitions, 0 when it does not exist
     */
    public static TaskLayout of(Topology topology, ToIntFunction<String> existing) {
        Collection<Subtopology> parts = topology.subtopologies().values();
        Set<String> sources = new TreeSet<>();
        parts.forEach(part -> sources.addAll(part.sources()));
        List<String> absent = sources.stream()
                .filter(topic -> existing.applyAsInt(topic) == 0)
                .toList();
        if (!absent.isEmpty()) {
            return blocked(Code.MISSING_SOURCE_TOPICS, "Source topics " + some(absent) + " are missing.");
        }
        Map<String, Integer> counts = topology.inputPartitions(existing, existing);
        parts.forEach(part -> part.copartitioned().forEach(joined -> align(part, joined, counts)));
        Map<String, Integer> tasks = new TreeMap<>();
        Map<String, InternalTopic> internal = new TreeMap<>();
        for (Map.Entry<String, Subtopology> entry : topology.subtopologies().entrySet()) {
            Subtopology part = entry.getValue();
            for (Set<String> joined : part.copartitioned()) {
                if (joined.stream().map(counts::get).distinct().count() > 1) {
                    List<String> numbers = joined.stream()
                            .sorted()
                            .map(topic -> topic + " has " + counts.get(topic))
                            .toList();
                    return blocked(
                            Code.INCORRECTLY_PARTITIONED_TOPICS,
                            "Joined topics need the same number of partitions: " + some(numbers) + ".");
                }
            }
            int count = widest(part.inputs(), counts);
            tasks.put(entry.getKey(), count);
            part.repartitionSources()
                    .forEach((name, topic) -> internal.put(name, topic.withPartitions(counts.getOrDefault(name, 0))));
            part.changelogs()
                    .forEach((name, topic) -> internal.merge(
                            name, topic.withPartitions(count), (one, other) -> one.partitions() > count ? one : other));
        }
        // A table's source topic may serve as its changelog.
        internal.keySet().removeAll(sources);
        return checked(tasks, internal, existing);
    }

    /** Gives the repartition topics of a join that have no number of their own that of the other topics. */
    private static void align(Subtopology part, Set<String> joined, Map<String, Integer> counts) {
        Predicate<String> flexible = name -> {
            InternalTopic topic = part.repartitionSources().get(name);
            return topic != null && topic.partitions() <= 0;
        };
        int fixed = widest(joined.stream().filter(flexible.negate()), counts);
        int count = fixed > 0 ? fixed : widest(joined.stream(), counts);
        joined.stream().filter(flexible).forEach(topic -> counts.put(topic, count));
    }

    private static int widest(Stream<String> topics, Map<String, Integer> counts) {
        return topics.mapToInt(topic -> counts.getOrDefault(topic, 0)).max().orElse(0);
    }

    private static TaskLayout checked(
            Map<String, Integer> tasks, Map<String, InternalTopic> internal, ToIntFunction<String> existing) {
        long total = tasks.values().stream().mapToLong(count -> count).sum();
        if (total > MAX_TASKS) {
            return blocked(
                    Code.INCORRECTLY_PARTITIONED_TOPICS,
                    "The topics require " + total + " tasks, but a group may have at most " + MAX_TASKS + ".");
        }
        Map<String, InternalTopic> missing = new TreeMap<>();
        for (Map.Entry<String, InternalTopic> topic : internal.entrySet()) {
            int has = existing.applyAsInt(topic.getKey());
            int needs = topic.getValue().partitions();
            if (has == 0) {
                missing.put(topic.getKey(), topic.getValue());
            } else if (has != needs) {
                return blocked(
                        Code.INCORRECTLY_PARTITIONED_TOPICS,
                        "Internal topic " + topic.getKey() + " has " + has + " partitions and needs " + needs + ".");
            }
        }
        if (missing.isEmpty()) {
            return new TaskLayout(tasks, Map.of(), Optional.empty());
        }
        String detail = "Internal topics are missing: " + some(missing.keySet());
        return new TaskLayout(Map.of(), missing, Optional.of(new StreamsStatus(Code.MISSING_INTERNAL_TOPICS, detail)));
    }

    private static TaskLayout blocked(Code code, String detail) {
        return new TaskLayout(Map.of(), Map.of(), Optional.of(new StreamsStatus(code, detail)));
    }

    private static String some(Collection<String> names) {
        String rest = names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : "";
        return names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", ", "", rest));
    }
}
