package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionPrimitive;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The compiler of options: sets them in a descriptor by their declarations, as protoc does.
 *
 * <p>An option that nobody declares is no error, since Confluent's registry takes it. It has no number, so it stays out of the
 * descriptor that clients get.
 */
final class OptionCompiler {
    /** Bounds time and memory: a message costs for each field of its type, set or not, and a lookup for its scope. */
    private static final int MAX_COST = 5_000_000;

    private static final int MESSAGE_COST = 100;

    private final Symbols symbols;
    private final boolean keepUnknown;
    private long cost;
    private boolean takesOtherKeys;

    /** With {@code keepUnknown}, an undeclared option becomes an {@code uninterpreted_option} that holds its normalized text. */
    OptionCompiler(Symbols symbols, boolean keepUnknown) {
        this.symbols = symbols;
        this.keepUnknown = keepUnknown;
    }

    /** Sets options of a message. For protoc, the message's own extensions do not hide those of the scope around it. */
    void apply(Message.Builder declaration, List<OptionElement> options, String message, String outer)
            throws SchemaException {
        try {
            apply(declaration, options, message);
        } catch (SchemaException misfit) {
            apply(declaration, options, outer);
        }
    }

    /** Sets the field {@code options} of any part of a descriptor. */
    void apply(Message.Builder declaration, List<OptionElement> options, String scope) throws SchemaException {
        if (options.isEmpty()) {
            return;
        }
        FieldDescriptor slot = declaration.getDescriptorForType().findFieldByName("options");
        Descriptor type = slot.getMessageType();
        Message.Builder values = DynamicMessage.newBuilder(type);
        for (OptionElement option : options) {
            String key = key(option);
            Object value = value(option);
            if (isDeclared(type, key, value, scope)) {
                set(values, key, value, scope, OptionPrinter.name(option));
            } else if (keepUnknown) {
                values.addRepeatedField(type.findFieldByName("uninterpreted_option"), uninterpreted(option));
            } else {
                setWithOtherKeys(values, key, value, scope);
            }
        }
        try {
            Message.Builder typed = declaration.newBuilderForField(slot);
            declaration.setField(
                    slot, typed.mergeFrom(values.buildPartial().toByteString()).buildPartial());
        } catch (InvalidProtocolBufferException e) {
            throw new SchemaException("An option cannot be stored: " + e.getMessage(), e);
        }
    }

    /**
     * Sets an option with the further keys of {@link #otherField} and {@link #packedType}. Stored schemas have such options as
     * undeclared ones, so they keep that normalized text, and are left out if a value does not fit.
     */
    private void setWithOtherKeys(Message.Builder values, String key, Object value, String scope)
            throws SchemaException {
        takesOtherKeys = true;
        try {
            if (isDeclared(values.getDescriptorForType(), key, value, scope)) {
                set(DynamicMessage.newBuilder(values.getDescriptorForType()), key, value, scope, key);
                set(values, key, value, scope, key);
            }
        } catch (SchemaException misfit) {
            // An exceeded limit is still an error.
            spend(0);
        } finally {
            takesOtherKeys = false;
        }
    }

    void spend(long amount) throws SchemaException {
        cost += amount;
        if (cost > MAX_COST) {
            throw new SchemaException("The options of the schema are too many or too large");
        }
    }

    private static UninterpretedOption uninterpreted(OptionElement option) {
        OptionElement normalized = Normalizer.option(option);
        return UninterpretedOption.newBuilder()
                .setIdentifierValue(OptionPrinter.name(normalized))
                .setAggregateValue(OptionPrinter.value(normalized))
                .build();
    }

    /** The name as it stands in an aggregate, where an extension has brackets. */
    private static String key(OptionElement option) {
        return option.isParenthesized() ? "[" + option.name() + "]" : option.name();
    }

    /** The value as it stands in an aggregate: {@code (a).b = 1} is {@code (a) = {b: 1}}. */
    private static Object value(OptionElement option) {
        return switch (option.kind()) {
            case OPTION -> {
                OptionElement inner = (OptionElement) option.value();
                yield Map.of(key(inner), value(inner));
            }
            case BOOLEAN, NUMBER, ENUM -> new OptionPrimitive(option.kind(), option.value());
            case STRING, MAP, LIST -> option.value();
        };
    }

    private @Nullable FieldDescriptor field(Descriptor type, String key, String scope) {
        if (key.equals("uninterpreted_option")) {
            return null;
        }
        FieldDescriptor field = key.startsWith("[") ? extension(type, key, scope) : type.findFieldByName(key);
        return field == null && takesOtherKeys ? otherField(type, key) : field;
    }

