package io.barnabas.net.schema.format.protobuf;

import static io.barnabas.net.schema.format.protobuf.Schemas.descriptor;
import static io.barnabas.net.schema.format.protobuf.Schemas.parse;
import static io.barnabas.net.schema.format.protobuf.Schemas.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.seeds.Seeds;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value is stored as it was written, or refused, and all of a record is shown. {@code -Dseed=N} replays the generated values. */
class ProtobufValuesTest {
    private static final long SEED = Seeds.draw();
    private static final String ROW = proto3("""
            import "google/protobuf/any.proto";
            import "google/protobuf/duration.proto";
            import "google/protobuf/field_mask.proto";
            import "google/protobuf/struct.proto";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/wrappers.proto";
            message Row {
              int32 item_count = 1; uint32 u32 = 2; sint64 s64 = 3; fixed64 f64 = 4; float real = 5; optional double wide = 6;
              bool flag = 7; string text = 8; bytes raw = 9; Colour colour = 10; repeated Row rows = 11;
              map<int64, string> by_number = 12; map<string, google.protobuf.Timestamp> by_name = 13;
              google.protobuf.Timestamp at = 14; google.protobuf.Duration took = 15; google.protobuf.Value free = 16;
              google.protobuf.UInt64Value boxed = 17; google.protobuf.Any more = 18; google.protobuf.FieldMask mask = 19;
              oneof choice { int32 left = 20; string right = 21; }
            }
            enum Colour { NONE = 0; RED = 1; }
            """);

    private static String shown(ParsedSchema schema, byte[] payload) throws Exception {
        StringWriter text = new StringWriter();
        schema.decodeText(ByteBuffer.wrap(payload), text);
        return text.toString();
    }

