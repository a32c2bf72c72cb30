package io.barnabas.net.schema.format.protobuf;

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
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The printer of the canonical text. Its layout is a stored format: texts in {@code _schemas} that Confluent's registry wrote
 * are found only while it is the same to the byte, including the indentation of empty lines.
 */
final class ProtoPrinter {
    private final boolean withExtensions;

    private ProtoPrinter(boolean withExtensions) {
        this.withExtensions = withExtensions;
    }

    static String print(ProtoTree file) {
        return new ProtoPrinter(true).file(file);
    }

    /** Prints without extensions, their ranges, and custom options other than Confluent's. */
    static String printWithoutExtensions(ProtoTree file) {
        return new ProtoPrinter(false).file(file);
    }

    private String file(ProtoTree file) {
        String syntax = file.syntax() == null ? "" : "syntax = \"" + file.syntax() + "\";\n";
        String packageName = file.packageName() == null ? "" : "package " + file.packageName() + ";\n";
        String imports = imports("", file.imports())
                + imports("public ", file.publicImports())
                + imports("weak ", file.weakImports());
        return syntax
                + packageName
                + sections(
                        0,
                        imports,
                        options(file.options()),
                        types(file.types()),
                        extensions(file.extendDeclarations()),
                        each(file.services(), this::service));
    }

    private static String imports(String modifier, List<String> paths) {
        return each(paths, path -> "import " + modifier + Literals.quote(path) + ";\n");
    }

    private String types(List<TypeElement> types) {
        return each(
                        types,
                        type -> type instanceof MessageElement message
                                ? message("message " + message.name(), message)
                                : "")
                + each(types, type -> type instanceof EnumElement enumeration ? enumeration(enumeration) : "");
    }

    private String message(String head, MessageElement message) {
        int highest = highestStart(
                message.reserveds(), message.extensions().stream().flatMap(ranges -> ranges.values().stream()));
        return block(
                head,
                each(message.reserveds(), reserved -> reserved(reserved, highest)),
                options(message.options()),
                fields(message.fields(), false),
                each(message.oneOfs(), this::oneof),
                fields(message.fields(), true),
                withExtensions ? each(message.extensions(), ranges -> extensionRanges(ranges, highest)) : "",
                extensions(message.extendDeclarations()),
                types(message.nestedTypes()));
    }

    private String enumeration(EnumElement type) {
        int highest = highestStart(type.reserveds(), type.constants().stream().map(EnumConstantElement::tag));
        String constants = each(
                type.constants(), constant -> constant.name() + " = " + constant.tag() + ending(constant.options()));
        return block(
                "enum " + type.name(),
                each(type.reserveds(), reserved -> reserved(reserved, highest)) + options(type.options()) + constants);
    }

    private String field(FieldElement field) {
        List<OptionElement> options = new ArrayList<>(field.options());
        if (field.defaultValue() != null) {
            options.add(OptionPrinter.defaultValue(field.type(), field.defaultValue()));
        }
        if (field.jsonName() != null) {
            options.add(OptionPrinter.jsonName(field.jsonName()));
        }
        String head = label(field.label()) + field.type() + " " + field.name() + " = " + field.tag();
        MessageElement group = field.group();
        return group == null ? head + ending(options) : message(head + inBrackets(options), group);
    }

    private String oneof(OneOfElement oneof) {
        return block(
                "oneof " + oneof.name(),
                options(oneof.options()),
                fields(oneof.fields(), false),
                fields(oneof.fields(), true));
    }

    private String fields(List<FieldElement> fields, boolean groups) {
        return each(fields, field -> field.isGroup() == groups ? field(field) : "");
    }

    private String extensions(List<ExtendElement> blocks) {
        return withExtensions
                ? each(blocks, block -> block("extend " + block.name(), each(block.fields(), this::field)))
                : "";
    }

    private String extensionRanges(ExtensionsElement ranges, int highest) {
        return "extensions " + numbersAndNames(ranges.values(), highest) + ending(ranges.options());
    }

    private static String reserved(ReservedElement reserved, int highest) {
        return "reserved " + numbersAndNames(reserved.values(), highest) + ";\n";
    }

    /** Returns the highest number at which a range or a single value of a type begins. */
    private static int highestStart(List<ReservedElement> reserved, Stream<?> others) {
        return Stream.concat(reserved.stream().flatMap(one -> one.values().stream()), others)
                .mapToInt(value ->
                        value instanceof IntRange range ? range.first() : value instanceof Integer number ? number : 0)
                .max()
                .orElse(0);
    }

    /** Stored texts have "max" for every end from the highest field number on. That is valid only if nothing begins above it. */
    private static boolean endsAtMax(IntRange range, int highest) {
        return range.last() == IntRange.MAX
                || (range.last() >= DeclarationRules.MAX_FIELD_NUMBER && highest <= DeclarationRules.MAX_FIELD_NUMBER);
    }

    private static String numbersAndNames(List<Object> values, int highest) {
        return values.stream()
                .map(value -> switch (value) {
                    case String name -> Literals.quote(name);
                    case IntRange range -> range.first() + " to " + (endsAtMax(range, highest) ? "max" : range.last());
                    default -> value.toString();
                })
                .collect(Collectors.joining(", "));
    }

    private String service(ServiceElement service) {
        return block("service " + service.name(), options(service.options()), each(service.rpcs(), this::rpc));
    }

    private String rpc(RpcElement rpc) {
        String options = options(rpc.options());
        return "rpc " + rpc.name()
                + " (" + (rpc.requestStreaming() ? "stream " : "") + rpc.requestType() + ")"
                + " returns (" + (rpc.responseStreaming() ? "stream " : "") + rpc.responseType() + ")"
                + (options.isEmpty() ? "" : " {" + sections(2, options) + "}") + ";\n";
    }

    private String options(List<OptionElement> options) {
        return each(shown(options), option -> "option " + OptionPrinter.assignment(option) + ";\n");
    }

    /** Ends a declaration, with its options in brackets. */
    private String ending(List<OptionElement> options) {
        return inBrackets(options) + ";\n";
    }

    private String inBrackets(List<OptionElement> options) {
        List<OptionElement> shown = shown(options);
        return shown.isEmpty() ? "" : " " + OptionPrinter.brackets(shown);
    }

    private List<OptionElement> shown(List<OptionElement> options) {
        return options.stream()
                .filter(option -> withExtensions
                        || !option.isParenthesized()
                        || option.name().startsWith("confluent."))
                .toList();
    }

    private static String label(@Nullable Label label) {
        return label == null ? "" : label.name().toLowerCase(Locale.ROOT) + " ";
    }

    private static String block(String head, String... sections) {
        return head + " {" + sections(2, sections) + "}\n";
    }

    /** Puts a line break before each section that is not empty. */
    private static String sections(int indent, String... sections) {
        return each(List.of(sections), section -> section.isEmpty() ? "" : "\n" + section.indent(indent));
    }

    private static <T> String each(List<T> items, Function<T, String> printer) {
        StringBuilder text = new StringBuilder();
        for (T item : items) {
            text.append(printer.apply(item));
        }
        return text.toString();
    }
}
