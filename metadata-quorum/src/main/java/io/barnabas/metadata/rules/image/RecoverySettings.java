package io.barnabas.metadata.rules.image;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link RecoveryState} as the settings in which levels up to 10 store it. */
final class RecoverySettings {

    private static final String UNCONFIRMED = "settings.unconfirmed";
    private static final String CHOOSING = "choosing.replicas";
    private static final String FINISHING_NODE = "finishing.node";
    private static final String SURVIVING_INDEX = "surviving.index";
    private static final String SURVIVOR = "survivor.";
    private static final String FACTOR = "replication.factor.";
    private static final String INCOMPLETE = "incomplete.";
    private static final String SALVAGED = "salvaged.";
    private static final String COVERED = "covered.";
    private static final String NOT_REWOUND = "not.rewound";
    private static final String SHUT_OUT = "shut.out.";
    private static final String RETURNED = "returned.";
    private static final String RIVAL = "rival.";
    private static final String REJOINED = "rejoined.ms";
    private static final String GIVEN_UP = "given.up";

    private RecoverySettings() {}

    static RecoveryState read(Map<String, String> values) {
        return new RecoveryState(
                Optional.ofNullable(values.get(FINISHING_NODE))
                        .map(node -> new UnfinishedRecovery(
                                Integer.parseInt(node),
                                Optional.ofNullable(values.get(SURVIVING_INDEX)).map(Long::valueOf),
                                values.containsKey(CHOOSING),
                                section(values, SURVIVOR, Integer::valueOf, Function.identity()),
                                section(values, FACTOR, UUID::fromString, Integer::valueOf),
                                section(values, INCOMPLETE, UUID::fromString, RecoverySettings::numbers),
                                section(values, SALVAGED, UUID::fromString, RecoverySettings::numbers),
                                section(values, COVERED, UUID::fromString, RecoverySettings::numbers),
                                Optional.ofNullable(values.get(NOT_REWOUND)))),
                section(values, SHUT_OUT, Integer::valueOf, Function.identity()),
                section(values, RETURNED, Integer::valueOf, Long::valueOf),
                section(values, RIVAL, Integer::valueOf, Long::valueOf),
                Long.parseLong(values.getOrDefault(REJOINED, "0")),
                Optional.ofNullable(values.get(GIVEN_UP)),
                values.containsKey(UNCONFIRMED));
    }

    private static <K, V> Map<K, V> section(
            Map<String, String> values, String prefix, Function<String, K> keyOf, Function<String, V> valueOf) {
        return values.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .collect(Collectors.toMap(
                        entry -> keyOf.apply(entry.getKey().substring(prefix.length())),
                        entry -> valueOf.apply(entry.getValue())));
    }

    private static Set<Integer> numbers(String text) {
        return Stream.of(text.split(",")).map(Integer::valueOf).collect(Collectors.toUnmodifiableSet());
    }

    static Map<String, String> of(RecoveryState state) {
        Map<String, String> values = new HashMap<>();
        state.unfinished().ifPresent(recovery -> {
            values.put(FINISHING_NODE, Integer.toString(recovery.finishingNode()));
            recovery.survivingIndex().ifPresent(index -> values.put(SURVIVING_INDEX, index.toString()));
            if (recovery.isChoosing()) {
                values.put(CHOOSING, "true");
            }
            recovery.survivors().forEach((node, address) -> values.put(SURVIVOR + node, address));
            recovery.replicationFactors().forEach((topic, factor) -> values.put(FACTOR + topic, factor.toString()));
            recovery.incomplete().forEach((topic, numbers) -> values.put(INCOMPLETE + topic, text(numbers)));
            recovery.salvaged().forEach((topic, numbers) -> values.put(SALVAGED + topic, text(numbers)));
            recovery.covered().forEach((topic, numbers) -> values.put(COVERED + topic, text(numbers)));
            recovery.notRewound().ifPresent(groups -> values.put(NOT_REWOUND, groups));
        });
        state.shutOut().forEach((node, address) -> values.put(SHUT_OUT + node, address));
        state.returned().forEach((node, timeMs) -> values.put(RETURNED + node, timeMs.toString()));
        state.rivals().forEach((node, timeMs) -> values.put(RIVAL + node, timeMs.toString()));
        if (state.rejoinedMs() > 0) {
            values.put(REJOINED, Long.toString(state.rejoinedMs()));
        }
        state.givenUp().ifPresent(history -> values.put(GIVEN_UP, history));
        if (state.areSettingsUnconfirmed()) {
            values.put(UNCONFIRMED, "true");
        }
        return Map.copyOf(values);
    }

    private static String text(Set<Integer> numbers) {
        return numbers.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }
}
