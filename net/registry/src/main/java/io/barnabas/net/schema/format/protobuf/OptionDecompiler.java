package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.protobuf.ProtoTree.Kind;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionPrimitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The decompiler of options: turns those of a descriptor into a syntax tree, with the names of all extensions that are known. */
final class OptionDecompiler {
    /** The order of Confluent's texts: standard options as descriptor.proto declares them, Confluent's own, then the others. */
    private static final Comparator<FieldDescriptor> ORDER = Comparator.comparing(FieldDescriptor::isExtension)
            .thenComparing(field -> !field.getFullName().startsWith("confluent."))
            .thenComparingInt(field -> field.isExtension() ? field.getNumber() : field.getIndex());

    private static final int MAX_TEXT_LENGTH = 4 << 20;

    private final ExtensionRegistry extensions;
    private final boolean normalize;
    private int textLength;

    OptionDecompiler(ExtensionRegistry extensions, boolean normalize) {
        this.extensions = extensions;
        this.normalize = normalize;
    }

    List<OptionElement> decompile(Message options) throws SchemaException {
        List<OptionElement> elements = new ArrayList<>();
        if (options.getSerializedSize() == 0) {
            return elements;
        }
        Message message;
        try {
            message = DynamicMessage.newBuilder(options.getDescriptorForType())
                    .mergeFrom(options.toByteString(), extensions)
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new SchemaException("An option of the descriptor cannot be read: " + e.getMessage(), e);
        }
        for (FieldDescriptor field :
                message.getAllFields().keySet().stream().sorted(ORDER).toList()) {
            boolean uninterpreted = !field.isExtension() && field.getName().equals("uninterpreted_option");
            if (!uninterpreted) {
                for (Object item : items(message, field)) {
                    elements.add(element(field, value(field, item, 1)));
                }
            } else if (normalize) {
                for (Object item : items(options, field)) {
                    UninterpretedOption text = (UninterpretedOption) item;
                    elements.add(OptionPrinter.verbatim(text.getIdentifierValue(), text.getAggregateValue()));
                }
            }
        }
        return normalize ? Normalizer.options(elements) : elements;
    }

    private static OptionElement element(FieldDescriptor field, Object value) {
        String name = field.isExtension() ? field.getFullName() : field.getName();
        return value instanceof OptionPrimitive primitive
                ? new OptionElement(name, primitive.kind(), primitive.value(), field.isExtension())
                : new OptionElement(name, value instanceof Map ? Kind.MAP : Kind.STRING, value, field.isExtension());
    }

    private Object value(FieldDescriptor field, Object value, int depth) throws SchemaException {
        // One byte of a descriptor may stand for two long names and two indented lines in the text.
        textLength += field.getFullName().length() + 4 * depth;
        textLength += value instanceof EnumValueDescriptor constant
                ? constant.getName().length()
                : 0;
        if (textLength > MAX_TEXT_LENGTH) {
            throw new SchemaException("The options of the schema are too many or too large");
        }
        FieldDescriptorProto.Type type = field.getType().toProto();
        return switch (field.getJavaType()) {
            case MESSAGE -> aggregate((Message) value, depth);
            case STRING, BYTE_STRING -> Literals.format(type, value);
            case BOOLEAN -> new OptionPrimitive(Kind.BOOLEAN, value.toString());
            case ENUM -> {
                EnumValueDescriptor constant = (EnumValueDescriptor) value;
                // An open enum can have a number without a name.
                yield constant.getIndex() < 0
                        ? new OptionPrimitive(Kind.NUMBER, Integer.toString(constant.getNumber()))
                        : new OptionPrimitive(Kind.ENUM, constant.getName());
            }
            case INT, LONG, FLOAT, DOUBLE -> new OptionPrimitive(Kind.NUMBER, Literals.format(type, value));
        };
    }

    private Map<String, Object> aggregate(Message message, int depth) throws SchemaException {
        SequencedMap<String, Object> members = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getAllFields().keySet()) {
            List<Object> items = new ArrayList<>();
            for (Object item : items(message, field)) {
                items.add(value(field, item, depth + 1));
            }
            String key = field.isExtension() ? "[" + field.getFullName() + "]" : field.getName();
            members.put(key, field.isRepeated() ? items : items.getFirst());
        }
        // Confluent's texts have the value first in these two parameters of a decimal.
        boolean valueFirst = message.getDescriptorForType().getFullName().equals("confluent.Meta.ParamsEntry")
                && ("precision".equals(members.get("key")) || "scale".equals(members.get("key")));
        return valueFirst ? members.reversed() : members;
    }

    private static List<?> items(Message message, FieldDescriptor field) {
        Object value = message.getField(field);
        return field.isRepeated() ? (List<?>) value : List.of(value);
    }
}
