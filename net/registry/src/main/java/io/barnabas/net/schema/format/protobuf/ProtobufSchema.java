package io.barnabas.net.schema.format.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A valid Protobuf file: answers with its texts, and hands comparisons and records to those who know them. */
final class ProtobufSchema implements ParsedSchema {
    /** The forms in which the API shows a file. */
    record Texts(String canonical, String normalized, String withoutExtensions, ByteString serialized) {}

    private final FileDescriptor file;
    private final Texts texts;
    private final PayloadCodec codec;

    ProtobufSchema(FileDescriptor file, Texts texts) {
        this.file = file;
        this.texts = texts;
        this.codec = new PayloadCodec(file);
    }

    @Override
    public String text() {
        return texts.canonical();
    }

    @Override
    public String normalizedText() {
        return texts.normalized();
    }

    @Override
    public String text(String format) {
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "serialized" ->
                Base64.getEncoder().encodeToString(texts.serialized().toByteArray());
            case "ignore_extensions" -> texts.withoutExtensions();
            default -> text();
        };
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer) {
        return writer instanceof ProtobufSchema other
                ? Compatibility.check(file, other.file)
                : List.of("The writer's schema is not a Protobuf schema");
    }

    @Override
    public List<String> changedMeanings(ParsedSchema writer) {
        return writer instanceof ProtobufSchema other ? Compatibility.changedMeanings(file, other.file) : List.of();
    }

    @Override
    public List<String> recordNames() {
        return codec.messages().stream().map(Descriptor::getFullName).toList();
    }

    @Override
    public JsonNode decode(ByteBuffer payload) throws SchemaException {
        return codec.decode(payload);
    }

    @Override
    public TypedValue decodeTyped(ByteBuffer payload, Typing typing) throws SchemaException {
        return codec.decodeTyped(payload);
    }

    @Override
    public byte[] encode(JsonNode json, Optional<String> message) throws SchemaException {
        return codec.encode(json, message);
    }
}
