package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.schema.rules.SchemaType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns that hold a field as its schema changes, and what is reported when one column cannot hold it. */
class ColumnsTest {
    private final Rig rig = new Rig(1);

    private int schema(SchemaType type, String text) {
        return rig.register(type, text.replace('\'', '"'));
    }

    private int avro(String record, String fields) {
        return schema(SchemaType.AVRO, "{'type':'record','name':'" + record + "','fields':[" + fields + "]}");
    }

    private int protobuf(String text) {
        return schema(SchemaType.PROTOBUF, "syntax='proto3';" + text);
    }

    private void send(int schema, String json) throws Exception {
        rig.upload(rig.encode(schema, json.replace('\'', '"')));
        rig.convert();
    }

    private void sendPlain(String... values) throws IOException {
        rig.upload(0, Stream.of(values).map(json -> rig.record(null, json)).toArray(SimpleRecord[]::new));
        rig.convert();
    }

    private void assertRows(String... rows) throws IOException {
        assertThat(rig.values()).containsExactly(rows);
        assertThat(rig.verify().differences()).isEmpty();
    }

    @Test
    void aNameThatProtobufGivesToAnotherNumberGoesWithIt() throws Exception {
        int first = protobuf("message P { int32 amount = 1; }");
        int second = protobuf("message P { int32 amount_old = 1; int64 amount = 2; }");
        send(first, "{'amount':100}");
        send(second, "{'amount':120}");
        send(first, "{'amount':90}");
        assertRows("{'amount_old':100}", "{'amount_old':0,'amount':120}", "{'amount_old':90}");
        assertThat(rig.notices()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1231", "2131", "2312", "1321"})
    void anAvroNameThatIsUsedAgainHoldsTheNewField(String order) throws Exception {
        avro("O", "{'name':'price','type':'long'}");
        avro("O", "{'name':'net','aliases':['price'],'type':'long'}");
        avro("O", "{'name':'price','type':'long'},{'name':'net','aliases':['price'],'type':'long'}");
        for (int version : order.chars().toArray()) {
            send(
                    version - '0',
                    List.of("{'price':10}", "{'net':10}", "{'price':12,'net':10}")
                            .get(version - '1'));
        }
        assertRows(order.chars()
                .mapToObj(version -> version == '3' ? "{'net':10,'price':12}" : "{'net':10}")
                .toArray(String[]::new));
    }

    @Test
    void aRenamedFieldLeavesAColumnThatAnotherTypeShares() throws Exception {
        int order = avro("Order", "{'name':'price','type':'long'}");
        int renamed = avro("Order", "{'name':'net','aliases':['price'],'type':'long'}");
        int refund = avro("Refund", "{'name':'price','type':'long'}");
        send(order, "{'price':1}");
        send(refund, "{'price':2}");
        send(renamed, "{'net':3}");
        send(refund, "{'price':4}");
        assertRows("{'price':1}", "{'price':2}", "{'net':3}", "{'price':4}");
    }

    @Test
    void aRealFieldTakesItsNameFromASecondColumn() throws Exception {
        sendPlain("{'address':'a'}", "{'address':{'city':'b'}}", "{'address_2':'c'}");
        assertRows("{'address':'a'}", "{'address_3':{'city':'b'}}", "{'address_2':'c'}");
        assertThat(rig.state().columns().fieldsByPath()).isEqualTo(Map.of("address_3", "address"));
        assertThat(rig.notices()).containsExactly(Notice.SPLIT_FIELD);
    }

    @Test
    void theNewestDeclaredTypeHasTheName() throws Exception {
        String card = "{'type':'record','name':'Card','fields':[{'name':'last4','type':'string'}]}";
        int first = avro("R", "{'name':'n','type':'int'},{'name':'pay','type':['null'," + card + "]}");
        int second = avro("R", "{'name':'n','type':'double'},{'name':'pay','type':['null'," + card + ",'string']}");
        send(first, "{'n':1,'pay':{'last4':'a'}}");
        send(second, "{'n':2.5,'pay':{'last4':'b'}}");
        send(first, "{'n':3,'pay':null}");
        assertRows("{'n_2':1,'pay_2':{'last4':'a'}}", "{'n':2.5,'pay':{'Card':{'last4':'b'}}}", "{'n':3.0}");
        assertThat(rig.notices()).containsExactly(Notice.SPLIT_FIELD);
    }

    @Test
    void aJsonSchemaDecidesAlsoThroughAlternativesAndForLargeNumbers() throws Exception {
        int id = schema(SchemaType.JSON, """
                {'anyOf':[{'type':'object','properties':{'id':{'type':'integer'},'wei':{'type':'number'}}},
                          {'type':'object','properties':{'id':{'type':'integer'},'at':{'type':'string','format':'date-time'}}}]}""");
        send(id, "{'id':7,'wei':2000000000000000000}");
        send(id, "{'id':1790000000000000001,'wei':9007199254740993,'at':'1970-01-01T00:00:01Z'}");
        assertRows("{'id':7,'wei':2.0E18}", "{'id':1790000000000000001,'wei':9.007199254740992E15,'at':1000000}");
        assertThat(rig.raws())
                .as("the digits that a double lacks are kept")
                .map(String::isEmpty)
                .containsExactly(true, false);
        assertThat(rig.notices()).containsExactly(Notice.OMITTED_VALUES);
    }

    @Test
    void theSettingFixesTheTypesOfJson() throws Exception {
        sendPlain("{'id':1}");
        rig.columns = "id:long, items.price:decimal(10, 2), qty:map<long>, at:timestamp, zip:string, extra:json";
        sendPlain(
                "{'id':'1790000000000000001','items':[{'price':19.9}],'qty':{'a':1},'at':'1970-01-01T00:00:01Z','zip':1234,'extra':[1]}",
                "{'id':'none'}");
        assertThat(rig.values())
                .containsExactly(
                        "{'id_2':1.0}",
                        "{'id':1790000000000000001,'items':[{'price':19.90}],'qty':{'a':1},'at':1000000,'zip':'1234','extra':'[1]'}",
                        "{'id_3':'none'}");
        assertThat(rig.notices()).containsExactly(Notice.SPLIT_FIELD);
        assertThat(Stream.of("id", "id_2", "items.price", "items.element.price", "qty")
                        .filter(rig.state().columns()::hasField))
                .containsExactly("id", "items.price", "qty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'id':18446744073709551615}", "{'id':2,'text':'cut \\ud83d'}"})
    void jsonThatItsColumnsCannotHoldIsReported(String json) throws Exception {
        sendPlain("{'id':1}", json);
        rig.convert();
        assertThat(rig.notices()).containsExactly(Notice.OMITTED_VALUES);
    }

    @Test
    void aFieldWithManyKeysLeavesColumnsForTheOthers() throws Exception {
        sendPlain(IntStream.range(0, 3)
                .mapToObj(record -> IntStream.range(0, 200)
                        .mapToObj(sku -> "'s" + record + "_" + sku + "':1")
                        .collect(Collectors.joining(",", "{'order':{'qty':{", "}}}")))
                .toArray(String[]::new));
        sendPlain("{'order':{'state':'paid'},'total':3}");
        assertThat(rig.values().getLast()).isEqualTo("{'order':{'state':'paid'},'total':3.0}");
        assertThat(rig.notices()).containsExactly(Notice.FIELDS_WITHOUT_COLUMNS);
    }

    @Test
    void plainAvroThatTwoVersionsReadDifferentlySaysSo() throws Exception {
        avro("R", "{'name':'a','type':'int'},{'name':'b','type':'int'}");
        avro("R", "{'name':'b','type':'long'},{'name':'c','aliases':['a'],'type':'int'}");
        rig.valueSubject = "orders-value";
        rig.upload(new byte[] {2, 2});
        rig.convert();
        assertThat(rig.notices()).isEmpty();
        rig.upload(new byte[] {2, 4});
        rig.convert();
        assertThat(rig.rows().getLast().at("/_kafka/error").asText()).contains("may be wrong", "id 1");
        assertThat(rig.raws().getLast()).hasSize(2);
        assertThat(rig.notices()).containsExactly(Notice.AMBIGUOUS_AVRO);
    }

    @Test
    void protobufHasDecimalsAndDates() throws Exception {
        int id = protobuf("""
                import 'confluent/meta.proto'; import 'confluent/type/decimal.proto'; import 'google/type/date.proto';
                message S {
                  confluent.type.Decimal price = 1 [(confluent.field_meta) = {params: [{key: 'precision', value: '9'}, {key: 'scale', value: '2'}]}];
                  confluent.type.Decimal any = 2;
                  google.type.Date day = 3;
                }""");
        send(
                id,
                "{'price':{'value':'B88=','scale':1},'any':{'value':'B88=','scale':3},'day':{'year':1970,'month':1,'day':3}}");
        assertThat(rig.notices()).isEmpty();
        send(id, "{'price':{'value':'AQ=='},'day':{'month':2,'day':29}}");
        assertRows("{'price':199.90,'any':'1.999','day':2}", "{'price':1.00}");
        assertThat(rig.rows().getLast().at("/_kafka/error").asText()).contains("it has no year");
        assertThat(rig.notices()).containsExactly(Notice.OMITTED_VALUES);
    }

    @Test
    void aTableOfTheLastReleaseIsReportedAndItsRenamedColumnIsCorrected() throws Exception {
        int first = protobuf("message P { int32 amount = 1; }");
        int second = protobuf("message P { int32 amount_old = 1; int32 amount = 2; }");
        send(first, "{'amount':100}");
        Column kafka = rig.state().columns().children().getFirst();
        Column amount =
                new Column(14, "amount", "int", List.of("P#1", "amount", "amount_old"), List.of(), false, List.of());
        TableVersion table = rig.version(rig.build());
        table.publish(table.state().with(next -> {
            next.mode = null;
            next.columns = Column.of(0, "", Column.STRUCT, kafka, amount);
        }));
        assertThat(rig.notices()).containsExactly(Notice.EARLIER_RELEASE);
        send(second, "{'amount':120}");
        assertRows("{'amount_old':100}", "{'amount_old':0,'amount':120}");
        assertThat(rig.notices()).containsExactly(Notice.EARLIER_RELEASE);
    }
}
