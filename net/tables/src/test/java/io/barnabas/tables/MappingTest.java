package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.seeds.Seeds;
import io.barnabas.tables.rules.FileFacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** The columns and values that records become. They are released: queries depend on every name and type here. */
class MappingTest {
    private final Rig rig = new Rig(1);

    private int schema(SchemaType type, String text) {
        return rig.register(type, text.replace('\'', '"'));
    }

    private int avro(String fields) {
        return schema(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    private void send(int schema, String json) throws Exception {
        rig.upload(rig.encode(schema, json.replace('\'', '"')));
    }

    private void sendPlain(String... values) throws IOException {
        rig.uploadText(
                Arrays.stream(values).map(json -> json.replace('\'', '"')).toArray(String[]::new));
    }

    /** Converts, and checks that a merge changes no row and that the comparison agrees. */
    private List<String> values() throws IOException {
        rig.convert();
        List<String> before = rig.values();
        rig.nowMs += 86_400_000;
        rig.convert();
        assertThat(rig.state().totals().files()).isLessThanOrEqualTo(days());
        assertThat(rig.values()).isEqualTo(before);
        assertThat(rig.verify().differences()).isEmpty();
        return before;
    }

    private long days() throws IOException {
        return rig.rows().stream()
                .map(row -> FileFacts.dayOf(row.at("/_kafka/timestamp").asLong(-1000) / 1000))
                .distinct()
                .count();
    }

    private String columns() throws IOException {
        return rig.state().columns().typesByPath().entrySet().stream()
                .filter(column -> !column.getKey().startsWith("_kafka."))
                .map(column -> column.getKey() + " " + column.getValue())
                .collect(Collectors.joining(", "));
    }

    @Test
    void avroTypes() throws Exception {
        send(avro("""
                {'name':'b','type':'boolean'}, {'name':'f','type':'float'}, {'name':'s','type':['null','string']},
                {'name':'e','type':{'type':'enum','name':'E','symbols':['X','Y']}},
                {'name':'d','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}},
                {'name':'day','type':{'type':'int','logicalType':'date'}},
                {'name':'t','type':{'type':'int','logicalType':'time-millis'}},
                {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
                {'name':'local','type':{'type':'long','logicalType':'local-timestamp-micros'}},
                {'name':'x','type':{'type':'fixed','name':'F','size':2}},
                {'name':'m','type':{'type':'map','values':{'type':'array','items':'long'}}},
                {'name':'u','type':['null','int',{'type':'record','name':'Empty','fields':[]}]},
                {'name':'next','type':{'type':'array','items':
                  {'type':'record','name':'N','fields':[{'name':'n','type':['null','N']},{'name':'i','type':'int'}]}}}
                """), """
                {'b':true,'f':1.5,'s':'é','e':'Y','d':'-12.30','day':'1970-01-03','t':'01:02:03',
                 'at':'1970-01-01T00:00:01Z','local':'1970-01-01T00:00:02','x':'YWI=','m':{'k':[1]},'u':7,
                 'next':[{'n':{'n':null,'i':2},'i':1}]}""");

        assertThat(values()).containsExactly("""
                {'b':true,'f':1.5,'s':'é','e':'Y','d':-12.30,'day':2,'t':'01:02:03','at':1000000,'local':2000000,\
                'x':'ab','m':{'k':[1]},'u':{'int':7},'next':[{'n':'{\\'n\\':null,\\'i\\':2}','i':1}]}""");
        assertThat(columns()).isEqualTo("""
                b boolean, f float, s string, e string, d decimal(9,2), day date, t string, at timestamptz, \
                local timestamp, x binary, m map, m.key string, m.value list, m.value.element long, u.int int, \
                u.Empty json, next list, next.element.n json, next.element.i int""");
    }

    @Test
    void interleavedAvroVersionsLoseNoValue() throws Exception {
        String nested = "{'name':'in','type':{'type':'record','name':'In','fields':[%s]}},";
        String decimal = "{'name':'d','type':{'type':'bytes','logicalType':'decimal','precision':%d,'scale':1}},";
        int first = avro(nested.formatted("{'name':'n','type':'int'},{'name':'gone','type':'float'}")
                + decimal.formatted(3) + "{'name':'old','type':'string'},{'name':'u','type':['int','string']}");
        int second = avro(nested.formatted("{'name':'n','type':'long'},{'name':'N','type':'int'}")
                + decimal.formatted(30)
                + "{'name':'new','aliases':['old'],'type':'string'},{'name':'u','type':['boolean','int','string']}");
        int third = avro("{'name':'new','type':'double'},{'name':'_kafka','type':'int'},{'name':'_file','type':'int'}");
        send(first, "{'in':{'n':1,'gone':0.5},'d':'1.5','old':'a','u':1}");
        rig.convert();
        send(second, "{'in':{'n':9000000000,'N':2},'d':'12345678901234567890.5','new':'b','u':true}");
        send(first, "{'in':{'n':3,'gone':2},'d':'2.5','old':'c','u':'s'}");
        send(third, "{'new':1.5,'_kafka':4,'_file':5}");

        assertThat(values())
                .containsExactly(
                        "{'in':{'n':1,'gone':0.5},'d':1.5,'new_2':'a','u':{'int':1}}",
                        "{'in':{'n':9000000000,'N_2':2},'d':12345678901234567890.5,'new_2':'b','u':{'boolean':true}}",
                        "{'in':{'n':3,'gone':2.0},'d':2.5,'new_2':'c','u':{'string':'s'}}",
                        "{'new':1.5,'_kafka_2':4,'_file_2':5}");
    }

    @Test
    void protobufFieldsAreMatchedByNumber() throws Exception {
        String head =
                "syntax='proto3'; import 'google/protobuf/timestamp.proto'; import 'google/protobuf/wrappers.proto';";
        int first = schema(SchemaType.PROTOBUF, head + """
                message M { int32 a = 1; uint64 big = 2; google.protobuf.Timestamp at = 3; map<int32, E> m = 4; M self = 5;
                  Empty empty = 6; google.protobuf.Int32Value w = 7; oneof o { string s = 8; bytes b = 9; } }
                message Empty {} enum E { ZERO = 0; ONE = 1; }""");
        int second = schema(SchemaType.PROTOBUF, head + "message M { int64 renamed = 1; string a = 10; }");
        send(first, """
                {'a':1,'big':'18446744073709551615','at':'1970-01-01T00:00:01.000000001Z','m':{'3':'ONE'},'empty':{},
                 'w':0,'b':'YQ=='}""");
        send(second, "{'renamed':'2','a':'text'}");

        assertThat(values())
                .containsExactly(
                        "{'renamed':1,'big':18446744073709551615,'at':1000000,'m':{'3':'ONE'},'empty':'{}','w':0,'b':'a'}",
                        "{'renamed':2,'a':'text'}");
        assertThat(columns()).isEqualTo("""
                renamed long, big decimal(20,0), at timestamptz, m map, m.key int, m.value string, self json, empty json, \
                w int, s string, b binary, a string""");
        assertThat(rig.raws())
                .as("the nanosecond is kept")
                .satisfiesExactly(
                        raw -> assertThat(raw).isNotEmpty(),
                        raw -> assertThat(raw).isEmpty());
    }

    @Test
    void aSubjectDecodesValuesWithoutAnIdAndAHeaderCanCarryOne() throws Exception {
        int id = schema(SchemaType.PROTOBUF, "syntax='proto3'; message M { int32 a = 1; }");
        rig.valueSubject = "orders-value";
        rig.upload(new byte[] {8, 5}, new byte[0], rig.encode(id, "{\"a\":6}"));
        Header[] headers = {new RecordHeader("__value_schema_id", new byte[] {0, 0, 0, 0, 1, 0})};
        rig.upload(0, new SimpleRecord(1, null, new byte[] {8, 7}, headers));

        assertThat(values()).containsExactly("{'a':5}", "{'a':0}", "{'a':6}", "{'a':7}");
    }

    @Test
    void plainAvroIsDecodedWithTheNewestVersionThatFits() throws Exception {
        avro("{'name':'a','type':'int'}");
        rig.valueSubject = "orders-value";
        rig.upload(new byte[] {2});
        rig.convert();
        avro("{'name':'a','type':'int'}, {'name':'b','type':'int'}, {'name':'c','type':'int'}");
        avro("{'name':'a','type':'int'}, {'name':'c','type':'int'}");
        rig.upload(new byte[] {4}, new byte[] {2, 4, 6}, new byte[] {2, 6}, new byte[] {2, 2, 2, 2});

        assertThat(values().subList(0, 4))
                .containsExactly("{'a':1}", "{'a':2}", "{'a':1,'b':2,'c':3}", "{'a':1,'c':3}");
        assertThat(rig.rows())
                .extracting(row -> row.at("/_kafka/schema_id").asInt())
                .containsExactly(1, 1, 2, 3, 3);
        assertThat(rig.rows().getLast().at("/_kafka/error").asText()).startsWith("2 bytes are left");
    }

    @Test
    void anIdCountsAlthoughTheSubjectHasPlainAvro() throws Exception {
        int id = avro("{'name':'a','type':'int'}, {'name':'s','type':'string'}");
        rig.valueSubject = "orders-value";
        rig.upload(new byte[] {0, 8, 'm', 'i', 'l', 'k'}, rig.encode(id, "{\"a\":2,\"s\":\"tea\"}"));

        assertThat(values()).containsExactly("{'a':0,'s':'milk'}", "{'a':2,'s':'tea'}");
    }

    @Test
    void aValueWithTwoReadingsKeepsItsBytes() throws Exception {
        int id = avro("{'name':'a','type':['null','int']}");
        rig.registerNamesake(id, "\"null\"");
        rig.upload(rig.encode(id, "{\"a\":2}"));
        rig.convert();
        rig.registerNamesake(id, "\"string\"");
        rig.upload(rig.encode(id, "{\"a\":3}"));

        assertThat(rig.round().problem()).isEmpty();
        assertThat(rig.values()).containsExactly("{'a':2}", "{}");
        assertThat(rig.rows().getLast().at("/_kafka/error").asText()).isEqualTo("two schemas");
        assertThat(rig.raws().getLast()).isNotEmpty();
    }

    @Test
    void aJsonSchemaGivesTypesAndUndeclaredFieldsAreKept() throws Exception {
        int id = schema(SchemaType.JSON, """
                {'type':'object','properties':{'i':{'type':'integer'},'n':{'type':['number','null']},
                 'at':{'oneOf':[{'type':'null'},{'type':'string','format':'date-time'}]},'absent':{'type':'boolean'},
                 'open':{'type':'object'},'m':{'type':'object','additionalProperties':{'type':'integer'}},
                 'self':{'$ref':'#'}}}""");
        send(id, "{'i':1,'n':2,'at':'1970-01-01T01:00:01+01:00','open':{'a':1},'m':{'k':3},'self':{'i':4},'more':'x'}");

        assertThat(values()).containsExactly("""
                {'i':1,'n':2.0,'at':1000000,'open':'{\\'a\\':1}','m':{'k':3},'self':'{\\'i\\':4}','more':'x'}""");
        assertThat(columns()).isEqualTo("""
                i long, n double, at timestamptz, absent boolean, open json, m map, m.key string, m.value long, \
                self json, more string""");
    }

    @Test
    void plainJsonGetsColumns() throws Exception {
        sendPlain(
                "{'price':10,'id':9007199254740993,'a.b':true,'items':[{'n':1},{'s':'x'}],'none':null,'empty':[]}",
                "\uFEFF {'price':10.5,'id':1,'ID':'upper','mixed':[1,'a'],'1st':{'größe':1,'नाम':2}}",
                "{'price':'free','exact':0.12345678901234567890123}",
                "[1,2]");

        assertThat(values())
                .containsExactly(
                        "{'price':10.0,'id':9007199254740993,'a_b':true,'items':[{'n':1.0},{'s':'x'}]}",
                        "{'price':10.5,'id':1,'ID_2':'upper','mixed':['1','\\'a\\''],'_1st':{'größe':1.0,'नाम':2.0}}",
                        "{'price_2':'free','exact':0.12345678901234568}",
                        "{'value':[1.0,2.0]}");
        assertThat(rig.raws().stream().map(String::isEmpty)).containsExactly(true, true, false, true);
    }

    @Test
    void namesThatParquetWouldSpellAlikeGetDifferentColumns() throws Exception {
        sendPlain("{'e\u0301':1,'e_x301':2}");

        assertThat(values()).containsExactly("{'e\u0301':1.0,'e_x301_2':2.0}");
    }

    @Test
    void fieldsBeyondTheLimitOfColumnsBecomeJson() throws Exception {
        sendPlain(IntStream.range(0, 1_000)
                .mapToObj(i -> "'f" + i + "':" + i)
                .collect(Collectors.joining(",", "{", "}")));
        rig.convert();

        JsonNode row = rig.rows().getFirst();
        JsonNode other = new ObjectMapper().readTree(row.get("_other").asText());
        assertThat(row.size() - 2 + other.size()).isEqualTo(1_000);
        assertThat(other.get("f999").asInt()).isEqualTo(999);
    }

    @Test
    void aSmallValueWhoseJsonWouldFillTheHeapKeepsItsBytes() throws Exception {
        String item = "{'type':'record','name':'I','fields':[{'name':'" + "n".repeat(2_000) + "','type':'boolean'}]}";
        int id = avro("{'name':'l','type':{'type':'array','items':" + item + "}}");
        // A block of 16,384 items, and the empty block that ends the array.
        byte[] head = {0, 0, 0, 0, (byte) id, (byte) 0x80, (byte) 0x80, 2};
        rig.upload(Arrays.copyOf(head, head.length + 16_384 + 1), new byte[] {0, 0, 0, 0, (byte) id, 2, 1, 0});

        assertThat(values())
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("{}"),
                        second -> assertThat(second).contains("true"));
        assertThat(rig.rows().getFirst().at("/_kafka/error").asText()).contains("characters as JSON");
    }

    @Test
    void aSmallValueWhoseSymbolsWouldFillTheHeapKeepsItsBytes() throws Exception {
        int id = schema(
                SchemaType.PROTOBUF,
                "syntax='proto3'; message M { repeated E e = 1; } enum E { " + "S".repeat(500) + " = 0; }");
        // A packed field of 65,536 zeros.
        byte[] head = {0, 0, 0, 0, (byte) id, 0, 10, (byte) 0x80, (byte) 0x80, 4};
        rig.upload(Arrays.copyOf(head, head.length + 65_536));

        rig.convert();

        assertThat(rig.rows().getFirst().at("/_kafka/error").asText()).contains("names and symbols");
    }

    @Test
    void badRecordsBecomeRowsWithTheirBytes() throws Exception {
        int id = schema(SchemaType.AVRO, "'string'");
        byte[] large = Rig.utf8("{" + " ".repeat(Decoded.MAX_BYTES) + "}");
        Header[] headers = {new RecordHeader("h", null), new RecordHeader("h", Rig.utf8("v"))};
        rig.upload(0, new SimpleRecord(Long.MAX_VALUE, Rig.utf8("key"), null, headers));
        List<byte[]> bad = List.of(
                new byte[] {0, 0, 0, 0, 99, 1},
                new byte[] {0, 0, 0, 0, (byte) id, 4, 'a'},
                new byte[] {0, 0, 0, 0, (byte) id, 2, (byte) 0xFF},
                Rig.utf8("{\"cut\":"),
                Rig.utf8("{\"twice\":1,\"twice\":2}"),
                Rig.utf8("{\"half\":\"\\ud800\"}"),
                large);
        rig.upload(bad.toArray(byte[][]::new));
        rig.uploadText("[INFO] a line");
        rig.convert();

        List<JsonNode> rows = rig.rows().stream().map(row -> row.get("_kafka")).toList();
        assertThat(rows.getFirst()).hasToString("""
                {"partition":0,"offset":0,"key":"key","headers":[{"key":"h"},{"key":"h","value":"v"}]}""");
        assertThat(rows.subList(1, 8)).allMatch(row -> row.has("error"));
        assertThat(rows.subList(1, 8).stream()
                        .map(row -> row.get("raw").asText().length()))
                .containsExactlyElementsOf(
                        bad.stream().map(bytes -> bytes.length).toList());
        assertThat(rows.getLast().has("error")).isFalse();
        assertThat(rig.state().totals().badRows()).isEqualTo(7);
    }

    @Test
    void aComparisonAcceptsRowsThatTheWidenedColumnWouldTakeNow() throws Exception {
        send(avro("{'name':'id','type':'int'},{'name':'s','type':'string'}"), "{'id':1,'s':'a'}");
        sendPlain("{'id':2.5,'s':'b'}");
        send(avro("{'name':'id','type':'long'}"), "{'id':3}");

        assertThat(values()).containsExactly("{'id':1,'s':'a'}", "{'s':'b','id_2':2.5}", "{'id':3}");
    }

    @Test
    void aComparisonAcceptsRowsThatTheRenamedColumnWouldTakeNow() throws Exception {
        send(schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message M { string a = 1; }"), "{'a':'first'}");
        sendPlain("{'c':'plain'}");
        send(schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message M { string c = 1; }"), "{'c':'renamed'}");

        assertThat(values()).containsExactly("{'c':'first'}", "{'c_2':'plain'}", "{'c':'renamed'}");
    }

    @Test
    void anyOrderOfTypesAndAliasesPassesTheComparison() throws Exception {
        List<String> names = List.of("a", "b", "c");
        List<String> types = List.of("int", "long", "float", "double", "string");
        Seeds.run("orders of schemas", 5, random -> {
            Rig fresh = new Rig(1);
            List<byte[]> values = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                int name = random.nextInt(names.size());
                String type = types.get(random.nextInt(types.size()));
                String json = "{\"%s\":%s}".formatted(names.get(name), type.equals("string") ? "\"s\"" : i);
                String schema = "{'type':'record','name':'R','fields':[{'name':'%s','aliases':[%s],'type':'%s'}]}"
                        .formatted(
                                names.get(name),
                                random.nextInt(4) == 0 ? "'" + names.get((name + 1) % 3) + "'" : "",
                                type);
                values.add(
                        random.nextInt(3) == 0
                                ? Rig.utf8(json)
                                : fresh.encode(fresh.register(SchemaType.AVRO, schema.replace('\'', '"')), json));
            }
            fresh.upload(values.toArray(byte[][]::new));
            fresh.convert();
            assertThat(fresh.verify().differences()).isEmpty();
        });
    }

    @Test
    void aComparisonNoticesValuesInOtherFieldsOrRows() throws Exception {
        List<String> converted = List.of("{'a':1,'b':2,'c':9007199254740993}", "{'a':3,'b':4}");
        sendPlain(converted.toArray(String[]::new));
        rig.convert();
        for (List<String> other : List.of(
                List.of("{'a':2,'b':1,'c':9007199254740993}", converted.getLast()),
                List.of("{'a':3,'b':2,'c':9007199254740993}", "{'a':1,'b':4}"),
                List.of("{'a':1,'b':2,'c':9007199254740995}", converted.getLast()))) {
            rig.partition(0).change(manifest -> manifest.truncatedTo(0));
            sendPlain(other.toArray(String[]::new));
            assertThat(rig.verify().differences()).singleElement().asString().contains("other values");
        }
    }

    @Test
    void anyJsonAndAnyDamageOfAPayloadBecomeOneRow() throws Exception {
        Seeds.run("random values", 2, random -> {
            Rig fresh = new Rig(1);
            int id = fresh.register(SchemaType.AVRO, """
                    {"type":"record","name":"R","fields":[{"name":"a","type":{"type":"array","items":["null","R","string"]}},
                     {"name":"d","type":{"type":"bytes","logicalType":"decimal","precision":3}}]}""");
            byte[] valid = fresh.encode(id, "{\"a\":[\"x\",{\"a\":[null],\"d\":\"1\"}],\"d\":\"100\"}");
            List<byte[]> values = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                byte[] damaged = valid.clone();
                damaged[random.nextInt(5, damaged.length)] = (byte) random.nextInt(256);
                values.addAll(List.of(damaged, Rig.utf8("{\"a\":" + anyJson(random, 3) + "}")));
            }
            fresh.upload(values.toArray(byte[][]::new));
            fresh.convert();
            assertThat(fresh.verify().differences()).isEmpty();
            assertThat(fresh.rows()).hasSize(values.size());
        });
    }

    private static String anyJson(SplittableRandom random, int depth) {
        List<String> leaves = List.of("null", "true", "1", "1.5", "9007199254740993", "\"s\"", "[]", "{}");
        List<String> names = List.of("a", "A", "", "a.element", "_other");
        return switch (depth == 0 ? 0 : random.nextInt(3)) {
            case 0 -> leaves.get(random.nextInt(leaves.size()));
            case 1 -> "[" + anyJson(random, depth - 1) + "," + anyJson(random, depth - 1) + "]";
            default ->
                "{\"" + names.get(random.nextInt(names.size())) + "\":" + anyJson(random, depth - 1) + ",\"b\":"
                        + anyJson(random, depth - 1) + "}";
        };
    }

    /** The file has the objects of a table that release 0.4.0 wrote: a key and its bytes in base64 on each line. */
    @Test
    void aReleasedTableIsReadAndContinued() throws Exception {
        sendPlain("{'a':1,'l':[{'s':'x'}]}");
        try (InputStream golden = MappingTest.class.getResourceAsStream("table-0.4.0.txt")) {
            new String(golden.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split(" "))
                    .forEach(line ->
                            rig.files.objects.put(line[0], Base64.getDecoder().decode(line[1])));
        }
        assertThat(rig.state().totals().rows()).isOne();
        sendPlain("{'a':2}");

        assertThat(values()).containsExactly("{'a':1.0,'l':[{'s':'x'}]}", "{'a':2.0}");
        assertThat(rig.build().number()).isOne();
    }
}
