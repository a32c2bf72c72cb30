package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.ExtensionRegistry;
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
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ReservedElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.RpcElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.ServiceElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.TypeElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decompiler from a descriptor to a syntax tree.
 *
 * <p>The entry of a map stays a message of its own, as in Confluent's texts: the client that sent the descriptor counts it in its
 * message indexes. Only the normalized form has {@code map<K, V>}.
 */
final class DescriptorDecompiler {
    private static final Pattern NAME = Pattern.compile("[\\w.]++");

    private final OptionDecompiler options;
    private final boolean normalize;
    private final boolean proto3;

    private DescriptorDecompiler(OptionDecompiler options, boolean normalize, boolean proto3) {
        this.options = options;
        this.normalize = normalize;
        this.proto3 = proto3;
    }

    static ProtoTree decompile(FileDescriptorProto file, ExtensionRegistry extensions, boolean normalize)
            throws SchemaException {
        String syntax = switch (file.getSyntax()) {
            case "" -> null;
            case "proto2" -> normalize ? null : "proto2";
            case "proto3" -> "proto3";
            case "editions" -> throw ProtoText.editions();
            default -> throw new SchemaException("The syntax " + file.getSyntax() + " is unknown");
        };
        OptionDecompiler options = new OptionDecompiler(extensions, normalize);
        return new DescriptorDecompiler(options, normalize, "proto3".equals(syntax)).file(file, syntax);
    }

    private ProtoTree file(FileDescriptorProto file, @Nullable String syntax) throws SchemaException {
        List<String> plain = new ArrayList<>();
        List<String> exported = new ArrayList<>();
        List<String> weak = new ArrayList<>();
        Set<Integer> exportedIndexes = new HashSet<>(file.getPublicDependencyList());
        Set<Integer> weakIndexes = new HashSet<>(file.getWeakDependencyList());
        for (int i = 0; i < file.getDependencyCount(); i++) {
            List<String> imports = exportedIndexes.contains(i) ? exported : weakIndexes.contains(i) ? weak : plain;
            imports.add(file.getDependency(i));
        }
        if (normalize) {
            List.of(plain, exported, weak).forEach(imports -> imports.sort(null));
        }
        List<ServiceElement> services = new ArrayList<>();
        for (ServiceDescriptorProto service : file.getServiceList()) {
            services.add(service(service));
        }
        String scope = file.getPackage().isEmpty() ? "" : "." + name(file.getPackage());
        Members members = new Members(scope, file.getMessageTypeList(), false);
        List<ExtendElement> extensions = extensions(file.getExtensionList(), members);
        return new ProtoTree(
                scope.isEmpty() ? null : file.getPackage(),
                syntax,
                plain,
                exported,
                weak,
                types(scope, members.declaredTypes(), file.getEnumTypeList()),
                services,
                extensions,
                options.decompile(file.getOptions()));
    }

    private List<TypeElement> types(String scope, Collection<DescriptorProto> messages, List<EnumDescriptorProto> enums)
            throws SchemaException {
        List<TypeElement> types = new ArrayList<>();
        for (DescriptorProto message : messages) {
            types.add(message(scope + "." + name(message.getName()), message, normalize));
        }
        for (EnumDescriptorProto type : enums) {
            types.add(enumeration(type));
        }
        return types;
    }

