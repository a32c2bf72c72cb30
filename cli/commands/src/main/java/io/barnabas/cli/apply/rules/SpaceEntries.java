package io.barnabas.cli.apply.rules;

import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.SpaceMessages.Definition;
import io.barnabas.net.common.config.SettingText;
import io.barnabas.net.common.text.PrincipalText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the spaces of a file. */
final class SpaceEntries {

    private static final String OWNERS = "owners";
    private static final String DEFAULTS = "defaults";
    private static final String RANGES = "ranges";
    private static final String MAX = "max-";

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(OWNERS, DEFAULTS, RANGES),
                    SpaceMessages.TOTALS.stream().map(MAX::concat))
            .toList();

    private SpaceEntries() {}

    static Definition read(String prefix, YamlValue value) {
        Map<String, YamlValue> fields = value.fields(KEYS, List.of());
        List<String> owners = Stream.ofNullable(fields.get(OWNERS))
                .flatMap(list -> list.oneOrMore().stream())
                .flatMap(owner -> owner.parse(PrincipalText::principal).stream())
                .toList();
        Map<String, Long> totals = new HashMap<>();
        for (String total : SpaceMessages.TOTALS) {
            YamlValue.parse(fields, MAX + total, text -> SpaceMessages.limit(total, text))
                    .ifPresent(limit -> totals.put(total, limit));
        }
        return new Definition(
                prefix,
                owners,
                values(fields.get(DEFAULTS), SettingText::stored),
                values(fields.get(RANGES), SpaceMessages::storedRange),
                totals);
    }

    private static Map<String, String> values(@Nullable YamlValue mapping, BinaryOperator<String> stored) {
        Map<String, String> values = new HashMap<>();
        if (mapping != null) {
            mapping.entries()
                    .forEach((key, value) ->
                            value.parse(text -> stored.apply(key, text)).ifPresent(text -> values.put(key, text)));
        }
        return values;
    }

    /** Returns the fields of a space, without empty ones. */
    static Map<String, Object> write(Definition space) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!space.owners().isEmpty()) {
            fields.put(OWNERS, space.owners());
        }
        space.totals()
                .forEach((total, limit) -> fields.put(
                        MAX + total,
                        total.equals(SpaceMessages.BYTES)
                                ? SettingValues.shown(Section.SPACES, ".bytes", limit.toString())
                                : limit));
        Map<String, String> defaults = new TreeMap<>(space.defaults());
        defaults.replaceAll((key, value) -> SettingValues.shown(Section.SPACES, key, value));
        Map<String, String> ranges = new TreeMap<>(space.ranges());
        ranges.replaceAll((key, range) -> Stream.of(range.split("\\.\\.", -1))
                .map(bound -> SettingValues.shown(Section.SPACES, key, bound))
                .collect(Collectors.joining("..")));
        fields.put(DEFAULTS, defaults);
        fields.put(RANGES, ranges);
        fields.values().removeIf(Map.of()::equals);
        return fields;
    }
}
