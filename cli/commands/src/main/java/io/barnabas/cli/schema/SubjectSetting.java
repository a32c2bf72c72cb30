package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.cli.registry.RegistryClient;
import java.util.Optional;

/** The two settings of a subject, a context or the whole registry, which is the scope without a name. */
enum SubjectSetting {
    COMPATIBILITY("config", "compatibilityLevel", "compatibility"),
    MODE("mode", "mode", "mode");

    private final String kind;
    private final String answerField;
    private final String requestField;

    SubjectSetting(String kind, String answerField, String requestField) {
        this.kind = kind;
        this.answerField = answerField;
        this.requestField = requestField;
    }

    String path(String scope) {
        return RegistryClient.setting(kind, scope);
    }

    /** Returns the scope's own value, or the one that it inherits. */
    String inForce(RegistryClient registry, String scope) {
        return registry.get(path(scope) + "?defaultToGlobal=true")
                .path(answerField)
                .asText();
    }

    /** Returns the scope's own value; the whole registry always has one. */
    Optional<String> own(RegistryClient registry, String scope) {
        return registry.find(path(scope)).map(answer -> answer.path(answerField).asText());
    }

    /** @param force whether IMPORT is set beside the schemas that are there */
    void set(RegistryClient registry, String scope, String value, boolean force) {
        registry.put(
                path(scope) + (force ? "?force=true" : ""),
                JsonNodeFactory.instance.objectNode().put(requestField, value));
    }

    /** Lets the scope inherit the value. The other fields of a config stay. */
    void unset(RegistryClient registry, String scope) {
        Optional<JsonNode> own = registry.find(path(scope));
        if (own.filter(fields -> fields.size() > 1).isPresent()) {
            registry.put(path(scope), JsonNodeFactory.instance.objectNode().putNull(requestField));
        } else if (own.isPresent()) {
            registry.delete(path(scope));
        }
    }
}
