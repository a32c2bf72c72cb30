package io.barnabas.net.schema.format.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.value.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts the messages of one type into typed values. Recursive, empty and open messages become JSON text. */
final class TypedMessages {
    /** A message can be used many times, so a short schema can have a huge tree. Further messages become JSON text. */
    private static final int MAX_TYPES = 20_000;

    private static final int MAX_CHARACTERS = 16 << 20;

    private final PayloadTypes known;
    private final Set<Descriptor> enclosing = new HashSet<>();
    private int types;
    private final Part root;

    private interface Converter {
        @Nullable
        Object convert(Object value, Conversion conversion) throws IOException;
    }

    private record Part(DataType type, Converter converter) {}

    /** The state of one record. */
    private static final class Conversion {
        private final MessagePrinter printer;
        private boolean isComplete = true;
        private @Nullable String omission;
        private long characters;

        Conversion(PayloadTypes known) {
            this.printer = new MessagePrinter(known);
        }

        /** Counts a text that has names from the schema, and so can be much longer than the payload. */
        String counted(String text) throws IOException {
            characters += text.length();
            if (characters > MAX_CHARACTERS) {
                throw new IOException("its names and symbols have more than " + MAX_CHARACTERS + " characters");
            }
            return text;
        }
    }

    TypedMessages(Descriptor type, PayloadTypes known) {
        this.known = known;
        this.root = message(type);
    }

    TypedValue convert(Message message) throws IOException {
        Conversion conversion = new Conversion(known);
        Object value = root.converter().convert(message, conversion);
        return new TypedValue(
                root.type(), value, conversion.isComplete && conversion.omission == null, conversion.omission);
    }

    private Part message(Descriptor type) {
        return switch (JsonForm.of(type)) {
            case FIELDS ->
                CommonTypes.of(type, Map.of()).map(TypedMessages::common).orElseGet(() -> fields(type));
            case TIMESTAMP -> new Part(Scalar.TIMESTAMP, (value, conversion) -> micros((Message) value, conversion));
            case DURATION, FIELD_MASK ->
                new Part(
                        Scalar.STRING,
                        (value, conversion) -> print(value, conversion).asText());
            case ONLY_FIELD -> type.findFieldByNumber(1).isRepeated() ? json() : wrapped(type.findFieldByNumber(1));
            case ANY, VALUE -> json();
        };
    }

    private static Part common(CommonTypes.Common common) {
        return new Part(common.type(), (value, conversion) -> {
            try {
                return common.conversion().apply((Message) value);
            } catch (ArithmeticException | DateTimeException e) {
                conversion.omission = "a "
                        + ((Message) value).getDescriptorForType().getFullName() + " does not fit its column: "
                        + e.getMessage();
                return null;
            }
        });
    }

    private Part wrapped(FieldDescriptor only) {
        Part part = single(only);
        return new Part(
                part.type(),
                (value, conversion) -> part.converter().convert(((Message) value).getField(only), conversion));
    }

    private static long micros(Message timestamp, Conversion conversion) throws IOException {
        Descriptor type = timestamp.getDescriptorForType();
        long seconds = (long) timestamp.getField(type.findFieldByNumber(1));
        int nanos = (int) timestamp.getField(type.findFieldByNumber(2));
        if (!Timestamps.isValid(seconds, nanos)) {
            throw new IOException("a timestamp is outside the years 1 to 9999");
        }
        conversion.isComplete &= nanos % 1000 == 0;
        return seconds * 1_000_000 + nanos / 1000;
    }

    private static Part json() {
        return new Part(
                Scalar.JSON, (value, conversion) -> conversion.counted(JsonText.write(print(value, conversion))));
    }

    private static JsonNode print(Object message, Conversion conversion) throws IOException {
        return conversion.printer.print((Message) message);
    }

