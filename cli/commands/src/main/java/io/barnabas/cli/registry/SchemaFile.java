package io.barnabas.cli.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.schema.rules.SchemaType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A schema in a file, with the type that its name or its content shows. */
public record SchemaFile(SchemaType type, String text) {
    /** More than a registry takes; the file is something else then. */
    private static final int MAX_BYTES = 8 << 20;

    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();
    private static final Pattern PROTOBUF =
            Pattern.compile("(?m)^[ \\t]*(syntax|edition|package|import|message|enum)\\b");
    private static final Set<String> AVRO_TYPES =
            Set.of("record", "error", "enum", "fixed", "map", "int", "long", "float", "double", "bytes");
    private static final Set<String> JSON_TYPES = Set.of("object", "number", "integer");
    private static final Set<String> SHARED_TYPES = Set.of("string", "boolean", "null");
    private static final List<String> JSON_KEYWORDS = List.of(
            "$schema",
            "$id",
            "$ref",
            "$defs",
            "definitions",
            "properties",
            "oneOf",
            "anyOf",
            "allOf",
            "enum",
            "const",
            "title");

    /** Reads a file, or the standard input for {@code -}. */
    public static SchemaFile read(String file, Optional<SchemaType> type) {
        String name = file.equals("-") ? "the standard input" : file;
        String text;
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandFailedException(
                        name + " is larger than " + (MAX_BYTES >> 20) + " MB, which is too large for a schema");
            }
            text = UserText.decode(bytes);
        } catch (FileSystemException e) {
            throw new CommandFailedException(Failures.line(e), e);
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + name + ": " + Failures.line(e), e);
        }
        if (text.isBlank()) {
            throw new CommandFailedException(name + " is empty");
        }
        return new SchemaFile(
                type.or(() -> typeOf(name, text))
                        .orElseThrow(() -> new CommandFailedException(
                                name + " does not look like an Avro, Protobuf or JSON schema; specify the type"
                                        + " with --type in 'barnabas schema register'")),
                text);
    }

    static Optional<SchemaType> typeOf(String name, String text) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith(".avsc")) {
            return Optional.of(SchemaType.AVRO);
        }
        if (lower.endsWith(".proto") || PROTOBUF.matcher(text).find()) {
            return Optional.of(SchemaType.PROTOBUF);
        }
        try {
            return typeOf(JSON.readTree(text));
        } catch (JsonProcessingException e) {
            throw new CommandFailedException(name + " is neither Protobuf nor JSON: " + Failures.line(e), e);
        }
    }

    private static Optional<SchemaType> typeOf(JsonNode schema) {
        String type = schema.path("type").asText();
        if (schema.isTextual() || schema.isArray() || AVRO_TYPES.contains(type) || schema.has("logicalType")) {
            return Optional.of(SchemaType.AVRO);
        }
        if (schema.isBoolean()
                || JSON_TYPES.contains(type)
                || schema.path("type").isArray()
                || JSON_KEYWORDS.stream().anyMatch(schema::has)) {
            return Optional.of(SchemaType.JSON);
        }
        if (type.equals("array")) {
            return schema.has("items") ? typeOf(schema.get("items")) : Optional.of(SchemaType.JSON);
        }
        // {"type":"string"} is valid in both, and Avro is the registry's default.
        return SHARED_TYPES.contains(type) && schema.size() == 1 ? Optional.of(SchemaType.AVRO) : Optional.empty();
    }

    /** Returns the body of a request with this schema. */
    public ObjectNode request() {
        return JSON.createObjectNode().put("schemaType", type.name()).put("schema", text);
    }
}
