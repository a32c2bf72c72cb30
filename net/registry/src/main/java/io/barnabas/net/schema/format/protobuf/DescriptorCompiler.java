package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.TextFormat;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.protobuf.ProtoTree.EnumConstantElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.EnumElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ExtendElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ExtensionsElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.FieldElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.IntRange;
import io.barnabas.net.schema.format.protobuf.ProtoTree.Label;
import io.barnabas.net.schema.format.protobuf.ProtoTree.MessageElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OneOfElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ReservedElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.RpcElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ServiceElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.TypeElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The compiler from a syntax tree to a descriptor, with full names for all types.
 *
 * <p>The messages behind maps and groups follow the declared ones. So a message has the same index in the descriptor as in the
 * text, by which Confluent's deserializer counts.
 */
final class DescriptorCompiler {
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Stream.of(FieldDescriptorProto.Type.values())
            .filter(type -> type != FieldDescriptorProto.Type.TYPE_ENUM
                    && type != FieldDescriptorProto.Type.TYPE_MESSAGE
                    && type != FieldDescriptorProto.Type.TYPE_GROUP)
            .collect(Collectors.toUnmodifiableMap(Literals::typeName, type -> type));

    private final ProtoTree tree;
    private final Symbols.View types;
    private final OptionCompiler options;
    private final boolean proto3;
    private int nameLengths;

    DescriptorCompiler(ProtoTree tree, Symbols.View types, OptionCompiler options) {
        this.tree = tree;
        this.types = types;
        this.options = options;
        this.proto3 = "proto3".equals(tree.syntax());
    }

    static List<String> imports(ProtoTree file) {
        return Stream.of(file.imports(), file.publicImports(), file.weakImports())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    FileDescriptorProto compile(String name) throws SchemaException {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName(name);
        String scope = Objects.requireNonNullElse(tree.packageName(), "");
        if (!scope.isEmpty()) {
            file.setPackage(scope);
        }
        if (tree.syntax() != null) {
            file.setSyntax(proto3 ? "proto3" : "proto2");
        }
        for (String path : imports(tree)) {
            if (tree.publicImports().contains(path)) {
                file.addPublicDependency(file.getDependencyCount());
            } else if (tree.weakImports().contains(path)) {
                file.addWeakDependency(file.getDependencyCount());
            }
            file.addDependency(path);
        }
        for (TypeElement type : tree.types()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(message(scope, message));
            } else {
                file.addEnumType(enumeration(scope, (EnumElement) type));
            }
        }
        for (ServiceElement service : tree.services()) {
            file.addService(service(scope, service));
        }
        file.addAllExtension(extensions(scope, tree.extendDeclarations(), file::addMessageType));
        options.apply(file, tree.options(), scope);
        return file.build();
    }

    private DescriptorProto message(String outer, MessageElement element) throws SchemaException {
        String scope = Symbols.qualify(outer, element.name());
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(element.name());
        for (TypeElement type : element.nestedTypes()) {
            if (type instanceof MessageElement nested) {
                message.addNestedType(message(scope, nested));
            } else {
                message.addEnumType(enumeration(scope, (EnumElement) type));
            }
        }
        List<FieldDescriptorProto.Builder> fields = members(scope, message, element.fields());
        for (OneOfElement oneof : element.oneOfs()) {
            fields.addAll(oneof(scope, message, oneof));
        }
        addSyntheticOneofs(message, fields);
        fields.forEach(message::addField);
        options.apply(message, element.options(), scope, outer);
        int max = message.getOptions().getMessageSetWireFormat()
                ? Integer.MAX_VALUE - 1
                : DeclarationRules.MAX_FIELD_NUMBER;
        for (ReservedElement reserved : element.reserveds()) {
            for (Object value : reserved.values()) {
                if (value instanceof String name) {
                    message.addReservedName(name);
                } else {
                    message.addReservedRangeBuilder()
                            .setStart(first(value))
                            .setEnd((last(value) == IntRange.MAX ? max : last(value)) + 1);
                }
            }
        }
        for (ExtensionsElement ranges : element.extensions()) {
            DescriptorProto.ExtensionRange.Builder range = DescriptorProto.ExtensionRange.newBuilder();
            options.apply(range, ranges.options(), scope, outer);
            if (range.hasOptions() && ranges.values().size() > 1) {
                options.spend((long) range.getOptions().getSerializedSize()
                        * ranges.values().size());
            }
            for (Object value : ranges.values()) {
                message.addExtensionRange(range.setStart(first(value)).setEnd(Math.min(last(value), max) + 1));
            }
        }
        message.addAllExtension(extensions(scope, element.extendDeclarations(), message::addNestedType));
        return message.build();
    }

