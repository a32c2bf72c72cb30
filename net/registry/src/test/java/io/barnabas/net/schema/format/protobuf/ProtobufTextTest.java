package io.barnabas.net.schema.format.protobuf;

import static io.barnabas.net.schema.format.protobuf.Schemas.base64;
import static io.barnabas.net.schema.format.protobuf.Schemas.descriptor;
import static io.barnabas.net.schema.format.protobuf.Schemas.parse;
import static io.barnabas.net.schema.format.protobuf.Schemas.proto3;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TypeProto;
import com.google.type.PhoneNumberProto;
import io.barnabas.net.schema.format.ParsedSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the texts of a schema, and of the way from text to descriptor and back. */
class ProtobufTextTest {
    static final String ORDER = """
            syntax = "proto3";  // with a comment
            package shop;
            import "google/protobuf/timestamp.proto"; import "confluent/meta.proto";
            option java_package = "shop.v1"; option go_package = 'shop/v1';
            enum State { option allow_alias = true; NEW = 0; FRESH = 0; LOST = -1 [deprecated = true]; reserved 7 to max; }
            /* The first message. */
            message Order {
              oneof payment { string voucher = 9; string card = 8 [(confluent.field_meta).tags = "PII"]; }
              map<string, Line> lines = 2;
              message Line { int32 count = 1; reserved "old", "gone"; reserved 4 to 6, 2; }
              optional google.protobuf.Timestamp paid_at = 1 [json_name = "paid", deprecated = true];
            }
            message Nothing {}
            service Orders { rpc Watch(Nothing) returns (stream Order) { option deprecated = true; } }
            """;

    static final String LEGACY = """
            syntax = "proto2";
            package old;
            import "google/protobuf/descriptor.proto";
            message Unit { optional string name = 1; repeated double steps = 2; optional Unit base = 3; extensions 10 to 19; }
            extend Unit { optional uint64 code = 10; }
            extend google.protobuf.FieldOptions { optional Unit unit = 5000; repeated bytes marks = 5001; }
            message Reading {
              required float value = 1 [default = -1.50, (unit) = { steps: [1e-7, 0x10] name: "a\\"b\\n" [code]: 18446744073709551615 }];
              optional bytes raw = 2 [default = "\\000\\377z", (marks) = "\\001", (marks) = "\\376"];
              optional string place = 3 [default = "Zürich // 東京", (unit).base.name = "m", (unit).name = "km"];
              repeated group Sample = 4 { optional sint32 delta = 1 [default = -0x10]; map<int32, Unit> units = 2; }
              oneof source { group Probe = 5 { optional double limit = 1 [default = inf]; } Kind kind = 6 [default = DRY]; }
              enum Kind { WET = 1; DRY = 2; }
              extensions 100, 200 to max;
              extend Reading { repeated int32 extra = 100 [packed = true]; }
            }
            """;

    @Test
    void canonicalTextKeepsOrderAndNamesAsWritten() throws Exception {
        assertThat(parse(ORDER).text()).isEqualTo("""
                syntax = "proto3";
                package shop;

                import "google/protobuf/timestamp.proto";
                import "confluent/meta.proto";

                option java_package = "shop.v1";
                option go_package = "shop/v1";

                message Order {
                  map<string, Line> lines = 2;
                  optional google.protobuf.Timestamp paid_at = 1 [
                    deprecated = true,
                    json_name = "paid"
                  ];

                  oneof payment {
                    string voucher = 9;
                    string card = 8 [(confluent.field_meta).tags = "PII"];
                  }

                  message Line {
                    reserved "old", "gone";
                    reserved 4 to 6, 2;
                 \s
                    int32 count = 1;
                  }
                }
                message Nothing {}
                enum State {
                  reserved 7 to max;
                  option allow_alias = true;
                  NEW = 0;
                  FRESH = 0;
                  LOST = -1 [deprecated = true];
                }

                service Orders {
                  rpc Watch (Nothing) returns (stream Order) {
                    option deprecated = true;
                  };
                }
                """);
    }

