package io.barnabas.net.schema.format.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.JsonFormat.TypeRegistry;
import io.barnabas.net.schema.format.SchemaException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The codec between JSON and the payloads of one file.
 *
 * <p>A payload begins with the message indexes, which lead from the file to the message: their count, then each one, all as
 * zigzag varints. A count of 0 stands for the file's first message.
 */
final class PayloadCodec {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Room for the names of fields, which a payload does not hold. */
    private static final int MAX_JSON_OVERHEAD = 8 << 20;

    /** The most characters that JSON takes for a byte of a string. */
    private static final int ESCAPE_LENGTH = 6;

    private final FileDescriptor file;
    private final List<Descriptor> messages;
    private final TypeRegistry types;

    PayloadCodec(FileDescriptor file) {
        this.file = file;
        this.messages = Symbols.messages(file).stream()
                .filter(message -> !message.getOptions().getMapEntry())
                .toList();
        this.types = TypeRegistry.newBuilder().add(file.getMessageTypes()).build();
    }

    /** The messages that a record may be. */
    List<Descriptor> messages() {
        return messages;
    }

    JsonNode decode(ByteBuffer payload) throws SchemaException {
        ByteString bytes = ByteString.copyFrom(payload.duplicate());
        CodedInputStream in = bytes.newCodedInput();
        Descriptor type = readIndexes(in);
        ByteString body = bytes.substring(in.getTotalBytesRead());
        try {
            PayloadLimits.checkRecord(body, type, types);
            BoundedText text = new BoundedText(MAX_JSON_OVERHEAD + (long) ESCAPE_LENGTH * body.size());
            JsonFormat.printer()
                    .usingTypeRegistry(types)
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .omittingInsignificantWhitespace()
                    .appendTo(DynamicMessage.parseFrom(type, body), text);
            return JSON.readTree(text.toString());
        } catch (IOException | RuntimeException e) {
            // JsonFormat throws unchecked exceptions at well-known types with values out of range.
            throw new SchemaException("The record cannot be read as " + type.getFullName() + ": " + e.getMessage(), e);
        }
    }

    private Descriptor readIndexes(CodedInputStream in) throws SchemaException {
        try {
            int count = in.readSInt32();
            if (count < 0) {
                throw new SchemaException("The record has a negative count of message indexes");
            }
            Descriptor type = select(file.getMessageTypes(), count == 0 ? 0 : in.readSInt32(), "the schema");
            for (int i = 1; i < count; i++) {
                type = select(type.getNestedTypes(), in.readSInt32(), type.getFullName());
            }
            return type;
        } catch (IOException e) {
            throw new SchemaException("The record does not begin with complete message indexes", e);
        }
    }

    private static Descriptor select(List<Descriptor> messages, int index, String owner) throws SchemaException {
        if (index < 0 || index >= messages.size()) {
            throw new SchemaException("The record has the message index " + index + ", which " + owner + " lacks");
        }
        return messages.get(index);
    }

    byte[] encode(JsonNode json, Optional<String> name) throws SchemaException {
        Descriptor type = find(name);
        checkDepth(json, 0);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        String problem = merge(json, message);
        if (problem != null) {
            throw new SchemaException(locate(json, type, type.getFullName()) + ": " + problem);
        }
        if (!message.isInitialized()) {
            throw new SchemaException(type.getFullName() + ": required fields are missing: "
                    + String.join(", ", message.findInitializationErrors()));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            writeIndexes(type, out);
            message.build().writeTo(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeIndexes(Descriptor type, CodedOutputStream out) throws IOException {
        List<Integer> indexes = new ArrayList<>();
        for (Descriptor level = type; level != null; level = level.getContainingType()) {
            indexes.addFirst(level.getIndex());
        }
        if (indexes.equals(List.of(0))) {
            indexes.clear();
        }
        out.writeSInt32NoTag(indexes.size());
        for (int index : indexes) {
            out.writeSInt32NoTag(index);
        }
    }

    /** Finds a message by its full name, or by its name within the package. */
    private Descriptor find(Optional<String> name) throws SchemaException {
        if (messages.isEmpty()) {
            throw new SchemaException("The schema has no message");
        }
        if (name.isEmpty()) {
            return messages.getFirst();
        }
        for (String fullName : List.of(name.get(), Symbols.qualify(file.getPackage(), name.get()))) {
            for (Descriptor message : messages) {
                if (message.getFullName().equals(fullName)) {
                    return message;
                }
            }
        }
        throw new SchemaException("The schema has no message " + name.get() + "; it has "
                + messages.stream().limit(20).map(Descriptor::getFullName).collect(Collectors.joining(", ")));
    }

    /** JsonFormat parses recursively before it applies its limit. Each message may stand in an array or a map. */
    private static void checkDepth(JsonNode json, int depth) throws SchemaException {
        if (depth > 2 * PayloadLimits.MAX_DEPTH) {
            throw new SchemaException("The JSON is nested more than " + 2 * PayloadLimits.MAX_DEPTH + " levels deep");
        }
        for (JsonNode child : json) {
            checkDepth(child, depth + 1);
        }
    }

    /** Returns why the JSON does not fit, or null. */
    private @Nullable String merge(JsonNode json, DynamicMessage.Builder message) {
        try {
            JsonFormat.parser().usingTypeRegistry(types).merge(json.toString(), message);
            return null;
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            return Objects.requireNonNullElse(e.getMessage(), "the value does not fit");
        }
    }

    /** Finds the path of the first field that does not fit by trying each alone, since JsonFormat names only the value. */
    private String locate(JsonNode json, Descriptor type, String path) {
        if (type.getFile().getPackage().equals("google.protobuf")) {
            return path;
        }
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            String key = member.getKey();
            JsonNode value = member.getValue();
            if (merge(JSON.createObjectNode().set(key, value), DynamicMessage.newBuilder(type)) != null) {
                return type.getFields().stream()
                        .filter(field -> field.getName().equals(key)
                                || field.getJsonName().equals(key))
                        .findFirst()
                        .map(field -> locateIn(field, value, path + "." + key))
                        .orElse(path + "." + key);
            }
        }
        return path;
    }

    private String locateIn(FieldDescriptor field, JsonNode value, String path) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || field.isMapField()) {
            return path;
        }
        Descriptor type = field.getMessageType();
        if (!field.isRepeated()) {
            return locate(value, type, path);
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            if (merge(value.get(i), DynamicMessage.newBuilder(type)) != null) {
                return locate(value.get(i), type, path + "[" + i + "]");
            }
        }
        return path;
    }

    /** A text that refuses to grow past a length. */
    private static final class BoundedText extends Writer {
        private final StringBuilder text = new StringBuilder();
        private final long limit;

        BoundedText(long limit) {
            this.limit = limit;
        }

        @Override
        public void write(char[] chars, int offset, int length) throws IOException {
            if ((long) text.length() + length > limit) {
                throw new IOException("its JSON is longer than " + limit + " characters");
            }
            text.append(chars, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
