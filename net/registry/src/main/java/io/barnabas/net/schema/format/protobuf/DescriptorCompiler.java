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
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field.Label;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.barnabas.net.schema.format.SchemaException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;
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

    private final ProtoFileElement tree;
    private final Symbols.View types;
    private final OptionCompiler options;
    private final boolean proto3;
    private int nameLengths;

    DescriptorCompiler(ProtoFileElement tree, Symbols.View types, OptionCompiler options) {
        this.tree = tree;
        this.types = types;
        this.options = options;
        this.proto3 = tree.getSyntax() == Syntax.PROTO_3;
    }

    static List<String> imports(ProtoFileElement file) {
        return Stream.of(file.getImports(), file.getPublicImports(), file.getWeakImports())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    FileDescriptorProto compile(String name) throws SchemaException {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName(name);
        String scope = Objects.requireNonNullElse(tree.getPackageName(), "");
        if (!scope.isEmpty()) {
            file.setPackage(scope);
        }
        if (tree.getSyntax() != null) {
            file.setSyntax(proto3 ? "proto3" : "proto2");
        }
        for (String path : imports(tree)) {
            if (tree.getPublicImports().contains(path)) {
                file.addPublicDependency(file.getDependencyCount());
            } else if (tree.getWeakImports().contains(path)) {
                file.addWeakDependency(file.getDependencyCount());
            }
            file.addDependency(path);
        }
        for (TypeElement type : tree.getTypes()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(message(scope, message));
            } else {
                file.addEnumType(enumeration(scope, (EnumElement) type));
            }
        }
        for (ServiceElement service : tree.getServices()) {
            file.addService(service(scope, service));
        }
        file.addAllExtension(extensions(scope, tree.getExtendDeclarations()));
        options.apply(file, tree.getOptions(), scope);
        return file.build();
    }

    private DescriptorProto message(String outer, MessageElement element) throws SchemaException {
        String scope = Symbols.qualify(outer, element.getName());
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(element.getName());
        for (TypeElement type : element.getNestedTypes()) {
            if (type instanceof MessageElement nested) {
                message.addNestedType(message(scope, nested));
            } else {
                message.addEnumType(enumeration(scope, (EnumElement) type));
            }
        }
        List<FieldDescriptorProto.Builder> fields = members(scope, message, element.getFields(), element.getGroups());
        for (OneOfElement oneof : element.getOneOfs()) {
            fields.addAll(oneof(scope, message, oneof));
        }
        addSyntheticOneofs(message, fields);
        fields.forEach(message::addField);
        for (ReservedElement reserved : element.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String name) {
                    message.addReservedName(name);
                } else {
                    message.addReservedRangeBuilder().setStart(first(value)).setEnd(exclusiveEnd(value));
                }
            }
        }
        for (ExtensionsElement ranges : element.getExtensions()) {
            DescriptorProto.ExtensionRange.Builder range = DescriptorProto.ExtensionRange.newBuilder();
            options.apply(range, ranges.getOptions(), scope);
            if (range.hasOptions() && ranges.getValues().size() > 1) {
                options.spend((long) range.getOptions().getSerializedSize()
                        * ranges.getValues().size());
            }
            for (Object value : ranges.getValues()) {
                message.addExtensionRange(range.setStart(first(value)).setEnd(exclusiveEnd(value)));
            }
        }
        message.addAllExtension(extensions(scope, element.getExtendDeclarations()));
        options.apply(message, element.getOptions(), scope);
        return message.build();
    }

    private List<FieldDescriptorProto.Builder> oneof(String scope, DescriptorProto.Builder message, OneOfElement oneof)
            throws SchemaException {
        for (FieldElement field : oneof.getFields()) {
            refuseMap(scope, field, "a member of a oneof");
        }
        List<FieldDescriptorProto.Builder> members = members(scope, message, oneof.getFields(), oneof.getGroups());
        if (!members.isEmpty()) {
            members.forEach(member -> member.setOneofIndex(message.getOneofDeclCount()));
            options.apply(message.addOneofDeclBuilder().setName(oneof.getName()), oneof.getOptions(), scope);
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
            String scope, DescriptorProto.Builder message, List<FieldElement> fields, List<GroupElement> groups)
            throws SchemaException {
        List<FieldDescriptorProto.Builder> members = new ArrayList<>();
        for (FieldElement field : fields) {
            members.add(isMap(field) ? map(scope, message, field) : field(scope, field));
        }
        for (GroupElement group : groups) {
            String name = Symbols.qualify(scope, group.getName());
            if (proto3) {
                throw new SchemaException(name + ": proto3 has no groups");
            }
            DescriptorProto.Builder type = DescriptorProto.newBuilder().setName(group.getName());
            members(name, type, group.getFields(), List.of()).forEach(type::addField);
            message.addNestedType(type);
            members.add(FieldDescriptorProto.newBuilder()
                    .setName(group.getName().toLowerCase(Locale.ROOT))
                    .setNumber(group.getTag())
                    .setLabel(label(group.getLabel()))
                    .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                    .setTypeName("." + name));
        }
        return members;
    }

    private FieldDescriptorProto.Builder field(String scope, FieldElement element) throws SchemaException {
        FieldDescriptorProto.Builder field = untypedField(scope, element);
        String path = Symbols.qualify(scope, element.getName());
        setType(field, scope, element.getType(), path);
        String literal = element.getDefaultValue();
        if (literal != null) {
            field.setDefaultValue(defaultValue(field.getType(), literal, path));
        }
        return field;
    }

    private FieldDescriptorProto.Builder untypedField(String scope, FieldElement element) throws SchemaException {
        Symbols.checkLength(element.getName());
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder()
                .setName(element.getName())
                .setNumber(element.getTag())
                .setLabel(label(element.getLabel()));
        if (proto3 && element.getLabel() == Label.OPTIONAL) {
            field.setProto3Optional(true);
        }
        if (element.getJsonName() != null) {
            field.setJsonName(element.getJsonName());
        }
        options.apply(field, element.getOptions(), scope);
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
        String path = Symbols.qualify(scope, element.getName());
        if (element.getDefaultValue() != null) {
            throw new SchemaException(path + ": a map has no default value");
        }
        String type = element.getType();
        int comma = type.indexOf(',');
        List<String> parts =
                List.of(type.substring("map<".length(), comma), type.substring(comma + 2, type.length() - 1));
        DescriptorProto.Builder entry =
                DescriptorProto.newBuilder().setName(Normalizer.camelCase("_" + element.getName()) + "Entry");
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

    private List<FieldDescriptorProto> extensions(String scope, List<ExtendElement> blocks) throws SchemaException {
        List<FieldDescriptorProto> extensions = new ArrayList<>();
        for (ExtendElement block : blocks) {
            String extendee = fullName(scope, block.getName(), "extend " + block.getName());
            for (FieldElement field : block.getFields()) {
                refuseMap(scope, field, "an extension");
                countName(extendee);
                extensions.add(field(scope, field).setExtendee(extendee).build());
            }
        }
        return extensions;
    }

    private EnumDescriptorProto enumeration(String scope, EnumElement element) throws SchemaException {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(element.getName());
        List<EnumConstantElement> constants = new ArrayList<>(element.getConstants());
        if (proto3 && !constants.isEmpty() && constants.getFirst().getTag() != 0) {
            // Zero must be the first value, but a normalized text has the negative ones before it.
            constants.sort(Comparator.comparing(constant -> constant.getTag() != 0));
        }
        for (EnumConstantElement constant : constants) {
            Symbols.checkLength(constant.getName());
            EnumValueDescriptorProto.Builder value =
                    type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag());
            options.apply(value, constant.getOptions(), scope);
        }
        for (ReservedElement reserved : element.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String name) {
                    type.addReservedName(name);
                } else {
                    // Wire reads "max" as the highest number of a field, also in an enum.
                    boolean toMax = value instanceof IntRange && last(value) == DeclarationRules.MAX_FIELD_NUMBER;
                    type.addReservedRangeBuilder()
                            .setStart(first(value))
                            .setEnd(toMax ? Integer.MAX_VALUE : last(value));
                }
            }
        }
        options.apply(type, element.getOptions(), scope);
        return type.build();
    }

    private ServiceDescriptorProto service(String scope, ServiceElement element) throws SchemaException {
        Symbols.checkLength(element.getName());
        ServiceDescriptorProto.Builder service =
                ServiceDescriptorProto.newBuilder().setName(element.getName());
        for (RpcElement rpc : element.getRpcs()) {
            String path = Symbols.qualify(scope, element.getName() + "." + rpc.getName());
            MethodDescriptorProto.Builder method = service.addMethodBuilder()
                    .setName(rpc.getName())
                    .setInputType(fullName(scope, rpc.getRequestType(), path))
                    .setOutputType(fullName(scope, rpc.getResponseType(), path));
            if (rpc.getRequestStreaming()) {
                method.setClientStreaming(true);
            }
            if (rpc.getResponseStreaming()) {
                method.setServerStreaming(true);
            }
            options.apply(method, rpc.getOptions(), scope);
        }
        options.apply(service, element.getOptions(), scope);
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
        return field.getType().startsWith("map<");
    }

    private static void refuseMap(String scope, FieldElement field, String role) throws SchemaException {
        if (isMap(field)) {
            throw new SchemaException(Symbols.qualify(scope, field.getName()) + ": a map cannot be " + role);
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
        return numbers instanceof IntRange range ? range.getFirst() : (Integer) numbers;
    }

    private static int last(Object numbers) {
        return numbers instanceof IntRange range ? range.getLast() : (Integer) numbers;
    }

    private static int exclusiveEnd(Object numbers) {
        return Math.min(last(numbers), DeclarationRules.MAX_FIELD_NUMBER) + 1;
    }
}