    private @Nullable FieldDescriptor extension(Descriptor type, String key, String scope) {
        FieldDescriptor extension = symbols.extension(scope, key.substring(1, key.length() - 1));
        return extension != null && extension.getContainingType().equals(type) ? extension : null;
    }

    /** Finds a group by the name of its type, or an extension by a name that is relative to the extended type. */
    private @Nullable FieldDescriptor otherField(Descriptor type, String key) {
        if (key.startsWith("[")) {
            return extension(type, key, type.getFullName());
        }
        FieldDescriptor group = type.findFieldByName(key.toLowerCase(Locale.ROOT));
        return group != null && group.getType() == FieldDescriptor.Type.GROUP ? group : null;
    }

    /** Returns the type that a key such as {@code [type.googleapis.com/a.B]} names in an {@code Any}. */
    private @Nullable Descriptor packedType(Descriptor type, String key) {
        return takesOtherKeys && type.equals(Any.getDescriptor()) && key.contains("/")
                ? symbols.message(key.substring(key.lastIndexOf('/') + 1, key.length() - 1))
                : null;
    }

    private boolean isDeclared(Descriptor type, String key, Object value, String scope) throws SchemaException {
        Symbols.checkLength(key);
        spend(key.startsWith("[") ? scope.length() : 0);
        FieldDescriptor field = field(type, key, scope);
        Descriptor inner = field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? field.getMessageType()
                : packedType(type, key);
        if (inner == null) {
            return field != null;
        }
        for (Object item : items(value)) {
            if (item instanceof Map<?, ?> members) {
                for (Map.Entry<?, ?> member : members.entrySet()) {
                    if (!isDeclared(inner, (String) member.getKey(), member.getValue(), scope)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private void set(Message.Builder message, String key, Object value, String scope, String option)
            throws SchemaException {
        Descriptor type = message.getDescriptorForType();
        Descriptor packed = packedType(type, key);
        if (packed != null) {
            if (!(value instanceof Map<?, ?> members)) {
                throw new SchemaException("The option " + option + ": " + key + " needs a message");
            }
            Message.Builder inner = DynamicMessage.newBuilder(packed);
            setAll(inner, members, scope, option);
            message.setField(type.findFieldByName("type_url"), key.substring(1, key.length() - 1));
            message.setField(type.findFieldByName("value"), inner.buildPartial().toByteString());
            return;
        }
        FieldDescriptor field = Objects.requireNonNull(field(type, key, scope));
        for (Object item : items(value)) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                Object scalar = scalar(field, item);
                if (scalar == null) {
                    throw misfit(field, option);
                } else if (field.isRepeated()) {
                    message.addRepeatedField(field, scalar);
                } else {
                    message.setField(field, scalar);
                }
            } else if (item instanceof Map<?, ?> members) {
                Message.Builder inner =
                        field.isRepeated() ? message.newBuilderForField(field) : message.getFieldBuilder(field);
                setAll(inner, members, scope, option);
                if (field.isRepeated()) {
                    message.addRepeatedField(field, inner.buildPartial());
                }
            } else {
                throw misfit(field, option);
            }
        }
    }

    private void setAll(Message.Builder message, Map<?, ?> members, String scope, String option)
            throws SchemaException {
        spend((long) MESSAGE_COST + message.getDescriptorForType().getFields().size());
        for (Map.Entry<?, ?> member : members.entrySet()) {
            set(message, (String) member.getKey(), member.getValue(), scope, option);
        }
    }

    private static @Nullable Object scalar(FieldDescriptor field, Object value) {
        FieldDescriptorProto.Type type = field.getType().toProto();
        if (type == FieldDescriptorProto.Type.TYPE_STRING || type == FieldDescriptorProto.Type.TYPE_BYTES) {
            return value instanceof String text ? Literals.parse(type, text) : null;
        }
        if (!(value instanceof OptionPrimitive primitive)) {
            return null;
        }
        String literal = primitive.value().toString();
        if (type != FieldDescriptorProto.Type.TYPE_ENUM) {
            return Literals.parse(type, literal);
        }
        if (!(Literals.parse(FieldDescriptorProto.Type.TYPE_INT32, literal) instanceof Integer number)) {
            return field.getEnumType().findValueByName(literal);
        }
        return field.legacyEnumFieldTreatedAsClosed()
                ? field.getEnumType().findValueByNumber(number)
                : field.getEnumType().findValueByNumberCreatingIfUnknown(number);
    }

    static List<?> items(Object value) {
        return value instanceof List<?> list ? list : List.of(value);
    }

    private static SchemaException misfit(FieldDescriptor field, String option) {
        return new SchemaException("The option " + option + ": " + field.getName() + " needs a value of the type "
                + Compatibility.typeName(field));
    }
}
