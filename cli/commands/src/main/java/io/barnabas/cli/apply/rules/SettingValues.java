package io.barnabas.cli.apply.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.cli.access.Limits;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.config.SettingText;
import io.barnabas.net.schema.format.SchemaChanges;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the values of settings and quotas between a file, which may have units, and a cluster. */
public final class SettingValues {

    private static final List<String> REGISTRY_FLAGS =
            List.of("normalize", "validateFields", "validateNewSchemas", "validateRules");
    private static final List<String> REGISTRY_OBJECTS =
            List.of("defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet");

    /** The fields of a config of the schema registry. */
    static final List<String> REGISTRY_KEYS = Stream.of(
                    List.of(RegistryState.COMPATIBILITY, "compatibilityGroup", "compatibilityPolicy"),
                    List.of("alias", "aliasForDeks"),
                    REGISTRY_FLAGS,
                    REGISTRY_OBJECTS)
            .flatMap(List::stream)
            .toList();

    private static final List<String> MODES = List.of("READWRITE", "READONLY", "READONLY_OVERRIDE");
    private static final List<Unit> TIMES =
            List.of(new Unit("d", 86_400_000), new Unit("h", 3_600_000), new Unit("m", 60_000), new Unit("s", 1_000));
    private static final List<Unit> SIZES = List.of(
            new Unit("TB", 1L << 40), new Unit("GB", 1L << 30), new Unit("MB", 1L << 20), new Unit("KB", 1L << 10));
    private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,17}");

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private record Unit(String name, long amount) {}

    private SettingValues() {}

    /**
     * Returns the value that the cluster stores for a text of a file.
     *
     * @throws IllegalArgumentException that names the setting, when the text is invalid or ambiguous
     */
    static String stored(Section section, String key, String text) {
        if (section != Section.QUOTAS && !section.isOfRegistry()) {
            return SettingText.stored(key, text);
        }
        try {
            return section == Section.QUOTAS ? quota(Limits.value(key, text)) : storedInRegistry(key, text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
        }
    }

    /** Returns the text of a quota's value. */
    public static String quota(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static String storedInRegistry(String key, String text) {
        String constant = text.strip().toUpperCase(Locale.ROOT).replace('-', '_');
        if (key.equals(RegistryState.MODE) && !MODES.contains(constant)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid mode; expected one of " + String.join(", ", MODES));
        }
        if (key.equals(RegistryState.MODE) || key.equals(RegistryState.COMPATIBILITY)) {
            return constant;
        }
        if (REGISTRY_FLAGS.contains(key)) {
            return Boolean.toString(flag(text));
        }
        if (!REGISTRY_OBJECTS.contains(key) && !SchemaVersion.ANNOTATIONS.contains(key)) {
            return text;
        }
        JsonNode object = parseJson(text);
        if (!object.isObject()) {
            throw new IllegalArgumentException("expected the text of a JSON object");
        }
        return json(object);
    }

    /** @throws IllegalArgumentException when the text is neither true nor false */
    static boolean flag(String text) {
        if (!text.matches("(?i)true|false")) {
            throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        }
        return Boolean.parseBoolean(text);
    }

    /** Returns a stored value as a field of a request to the registry. */
    static JsonNode registryField(String key, String value) {
        return REGISTRY_FLAGS.contains(key) || REGISTRY_OBJECTS.contains(key)
                ? parseJson(value)
                : TextNode.valueOf(value);
    }

    /** Returns a stored value for people: a time or a size has the largest unit in which it is a whole number. */
    static String shown(Section section, String key, String value) {
        if (section.isOfRegistry() || SettingText.isName(key)) {
            return value;
        }
        if (!POSITIVE.matcher(value).matches()) {
            // A quota of 1.125 would be refused as ambiguous.
            return section == Section.QUOTAS && value.matches("\\d{1,3}\\.\\d{3}") ? value + "0" : value;
        }
        long number = Long.parseLong(value);
        List<Unit> units = key.endsWith(".ms") ? TIMES : isSize(section, key) ? SIZES : List.of();
        return units.stream()
                .filter(unit -> number % unit.amount() == 0)
                .findFirst()
                .map(unit -> number / unit.amount() + unit.name())
                .orElse(value);
    }

    private static boolean isSize(Section section, String key) {
        return section == Section.QUOTAS
                ? key.equals("produce") || key.equals("consume")
                : Stream.of(".bytes", ".buffer.size", ".bytes.per.second").anyMatch(key::endsWith);
    }

    /** Whether two stored values mean the same. */
    static boolean areEqual(Section section, String key, String one, String other) {
        if (SettingText.isText(key) && !one.contains(",") && !other.contains(",")) {
            return one.strip().equals(other.strip());
        }
        return one.equals(other)
                || (!section.isOfRegistry()
                        && !SettingText.isName(key)
                        && Description.canonical(one).equals(Description.canonical(other)));
    }

    /** Returns one text for all equal JSON values. */
    static String json(JsonNode value) {
        try {
            return SchemaChanges.indented(JSON.writeValueAsString(value)) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    static JsonNode parseJson(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid JSON: " + e.getOriginalMessage(), e);
        }
    }
}