    @Test
    void normalizedTextSortsAndQualifies() throws Exception {
        assertThat(parse(ORDER).normalizedText()).isEqualTo("""
                syntax = "proto3";
                package shop;

                import "confluent/meta.proto";
                import "google/protobuf/timestamp.proto";

                option go_package = "shop/v1";
                option java_package = "shop.v1";

                message Order {
                  optional .google.protobuf.Timestamp paid_at = 1 [
                    deprecated = true,
                    json_name = "paid"
                  ];
                  map<string, .shop.Order.Line> lines = 2;

                  oneof payment {
                    string card = 8 [(confluent.field_meta) = {
                      tags: "PII"
                    }];
                    string voucher = 9;
                  }

                  message Line {
                    reserved 2;
                    reserved 4 to 6;
                    reserved "gone";
                    reserved "old";
                 \s
                    int32 count = 1;
                  }
                }
                message Nothing {}
                enum State {
                  reserved 7 to max;
                  option allow_alias = true;
                  LOST = -1 [deprecated = true];
                  FRESH = 0;
                  NEW = 0;
                }

                service Orders {
                  rpc Watch (.shop.Nothing) returns (stream .shop.Order) {
                    option deprecated = true;
                  };
                }
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {ORDER, LEGACY})
    void everyFormMeansTheSame(String text) throws Exception {
        ParsedSchema schema = parse(text);
        ParsedSchema fromDescriptor = parse(schema.text("serialized"));

        assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
        assertThat(parse("\uFEFF" + text.replace("\n", "\r\n")).text()).isEqualTo(schema.text());
        assertThat(parse(fromDescriptor.text()).text()).isEqualTo(fromDescriptor.text());
        assertThat(descriptor(fromDescriptor)).isEqualTo(descriptor(schema));
        assertThat(fromDescriptor.normalizedText()).isEqualTo(schema.normalizedText());
        assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
        assertThat(fromDescriptor.incompatibilities(schema)).isEmpty();
        assertThat(schema.incompatibilities(fromDescriptor)).isEmpty();
    }

    @Test
    void optionsGroupsAndDefaultsSurviveTheDescriptor() throws Exception {
        assertThat(parse(parse(LEGACY).text("serialized")).text().replaceAll("\\s+", " "))
                .contains(
                        "(old.unit) = { name: \"a\\\"b\\n\", steps: [ 0.0000001, 16 ], [old.code]: 18446744073709551615 }",
                        "(old.unit) = { name: \"km\", base: { name: \"m\" } }, default = \"Zürich // 東京\"",
                        "default = \"\\000\\377z\"",
                        "repeated group Sample = 4 { optional sint32 delta = 1 [default = -16]; map<int32, .old.Unit> units",
                        "group Probe = 5 { optional double limit = 1 [default = inf]; }",
                        "extensions 100; extensions 200 to max;",
                        "extend .old.Reading { repeated int32 extra = 100 [packed = true]; }");
    }

    /** These libraries hold both the text of a file and the descriptor that protoc made of it. */
    static Stream<FileDescriptor> compiledByProtoc() {
        return Stream.of(
                StructProto.getDescriptor(),
                TypeProto.getDescriptor(),
                PhoneNumberProto.getDescriptor(),
                com.google.api.ClientProto.getDescriptor(),
                com.google.api.MetricProto.getDescriptor(),
                com.google.rpc.ErrorDetailsProto.getDescriptor(),
                com.google.longrunning.OperationsProto.getDescriptor());
    }

    @ParameterizedTest
    @MethodSource("compiledByProtoc")
    void textAndProtocsDescriptorNormalizeAlike(FileDescriptor file) throws Exception {
        SequencedMap<String, String> texts = new LinkedHashMap<>();
        SequencedMap<String, String> descriptors = new LinkedHashMap<>();
        collect(file, texts, descriptors);

        ParsedSchema fromText = new ProtobufParser().parse(texts.pollLastEntry().getValue(), texts);
        ParsedSchema fromDescriptor =
                new ProtobufParser().parse(descriptors.pollLastEntry().getValue(), descriptors);

        assertThat(fromDescriptor.normalizedText()).isEqualTo(fromText.normalizedText());
    }

    private static void collect(FileDescriptor file, Map<String, String> texts, Map<String, String> descriptors)
            throws IOException {
        for (FileDescriptor dependency : file.getDependencies()) {
            collect(dependency, texts, descriptors);
        }
        try (InputStream in = ProtobufTextTest.class.getResourceAsStream("/" + file.getName())) {
            texts.put(file.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        descriptors.put(file.getName(), base64(file.toProto()));
    }

    @Test
    void descriptorOfDescriptorsCanBeRegistered() throws Exception {
        ParsedSchema schema = parse(base64(DescriptorProtos.getDescriptor().toProto()));

        assertThat(schema.recordNames()).contains("google.protobuf.DescriptorProto.ExtensionRange");
        assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
    }

    @Test
    void descriptorKeepsItsMapEntriesAndJsonNamesUntilNormalized() throws Exception {
        ParsedSchema written = parse(proto3("message M { map<string, bool> by_name = 1; }"));
        FileDescriptorProto.Builder sent = descriptor(written).toBuilder();
        sent.getMessageTypeBuilder(0).getFieldBuilder(0).setJsonName("byName");

        ParsedSchema schema = parse(base64(sent.build()));

        assertThat(schema.text())
                .contains("repeated .M.ByNameEntry by_name = 1 [json_name = \"byName\"];", "option map_entry = true;");
        assertThat(schema.normalizedText()).isEqualTo(written.normalizedText());
    }

    @Test
    void serializedFormHasImportsAndFullNames() throws Exception {
        ParsedSchema schema = parse(
                proto3("package a.b; import 'all.proto'; message M { optional c.Kind kind = 1; }"),
                "kind.proto",
                parse(proto3("package a.c; enum Kind { NONE = 0; }")).text("serialized"),
                "all.proto",
                proto3("import public 'kind.proto';"));

        assertThat(descriptor(schema)).isEqualTo(TextFormat.parse("""
                name: "default" package: "a.b" dependency: "all.proto" syntax: "proto3"
                message_type {
                  name: "M"
                  field {
                    name: "kind" number: 1 label: LABEL_OPTIONAL type: TYPE_ENUM type_name: ".a.c.Kind"
                    oneof_index: 0 proto3_optional: true
                  }
                  oneof_decl { name: "_kind" }
                }
                """, FileDescriptorProto.class));
    }

    @Test
    void confluentsTypesHaveTheirWireContract() throws Exception {
        ParsedSchema schema = parse(proto3("""
                import "confluent/type/decimal.proto";
                message M { confluent.type.Decimal price = 1 [(confluent.field_meta) = { params: { key: "scale" value: "2" } }]; }
                """));

        assertThat(descriptor(schema).getMessageType(0).getField(0).getOptions().toByteArray())
                .asHexString()
                .isEqualTo("82440C120A0A057363616C65120132");
        assertThat(parse(schema.text("serialized")).text().replaceAll("\\s+", " "))
                .contains("params: [ { value: \"2\", key: \"scale\" } ]");
    }

    @Test
    void undeclaredOptionsStayInTheTextsOnly() throws Exception {
        ParsedSchema schema = parse("option (z).y = 0x10; option java_package = 'p'; option (a) = { c: [1] b: 2.50 };");

        assertThat(schema.normalizedText()).isEqualTo("""

                option (a) = {
                  b: 2.5,
                  c: 1
                };
                option java_package = "p";
                option (z).y = 16;
                """);
        assertThat(descriptor(schema).getOptions())
                .isEqualTo(DescriptorProtos.FileOptions.newBuilder()
                        .setJavaPackage("p")
                        .build());
    }

    /** protoc rejects these or reads them differently, but registered schemas keep their texts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package my_pkg.1x; reserved 1;                               | package my_pkg.1x;
            import "./google//protobuf/any.proto";                       | import "google/protobuf/any.proto";
            option a.b = c-d; option (x) = { [a].b: 1 (c): 2 };          | option a.b = c-d; option (x) = { [a]: { b: "1" }, c: 2 };
            message (M) { optional int32 a = 08 [default = "5"]; }       | message M { optional int32 a = 8 [default = 5]; }
            option a = "\\303\\251\\q";                                  | option a = "Ã©q";
            enum E { A = 0; reserved 5 to 600000000; }                   | enum E { reserved 5 to max; A = 0; }
            syntax = "proto3"; message optional { optional.B b = 1; message B {} } message B {} | { optional.B b = 1;
            """)
    void textsOfStoredSchemasStay(String written, String canonical) throws Exception {
        assertThat(parse(written).text()).containsIgnoringWhitespaces(canonical);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "message M { map<int32, M> _1 = 1; }",
                "extend google.protobuf.FieldOptions { int32 default = 5000; } message M { M m = 1 [(default) = 1]; }",
                "extend google.protobuf.MessageOptions { int32 o = 5000; } message M { option (o) = 1;"
                        + " extend google.protobuf.MessageOptions { string o = 5001; } }"
            })
    void rareNamesThatProtocAcceptsAreAccepted(String declarations) throws Exception {
        String text = parse(proto3("import 'google/protobuf/descriptor.proto'; " + declarations))
                .text();

        assertThat(parse(text).text()).isEqualTo(text);
    }

    @Test
    void extensionsCanBeLeftOut() throws Exception {
        assertThat(parse(LEGACY).text("ignore_extensions"))
                .contains("required float value = 1 [default = -1.50];")
                .doesNotContain("extend", "extensions", "(unit)");
        assertThat(parse(ORDER).text("ignore_extensions"))
                .isEqualTo(parse(ORDER).text());
    }
}
