package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.barnabas.net.schema.format.protobuf.ProtoTree.Kind;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionPrimitive;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The normalizer: sorts what has no meaningful order in a descriptor and in options. Messages keep their order, since records
 * name them by index.
 */
final class Normalizer {
    private static final Comparator<OptionElement> BY_NAME = Comparator.comparing(Normalizer::sortKey);

    private Normalizer() {}

    static FileDescriptorProto sort(FileDescriptorProto file) {
        FileDescriptorProto.Builder sorted = file.toBuilder();
        sorted.getMessageTypeBuilderList().forEach(Normalizer::sort);
        sorted.getEnumTypeBuilderList().forEach(Normalizer::sort);
        sorted.getExtensionBuilderList().forEach(Normalizer::dropImpliedJsonName);
        return sorted.build();
    }

    private static void sort(DescriptorProto.Builder message) {
        message.getFieldBuilderList().forEach(Normalizer::dropImpliedJsonName);
        message.getExtensionBuilderList().forEach(Normalizer::dropImpliedJsonName);
        message.getNestedTypeBuilderList().forEach(Normalizer::sort);
        message.getEnumTypeBuilderList().forEach(Normalizer::sort);
        var fields = sorted(message.getFieldList(), Comparator.comparingInt(FieldDescriptorProto::getNumber));
        var reserved = sorted(message.getReservedRangeList(), Comparator.comparingInt(range -> range.getStart()));
        var extensions = sorted(message.getExtensionRangeList(), Comparator.comparingInt(range -> range.getStart()));
        var names = sorted(message.getReservedNameList(), Comparator.naturalOrder());
        message.clearField().addAllField(fields);
        message.clearReservedRange().addAllReservedRange(reserved);
        message.clearExtensionRange().addAllExtensionRange(extensions);
        message.clearReservedName().addAllReservedName(names);
    }

    private static void sort(EnumDescriptorProto.Builder type) {
        var values = sorted(
                type.getValueList(),
                Comparator.comparingInt(EnumValueDescriptorProto::getNumber)
                        .thenComparing(EnumValueDescriptorProto::getName));
        var reserved = sorted(type.getReservedRangeList(), Comparator.comparingInt(range -> range.getStart()));
        var names = sorted(type.getReservedNameList(), Comparator.naturalOrder());
        type.clearValue().addAllValue(values);
        type.clearReservedRange().addAllReservedRange(reserved);
        type.clearReservedName().addAllReservedName(names);
    }

    /** Some generators write the JSON name of every field into their descriptors. */
    private static void dropImpliedJsonName(FieldDescriptorProto.Builder field) {
        if (field.getJsonName().equals(camelCase(field.getName()))) {
            field.clearJsonName();
        }
    }

    /** Drops each underscore and capitalizes the letter after it, as protoc does. */
    static String camelCase(String name) {
        StringBuilder result = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                result.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return result.toString();
    }

    /** Sorts options by name. The values of a repeated one keep their order. */
    static List<OptionElement> options(List<OptionElement> options) {
        return options.stream().map(Normalizer::option).sorted(BY_NAME).toList();
    }

    static OptionElement option(OptionElement option) {
        Object value = switch (option.kind()) {
            case NUMBER -> Literals.normalizeNumber(option.value().toString());
            case LIST ->
                ((List<?>) option.value()).stream().map(Normalizer::value).toList();
            default -> value(option.value());
        };
        return new OptionElement(option.name(), option.kind(), value, option.isParenthesized());
    }

    private static Object value(Object value) {
        return switch (value) {
            case OptionElement inner -> option(inner);
            case OptionPrimitive number
            when number.kind() == Kind.NUMBER ->
                new OptionPrimitive(
                        Kind.NUMBER, Literals.normalizeNumber(number.value().toString()));
            case List<?> list ->
                list.size() == 1
                        ? value(list.getFirst())
                        : list.stream().map(Normalizer::value).toList();
            case Map<?, ?> members -> {
                Map<String, Object> sorted = new TreeMap<>();
                members.forEach((key, member) -> sorted.put((String) key, value(member)));
                sorted.values().removeIf(List.of()::equals);
                yield sorted;
            }
            default -> value;
        };
    }

    /** The name of an undeclared option comes as its text, with parentheses and path. */
    private static String sortKey(OptionElement option) {
        String name = option.name();
        return name.startsWith("(") ? name.substring(1, name.indexOf(')')) : name;
    }

    private static <T> List<T> sorted(List<T> list, Comparator<T> order) {
        return list.stream().sorted(order).toList();
    }
}
