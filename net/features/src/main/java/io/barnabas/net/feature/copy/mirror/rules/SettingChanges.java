package io.barnabas.net.feature.copy.mirror.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the parts of a refused change of settings that a cluster accepts. */
public final class SettingChanges {

    private SettingChanges() {}

    /**
     * Tries each key by itself, in two rounds, since one may allow another.
     *
     * @param attempt applies a change, or returns the reason why it is refused
     * @return the reason for each key that is left out
     */
    public static SortedMap<String, String> applyOneByOne(
            Map<String, Optional<String>> changes, Function<Map<String, Optional<String>>, Optional<String>> attempt) {
        SortedMap<String, String> left = new TreeMap<>();
        changes.keySet().forEach(key -> left.put(key, ""));
        for (int round = 0; round < 2; round++) {
            for (String key : List.copyOf(left.keySet())) {
                attempt.apply(Map.of(key, changes.getOrDefault(key, Optional.empty())))
                        .ifPresentOrElse(reason -> left.put(key, reason), () -> left.remove(key));
            }
        }
        return left;
    }
}
