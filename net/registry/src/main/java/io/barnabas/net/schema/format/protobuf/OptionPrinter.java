package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.TextFormat;
import io.barnabas.net.schema.format.protobuf.ProtoTree.Kind;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The printer of options and their values, in the layout of the canonical text. */
final class OptionPrinter {
    private OptionPrinter() {}

    static OptionElement defaultValue(String type, String literal) {
        return switch (type) {
            case "string" -> new OptionElement("default", Kind.STRING, literal, false);
            case "bytes" -> verbatim("default", '"' + TextFormat.escapeBytes(Literals.bytes(literal)) + '"');
            default -> verbatim("default", literal);
        };
    }

    static OptionElement jsonName(String name) {
        return new OptionElement("json_name", Kind.STRING, name, false);
    }

    /** Returns an option whose name and value are printed as they are. */
    static OptionElement verbatim(String name, String value) {
        return new OptionElement(name, Kind.ENUM, value, false);
    }

    static String assignment(OptionElement option) {
        return name(option) + " = " + value(option);
    }

    /** Returns what stands before the equals sign. */
    static String name(OptionElement option) {
        String name = option.isParenthesized() ? "(" + option.name() + ")" : option.name();
        return option.value() instanceof OptionElement inner ? name + "." + name(inner) : name;
    }

    /** Returns what stands after the equals sign. */
    static String value(OptionElement option) {
        return switch (option.kind()) {
            case OPTION -> value((OptionElement) option.value());
            case BOOLEAN, NUMBER, ENUM -> option.value().toString();
            case STRING, MAP -> item(option.value());
            case LIST -> brackets((List<?>) option.value());
        };
    }

    /** Prints options or values in brackets: one on the same line, more on a line each. */
    static String brackets(List<?> items) {
        return items.size() == 1 ? "[" + item(items.getFirst()) + "]" : item(items);
    }

    private static String item(Object value) {
        return switch (value) {
            case OptionElement option -> assignment(option);
            case OptionPrimitive primitive -> primitive.value().toString();
            case List<?> list ->
                "[\n" + lines(list.stream().map(OptionPrinter::item).toList()) + "]";
            case Map<?, ?> members -> {
                List<String> lines = new ArrayList<>();
                members.forEach((key, member) -> lines.add(key + ": " + item(member)));
                yield "{\n" + lines(lines) + "}";
            }
            default -> Literals.quote(value.toString());
        };
    }

    private static String lines(List<String> items) {
        return String.join(",\n", items).indent(2);
    }
}
