package io.barnabas.net.schema.format.protobuf;

import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.protobuf.ProtoTree.Kind;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.OptionPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parser of options, whose values in braces have Protobuf's text format. */
final class OptionReader {
    private final Tokens in;

    OptionReader(Tokens in) {
        this.in = in;
    }

    /** Reads the rest of a statement that began with {@code option}. */
    OptionElement statement() throws SchemaException {
        OptionElement option = assignment(true);
        in.expect(';');
        return option;
    }

    /** Reads options in brackets, if there are any. */
    List<OptionElement> inBrackets() throws SchemaException {
        List<OptionElement> options = new ArrayList<>();
        if (in.take('[')) {
            do {
                options.add(assignment(true));
            } while (in.take(','));
            in.expect(']');
        }
        return options;
    }

    private OptionElement assignment(boolean isFirstPart) throws SchemaException {
        boolean isExtension = in.isAt("(");
        String name = isFirstPart || in.isAt("([") ? key() : in.word();
        if (in.take('.')) {
            return new OptionElement(name, Kind.OPTION, assignment(false), isExtension);
        }
        in.expect('=');
        return switch (value()) {
            case OptionPrimitive(Kind kind, Object literal) -> new OptionElement(name, kind, literal, isExtension);
            case Map<?, ?> members -> new OptionElement(name, Kind.MAP, members, isExtension);
            case List<?> items -> new OptionElement(name, Kind.LIST, items, isExtension);
            case Object string -> new OptionElement(name, Kind.STRING, string, isExtension);
        };
    }

    /** Reads the name of a field or an extension, or the type URL of an {@code Any}. Brackets are kept, parentheses are not. */
    private String key() throws SchemaException {
        if (in.take('[')) {
            List<String> parts = new ArrayList<>();
            do {
                parts.add(in.name());
            } while (in.take('/'));
            in.expect(']');
            return "[" + String.join("/", parts) + "]";
        }
        boolean isParenthesized = in.take('(');
        String name = in.name();
        if (isParenthesized) {
            in.expect(')');
        }
        return name;
    }

    private Object value() throws SchemaException {
        if (in.take('{')) {
            return members('}');
        } else if (in.take('<')) {
            return members('>');
        } else if (in.take('[')) {
            return items();
        } else if (in.isAtString()) {
            return in.string();
        }
        boolean isNumber = in.isAt("-0123456789");
        String literal = in.literal();
        Kind word = literal.equals("true") || literal.equals("false") ? Kind.BOOLEAN : Kind.ENUM;
        return new OptionPrimitive(isNumber ? Kind.NUMBER : word, literal);
    }

    /** The values of a key that occurs several times become one list. */
    private Map<String, Object> members(char end) throws SchemaException {
        Map<String, List<Object>> byKey = new LinkedHashMap<>();
        while (!in.take(end)) {
            byKey.computeIfAbsent(key(), _ -> new ArrayList<>()).add(member());
            if (!in.take(',')) {
                in.take(';');
            }
        }
        Map<String, Object> members = new LinkedHashMap<>();
        byKey.forEach((key, values) -> members.put(
                key,
                values.size() == 1
                        ? values.getFirst()
                        : values.stream()
                                .flatMap(value -> OptionCompiler.items(value).stream())
                                .toList()));
        return members;
    }

    private Object member() throws SchemaException {
        if (in.take('.')) {
            // Canonical texts have {[a].b: 1} as {[a]: {b: "1"}}.
            String key = in.word();
            Object value = member();
            return Map.of(key, value instanceof OptionPrimitive primitive ? primitive.value() : value);
        }
        in.require(in.take(':') || in.isAt("{<["), "expected ':'");
        return value();
    }

    private List<Object> items() throws SchemaException {
        List<Object> items = new ArrayList<>();
        while (!in.take(']')) {
            items.add(value());
            in.require(in.take(',') || in.isAt("]"), "expected ',' or ']'");
        }
        return items;
    }
}
