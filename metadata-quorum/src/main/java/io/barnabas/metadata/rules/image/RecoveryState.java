package io.barnabas.metadata.rules.image;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metadata's record of the last recovery of the quorum. It is stored as the settings of {@link #RESOURCE}, which
 * clients can neither see nor change.
 */
public record RecoveryState(Map<String, String> values) {

    public static final ConfigResource RESOURCE = new ConfigResource.Recovery();

    /** The key to unset when each partition has the replica with which it continues. */
    public static final String CHOOSING = "choosing.replicas";

    private static final String FINISHING_NODE = "finishing.node";
    private static final String SURVIVOR = "survivor.";
    private static final String FACTOR = "replication.factor.";
    private static final String SHUT_OUT = "shut.out.";
    private static final String RETURNED = "returned.";
    private static final String RIVAL = "rival.";
    private static final String REJOINED = "rejoined.ms";
    private static final String GIVEN_UP = "given.up";
    private static final String INCOMPLETE = "incomplete.";
    private static final String SALVAGED = "salvaged.";
    private static final String COVERED = "covered.";
    private static final String NOT_REWOUND = "not.rewound";
    private static final int MOST_NAMED = 1_000;
    private static final String SURVIVING_INDEX = "surviving.index";

    public RecoveryState {
        values = Map.copyOf(values);
    }

    public static RecoveryState of(MetadataImage image) {
        return new RecoveryState(image.configs().getOrDefault(RESOURCE, Map.of()));
    }

    /**
     * Returns the state at the beginning of a recovery.
     *
     * @param survivors the Raft addresses of the nodes that go on
     * @param shutOut the Raft addresses of the nodes that do not
     */
    public static RecoveryState begun(
            int finishingNode,
            long survivingIndex,
            Map<Integer, String> survivors,
            Map<Integer, String> shutOut,
            Map<UUID, Integer> replicationFactors) {
        Map<String, String> values = new HashMap<>();
        values.put(FINISHING_NODE, Integer.toString(finishingNode));
        values.put(SURVIVING_INDEX, Long.toString(survivingIndex));
        values.put(CHOOSING, "true");
        survivors.forEach((node, address) -> values.put(SURVIVOR + node, address));
        shutOut.forEach((node, address) -> values.put(SHUT_OUT + node, address));
        replicationFactors.forEach((topic, factor) -> values.put(FACTOR + topic, factor.toString()));
        return new RecoveryState(values);
    }

    /** Whether partitions are still being brought back. Until then no node serves clients. */
    public boolean isUnfinished() {
        return finishingNode().isPresent();
    }

    /** Whether the survivors' replicas are still being compared. Until then none is created, removed or elected. */
    public boolean isChoosing() {
        return values.containsKey(CHOOSING);
    }

    /** The index of the image from which an unfinished recovery began; empty if an earlier release began it. */
    public Optional<Long> survivingIndex() {
        return Optional.ofNullable(values.get(SURVIVING_INDEX)).map(Long::valueOf);
    }

    /** The node that finishes the recovery; empty when that is done. */
    public Optional<Integer> finishingNode() {
        return Optional.ofNullable(values.get(FINISHING_NODE)).map(Integer::valueOf);
    }

    /** The Raft addresses of the nodes that an unfinished recovery waits for. */
    public SortedMap<Integer, String> survivors() {
        return section(SURVIVOR, Integer::valueOf, Function.identity());
    }

    /** The last known Raft addresses of the nodes that were shut out. */
    public SortedMap<Integer, String> shutOut() {
        return section(SHUT_OUT, Integer::valueOf, Function.identity());
    }

    /** The replication factors that topics had before an unfinished recovery, by topic id. */
    public SortedMap<UUID, Integer> replicationFactors() {
        return section(FACTOR, UUID::fromString, Integer::valueOf);
    }

    /**
     * The partitions that an unfinished recovery has continued without a majority, by topic id. Their new members would look
     * complete to a repeated recovery.
     */
    public SortedMap<UUID, Set<Integer>> incomplete() {
        return partitions(INCOMPLETE);
    }

    /** Those of the {@link #incomplete} partitions that had no intact replica. */
    public SortedMap<UUID, Set<Integer>> salvaged() {
        return partitions(SALVAGED);
    }

    /** The partitions for whose lost records an unfinished recovery has rewound the groups. */
    public SortedMap<UUID, Set<Integer>> covered() {
        return partitions(COVERED);
    }

    private SortedMap<UUID, Set<Integer>> partitions(String prefix) {
        return section(
                prefix,
                UUID::fromString,
                numbers -> Stream.of(numbers.split(",")).map(Integer::valueOf).collect(Collectors.toSet()));
    }

