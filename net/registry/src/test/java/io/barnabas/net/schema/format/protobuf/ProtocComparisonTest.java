package io.barnabas.net.schema.format.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the reader with protoc on generated files. The reader may accept more, because stored schemas must stay valid. */
@Tag("search")
class ProtocComparisonTest {
    private ExtensionRegistry extensions;

    @Test
    void everyFileThatProtocAcceptsHasItsDescriptor(@TempDir Path directory) throws Exception {
        Protoc protoc = withOptions(directory);
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        List<String> names = new ArrayList<>();
        for (int id = 0; id < Seeds.bound(40, 500); id++) {
            names.add(id + ".proto");
            Files.writeString(directory.resolve(names.getLast()), generate(random, id));
        }

        List<FileDescriptorProto> valid = protoc.compile(names);

        assertThat(valid).hasSizeGreaterThan(names.size() / 3);
        for (FileDescriptorProto expected : valid) {
            String text = Files.readString(directory.resolve(expected.getName()));
            try {
                compare(text, expected);
            } catch (SchemaException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\nin the file\n" + text, e);
            }
        }
    }

    static String generate(SplittableRandom random, int id) {
        Choices choose = new Choices(random);
        String tokens = new RandomProtoFile(choose, id).tokens();
        return choose.layOut(choose.oneIn(8) ? choose.mutate(tokens) : tokens);
    }

    Protoc withOptions(Path directory) throws Exception {
        Protoc protoc = new Protoc(directory);
        Files.writeString(directory.resolve("open.proto"), RandomOptions.OPEN);
        Files.writeString(directory.resolve("options.proto"), RandomOptions.DECLARATIONS);
        List<FileDescriptorProto> files = protoc.compile(List.of("open.proto", "options.proto"));
        FileDescriptor open = FileDescriptor.buildFrom(files.get(0), new FileDescriptor[0]);
        Symbols symbols = new Symbols();
        symbols.add(FileDescriptor.buildFrom(
                files.get(1), new FileDescriptor[] {AnyProto.getDescriptor(), DescriptorProtos.getDescriptor(), open}));
        extensions = symbols.registry();
        return protoc;
    }

    static ParsedSchema parse(String text) throws SchemaException {
        return Schemas.parse(text, "open.proto", RandomOptions.OPEN, "options.proto", RandomOptions.DECLARATIONS);
    }

    void compare(String text, FileDescriptorProto expected) throws IOException, SchemaException {
        Set<String> facts = facts(expected);
        ParsedSchema schema = parse(text);
        assertHas(facts, schema, "the text");
        ParsedSchema stored = parse(schema.text());
        assertThat(stored.text()).isEqualTo(schema.text());
        assertThat(stored.normalizedText()).isEqualTo(schema.normalizedText());
        assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
        assertHas(facts, stored, "the canonical text");
        assertHas(facts, parse(Schemas.base64(expected)), "protoc's descriptor");
        assertThat(stored.incompatibilities(schema)).isEmpty();
    }

    private void assertHas(Set<String> expected, ParsedSchema schema, String form) throws IOException {
        Set<String> actual = facts(Schemas.descriptor(schema));
        assertThat(actual.stream().filter(fact -> !expected.contains(fact)).toList())
                .as("the differences after reading %s", form)
                .isEqualTo(
                        expected.stream().filter(fact -> !actual.contains(fact)).toList());
    }

    /** Returns every value of a descriptor with its path, without the order of the declarations that the canonical text moves. */
    private Set<String> facts(FileDescriptorProto file) throws IOException {
        Set<String> facts = new TreeSet<>();
        collect(
                "",
                file.toBuilder()
                        .clearName()
                        .setSyntax(file.hasSyntax() ? file.getSyntax() : "proto2")
                        .build(),
                file,
                facts);
        return facts;
    }

    private void collect(String path, Message message, Message parent, Set<String> facts) throws IOException {
        for (var entry : message.getAllFields().entrySet()) {
            String key = entry.getKey().getName();
            List<?> values = entry.getValue() instanceof List<?> list ? list : List.of(entry.getValue());
            for (int i = 0; i < values.size(); i++) {
                if (!(values.get(i) instanceof Message inner)) {
                    facts.add(path + "/" + key + " = " + meaning(key, values.get(i), message, parent));
                } else if (key.equals("options")) {
                    String options = TextFormat.printer()
                            .printToString(DynamicMessage.parseFrom(
                                    inner.getDescriptorForType(), inner.toByteString(), extensions));
                    if (!options.isEmpty()) {
                        facts.add(path + "/options = " + options);
                    }
                } else {
                    boolean isMoved = Set.of("message_type", "nested_type", "field", "extension", "oneof_decl")
                            .contains(key);
                    Object place = isMoved
                            ? inner.getField(inner.getDescriptorForType().findFieldByName("name"))
                            : i;
                    collect(path + "/" + key + " " + place, inner, message, facts);
                }
            }
        }
        if (message instanceof FieldDescriptorProto field && !field.hasJsonName()) {
            facts.add(path + "/json_name = " + Normalizer.camelCase(field.getName()));
        }
    }

    private static Object meaning(String key, Object value, Message message, Message parent) throws IOException {
        return switch (key) {
            case "public_dependency", "weak_dependency" ->
                ((FileDescriptorProto) message).getDependency((Integer) value);
            case "oneof_index" ->
                ((DescriptorProto) parent).getOneofDecl((Integer) value).getName();
            case "default_value" -> {
                String number = value.toString().replace("inf", "Infinity").replace("nan", "NaN");
                // Adding zero drops the sign of a negative zero, as normalized texts do.
                yield switch (((FieldDescriptorProto) message).getType()) {
                    case TYPE_FLOAT -> Float.parseFloat(number) + 0f;
                    case TYPE_DOUBLE -> Double.parseDouble(number) + 0d;
                    case TYPE_BYTES -> unescape(value.toString());
                    default -> value;
                };
            }
            default -> value;
        };
    }

    private static String unescape(String bytes) throws IOException {
        return HexFormat.of().formatHex(TextFormat.unescapeBytes(bytes).toByteArray());
    }
}
