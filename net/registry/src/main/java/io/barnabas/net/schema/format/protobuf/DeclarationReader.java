package io.barnabas.net.schema.format.protobuf;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parser of proto2 and proto3 files, by recursive descent.
 *
 * <p>It takes protoc's grammar, and also what Square's Wire takes, such as hyphens in option values and misplaced {@code reserved}
 * statements. Confluent's registry parses with Wire, so stored schemas can have these.
 */
final class DeclarationReader {
    private static final Pattern FIELD_WITHOUT_LABEL = Pattern.compile("\\w++[\\s.][\\s\\w.]++=\\s*+\\d");

    private final Tokens in;
    private final OptionReader options;
    private boolean proto3;

    DeclarationReader(Tokens in) {
        this.in = in;
        this.options = new OptionReader(in);
    }

    ProtoTree file() throws SchemaException {
        String syntax = in.take("syntax") ? syntax() : null;
        String packageName = null;
        List<String> plain = new ArrayList<>();
        List<String> exported = new ArrayList<>();
        List<String> weak = new ArrayList<>();
        List<ServiceElement> services = new ArrayList<>();
        MessageElement scope = emptyMessage("");
        while (!in.isAtEnd()) {
            if (in.take("package")) {
                packageName = in.name();
                in.expect(';');
            } else if (in.take("import")) {
                (in.take("public") ? exported : in.take("weak") ? weak : plain).add(path(in.string()));
                in.expect(';');
            } else if (in.take("service")) {
                services.add(service());
            } else {
                in.require(in.take(';') || declaration(scope), "expected a declaration, such as a message");
            }
        }
        return new ProtoTree(
                packageName,
                syntax,
                plain,
                exported,
                weak,
                scope.nestedTypes(),
                services,
                scope.extendDeclarations(),
                scope.options());
    }

    private String syntax() throws SchemaException {
        in.expect('=');
        String syntax = in.string();
        proto3 = syntax.equals("proto3");
        in.require(proto3 || syntax.equals("proto2"), "expected the syntax proto2 or proto3");
        in.expect(';');
        return syntax;
    }

    private static String path(String written) {
        String path = written.replace('\\', '/');
        return Stream.of(path.split("/", -1))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/", path.startsWith("/") ? "/" : "", ""));
    }

    /** Reads one of the statements that files and messages have in common; returns false at any other. */
    private boolean declaration(MessageElement scope) throws SchemaException {
        if (in.take("message")) {
            scope.nestedTypes().add(message(in.word()));
        } else if (in.take("enum")) {
            scope.nestedTypes().add(enumeration());
        } else if (in.take("extend")) {
            scope.extendDeclarations().add(extend());
        } else {
            return optionOrReserved(scope.options(), scope.reserveds());
        }
        return true;
    }

    private boolean optionOrReserved(List<OptionElement> declared, List<ReservedElement> reserved)
            throws SchemaException {
        if (in.take("option")) {
            declared.add(options.statement());
        } else if (in.take("reserved")) {
            reserved.add(new ReservedElement(ranges(true)));
            in.expect(';');
        } else {
            return false;
        }
        return true;
    }

    private interface Statement {
        void read() throws SchemaException;
    }

    private void block(Statement statement) throws SchemaException {
        in.expect('{');
        while (!in.take('}')) {
            in.require(!in.isAtEnd(), "expected '}'");
            if (!in.take(';')) {
                statement.read();
            }
        }
    }

