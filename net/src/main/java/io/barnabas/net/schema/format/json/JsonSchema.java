package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A parsed JSON Schema with its texts. */
final class JsonSchema implements ParsedSchema {
    private final String text;
    private final String normalizedText;
    private final List<String> recordNames;
    private final Graph graph;
    private @Nullable Validator validator;

    JsonSchema(JsonNode document, Graph graph) {
        this.text = document.toString();
        this.normalizedText = Json.sorted(document, UnaryOperator.identity()).toString();
        this.recordNames = document.path("title").isTextual()
                ? List.of(document.get("title").textValue())
                : List.of();
        this.graph = graph;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalizedText() {
        return normalizedText;
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer) {
        return writer instanceof JsonSchema other
                ? Compatibility.check(other.graph.root(), graph.root())
                : List.of("The writer's schema is not a JSON Schema");
    }

    @Override
    public List<String> recordNames() {
        return recordNames;
    }

    @Override
    public JsonNode decode(ByteBuffer payload) throws SchemaException {
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        return Json.read(new String(bytes, StandardCharsets.UTF_8), "The payload");
    }

    @Override
    public byte[] encode(JsonNode json, Optional<String> message) throws SchemaException {
        Json.measure(json);
        validator().validate(json);
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private synchronized Validator validator() {
        if (validator == null) {
            validator = new Validator(graph);
        }
        return validator;
    }
}
