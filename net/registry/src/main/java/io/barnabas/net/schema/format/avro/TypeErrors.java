package io.barnabas.net.schema.format.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.schema.format.value.JsonText;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains a wrong {@code "type"} in a schema that Avro has refused, since Avro names neither the type nor its field. */
final class TypeErrors {
    private static final ObjectMapper TREES = new ObjectMapper();
    private static final Set<String> LEAVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string", "enum", "fixed");

    /** The logical types that are often written as types, with the types that they belong to. */
    private static final Map<String, String> UNDERLYING = Map.ofEntries(
            Map.entry("decimal", "bytes"),
            Map.entry("big-decimal", "bytes"),
            Map.entry("uuid", "string"),
            Map.entry("date", "int"),
            Map.entry("time-millis", "int"),
            Map.entry("time-micros", "long"),
            Map.entry("timestamp-millis", "long"),
            Map.entry("timestamp-micros", "long"),
            Map.entry("timestamp-nanos", "long"),
            Map.entry("local-timestamp-millis", "long"),
            Map.entry("local-timestamp-micros", "long"),
            Map.entry("local-timestamp-nanos", "long"));

    private TypeErrors() {}

    /** Returns the first object whose type is wrong, with its field; empty when the schema has another fault. */
    static Optional<String> find(JsonFactory json, String text) {
        try (JsonParser in = json.createParser(JsonText.withoutMark(text))) {
            // A text with only comments has no tree.
            return Optional.ofNullable(TREES.<JsonNode>readTree(in)).flatMap(schema -> find(schema, Path.ROOT));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> find(JsonNode schema, Path path) {
        if (schema.isArray()) {
            return schema.valueStream()
                    .flatMap(branch -> find(branch, path).stream())
                    .findFirst();
        }
        if (!schema.isObject() || LEAVES.contains(schema.path("type").asText())) {
            return Optional.empty();
        }
        return switch (schema.path("type").asText()) {
            case "array" -> find(schema.path("items"), path.any());
            case "map" -> find(schema.path("values"), path.any());
            case "record", "error" ->
                schema.path("fields")
                        .valueStream()
                        .flatMap(field -> find(
                                field.path("type"),
                                path.field(field.path("name").asText()))
                                .stream())
                        .findFirst();
            default -> Optional.of(path + ": " + explain(schema.path("type")));
        };
    }

    private static String explain(JsonNode type) {
        if (type.isMissingNode()) {
            return "the object has no \"type\"";
        }
        String underlying = UNDERLYING.get(type.asText());
        if (underlying != null) {
            return type + " is a logical type; write {\"type\": \"" + underlying + "\", \"logicalType\": " + type + "}";
        }
        return "the \"type\" of an object is " + Excerpt.of(type)
                + "; expected a primitive type, record, enum, fixed, array or map. Write a union or the name"
                + " of a type without {\"type\": ...} around it";
    }
}
