package io.barnabas.net.schema.format.avro;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;

/** A parsed Avro schema with its texts. */
final class AvroSchema implements ParsedSchema {
    private final Schema schema;
    private final String text;
    private final String normalizedText;

    /** By {@link Typing#readsConnect}. */
    private final Map<Boolean, TypedDecoder> typed = new ConcurrentHashMap<>();

    // Only this deprecated method prints referenced types as names.
    @SuppressWarnings("deprecation")
    AvroSchema(Schema schema, List<Schema> referenced) throws JsonProcessingException {
        this.schema = schema;
        this.text = schema.toString(referenced, false);
        String normalized = Normalizer.normalize(schema, text);
        this.normalizedText = normalized.equals(text) ? text : normalized;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalizedText() {
        return normalizedText;
    }

    /** The order of properties and aliases does not count. The lengths tell apart what else the normal form drops. */
    @Override
    public boolean isSameAs(ParsedSchema other) {
        return normalizedText.equals(other.normalizedText())
                && text.length() == other.text().length();
    }

    @Override
    public String text(String format) {
        return format.equalsIgnoreCase("resolved") ? schema.toString() : text;
    }

    @Override
    public Optional<String> validationErrorAsNew() {
        return StrictRules.validationError(schema);
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer) {
        return writer instanceof AvroSchema other
                ? Compatibility.check(schema, other.schema)
                : List.of("The writer's schema is not an Avro schema");
    }

    @Override
    public List<String> changedMeanings(ParsedSchema writer) {
        return writer instanceof AvroSchema other ? Compatibility.changedMeanings(schema, other.schema) : List.of();
    }

    /** A union at the top stands for a topic with several types of records, and has the names of them all. */
    @Override
    public List<String> recordNames() {
        return (schema.isUnion() ? schema.getTypes() : List.of(schema))
                .stream()
                        .filter(type -> type.getType() == Schema.Type.RECORD)
                        .map(Schema::getFullName)
                        .toList();
    }

    @Override
    public JsonNode decode(ByteBuffer payload) throws SchemaException {
        return PayloadDecoder.decode(schema, payload);
    }

    @Override
    public TypedValue decodeTyped(ByteBuffer payload, Typing typing) throws SchemaException {
        return typed.computeIfAbsent(typing.readsConnect(), connect -> new TypedDecoder(schema, connect))
                .decode(payload);
    }

    @Override
    public byte[] encode(JsonNode json, Optional<String> message) throws SchemaException {
        return PayloadEncoder.encode(schema, json);
    }
}
