package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.Surrogates;
import java.io.IOException;
import java.io.Writer;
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
        return Json.read(text(payload), "The payload");
    }

    @Override
    public TypedValue decodeTyped(ByteBuffer payload, Typing typing) throws SchemaException {
        return TypedJson.decode(payload, SchemaDeclaration.of(List.of(graph.root()), typing), typing);
    }

    @Override
    public void decodeText(ByteBuffer payload, Writer out) throws SchemaException, IOException {
        try {
            out.write(JsonText.compact(text(payload)));
        } catch (InvalidJsonException e) {
            throw new SchemaException("The payload is not JSON: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<String> validationErrorOfDecoded(String json) {
        try {
            validate(JsonText.read(json));
            return Optional.empty();
        } catch (InvalidJsonException | SchemaException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String text(ByteBuffer payload) {
        return StandardCharsets.UTF_8.decode(payload.duplicate()).toString();
    }

    @Override
    public byte[] encode(JsonNode json, Optional<String> message) throws SchemaException {
        validate(json);
        return JsonText.write(json).getBytes(StandardCharsets.UTF_8);
    }

    /** Stores the text itself. */
    @Override
    public byte[] encodeText(String json, Optional<String> message) throws InvalidJsonException, SchemaException {
        validate(JsonText.read(json));
        return Surrogates.escaped(JsonText.withoutMark(json).strip()).getBytes(StandardCharsets.UTF_8);
    }

    private void validate(JsonNode json) throws SchemaException {
        Json.measure(json);
        validator().validate(Json.comparable(json));
    }

    private synchronized Validator validator() {
        if (validator == null) {
            validator = new Validator(graph);
        }
        return validator;
    }
}
