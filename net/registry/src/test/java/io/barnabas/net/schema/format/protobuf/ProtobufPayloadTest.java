package io.barnabas.net.schema.format.protobuf;

import static io.barnabas.net.schema.format.protobuf.Schemas.base64;
import static io.barnabas.net.schema.format.protobuf.Schemas.descriptor;
import static io.barnabas.net.schema.format.protobuf.Schemas.onSmallStack;
import static io.barnabas.net.schema.format.protobuf.Schemas.parse;
import static io.barnabas.net.schema.format.protobuf.Schemas.proto3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of records: message indexes, JSON, and the limits on both. */
class ProtobufPayloadTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCHEMA = proto3("""
            package shop;
            import "google/protobuf/any.proto";
            import "google/protobuf/timestamp.proto";
            message Count { int32 item_count = 1; }
            message Order {
              map<string, int64> totals = 1;
              message Line { string name = 1; uint32 count = 2; }
              repeated Line lines = 2;
              google.protobuf.Timestamp paid_at = 3;
              google.protobuf.Any extra = 4;
              Order parent = 5;
            }
            """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                            | {"item_count":150}         | 00089601
            Count           | {"item_count":0}           | 00
            shop.Order      | {"totals":{},"lines":[]}   | 0202
            Order.Line      | {"name":"é","count":1}     | 0402000a02c3a91001
            """)
    void payloadBeginsWithMessageIndexes(String message, String json, String hex) throws Exception {
        ParsedSchema schema = parse(SCHEMA);
        ByteBuffer payload =
                ByteBuffer.wrap(HexFormat.of().parseHex("ffff" + hex)).position(2);

        assertThat(HexFormat.of().formatHex(schema.encode(JSON.readTree(json), Optional.ofNullable(message))))
                .isEqualTo(hex);
        assertThat(schema.decode(payload)).isEqualTo(JSON.readTree(json));
        assertThat(payload.position()).isEqualTo(2);
    }

    @Test
    void indexesOfADescriptorCountItsMapEntries() throws Exception {
        FileDescriptorProto.Builder sent = descriptor(parse(SCHEMA)).toBuilder();
        DescriptorProto.Builder order = sent.getMessageTypeBuilder(1);
        order.addNestedType(order.getNestedType(0)).removeNestedType(0);

        JsonNode line = parse(base64(sent.build()))
                .decode(ByteBuffer.wrap(HexFormat.of().parseHex("0402021007")));

        assertThat(line).hasToString("{\"name\":\"\",\"count\":7}");
    }

    @Test
    void wellKnownTypesHaveTheirJson() throws Exception {
        ParsedSchema schema = parse(SCHEMA);
        JsonNode order = JSON.readTree("""
                {"totals": {"EUR": "9007199254740993"}, "lines": [{"name": "tea", "count": 4294967295}],
                 "paid_at": "2001-02-03T04:05:06Z", "extra": {"@type": "type.googleapis.com/shop.Count", "item_count": 2}}
                """);

        assertThat(schema.decode(ByteBuffer.wrap(schema.encode(order, Optional.of("Order")))))
                .isEqualTo(order);
        assertThat(schema.recordNames()).containsExactly("shop.Count", "shop.Order", "shop.Order.Line");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Order   | {"lines": [{}, {"count": -1}]}         | shop.Order.lines[1].count:
            Order   | {"lines": [{"count": "1e999999999"}]}  | shop.Order.lines[0].count:
            Order   | {"parent": {"paidAt": "noon"}}         | shop.Order.parent.paidAt:
            Order   | {"colour": 1}                          | shop.Order.colour:
            Order   | [1]                                    | shop.Order:
            Invoice | {}                                     | The schema has no message Invoice; it has shop.Count
            """)
    void jsonThatDoesNotFitIsLocated(String message, String json, String start) {
        assertThatThrownBy(() -> onSmallStack(() -> parse(SCHEMA).encode(JSON.readTree(json), Optional.of(message))))
                .cause()
                .isInstanceOf(SchemaException.class)
                .hasMessageStartingWith(start);
    }

    @Test
    void requiredFieldsAreRequired() throws Exception {
        ParsedSchema schema = parse("message M { required int32 id = 1; optional M next = 2; }");

        assertThatThrownBy(() -> schema.encode(JSON.readTree("{}"), Optional.empty()))
                .hasMessage("M: required fields are missing: id");
        assertThatThrownBy(() -> schema.encode(JSON.readTree("{\"id\":1,\"next\":{}}"), Optional.empty()))
                .isInstanceOf(SchemaException.class)
                .hasMessageContainingAll("next", "id");
        assertThatThrownBy(() -> schema.decode(ByteBuffer.allocate(1)))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("id");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | complete message indexes
            01                         | negative count
            0204                       | index 2, which does not exist in the schema
            feffffff0f0000             | index 0, which does not exist in shop.Count
            0008                       | cannot be read as shop.Count
            020212ffffffff07           | cannot be read as shop.Order
            02021a0a08ffffffffffffffff7f | cannot be read as shop.Order
            """)
    void damagedPayloadIsRefused(String hex, String reason) {
        assertThatThrownBy(() ->
                        parse(SCHEMA).decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void depthIsLimitedAlsoThroughAny() throws Exception {
        ByteString parents = ByteString.EMPTY;
        for (int i = 1; i < PayloadLimits.MAX_DEPTH; i++) {
            parents = field(5, parents);
        }
        ByteString deepest = parents;
        ByteString packed = ByteString.EMPTY;
        for (int i = 0; i < 2000; i++) {
            packed = field(4, field(1, ByteString.copyFromUtf8("x/shop.Order")).concat(field(2, packed)));
        }

        JsonNode json = decodeOrder(deepest);
        assertThat(onSmallStack(() -> parse(SCHEMA).encode(json, Optional.of("Order"))))
                .hasSize(2 + deepest.size());
        for (ByteString tooDeep : List.of(field(5, deepest), packed, ByteString.copyFromUtf8("{".repeat(100_000)))) {
            assertThatThrownBy(() -> decodeOrder(tooDeep)).cause().hasMessageContaining("more than 100 levels deep");
        }
    }

    @Test
    void deepJsonIsRefused() {
        ObjectNode root = JSON.createObjectNode();
        ObjectNode level = root;
        for (int i = 0; i < 100_000; i++) {
            level = level.putObject("parent");
        }

        assertThatThrownBy(() -> parse(SCHEMA).encode(root, Optional.of("Order")))
                .hasMessageContaining("levels deep");
    }

    @Test
    void manyEmptyMessagesAreRefused() {
        assertThatThrownBy(() -> decodeOrder(ByteString.copyFromUtf8("\022\000".repeat(500_000))))
                .cause()
                .hasMessageContaining("more than 500000 fields and values");
    }

    @Test
    void numbersThatAnEnumLacksAreReadUpToALimit() throws Exception {
        ParsedSchema schema = parse(proto3("message M { repeated E e = 1; } enum E { A = 0; B = 1; }"));
        ByteString indexes = ByteString.fromHex("00");
        ByteString few = indexes.concat(field(1, ByteString.fromHex("0107")));
        ByteString many = indexes.concat(field(1, ByteString.fromHex("07".repeat(50_000))));

        assertThat(schema.decode(few.asReadOnlyByteBuffer())).hasToString("{\"e\":[\"B\",7]}");
        assertThatThrownBy(() -> schema.decode(many.asReadOnlyByteBuffer())).hasMessageContaining("fields and values");
    }

    @Test
    void longNamesCannotInflateTheJson() throws Exception {
        ParsedSchema schema = parse(proto3("message M { repeated M " + "n".repeat(500) + " = 1; }"));
        ByteBuffer payload = ByteBuffer.wrap(("\000" + "\012\000".repeat(100_000)).getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> schema.decode(payload)).hasMessageContaining("its JSON is longer than");
    }

    private static JsonNode decodeOrder(ByteString body) throws Exception {
        return onSmallStack(() ->
                parse(SCHEMA).decode(ByteString.fromHex("0202").concat(body).asReadOnlyByteBuffer()));
    }

    private static ByteString field(int number, ByteString value) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeBytes(number, value);
        out.flush();
        return bytes.toByteString();
    }
}
