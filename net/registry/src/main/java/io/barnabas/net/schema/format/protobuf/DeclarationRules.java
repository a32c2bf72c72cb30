package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.barnabas.net.schema.format.SchemaException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The rules of the Protobuf language that protoc checks and protobuf-java takes for granted: numbers, ranges and map keys. */
final class DeclarationRules {
    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    private DeclarationRules() {}

    static void check(FileDescriptorProto file) throws SchemaException {
        boolean proto3 = file.getSyntax().equals("proto3");
        checkScope(
                file.getPackage(), file.getMessageTypeList(), file.getEnumTypeList(), file.getExtensionList(), proto3);
    }

    private static void checkScope(
            String scope,
            List<DescriptorProto> messages,
            List<EnumDescriptorProto> enums,
            List<FieldDescriptorProto> extensions,
            boolean proto3)
            throws SchemaException {
        for (DescriptorProto message : messages) {
            String name = Symbols.qualify(scope, message.getName());
            checkMessage(name, message, proto3);
            checkScope(
                    name, message.getNestedTypeList(), message.getEnumTypeList(), message.getExtensionList(), proto3);
        }
        for (EnumDescriptorProto type : enums) {
            checkEnum(Symbols.qualify(scope, type.getName()), type, proto3);
        }
        for (FieldDescriptorProto extension : extensions) {
            // A message set takes higher numbers. protobuf-java compares the number with the extension ranges.
            checkNumber(Symbols.qualify(scope, extension.getName()), Math.min(extension.getNumber(), MAX_FIELD_NUMBER));
        }
    }

    private static void checkMessage(String name, DescriptorProto message, boolean proto3) throws SchemaException {
        require(!proto3 || message.getExtensionRangeCount() == 0, name, "proto3 has no extension ranges");
        Ranges closed = new Ranges(name);
        for (DescriptorProto.ReservedRange range : message.getReservedRangeList()) {
            closed.add(range.getStart(), range.getEnd() - 1);
        }
        for (DescriptorProto.ExtensionRange range : message.getExtensionRangeList()) {
            closed.add(range.getStart(), range.getEnd() - 1);
        }
        Set<String> reservedNames = new HashSet<>(message.getReservedNameList());
        Map<Integer, String> used = new HashMap<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            String path = name + "." + field.getName();
            int number = field.getNumber();
            checkNumber(path, number);
            String other = used.put(number, field.getName());
            require(other == null, path, "the number " + number + " is already used by " + other);
            require(!closed.contains(number), path, "the number " + number + " is reserved, or kept for extensions");
            require(!reservedNames.contains(field.getName()), path, "the name is reserved");
        }
        if (message.getOptions().getMapEntry()) {
            checkMapEntry(name, message);
        }
    }

    private static void checkMapEntry(String name, DescriptorProto entry) throws SchemaException {
        List<String> fields = entry.getFieldList().stream()
                .filter(field -> field.getLabel() == FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .map(field -> field.getName() + field.getNumber())
                .toList();
        require(
                entry.getFieldCount() == 2 && fields.equals(List.of("key1", "value2")),
                name,
                "a map entry has the fields key = 1 and value = 2, and no others");
        boolean validKey = switch (entry.getField(0).getType()) {
            case TYPE_FLOAT, TYPE_DOUBLE, TYPE_BYTES, TYPE_ENUM, TYPE_MESSAGE, TYPE_GROUP -> false;
            default -> true;
        };
        require(validKey, name, "the key of a map must be an integer, a bool or a string");
    }

    private static void checkNumber(String path, int number) throws SchemaException {
        require(
                number >= 1 && number <= MAX_FIELD_NUMBER,
                path,
                "the number " + number + " is not between 1 and " + MAX_FIELD_NUMBER);
        require(number < 19_000 || number > 19_999, path, "the numbers 19000 to 19999 belong to Protobuf itself");
    }

    private static void checkEnum(String name, EnumDescriptorProto type, boolean proto3) throws SchemaException {
        require(type.getValueCount() > 0, name, "an enum needs a value");
        require(
                !proto3 || type.getValue(0).getNumber() == 0,
                name,
                "an enum of proto3 needs a value with the number 0");
        Ranges reserved = new Ranges(name);
        for (EnumDescriptorProto.EnumReservedRange range : type.getReservedRangeList()) {
            reserved.add(range.getStart(), range.getEnd());
        }
        Set<String> reservedNames = new HashSet<>(type.getReservedNameList());
        Map<Integer, String> used = new HashMap<>();
        for (EnumValueDescriptorProto value : type.getValueList()) {
            String path = name + "." + value.getName();
            int number = value.getNumber();
            String other = used.put(number, value.getName());
            require(
                    other == null || type.getOptions().getAllowAlias(),
                    path,
                    "the number " + number + " is already used by " + other + ", and allow_alias is not set");
            require(!reserved.contains(number), path, "the number " + number + " is reserved");
            require(!reservedNames.contains(value.getName()), path, "the name is reserved");
        }
    }

    private static void require(boolean condition, String path, String rule) throws SchemaException {
        if (!condition) {
            throw new SchemaException(path + ": " + rule);
        }
    }

    /** A set of ranges of numbers, both ends included, that refuses overlaps. */
    private static final class Ranges {
        private final NavigableMap<Integer, Integer> lastByFirst = new TreeMap<>();
        private final String owner;

        Ranges(String owner) {
            this.owner = owner;
        }

        void add(int first, int last) throws SchemaException {
            String range = "the range " + first + " to " + last;
            require(first <= last, owner, range + " ends before it begins");
            require(!overlaps(first, last), owner, range + " overlaps another");
            lastByFirst.put(first, last);
        }

        boolean contains(int number) {
            return overlaps(number, number);
        }

        private boolean overlaps(int first, int last) {
            Map.Entry<Integer, Integer> before = lastByFirst.floorEntry(last);
            return before != null && before.getValue() >= first;
        }
    }
}
