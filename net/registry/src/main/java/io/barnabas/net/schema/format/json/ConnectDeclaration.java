package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A part of the schema that Kafka Connect's {@code JsonConverter} writes into each document. */
record ConnectDeclaration(JsonNode schema) implements Declaration {

    /** Whether a document consists of such a schema and its payload. */
    static boolean isEnvelope(JsonNode document) {
        return document.size() == 2
                && document.has("payload")
                && document.path("schema").path("type").isTextual();
    }

    @Override
    public String name() {
        return schema.path("name").asText();
    }

    @Override
    public List<JsonScalar> scalars() {
        return JsonScalar.ofConnect(name(), schema.path("parameters"))
                .map(List::of)
                .orElseGet(() -> switch (schema.path("type").asText()) {
                    case "boolean" -> List.of(JsonScalar.BOOLEAN);
                    case "int8", "int16", "int32", "int64" -> List.of(JsonScalar.LONG);
                    case "float", "double" -> List.of(JsonScalar.DOUBLE_OR_NAN);
                    case "string" -> List.of(JsonScalar.STRING);
                    case "bytes" -> List.of(JsonScalar.BYTES);
                    default -> List.of();
                });
    }

    @Override
    public Map<String, Declaration> properties() {
        Map<String, Declaration> properties = new LinkedHashMap<>();
        schema.path("fields")
                .forEach(field -> properties.put(field.path("field").asText(), new ConnectDeclaration(field)));
        return properties;
    }

    @Override
    public Declaration items() {
        return new ConnectDeclaration(schema.path("items"));
    }

    @Override
    public Optional<Declaration> members() {
        return Optional.ofNullable(schema.get("values")).map(ConnectDeclaration::new);
    }

    @Override
    public boolean isEmpty() {
        return !schema.isObject();
    }
}