    private MessageElement message(String fullName, DescriptorProto message, boolean inlineMaps)
            throws SchemaException {
        Members members = new Members(fullName, message.getNestedTypeList(), inlineMaps);
        List<FieldDescriptorProto> plain = new ArrayList<>();
        Map<Integer, List<FieldDescriptorProto>> byOneof = normalize ? new LinkedHashMap<>() : new TreeMap<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            if (!field.hasOneofIndex() || field.getProto3Optional()) {
                plain.add(field);
            } else if (field.getOneofIndex() >= 0 && field.getOneofIndex() < message.getOneofDeclCount()) {
                byOneof.computeIfAbsent(field.getOneofIndex(), _ -> new ArrayList<>())
                        .add(field);
            } else {
                throw new SchemaException(fullName.substring(1) + "." + field.getName() + ": its oneof is not defined");
            }
        }
        List<FieldElement> fields = members.fields(plain);
        List<ExtendElement> extensions = extensions(message.getExtensionList(), members);
        List<OneOfElement> oneofs = new ArrayList<>();
        for (Map.Entry<Integer, List<FieldDescriptorProto>> entry : byOneof.entrySet()) {
            OneofDescriptorProto oneof = message.getOneofDecl(entry.getKey());
            oneofs.add(new OneOfElement(
                    name(oneof.getName()), members.fields(entry.getValue()), options.decompile(oneof.getOptions())));
        }
        List<ExtensionsElement> ranges = new ArrayList<>();
        for (DescriptorProto.ExtensionRange range : message.getExtensionRangeList()) {
            List<Object> numbers = List.of(numbers(range.getStart(), range.getEnd() - 1));
            ranges.add(new ExtensionsElement(numbers, options.decompile(range.getOptions())));
        }
        Stream<Object> reserved =
                message.getReservedRangeList().stream().map(range -> numbers(range.getStart(), range.getEnd() - 1));
        return new MessageElement(
                message.getName(),
                types(fullName, members.declaredTypes(), message.getEnumTypeList()),
                options.decompile(message.getOptions()),
                reserved(reserved, message.getReservedNameList()),
                fields,
                oneofs,
                ranges,
                extensions);
    }

    /** The fields and groups of one scope; knows which nested messages the text implies, and does not declare. */
    private final class Members {
        private final Map<String, DescriptorProto> nested = new LinkedHashMap<>();
        private final Set<String> implied = new HashSet<>();
        private final String scope;
        private final boolean inlineMaps;

        Members(String scope, List<DescriptorProto> types, boolean inlineMaps) throws SchemaException {
            Symbols.checkLength(scope.isEmpty() ? scope : scope.substring(1));
            this.scope = scope;
            this.inlineMaps = inlineMaps;
            for (DescriptorProto type : types) {
                if (nested.put(scope + "." + type.getName(), type) != null) {
                    throw new SchemaException((scope + "." + type.getName()).substring(1) + " is defined twice");
                }
            }
        }

        List<DescriptorProto> declaredTypes() {
            return nested.entrySet().stream()
                    .filter(entry -> !implied.contains(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
        }

        List<FieldElement> fields(List<FieldDescriptorProto> fields) throws SchemaException {
            List<FieldElement> elements = new ArrayList<>();
            for (FieldDescriptorProto field : fields) {
                DescriptorProto entry = nested.get(field.getTypeName());
                if (inlineMaps && entry != null && isMap(field, entry)) {
                    implied.add(field.getTypeName());
                    String type = "map<" + type(entry.getField(0)) + ", " + type(entry.getField(1)) + ">";
                    elements.add(field(field, null, type, null));
                } else if (field.getType() != FieldDescriptorProto.Type.TYPE_GROUP) {
                    elements.add(field(field, label(field), type(field), null));
                } else if (entry != null && implied.add(field.getTypeName())) {
                    elements.add(field(field, label(field), "group", message(field.getTypeName(), entry, true)));
                } else {
                    throw new SchemaException((scope + "." + field.getName()).substring(1)
                            + ": a group is supported only with a type of its own in the same scope");
                }
            }
            return elements;
        }
    }

    private static boolean isMap(FieldDescriptorProto field, DescriptorProto entry) {
        return field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED
                && entry.getOptions().getMapEntry()
                && entry.getFieldCount() == 2;
    }

    private FieldElement field(
            FieldDescriptorProto field, @Nullable Label label, String type, @Nullable MessageElement group)
            throws SchemaException {
        // The default and the JSON name are options in a text, and are sorted among the others.
        List<OptionElement> all = new ArrayList<>(options.decompile(field.getOptions()));
        if (field.hasDefaultValue() && !proto3) {
            all.add(OptionPrinter.defaultValue(type, defaultValue(field)));
        }
        if (field.hasJsonName()) {
            all.add(OptionPrinter.jsonName(field.getJsonName()));
        }
        List<OptionElement> ordered = normalize ? Normalizer.options(all) : all;
        return new FieldElement(
                label,
                type,
                name(group == null ? field.getName() : group.name()),
                null,
                null,
                field.getNumber(),
                ordered,
                group);
    }

    private static String defaultValue(FieldDescriptorProto field) throws SchemaException {
        String literal = field.getDefaultValue();
        try {
            return switch (field.getType()) {
                case TYPE_STRING -> literal;
                case TYPE_BYTES ->
                    Literals.format(FieldDescriptorProto.Type.TYPE_BYTES, TextFormat.unescapeBytes(literal));
                // The canonical text has no plus sign in an exponent.
                default -> literal.replace("+", "");
            };
        } catch (TextFormat.InvalidEscapeSequenceException e) {
            throw new SchemaException(field.getName() + ": the default has an invalid escape sequence", e);
        }
    }

    private @Nullable Label label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> Label.REPEATED;
            case LABEL_REQUIRED -> Label.REQUIRED;
            case LABEL_OPTIONAL ->
                field.getProto3Optional() || (!proto3 && !field.hasOneofIndex()) ? Label.OPTIONAL : null;
        };
    }

    private static String type(FieldDescriptorProto field) throws SchemaException {
        return field.getTypeName().isEmpty() ? Literals.typeName(field.getType()) : name(field.getTypeName());
    }

    private List<ExtendElement> extensions(List<FieldDescriptorProto> fields, Members members) throws SchemaException {
        Map<String, List<FieldElement>> byExtendee = new LinkedHashMap<>();
        for (FieldDescriptorProto field : fields) {
            byExtendee
                    .computeIfAbsent(name(field.getExtendee()), _ -> new ArrayList<>())
                    .addAll(members.fields(List.of(field)));
        }
        if (normalize) {
            byExtendee.values().forEach(block -> block.sort(Comparator.comparingInt(FieldElement::tag)));
        }
        return byExtendee.entrySet().stream()
                .map(block -> new ExtendElement(block.getKey(), block.getValue()))
                .toList();
    }

    private EnumElement enumeration(EnumDescriptorProto type) throws SchemaException {
        List<EnumConstantElement> constants = new ArrayList<>();
        for (EnumValueDescriptorProto value : type.getValueList()) {
            constants.add(new EnumConstantElement(
                    name(value.getName()), value.getNumber(), options.decompile(value.getOptions())));
        }
        Stream<Object> reserved =
                type.getReservedRangeList().stream().map(range -> numbers(range.getStart(), range.getEnd()));
        return new EnumElement(
                name(type.getName()),
                options.decompile(type.getOptions()),
                constants,
                reserved(reserved, type.getReservedNameList()));
    }

    private ServiceElement service(ServiceDescriptorProto service) throws SchemaException {
        List<RpcElement> rpcs = new ArrayList<>();
        for (MethodDescriptorProto method : service.getMethodList()) {
            rpcs.add(new RpcElement(
                    name(method.getName()),
                    name(method.getInputType()),
                    name(method.getOutputType()),
                    method.getClientStreaming(),
                    method.getServerStreaming(),
                    options.decompile(method.getOptions())));
        }
        return new ServiceElement(name(service.getName()), rpcs, options.decompile(service.getOptions()));
    }

    private static List<ReservedElement> reserved(Stream<Object> numbers, List<String> names) {
        return Stream.concat(numbers, names.stream())
                .map(value -> new ReservedElement(List.of(value)))
                .toList();
    }

    private static Object numbers(int first, int last) {
        return first == last ? first : new IntRange(first, last);
    }

    private static String name(String name) throws SchemaException {
        if (!NAME.matcher(name).matches()) {
            throw new SchemaException("The descriptor has the invalid name \"" + name + "\"");
        }
        return name;
    }
}