    /** Returns this state with more {@link #incomplete} partitions. */
    public RecoveryState withIncomplete(Map<UUID, Set<Integer>> more) {
        return with(INCOMPLETE, more);
    }

    /** Returns this state with more {@link #salvaged} partitions. */
    public RecoveryState withSalvaged(Map<UUID, Set<Integer>> more) {
        return with(SALVAGED, more);
    }

    /** Returns this state with more {@link #covered} partitions. */
    public RecoveryState withCovered(Map<UUID, Set<Integer>> more) {
        return with(COVERED, more);
    }

    /** A list in words of the groups that an unfinished recovery could not rewind; empty if there are none. */
    public Optional<String> notRewound() {
        return Optional.ofNullable(values.get(NOT_REWOUND));
    }

    /** Returns this state with the groups that are {@link #notRewound}. */
    public RecoveryState withNotRewound(Collection<String> groups) {
        if (groups.isEmpty()) {
            return this;
        }
        String rest = groups.size() > MOST_NAMED ? " and " + (groups.size() - MOST_NAMED) + " more" : "";
        Map<String, String> next = new HashMap<>(values);
        next.put(NOT_REWOUND, groups.stream().limit(MOST_NAMED).collect(Collectors.joining(", ", "", rest)));
        return new RecoveryState(next);
    }

    private RecoveryState with(String prefix, Map<UUID, Set<Integer>> more) {
        Map<UUID, Set<Integer>> known = partitions(prefix);
        Map<String, String> next = new HashMap<>(values);
        more.forEach((topic, numbers) -> next.put(
                prefix + topic,
                Stream.concat(known.getOrDefault(topic, Set.of()).stream(), numbers.stream())
                        .distinct()
                        .sorted()
                        .map(String::valueOf)
                        .collect(Collectors.joining(","))));
        return new RecoveryState(next);
    }

    /** When nodes with data from before the recovery were last refused, in milliseconds since 1970. */
    public SortedMap<Integer, Long> returned() {
        return section(RETURNED, Integer::valueOf, Long::valueOf);
    }

    /** Returns the value to set when a node with data from before the recovery was refused. */
    public static Map<String, String> ofReturn(int node, long nowMs) {
        return Map.of(RETURNED + node, Long.toString(nowMs));
    }

    /** When nodes of a rival history were last met, in milliseconds since 1970. */
    public SortedMap<Integer, Long> rivals() {
        return section(RIVAL, Integer::valueOf, Long::valueOf);
    }

    /** Returns the value to set when a node of a rival history was met. */
    public static Map<String, String> ofRival(int node, long nowMs) {
        return Map.of(RIVAL + node, Long.toString(nowMs));
    }

    /** When a node last left another history for this one, in milliseconds since 1970; 0 if none has. */
    public long rejoinedMs() {
        return Long.parseLong(values.getOrDefault(REJOINED, "0"));
    }

    /** Returns the value to set for a node that rejoined at a time; empty unless that raises {@link #rejoinedMs}. */
    public Map<String, String> ofRejoin(long timeMs) {
        return timeMs > rejoinedMs() ? Map.of(REJOINED, Long.toString(timeMs)) : Map.of();
    }

    /** The text of the later history that a node has last left for this one. */
    public Optional<String> givenUp() {
        return Optional.ofNullable(values.get(GIVEN_UP));
    }

    /** Returns the value to set for {@link #givenUp}. */
    public static Map<String, String> ofGivenUp(String history) {
        return Map.of(GIVEN_UP, history);
    }

    /** Returns the keys to unset when a rival or excluded node has rejoined. */
    public List<String> keysOfReports(int node) {
        return Stream.of(RIVAL + node, RETURNED + node)
                .filter(values::containsKey)
                .toList();
    }

    /** Returns the keys to unset when the recovery is finished. */
    public List<String> keysOfUnfinished() {
        return values.keySet().stream()
                .filter(key -> Stream.of(
                                FINISHING_NODE,
                                SURVIVING_INDEX,
                                SURVIVOR,
                                FACTOR,
                                INCOMPLETE,
                                SALVAGED,
                                COVERED,
                                NOT_REWOUND)
                        .anyMatch(key::startsWith))
                .sorted()
                .toList();
    }

    private <K, V> SortedMap<K, V> section(String prefix, Function<String, K> keyOf, Function<String, V> valueOf) {
        SortedMap<K, V> section = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                section.put(keyOf.apply(key.substring(prefix.length())), valueOf.apply(value));
            }
        });
        return section;
    }
}