    private static MessageElement emptyMessage(String name) {
        return new MessageElement(
                name,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    private MessageElement message(String name) throws SchemaException {
        MessageElement message = emptyMessage(name);
        block(() -> {
            if (in.take("oneof")) {
                message.oneOfs().add(oneof());
            } else if (in.take("extensions")) {
                message.extensions().add(new ExtensionsElement(ranges(false), options.inBrackets()));
                in.expect(';');
            } else if (!declaration(message)) {
                message.fields().add(labeledField());
            }
        });
        return message;
    }

    private OneOfElement oneof() throws SchemaException {
        OneOfElement oneof = new OneOfElement(in.name(), new ArrayList<>(), new ArrayList<>());
        block(() -> {
            if (in.take("option")) {
                oneof.options().add(options.statement());
            } else {
                oneof.fields().add(field(null, type()));
            }
        });
        return oneof;
    }

    private ExtendElement extend() throws SchemaException {
        ExtendElement extend = new ExtendElement(in.name(), new ArrayList<>());
        block(() -> {
            // Here a type can be named "option" or "reserved".
            if ((proto3 && in.isAt(FIELD_WITHOUT_LABEL)) || !optionOrReserved(new ArrayList<>(), new ArrayList<>())) {
                extend.fields().add(labeledField());
            }
        });
        return extend;
    }

    private FieldElement labeledField() throws SchemaException {
        Label label = label();
        in.require(!proto3 || label != Label.REQUIRED, "the label 'required' is forbidden in proto3");
        String type = type();
        if (type.startsWith("map<")) {
            in.require(label == null, "a map cannot have a label");
        } else {
            in.require(proto3 || label != null, "a field of proto2 needs 'optional', 'required' or 'repeated'");
        }
        return field(label, type);
    }

    private @Nullable Label label() {
        for (Label label : Label.values()) {
            if (in.take(label.name().toLowerCase(Locale.ROOT))) {
                return label;
            }
        }
        return null;
    }

    private String type() throws SchemaException {
        String name = in.name();
        if (!name.equals("map") || !in.take('<')) {
            return name;
        }
        String key = type();
        in.expect(',');
        String value = type();
        in.expect('>');
        return "map<" + key + ", " + value + ">";
    }

    private FieldElement field(@Nullable Label label, String type) throws SchemaException {
        String name = in.word();
        in.expect('=');
        int number = in.integer();
        List<OptionElement> declared = options.inBrackets();
        String defaultValue = remove("default", declared);
        String jsonName = remove("json_name", declared);
        MessageElement group = type.equals("group") ? message(name) : null;
        if (group == null) {
            in.expect(';');
        }
        return new FieldElement(label, type, name, defaultValue, jsonName, number, declared, group);
    }

    /** Takes out a property of a field that is written like an option, and returns its value. */
    private static @Nullable String remove(String name, List<OptionElement> declared) {
        Predicate<OptionElement> isProperty =
                option -> !option.isParenthesized() && option.name().equals(name);
        List<OptionElement> found = declared.stream().filter(isProperty).toList();
        declared.removeIf(isProperty);
        return found.isEmpty() ? null : found.getLast().value().toString();
    }

    private List<Object> ranges(boolean allowsNames) throws SchemaException {
        List<Object> values = new ArrayList<>();
        do {
            if (allowsNames && in.isAtString()) {
                values.add(in.string());
            } else {
                int first = in.integer();
                values.add(in.take("to") ? new IntRange(first, in.take("max") ? IntRange.MAX : in.integer()) : first);
            }
        } while (in.take(','));
        return values;
    }

    private EnumElement enumeration() throws SchemaException {
        EnumElement type = new EnumElement(in.word(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        block(() -> {
            if (!optionOrReserved(type.options(), type.reserveds())) {
                String name = in.word();
                in.expect('=');
                type.constants().add(new EnumConstantElement(name, in.integer(), options.inBrackets()));
                in.expect(';');
            }
        });
        return type;
    }

    private ServiceElement service() throws SchemaException {
        ServiceElement service = new ServiceElement(in.word(), new ArrayList<>(), new ArrayList<>());
        block(() -> {
            if (in.take("rpc")) {
                service.rpcs().add(rpc());
            } else {
                in.require(optionOrReserved(service.options(), new ArrayList<>()), "expected 'rpc' or 'option'");
            }
        });
        return service;
    }

    private RpcElement rpc() throws SchemaException {
        String name = in.word();
        in.expect('(');
        boolean streamsRequests = in.take("stream");
        String request = in.name();
        in.expect(')');
        in.require(in.take("returns"), "expected 'returns'");
        in.expect('(');
        boolean streamsResponses = in.take("stream");
        String response = in.name();
        in.expect(')');
        List<OptionElement> declared = new ArrayList<>();
        if (in.isAt("{")) {
            block(() -> in.require(optionOrReserved(declared, new ArrayList<>()), "expected 'option'"));
        } else {
            in.expect(';');
        }
        return new RpcElement(name, request, response, streamsRequests, streamsResponses, declared);
    }
}
