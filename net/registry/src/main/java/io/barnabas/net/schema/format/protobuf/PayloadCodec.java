package io.barnabas.net.schema.format.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.TypedValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The codec between JSON and the payloads of one file.
 *
 * <p>A payload begins with the message indexes, which lead from the file to the message: their count, then each one, all as
 * zigzag varints. A count of 0 stands for the file's first message.
 */
final class PayloadCodec {
    private final FileDescriptor file;
    private final List<Descriptor> messages;
    private final PayloadTypes types;
    private final Map<Descriptor, TypedMessages> typed = new ConcurrentHashMap<>();

    PayloadCodec(FileDescriptor file) {
        this.file = file;
        this.messages = Symbols.messages(file).stream()
                .filter(message -> !message.getOptions().getMapEntry())
                .toList();
        this.types = new PayloadTypes(file);
    }

    /** The messages that a record may be. */
    List<Descriptor> messages() {
        return messages;
    }

    private interface Conversion<T> {
        T of(DynamicMessage message) throws IOException;
    }

    JsonNode decode(ByteBuffer payload) throws SchemaException {
        return decode(payload, new MessagePrinter(types)::print);
    }

    TypedValue decodeTyped(ByteBuffer payload) throws SchemaException {
        return decode(
                payload,
                message -> typed.computeIfAbsent(message.getDescriptorForType(), type -> new TypedMessages(type, types))
                        .convert(message));
    }

    private <T> T decode(ByteBuffer payload, Conversion<T> conversion) throws SchemaException {
        ByteString bytes = ByteString.copyFrom(payload.duplicate());
        CodedInputStream in = bytes.newCodedInput();
        Descriptor type = readIndexes(in);
        ByteString body = bytes.substring(in.getTotalBytesRead());
        try {
            PayloadLimits.checkRecord(body, type, types);
            return conversion.of(DynamicMessage.parseFrom(type, body, types.extensions()));
        } catch (IOException | RuntimeException e) {
            // The library throws unchecked exceptions at well-known types with values out of range.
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
            throw new SchemaException(
                    "The record has the message index " + index + ", which does not exist in " + owner);
        }
        return messages.get(index);
    }

    byte[] encode(JsonNode json, Optional<String> name) throws SchemaException {
        Descriptor type = find(name);
        DynamicMessage message = new MessageReader(types).read(type, json);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            writeIndexes(type, out);
            message.writeTo(out);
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
}
