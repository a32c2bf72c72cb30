package io.barnabas.net.schema.format.protobuf;

import static io.barnabas.net.schema.format.protobuf.Schemas.onSmallStack;
import static io.barnabas.net.schema.format.protobuf.Schemas.parse;
import static io.barnabas.net.schema.format.protobuf.Schemas.proto3;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the verdicts on changes. A row has the writer, the reader, and a part of the only reason or nothing. */
class ProtobufCompatibilityTest {
    private static final String TYPES = "message A {} message B {} enum E { Z = 0; } enum F { Y = 0; }";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int32 a = 1;                 | int32 a = 1; string b = 2;    |
            int32 a = 1; string b = 2;   | int32 a = 1;                  |
            int32 a = 1;                 | int32 renamed = 1;            |
            int32 a = 1;                 | string a = 2;                 |
            int32 a = 1;                 | uint64 a = 1;                 |
            bool a = 1;                  | E a = 1;                      |
            E a = 1;                     | F a = 1;                      |
            sint32 a = 1;                | sint64 a = 1;                 |
            string a = 1;                | bytes a = 1;                  |
            fixed32 a = 1;               | sfixed32 a = 1;               |
            fixed64 a = 1;               | sfixed64 a = 1;               |
            int32 a = 1;                 | sint32 a = 1;                 | M.a (field 1): the writer's int32 cannot be read as sint32
            fixed32 a = 1;               | fixed64 a = 1;                | fixed32 cannot be read as fixed64
            fixed32 a = 1;               | float a = 1;                  | fixed32 cannot be read as float
            float a = 1;                 | double a = 1;                 | float cannot be read as double
            E a = 1;                     | string a = 1;                 | E cannot be read as string
            A a = 1;                     | bytes a = 1;                  | A cannot be read as bytes
            A a = 1;                     | B a = 1;                      | A cannot be read as B
            A a = 1;                     | repeated .A a = 1;            |
            int32 a = 1;                 | repeated int32 a = 1;         |
            int32 a = 1;                 | optional int32 a = 1;         |
            optional string a = 1;       | repeated string a = 1;        |
            optional int32 a = 1;        | repeated int32 a = 1;         | optional for the writer and repeated for the reader
            repeated E a = 1;            | optional E a = 1;             | repeated for the writer and optional for the reader
            map<int32, A> a = 1;         | map<int64, A> b = 1;          |
            map<int32, A> a = 1;         | int32 b = 2;                  |
            map<int32, A> a = 1;         | map<string, A> a = 1;         | map<int32, A> cannot be read as map<string, A>
            map<int32, A> a = 1;         | map<int32, B> a = 1;          | cannot be read as map<int32, B>
            map<int32, A> a = 1;         | repeated A a = 1;             | cannot be read as A
            message N {}                 | message O {} message N {}     |
            message N {}                 | enum N { X = 0; }             | M.N: the reader does not have this message
            message N { int32 a = 1; }   | message N { string a = 1; }   | M.N.a (field 1)
            enum N { X = 0; W = 1; }     | enum N { V = 0; }             |
            enum N { X = 0; }            | int32 a = 1;                  |
            M a = 1; int32 b = 2;        | M a = 1; float b = 2;         | M.b (field 2)
            int32 a = 1;                              | oneof o { int32 a = 1; int32 b = 2; }     |
            optional int32 a = 1;                     | int32 b = 2;                              |
            oneof o { int32 a = 1; }                  | oneof o { int32 a = 1; int32 b = 2; }     |
            oneof o { int32 a = 1; int32 b = 2; }     | oneof p { int32 a = 1; int32 b = 2; }     |
            oneof o { int32 a = 1; int32 b = 2; }     | int32 a = 1; repeated int32 b = 2;        |
            oneof o { int32 a = 1; int32 b = 2; }     | int32 c = 3;                              |
            oneof o { int32 a = 1; int32 b = 2; }     | oneof o { int32 a = 1; }                  | M.b (field 2): the reader does not have this member
            oneof o { int32 a = 1; int32 b = 2; }     | int32 a = 1;                              | does not have this member of the oneof o
            oneof o { int32 a = 1; }                  | oneof o { int32 c = 3; }                  | does not have this member of the oneof o
            oneof o { int32 a = 1; }                  | oneof p { string a = 1; }                 | int32 cannot be read as string
            int32 a = 1; int32 b = 2;                 | oneof o { int32 a = 1; int32 b = 2; }     | M.o: the reader's oneof keeps only one of a, b
            oneof o { int32 a = 1; } int32 b = 2;     | oneof o { int32 a = 1; int32 b = 2; }     | keeps only one of a, b
            oneof o { E a = 1; } oneof p { E b = 2; } | oneof o { E a = 1; E b = 2; }             | keeps only one of a, b
            """)
    void fieldsOfProto3(String writer, String reader, String reason) throws Exception {
        check(proto3(TYPES + "message M {" + writer + "}"), proto3(TYPES + "message M {" + reader + "}"), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional int32 a = 1;  | optional int32 a = 1 [default = 4]; extensions 5; |
            optional int32 a = 1;  | optional int32 a = 1; required int32 b = 2;       | M.b (field 2): the reader requires this field
            required int32 a = 1;  | optional int32 b = 2;                             | M.a (field 1): the reader does not have this required
            required int32 a = 1;  | optional int32 a = 1;                             | required for the writer and optional for
            required string a = 1; | optional string a = 1;                            |
            optional group G = 1 { optional int32 a = 1; } | optional int32 b = 2;     |
            optional group G = 1 { optional int32 a = 1; } | optional group G = 1 { optional float a = 1; } | M.G.a (field 1)
            optional group G = 1 { }                       | optional G g = 1; message G { }                | group M.G cannot be read as M.G
            """)
    void fieldsOfProto2(String writer, String reader, String reason) throws Exception {
        check("message M {" + writer + "}", "message M {" + reader + "}", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message A {} message B {}  | message B {} message C {} message A {} |
            message A {} message B {}  | message A {}                           | B: the reader does not have this message
            package a; message A {}    | package b; message A {}                | package: the writer's is "a", the reader's "b"
            message A {} service S {}  | syntax = "proto3"; message A {}        |
            """)
    void files(String writer, String reader, String reason) throws Exception {
        check(writer, reader, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message Used { int32 a = 1; } | message Used { int64 a = 1; int32 b = 2; }      |
            message Used { int32 a = 1; } | message Used { string a = 1; }                  | Used.a (field 1)
            message Used {} message Other { int32 a = 1; }             | message Used {}    |
            message Used { Deep d = 1; } message Deep { int32 a = 1; } | message Used { Deep d = 1; } message Deep { float a = 1; } | Deep.a
            """)
    void referencedFiles(String writer, String reader, String reason) throws Exception {
        String text = proto3("import 'used.proto'; message M { map<string, Used> used = 1; }");

        check(parse(text, "used.proto", proto3(writer)), parse(text, "used.proto", proto3(reader)), reason);
    }

    @Test
    @Tag("cluster")
    void chainOfMessagesMayBeLongerThanTheStack() throws Exception {
        String chain = IntStream.range(0, 9000)
                .mapToObj(i -> "message M" + i + " { M" + (i + 1) + " next = 1; }")
                .collect(Collectors.joining());
        String text = proto3("import 'chain.proto'; message Head { M0 first = 1; }");

        List<String> reasons = onSmallStack(() -> parse(
                        text, "chain.proto", proto3(chain + "message M9000 { int32 a = 1; }"))
                .incompatibilities(parse(text, "chain.proto", proto3(chain + "message M9000 { string a = 1; }"))));

        assertThat(reasons).singleElement().asString().startsWith("M9000.a");
    }

    /** The verdict is the same when a client sent the reader as a descriptor. */
    private static void check(String writer, String reader, String reason) throws SchemaException {
        check(parse(writer), parse(reader), reason);
        check(parse(writer), parse(parse(reader).text("serialized")), reason);
    }

    private static void check(ParsedSchema writer, ParsedSchema reader, String reason) {
        if (reason == null) {
            assertThat(reader.incompatibilities(writer)).isEmpty();
        } else {
            assertThat(reader.incompatibilities(writer))
                    .singleElement()
                    .asString()
                    .contains(reason);
        }
    }
}