    private Part fields(Descriptor type) {
        List<FieldDescriptor> declared = type.getFields();
        // A repeated field takes two levels.
        if (declared.isEmpty()
                || types > MAX_TYPES
                || 2 * enclosing.size() >= DataType.MAX_DEPTH
                || !enclosing.add(type)) {
            return json();
        }
        types += declared.size();
        List<Part> parts = declared.stream().map(this::field).toList();
        enclosing.remove(type);
        List<DataType.Field> fields = new ArrayList<>();
        for (FieldDescriptor field : declared) {
            fields.add(new DataType.Field(
                    field.getName(),
                    Integer.toString(field.getNumber()),
                    List.of(),
                    Origin.SCHEMA,
                    parts.get(field.getIndex()).type()));
        }
        return new Part(new DataType.Struct(type.getFullName(), List.copyOf(fields)), (value, conversion) -> {
            Message message = (Message) value;
            conversion.isComplete &= isDescribed(message);
            Object[] values = new Object[declared.size()];
            for (FieldDescriptor field : declared) {
                if (!field.hasPresence() || message.hasField(field)) {
                    values[field.getIndex()] =
                            parts.get(field.getIndex()).converter().convert(message.getField(field), conversion);
                }
            }
            return values;
        });
    }

    private static boolean isDescribed(Message message) {
        return message.getUnknownFields().isEmpty()
                && !(message.getDescriptorForType().isExtendable()
                        && message.getAllFields().keySet().stream().anyMatch(FieldDescriptor::isExtension));
    }

    private Part field(FieldDescriptor field) {
        if (field.isMapField()) {
            return map(
                    field.getMessageType().findFieldByNumber(1),
                    field.getMessageType().findFieldByNumber(2));
        }
        Part part = single(field);
        if (!field.isRepeated()) {
            return part;
        }
        return new Part(new DataType.ListOf(part.type()), (value, conversion) -> {
            List<@Nullable Object> items = new ArrayList<>();
            for (Object item : (List<?>) value) {
                items.add(part.converter().convert(item, conversion));
            }
            return items;
        });
    }

    private Part map(FieldDescriptor keyField, FieldDescriptor valueField) {
        Part key = single(keyField);
        Part part = single(valueField);
        return new Part(new DataType.MapOf(key.type(), part.type()), (value, conversion) -> {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            for (Object item : (List<?>) value) {
                Message entry = (Message) item;
                entries.put(
                        key.converter().convert(entry.getField(keyField), conversion),
                        part.converter().convert(entry.getField(valueField), conversion));
            }
            return entries;
        });
    }

    private Part single(FieldDescriptor field) {
        return switch (field.getType()) {
            case BOOL -> unchanged(Scalar.BOOLEAN);
            case INT32, SINT32, SFIXED32 -> unchanged(Scalar.INT);
            case INT64, SINT64, SFIXED64 -> unchanged(Scalar.LONG);
            case UINT32, FIXED32 -> new Part(Scalar.LONG, (value, _) -> Integer.toUnsignedLong((int) value));
            case UINT64, FIXED64 ->
                new Part(
                        new DataType.Decimal(20, 0), (value, _) -> new BigDecimal(Long.toUnsignedString((long) value)));
            case FLOAT -> unchanged(Scalar.FLOAT);
            case DOUBLE -> unchanged(Scalar.DOUBLE);
            case STRING ->
                new Part(Scalar.STRING, (value, conversion) -> {
                    // proto2 allows invalid UTF-8, which the library has replaced.
                    conversion.isComplete &= field.needsUtf8Check() || ((String) value).indexOf('\uFFFD') < 0;
                    return value;
                });
            case BYTES -> new Part(Scalar.BYTES, (value, _) -> ((ByteString) value).asReadOnlyByteBuffer());
            case ENUM ->
                new Part(Scalar.STRING, (value, conversion) -> {
                    EnumValueDescriptor symbol = (EnumValueDescriptor) value;
                    return symbol.getIndex() < 0
                            ? Integer.toString(symbol.getNumber())
                            : conversion.counted(symbol.getName());
                });
            case MESSAGE, GROUP ->
                CommonTypes.of(field.getMessageType(), CommonTypes.parameters(field))
                        .map(TypedMessages::common)
                        .orElseGet(() -> message(field.getMessageType()));
        };
    }

    private static Part unchanged(Scalar type) {
        return new Part(type, (value, _) -> value);
    }
}