    private static String roundTrip(String members) throws Exception {
        ParsedSchema schema = parse(ROW);
        return shown(schema, schema.encodeText("{" + members + "}", Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "at":"2026-01-02 03:04:05+00"        | "at":"2026-01-02T03:04:05Z"
            "at":"1969-12-31T23:59:59.5-0100"    | "at":"1970-01-01T00:59:59.500Z"
            "took":"-0.5s"                       | "took":"-0.500s"
            "itemCount":"1e3"                    | "item_count":1000
            "f64":18446744073709551615           | "f64":"18446744073709551615"
            "real":-0.0                          | "real":-0.0
            "text":12.50                         | "text":"12.50"
            "raw":"-_8"                          | "raw":"+/8="
            "free":null,"text":null              | "free":null
            "left":null,"right":"r"              | "right":"r"
            "more":{"@type":"x/google.type.Date","year":2026} | "more":{"@type":"x/google.type.Date","year":2026,"month":0,"day":0}
            "more":{"value":"1s","@type":"x/google.protobuf.Duration"} | "more":{"@type":"x/google.protobuf.Duration","value":"1s"}
            """)
    void storesTheValue(String members, String stored) throws Exception {
        assertThat(roundTrip(members)).contains(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "at":"2026-02-30T00:00:00Z"                | Row.at: expected google.protobuf.Timestamp
            "at":"2026-01-02T25:00:00Z"                | does not exist
            "at":"2026-01-02T00:00:00+99:00"           | not a valid offset
            "at":"2026-01-02T00:00:00.0000000001Z"     | more precise
            "at":"0000-01-01T00:00:00Z"                | outside the years
            "by_name":{"a":"2026-04-31T00:00:00Z"}     | Row.by_name.a
            "took":"1.0000000001s"                     | nine decimal places
            "took":"999999999999s"                     | longer than
            "text":"cut \\ud83d"                       | unpaired surrogate
            "free":{"a":["\\ud83d"]}                   | unpaired surrogate
            "free":9007199254740993                    | 9007199254740992
            "real":1e39                                | too large
            "wide":1e-400                              | too small
            "item_count":1.5                           | whole number
            "item_count":[1]                           | another JSON type
            "item_count":0,"itemCount":2               | given twice
            "by_number":{"1":"a","01":"b"}             | given twice
            "left":0,"right":""                        | holds only one field
            "colour":"BLUE"                            | no such value
            "rows":[null]                              | Row.rows[0]
            "more":{"@type":"x/shop.Note","id":1}      | do not declare x/shop.Note
            "@unknown":"CAE="                          | fields that this schema declares
            """)
    void refusesWhatWouldChange(String members, String reason) {
        assertThatThrownBy(() -> roundTrip(members))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            000a01615201625a030a0163     | {"id":"a","[note]":"b","[Inner.inner]":{"name":"c"}}
            006201646801                 | {"[far]":"d","@unknown":"aAE="}
            0012080a03782f4e120107       | {"more":{"@type":"x/N","@unknown":"Bw=="}}
            """)
    void extensionsAndUnknownContentAreShownAndWrittenBack(String hex, String json) throws Exception {
        ParsedSchema schema = parse("""
                import "row.proto";
                message Outer { optional Row row = 1; }
                extend Row { optional string far = 12; }
                """, "row.proto", """
                import "google/protobuf/any.proto";
                message Row { optional string id = 1; optional google.protobuf.Any more = 2; extensions 10 to 20; }
                message Inner { optional string name = 1; extend Row { optional Inner inner = 11; } }
                extend Row { optional string note = 10; }
                """);
        String row = hex.substring(2);
        byte[] payload = HexFormat.of().parseHex("000a" + HexFormat.of().toHexDigits((byte) (row.length() / 2)) + row);

        assertThat(shown(schema, payload)).isEqualTo("{\"row\":" + json + "}");
        assertThat(schema.encodeText(shown(schema, payload), Optional.empty())).isEqualTo(payload);
    }

    @Test
    void generatedMessagesHaveTheJsonOfTheLibraryAndComeBack() throws Exception {
        ParsedSchema schema = parse(ROW);
        Descriptor type = FileDescriptor.buildFrom(descriptor(schema), BuiltIns.FILES.toArray(FileDescriptor[]::new))
                .findMessageTypeByName("Row");
        SplittableRandom random = new SplittableRandom(SEED);
        ObjectMapper trees = new ObjectMapper();
        for (int i = 0; i < 500; i++) {
            DynamicMessage message = message(type, random, 4);
            byte[] payload =
                    ByteString.fromHex("00").concat(message.toByteString()).toByteArray();
            String library = JsonFormat.printer()
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .print(message);

            assertThat(shown(schema, payload))
                    .as("seed %s", SEED)
                    .isEqualTo(trees.readTree(library).toString());
            for (String text : List.of(library, JsonFormat.printer().print(message))) {
                assertThat(schema.encodeText(text, Optional.empty()))
                        .as("seed %s: %s", SEED, text)
                        .isEqualTo(payload);
            }
        }
    }

    private static DynamicMessage message(Descriptor type, SplittableRandom random, int depth) throws Exception {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        switch (type.getName()) {
            case "Timestamp" ->
                message.mergeFrom(Timestamps.fromNanos(random.nextLong()).toByteString());
            case "Duration" ->
                message.mergeFrom(Durations.fromNanos(random.nextLong() >> random.nextInt(64))
                        .toByteString());
            case "FieldMask" -> message.addRepeatedField(type.findFieldByNumber(1), "by_name.at");
            case "Any" -> {}
            case "Value" -> {
                FieldDescriptor kind = type.findFieldByNumber(random.nextInt(1, depth > 0 ? 7 : 5));
                message.setField(kind, value(kind, random, depth - 1));
            }
            default -> {
                for (FieldDescriptor field : type.getFields()) {
                    if (field.isRepeated() && depth > 0 && random.nextBoolean()) {
                        message.addRepeatedField(field, value(field, random, depth - 1));
                    } else if (!field.isRepeated() && (type.getOptions().getMapEntry() || random.nextBoolean())) {
                        message.setField(field, value(field, random, depth - 1));
                    }
                }
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, SplittableRandom random, int depth) throws Exception {
        long number = random.nextLong() >> random.nextInt(64);
        return switch (field.getJavaType()) {
            case INT -> Integer.valueOf((int) number);
            case LONG -> Long.valueOf(number);
            case FLOAT -> Float.valueOf(Math.scalb((float) number, random.nextInt(-160, 100)));
            case DOUBLE -> Double.valueOf(Math.scalb((double) number, random.nextInt(-1000, 900)));
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "<\"\n" + Character.toString(random.nextInt(0xe000, 0x20000));
            case BYTE_STRING -> ByteString.copyFromUtf8(Long.toString(number));
            case ENUM ->
                field.getEnumType()
                        .findValueByNumberCreatingIfUnknown(JsonForm.holdsNull(field) ? 0 : random.nextInt(3));
            case MESSAGE -> message(field.getMessageType(), random, depth);
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            optional double d = 1 [default = 1e+06];          | optional double d = 1 [default = 1e06];
            optional float d = 1 [default = - .5E+1];         | optional float d = 1 [default = -.5E1];
            optional double d = 1 [default = - inf];          | optional double d = 1 [default = -inf];
            optional int32 i = 010 [default = 010];           | optional int32 i = 8 [default = 010];
            reserved 010 to 0x10; enum E { A = -0x1; }        | reserved 8 to 16; enum E { A = -1; }
            optional string s = 1 [default = "\\u00e9\\U0001F600\\u0022\\\\u0041 1e+06 <"]; | optional string s = 1 [default = 'é😀"\\\\u' '0041 1e' '+06 <'];
            option (o) = { a < b: 1e+2 > c: [<>, <d: 010>] }; | option (o) = { a { b: 1e2 } c: [{}, {d: 010}] };
            map<int32, M> m = 1 [(o) = { a [{ b: <> }] }]; map<int32, M> n = 02; | map<int32, M> m = 1 [(o) = { a: [{ b: {} }] }]; map<int32, M> n = 2;
            """)
    void spellingsOfProtocHaveTheirMeaning(String written, String plain) throws Exception {
        String text = parse("message M { " + written + " }").text();

        assertThat(text).isEqualTo(parse("message M { " + plain + " }").text());
        assertThat(parse(text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int64 a = 1;              | int32 a = 1;              | does not hold every value of the writer's int64
            int32 a = 1;              | uint64 a = 1;             | does not hold
            map<string, int64> a = 1; | map<string, bool> a = 1;  | does not hold
            int32 a = 1;              | int32 a = 2;              | has the number 2
            int32 a = 1;              | int64 b = 1;              |
            """)
    void compatibleChangesOfMeaningAreNamed(String written, String read, String warning) throws Exception {
        ParsedSchema writer = parse(proto3("message M { " + written + " }"));
        ParsedSchema reader = parse(proto3("message M { " + read + " }"));

        assertThat(reader.incompatibilities(writer)).isEmpty();
        if (warning == null) {
            assertThat(reader.changedMeanings(writer)).isEmpty();
        } else {
            assertThat(reader.changedMeanings(writer))
                    .singleElement()
                    .asString()
                    .contains(warning);
        }
    }
}
