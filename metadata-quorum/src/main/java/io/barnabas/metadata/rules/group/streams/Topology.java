package io.barnabas.metadata.rules.group.streams;

import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.TopicNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a Streams application reads and keeps its state in.
 *
 * @param subtopologies by id
 */
public record Topology(@Tag(1) int epoch, @Tag(2) Map<String, Subtopology> subtopologies) {

    public static final Topology EMPTY = new Topology(0, Map.of());

    private static final int MAX_SUBTOPOLOGIES = 1_000;
    private static final int MAX_ID_LENGTH = 100;
    private static final int MAX_SIZE = 1 << 19;

    /**
     * A part of the topology that only topics connect with other parts.
     *
     * @param sources the user's topics that it reads
     * @param repartitionSources the internal topics that it reads
     * @param repartitionSinks the internal topics that it writes for other parts
     * @param changelogs the topics that hold its state
     * @param copartitioned sets of topics that it joins, which need the same number of partitions
     */
    public record Subtopology(
            @Tag(1) Set<String> sources,
            @Tag(2) Map<String, InternalTopic> repartitionSources,
            @Tag(3) Set<String> repartitionSinks,
            @Tag(4) Map<String, InternalTopic> changelogs,
            @Tag(5) List<Set<String>> copartitioned) {

        /** All topics that the subtopology reads. */
        public Stream<String> inputs() {
            return Stream.concat(sources.stream(), repartitionSources.keySet().stream());
        }

        private Stream<String> topics() {
            return Stream.of(sources, repartitionSources.keySet(), repartitionSinks, changelogs.keySet())
                    .flatMap(Set::stream);
        }

        private long size() {
            long configs = Stream.concat(repartitionSources.values().stream(), changelogs.values().stream())
                    .mapToLong(topic -> Topology.size(topic.configs()))
                    .sum();
            return configs
                    + Topology.size(topics().toList())
                    + copartitioned.stream()
                            .mapToLong(topics -> 4 + Topology.size(topics))
                            .sum();
        }
    }

    /**
     * A topic that is created for the application.
     *
     * @param partitions 0 when the number follows from other topics
     * @param replicationFactor 0 for the node's default
     */
    public record InternalTopic(
            @Tag(1) int partitions,
            @Tag(2) short replicationFactor,
            @Tag(3) Map<String, String> configs) {

        public InternalTopic withPartitions(int count) {
            return new InternalTopic(count, replicationFactor, configs);
        }
    }

    /** All topics that the topology names. */
    public SortedSet<String> topics() {
        return subtopologies.values().stream()
                .flatMap(Subtopology::topics)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns why the topology cannot run, whichever topics exist; empty when it can. */
    public Optional<String> validationError() {
        Optional<String> illegal = topics().stream()
                .flatMap(topic -> TopicNames.validationError(topic).stream())
                .findFirst();
        if (illegal.isPresent()) {
            return illegal;
        } else if (subtopologies.size() > MAX_SUBTOPOLOGIES) {
            return Optional.of("it has more than " + MAX_SUBTOPOLOGIES + " subtopologies");
        } else if (subtopologies.keySet().stream().anyMatch(id -> id.length() > MAX_ID_LENGTH)) {
            return Optional.of("a subtopology's id has more than " + MAX_ID_LENGTH + " characters");
        } else if (size() > MAX_SIZE) {
            return Optional.of("its names and settings exceed " + MAX_SIZE + " bytes");
        }
        Map<String, Integer> counts = inputPartitions(topic -> 1, topic -> 0);
        for (Map.Entry<String, Subtopology> entry : subtopologies.entrySet()) {
            Subtopology part = entry.getValue();
            Optional<String> unfed = part.inputs()
                    .filter(topic -> counts.getOrDefault(topic, 0) <= 0)
                    .findFirst();
            if (unfed.isPresent()) {
                return Optional.of("no source topic leads to repartition topic " + unfed.get());
            } else if (part.inputs().findAny().isEmpty()) {
                return Optional.of("subtopology " + entry.getKey() + " reads no topic");
            } else if (part.changelogs().values().stream().anyMatch(topic -> topic.partitions() != 0)) {
                return Optional.of(
                        "subtopology " + entry.getKey() + " sets the number of partitions of a changelog topic");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the number of partitions of each topic that is read, before co-partitioning. A new repartition topic without
     * a number of its own gets as many as its widest writer has tasks.
     *
     * @param ofRepartition gives 0 for a topic that does not exist
     */
    Map<String, Integer> inputPartitions(ToIntFunction<String> ofSource, ToIntFunction<String> ofRepartition) {
        Map<String, Integer> counts = new HashMap<>();
        for (Subtopology part : subtopologies.values()) {
            part.sources().forEach(topic -> counts.put(topic, ofSource.applyAsInt(topic)));
            part.repartitionSources()
                    .forEach((name, topic) -> counts.put(
                            name, topic.partitions() > 0 ? topic.partitions() : ofRepartition.applyAsInt(name)));
        }
        // The widest topics go first, so the first number that reaches a subtopology is its last, also in a cycle.
        PriorityQueue<String> known =
                new PriorityQueue<>(Comparator.comparingInt(topic -> -counts.getOrDefault(topic, 0)));
        counts.keySet().stream()
                .filter(topic -> counts.getOrDefault(topic, 0) > 0)
                .forEach(known::add);
        Map<String, List<String>> readers = readers();
        Map<String, Subtopology> unreached = new HashMap<>(subtopologies);
        for (String topic = known.poll(); topic != null; topic = known.poll()) {
            for (String id : readers.getOrDefault(topic, List.of())) {
                Subtopology reader = unreached.remove(id);
                for (String sink : reader == null ? Set.<String>of() : reader.repartitionSinks()) {
                    if (counts.replace(sink, 0, counts.getOrDefault(topic, 0))) {
                        known.add(sink);
                    }
                }
            }
        }
        return counts;
    }

    /** Returns the ids of the subtopologies that read each topic. */
    public Map<String, List<String>> readers() {
        Map<String, List<String>> readers = new HashMap<>();
        subtopologies.forEach((id, part) -> part.inputs()
                .forEach(topic ->
                        readers.computeIfAbsent(topic, any -> new ArrayList<>()).add(id)));
        return readers;
    }

    /** An estimate of the bytes that the topology takes in a record. */
    public long size() {
        return size(subtopologies.keySet())
                + subtopologies.values().stream().mapToLong(Subtopology::size).sum();
    }

    static long size(Map<String, String> settings) {
        return size(settings.keySet()) + size(settings.values());
    }

    static long size(Collection<String> texts) {
        return texts.stream()
                .mapToLong(text -> 8 + text.getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }
}