    private List<FieldDescriptorProto.Builder> oneof(String scope, DescriptorProto.Builder message, OneOfElement oneof)
            throws SchemaException {
        for (FieldElement field : oneof.fields()) {
            refuseMap(scope, field, "a member of a oneof");
        }
        List<FieldDescriptorProto.Builder> members = members(scope, message, oneof.fields());
        if (!members.isEmpty()) {
            members.forEach(member -> member.setOneofIndex(message.getOneofDeclCount()));
            options.apply(message.addOneofDeclBuilder().setName(oneof.name()), oneof.options(), scope);
        }
        return members;
    }

    /** An optional field of proto3 is the only member of a oneof, which follows all declared ones. */
    private static void addSyntheticOneofs(DescriptorProto.Builder message, List<FieldDescriptorProto.Builder> fields) {
        Set<String> taken = new HashSet<>();
        fields.forEach(field -> taken.add(field.getName()));
        message.getOneofDeclList().forEach(oneof -> taken.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : fields) {
            if (field.getProto3Optional()) {
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                // Fields of one name are refused later; the bound keeps them from taking cubic time here.
                while (!taken.add(name) && name.length() < field.getName().length() + 16) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }

    /** Compiles fields and groups, and adds the types of maps and groups to their message. */
    private List<FieldDescriptorProto.Builder> members(
            String scope, DescriptorProto.Builder message, List<FieldElement> fields) throws SchemaException {
        List<FieldDescriptorProto.Builder> members = new ArrayList<>();
        for (FieldElement field : fields.stream()
                .sorted(Comparator.comparing(FieldElement::isGroup))
                .toList()) {
            members.add(isMap(field) ? map(scope, message, field) : field(scope, field, message::addNestedType));
        }
        return members;
    }

    private FieldDescriptorProto.Builder field(String scope, FieldElement element, Consumer<DescriptorProto> groupTypes)
            throws SchemaException {
        FieldDescriptorProto.Builder field = untypedField(scope, element);
        String path = Symbols.qualify(scope, element.name());
        MessageElement group = element.group();
        if (group == null) {
            setType(field, scope, element.type(), path);
        } else if (proto3) {
            throw new SchemaException(path + ": proto3 has no groups");
        } else {
            groupTypes.accept(message(scope, group));
            field.setName(group.name().toLowerCase(Locale.ROOT))
                    .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                    .setTypeName("." + path);
        }
        String literal = element.defaultValue();
        if (literal != null) {
            field.setDefaultValue(defaultValue(field.getType(), literal, path));
        }
        return field;
    }

    private FieldDescriptorProto.Builder untypedField(String scope, FieldElement element) throws SchemaException {
        Symbols.checkLength(element.name());
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder()
                .setName(element.name())
                .setNumber(element.tag())
                .setLabel(label(element.label()));
        if (proto3 && element.label() == Label.OPTIONAL) {
            field.setProto3Optional(true);
        }
        if (element.jsonName() != null) {
            field.setJsonName(element.jsonName());
        }
        options.apply(field, element.options(), scope);
        return field;
    }

    private String defaultValue(FieldDescriptorProto.Type type, String literal, String path) throws SchemaException {
        if (proto3) {
            throw new SchemaException(path + ": proto3 has no default values");
        }
        Object value = type == FieldDescriptorProto.Type.TYPE_ENUM ? literal : Literals.parse(type, literal);
        if (value == null) {
            throw new SchemaException(path + ": the default " + literal + " is not a valid " + Literals.typeName(type));
        }
        return value instanceof ByteString bytes ? TextFormat.escapeBytes(bytes) : Literals.format(type, value);
    }

    private FieldDescriptorProto.Builder map(String scope, DescriptorProto.Builder message, FieldElement element)
            throws SchemaException {
        String path = Symbols.qualify(scope, element.name());
        if (element.defaultValue() != null) {
            throw new SchemaException(path + ": a map has no default value");
        }
        String type = element.type();
        int comma = type.indexOf(',');
        List<String> parts =
                List.of(type.substring("map<".length(), comma), type.substring(comma + 2, type.length() - 1));
        String name = Normalizer.camelCase("_" + element.name()) + "Entry";
        // For the field _1, protoc chooses a name that protobuf-java rejects.
        DescriptorProto.Builder entry =
                DescriptorProto.newBuilder().setName(Character.isDigit(name.charAt(0)) ? "_" + name : name);
        entry.getOptionsBuilder().setMapEntry(true);
        for (int i = 0; i < parts.size(); i++) {
            FieldDescriptorProto.Builder part = entry.addFieldBuilder()
                    .setName(i == 0 ? "key" : "value")
                    .setNumber(i + 1)
                    .setLabel(label(null));
            setType(part, scope, parts.get(i), path);
        }
        message.addNestedType(entry);
        return untypedField(scope, element)
                .setLabel(label(Label.REPEATED))
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName("." + Symbols.qualify(scope, entry.getName()));
    }

    private void setType(FieldDescriptorProto.Builder field, String scope, String name, String path)
            throws SchemaException {
        FieldDescriptorProto.Type scalar = SCALARS.get(name);
        countName(path);
        if (scalar != null) {
            field.setType(scalar);
        } else {
            Symbols.NamedType type = types.resolve(scope, name, path);
            countName(type.fullName());
            field.setType(type.isEnum() ? FieldDescriptorProto.Type.TYPE_ENUM : FieldDescriptorProto.Type.TYPE_MESSAGE)
                    .setTypeName("." + type.fullName());
        }
    }

    private List<FieldDescriptorProto> extensions(
            String scope, List<ExtendElement> blocks, Consumer<DescriptorProto> groupTypes) throws SchemaException {
        List<FieldDescriptorProto> extensions = new ArrayList<>();
        for (ExtendElement block : blocks) {
            String extendee = fullName(scope, block.name(), "extend " + block.name());
            for (FieldElement field : block.fields()) {
                refuseMap(scope, field, "an extension");
                countName(extendee);
                extensions.add(
                        field(scope, field, groupTypes).setExtendee(extendee).build());
            }
        }
        return extensions;
    }

    private EnumDescriptorProto enumeration(String scope, EnumElement element) throws SchemaException {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(element.name());
        List<EnumConstantElement> constants = new ArrayList<>(element.constants());
        if (proto3 && !constants.isEmpty() && constants.getFirst().tag() != 0) {
            // Zero must be the first value, but a normalized text has the negative ones before it.
            constants.sort(Comparator.comparing(constant -> constant.tag() != 0));
        }
        for (EnumConstantElement constant : constants) {
            Symbols.checkLength(constant.name());
            EnumValueDescriptorProto.Builder value =
                    type.addValueBuilder().setName(constant.name()).setNumber(constant.tag());
            options.apply(value, constant.options(), scope);
        }
        for (ReservedElement reserved : element.reserveds()) {
            for (Object value : reserved.values()) {
                if (value instanceof String name) {
                    type.addReservedName(name);
                } else {
                    type.addReservedRangeBuilder().setStart(first(value)).setEnd(last(value));
                }
            }
        }
        options.apply(type, element.options(), scope);
        return type.build();
    }

    private ServiceDescriptorProto service(String scope, ServiceElement element) throws SchemaException {
        Symbols.checkLength(element.name());
        ServiceDescriptorProto.Builder service =
                ServiceDescriptorProto.newBuilder().setName(element.name());
        for (RpcElement rpc : element.rpcs()) {
            String path = Symbols.qualify(scope, element.name() + "." + rpc.name());
            MethodDescriptorProto.Builder method = service.addMethodBuilder()
                    .setName(rpc.name())
                    .setInputType(fullName(scope, rpc.requestType(), path))
                    .setOutputType(fullName(scope, rpc.responseType(), path));
            if (rpc.requestStreaming()) {
                method.setClientStreaming(true);
            }
            if (rpc.responseStreaming()) {
                method.setServerStreaming(true);
            }
            options.apply(method, rpc.options(), scope);
        }
        options.apply(service, element.options(), scope);
        return service.build();
    }

    private String fullName(String scope, String name, String user) throws SchemaException {
        String fullName = types.resolve(scope, name, user).fullName();
        countName(fullName);
        return "." + fullName;
    }

    private void countName(String fullName) throws SchemaException {
        nameLengths += fullName.length();
        if (nameLengths > Symbols.MAX_TOTAL_NAME_LENGTH) {
            throw new SchemaException("The full names of the fields and their types are longer than "
                    + Symbols.MAX_TOTAL_NAME_LENGTH + " characters in all");
        }
    }

    private static boolean isMap(FieldElement field) {
        return field.type().startsWith("map<");
    }

    private static void refuseMap(String scope, FieldElement field, String role) throws SchemaException {
        if (isMap(field)) {
            throw new SchemaException(Symbols.qualify(scope, field.name()) + ": a map cannot be " + role);
        }
    }

    private static FieldDescriptorProto.Label label(@Nullable Label label) {
        if (label == Label.REPEATED) {
            return FieldDescriptorProto.Label.LABEL_REPEATED;
        }
        return label == Label.REQUIRED
                ? FieldDescriptorProto.Label.LABEL_REQUIRED
                : FieldDescriptorProto.Label.LABEL_OPTIONAL;
    }

    private static int first(Object numbers) {
        return numbers instanceof IntRange range ? range.first() : (Integer) numbers;
    }

    private static int last(Object numbers) {
        return numbers instanceof IntRange range ? range.last() : (Integer) numbers;
    }
}
