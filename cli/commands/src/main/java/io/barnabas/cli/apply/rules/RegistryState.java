package io.barnabas.cli.apply.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.schema.rules.Subject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of a schema registry as its API shows it. Its reader fills the collections.
 *
 * @param versions each with the field {@code deleted}
 * @param configs by subject or context; the registry's own has an empty name
 * @param modes in the same way
 * @param associated the subjects that have an association
 */
public record RegistryState(
        List<JsonNode> versions, Map<String, JsonNode> configs, Map<String, String> modes, Set<String> associated) {

    static final String COMPATIBILITY = "compatibility";
    static final String MODE = "mode";

    /** The name of {@link #COMPATIBILITY} in answers and records. */
    static final String LEVEL = "compatibilityLevel";

    private static final String GLOBAL = ":.__GLOBAL:";
    private static final JsonNode BUILT_IN =
            JsonNodeFactory.instance.objectNode().put(LEVEL, "BACKWARD");

    public static RegistryState empty() {
        return new RegistryState(new ArrayList<>(), new TreeMap<>(), new TreeMap<>(), new HashSet<>());
    }

    /** Adds the versions that are not deleted, and the settings, to a configuration. */
    public void describe(Configuration into) {
        versions.stream()
                .filter(version -> !version.path("deleted").asBoolean())
                .forEach(version -> into.addVersion(
                        version.path("subject").asText(),
                        version.path("version").asInt(),
                        SchemaVersion.of(version)));
        configs.keySet()
                .forEach(scope -> ownConfig(scope)
                        .forEachEntry((field, value) -> into.set(
                                Resource.subject(scope),
                                field.equals(LEVEL) ? COMPATIBILITY : field,
                                value.isContainerNode() ? SettingValues.json(value) : value.asText())));
        // The mode of a whole registry, and import modes, belong to a move from one registry to another.
        modes.forEach((scope, mode) -> {
            if (!isTop(scope) && mode.startsWith("READ")) {
                into.set(Resource.subject(scope), MODE, mode);
            }
        });
    }

    private static boolean isTop(String scope) {
        return scope.isEmpty() || scope.equals(GLOBAL);
    }

    /**
     * Returns the fields that are set for a scope. The API adds inherited ones: all for the registry, and the level for a subject
     * that has any other field.
     */
    ObjectNode ownConfig(String scope) {
        ObjectNode own = requireNonNull(configs.get(scope)).deepCopy();
        own.removeNulls();
        JsonNode inherited = inherited(scope);
        if (isTop(scope)) {
            inherited.forEachEntry((field, value) -> {
                if (value.equals(own.get(field))) {
                    own.remove(field);
                }
            });
        } else if (own.size() > 1 && own.path(LEVEL).equals(inherited.path(LEVEL))) {
            own.remove(LEVEL);
        }
        return own;
    }

    private JsonNode inherited(String scope) {
        String context = new Subject(Subject.parse(scope).context(), "").toString();
        return Stream.of(context, GLOBAL)
                .filter(parent -> !parent.equals(scope) && !scope.equals(GLOBAL))
                .map(configs::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(BUILT_IN);
    }
}
