package io.barnabas.net.schema.format.protobuf;

import static io.barnabas.net.schema.format.protobuf.Schemas.base64;
import static io.barnabas.net.schema.format.protobuf.Schemas.descriptor;
import static io.barnabas.net.schema.format.protobuf.Schemas.onSmallStack;
import static io.barnabas.net.schema.format.protobuf.Schemas.parse;
import static io.barnabas.net.schema.format.protobuf.Schemas.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.seeds.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of schemas that are invalid, damaged, too deep or too large. */
class ProtobufRefusalTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message M { Missing a = 1; }                        | M.a: the type Missing is not defined
            message M { google.type.Money a = 1; }              | needs the import "google/type/money.proto"
            import "other.proto";                               | The import "other.proto" is not built in
            message M { int32 a = 1; int32 b = 1; }             | M.b: the number 1 is already used by a
            message M { int32 a = 1; int32 a = 2; }             | "a" is already defined
            message M {} message M {}                           | is already defined
            message M { int32 a = 0; }                          | is not between 1 and 536870911
            message M { int32 a = 536870912; }                  | is not between 1 and 536870911
            message M { int32 a = 19000; }                      | belong to Protobuf itself
            message M { reserved 1 to 3; int32 a = 3; }         | M.a: the number 3 is reserved
            message M { reserved "a"; int32 a = 3; }            | M.a: the name is reserved
            message M { reserved 1 to 3, 3; }                   | overlaps another
            message M { reserved 3 to 1; }                      | ends before it begins
            message M { map<float, int32> a = 1; }              | the key of a map must be
            message M { map<int32, map<int32, M>> a = 1; }      | M.a: the type map<int32, M> is not defined
            message M { oneof o { map<int32, M> a = 1; } }      | a map cannot be a member of a oneof
            message M { option map_entry = true; }              | a map entry has the fields key = 1 and value = 2
            message M { int32 a = 1 [default = 1]; }            | proto3 has no default values
            message M { required int32 a = 1; }                 | forbidden in proto3
            message M { extensions 1; }                         | proto3 has no extension ranges
            message M { group G = 1 {} }                        | proto3 has no groups
            message M { string a = 1 [packed = true]; }         | M.a: [packed = true]
            message M { int32 a = 1 [deprecated = "yes"]; }     | deprecated needs a value of the type bool
            message M { int32 a = 1 }                           | schema:2:
            enum E { A = 1; }                                   | needs a value with the number 0
            enum E { A = 0; B = 0; }                            | allow_alias is not set
            enum E { reserved 1; A = 0; B = 1; }                | E.B: the number 1 is reserved
            enum E {}                                           | an enum needs a value
            service S { rpc Call (In) returns (In); }           | S.Call: the type In is not defined
            /* open                                             | starts on line 2 is not closed
            """)
    void invalidProto3(String declarations, String reason) {
        assertThatThrownBy(() -> parse(proto3(declarations)))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                                | The schema is empty
            edition = "2023"; message M {}                                    | editions are not supported
            {"type": "record"}                                                | Syntax error
            nonsense                                                          | neither .proto text nor a FileDescriptorProto
            message M { optional int32 a = 1 [default = 2147483648]; }        | M.a: the default 2147483648 is not a valid int32
            message M { extensions 5; } extend M { optional int32 a = 6; }    | does not declare 6 as an extension number
            """)
    void invalidFile(String text, String reason) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            syntax: "editions" edition: EDITION_2023                                   | editions are not supported
            message_type { name: "A {} message B" }                                    | invalid name
            message_type { name: "M" field { name: "a" number: 1 oneof_index: 0 } }    | M.a: its oneof is not defined
            message_type { name: "M" field { name: "a" number: 1 type: TYPE_GROUP } }  | M.a: a group is supported only
            dependency: "other.proto"                                                  | The import "other.proto"
            """)
    void invalidDescriptor(String descriptor, String reason) throws Exception {
        String text = base64(TextFormat.parse(descriptor, FileDescriptorProto.class));

        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void invalidReferenceIsNamed() {
        assertThatThrownBy(() -> parse("message M {}", "bad.proto", "message B { optional C c = 1; }"))
                .hasMessage("In the reference \"bad.proto\": B.c: the type C is not defined");
    }

    @Test
    void importOfAnImportIsNotVisible() {
        assertThatThrownBy(() -> parse(
                        "import 'b.proto'; message M { optional A a = 1; }",
                        "a.proto",
                        "message A {}",
                        "b.proto",
                        "import 'a.proto';"))
                .hasMessage("M.a: the type A needs the import \"a.proto\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``               | message M {     | 50000  | ``      | levels deep
            option (a) =     | {a:             | 50000  | ``      | levels deep
            option (a) =     | [               | 50000  | ``      | levels deep
            option (a)       | .b              | 50000  | = 1;    | levels deep
            message M {      | map<a,          | 50000  | ``      | levels deep
            message M        | a               | 600    | {}      | longer than 512 characters
            ``               | option a = 1;   | 60000  | ``      | more than 50000 declarations
            ``               | message M {}    | 20000  | ``      | more than 10000 blocks
            message M {}     | /**/            | 300000 | ``      | longer than 1048576 characters
            """)
    void pastALimit(String head, String piece, int times, String tail, String reason) {
        assertThatThrownBy(() -> onSmallStack(() -> parse(head + piece.repeat(times) + tail)))
                .cause()
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void longNamesCannotBeMultiplied() {
        String head = "package " + "p".repeat(400) + "; import 'google/protobuf/descriptor.proto';";
        String fields = IntStream.range(1, 10_000)
                .mapToObj(i -> "optional M f" + i + " = " + i + ";")
                .collect(Collectors.joining());
        String option = "extend google.protobuf.FileOptions { repeated int32 a = 5000; } option (a) = ["
                + "1,".repeat(20_000) + "1];";

        assertThatThrownBy(() -> parse(head + "message M {" + fields + "}"))
                .hasMessageContaining("The full names of the fields");
        assertThatThrownBy(() -> parse(head + option)).hasMessageContaining("options of the schema are too many");
    }

    @Test
    @Tag("cluster")
    void pathsOfOptionsCannotMakeEndlessMessages() {
        String text = """
                import "google/protobuf/descriptor.proto";
                message M { optional M m = 1; optional int32 x = 2; }
                extend google.protobuf.FileOptions { repeated M o = 5000; }
                """ + ("option (o)" + ".m".repeat(60) + ".x = 1;").repeat(7000);

        assertThatThrownBy(() -> parse(text)).hasMessageContaining("options of the schema are too many");
    }

    @Test
    void deepestSchemaWorksInEveryForm() throws Exception {
        String text = "//\n".repeat(300_000) + "message M {".repeat(64) + "}".repeat(64);

        assertThat(onSmallStack(() -> parse(parse(text).text("serialized")).recordNames()))
                .hasSize(64);
    }

    @Test
    void deepDescriptorIsRefused() {
        DescriptorProto message = DescriptorProto.newBuilder().setName("M").build();
        for (int i = 0; i < 200; i++) {
            message = DescriptorProto.newBuilder()
                    .setName("M")
                    .addNestedType(message)
                    .build();
        }
        String text =
                base64(FileDescriptorProto.newBuilder().addMessageType(message).build());

        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("levels deep");
    }

    @Test
    @Tag("search")
    void damagedSchemaIsRefusedOrHasAStableText() throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        int accepted = 0;
        int schemas = Seeds.bound(200, 1000);
        for (int i = 0; i < schemas; i++) {
            String text = i % 2 == 0 ? ProtobufTextTest.ORDER : ProtobufTextTest.LEGACY;
            boolean binary = i % 4 < 2;
            byte[] bytes = binary ? descriptor(parse(text)).toByteArray() : text.getBytes(StandardCharsets.UTF_8);
            bytes[random.nextInt(bytes.length)] = bytes[random.nextInt(bytes.length)];
            String damaged =
                    binary ? Base64.getEncoder().encodeToString(bytes) : new String(bytes, StandardCharsets.UTF_8);
            ParsedSchema schema;
            try {
                schema = parse(damaged);
            } catch (SchemaException refused) {
                continue;
            }
            accepted++;
            assertThat(parse(schema.text()).text()).as(damaged).isEqualTo(schema.text());
            assertThat(parse(schema.normalizedText()).normalizedText())
                    .as(damaged)
                    .isEqualTo(schema.normalizedText());
        }
        assertThat(accepted).isBetween(schemas / 20, schemas * 19 / 20);
    }
}
