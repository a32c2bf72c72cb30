package io.barnabas.net.schema.format.avro;

import static io.barnabas.net.schema.format.avro.AvroTexts.doubling;
import static io.barnabas.net.schema.format.avro.AvroTexts.json;
import static io.barnabas.net.schema.format.avro.AvroTexts.parse;
import static io.barnabas.net.schema.format.avro.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AvroCompatibilityTest {
    @Test
    void namesEachCauseWithItsPathAlsoWithinUnions() throws Exception {
        String order = record("Order", "{'name':'lines','type':['null',{'type':'array','items':%s}]}");
        String writer = record("Line", """
                {'name':'count','type':'long'},{'name':'note','type':['null','string']},
                {'name':'unit','type':{'type':'enum','name':'Unit','symbols':['KG','LB']}}""");
        String reader = record("Line", """
                {'name':'count','type':'int'},{'name':'note','type':['null','int']},{'name':'price','type':'int'},
                {'name':'unit','type':{'type':'enum','name':'Unit','symbols':['KG']}}""");

        assertThat(parse(order.formatted(reader)).incompatibilities(parse(order.formatted(writer))))
                .containsExactly(
                        "$.lines[*].count: the reader's int cannot read the writer's long",
                        "$.lines[*].note: the reader's union [null, int] has no branch for the writer's string",
                        "$.lines[*].price: the reader's field has no default, and the writer does not have the field",
                        "$.lines[*].unit: the reader's enum Unit has no default and is missing the" + " symbols [LB]");
    }

    @Test
    void hasTheVerdictsOfAvro() throws Exception {
        List<String> types = new ArrayList<>(List.of(
                "[]",
                "['null','int']",
                "['string','double','null']",
                "{'type':'fixed','name':'F','size':1}",
                "{'type':'fixed','name':'F','size':2}",
                "{'type':'fixed','name':'G','size':2,'aliases':['F']}",
                "{'type':'enum','name':'E','symbols':['A','B']}",
                "{'type':'enum','name':'x.E','symbols':['A']}",
                "{'type':'enum','name':'E','symbols':['C'],'default':'C'}",
                record("L", "{'name':'next','type':['null','L']},{'name':'v','type':'int'}"),
                record("L", "{'name':'next','type':['null','L']},{'name':'v','type':'long'}"),
                record("L", "{'name':'w','type':'long','aliases':['v']}"),
                record("M", ""),
                "[" + record("a.L", "{'name':'v','type':'string'}") + "," + record("b.L", "") + "]"));
        for (String primitive : "null boolean int long float double bytes string".split(" ", -1)) {
            types.add("'" + primitive + "'");
        }
        for (String type : List.copyOf(types)) {
            types.add("{'type':'array','items':" + type + "}");
            types.add("['null',{'type':'map','values':" + type + "}]");
            types.add(record("R", "{'name':'f','type':" + type + "}"));
            types.add("['int'," + record("R", "{'name':'g','type':" + type + ",'default':null}") + "]");
        }
        List<Schema> schemas = types.stream()
                .map(type -> new Schema.Parser().setValidateDefaults(false).parse(json(type)))
                .toList();
        for (Schema reader : schemas) {
            for (Schema writer : schemas) {
                assertThat(Compatibility.check(reader, writer).isEmpty())
                        .as("%s reads %s", reader, writer)
                        .isEqualTo(SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                                .getResult()
                                .getIncompatibilities()
                                .isEmpty());
            }
        }
    }

    @Test
    void reportsACauseOnceHoweverManyPathsLeadToIt() throws Exception {
        assertThat(parse(doubling(50, "'int'")).incompatibilities(parse(doubling(50, "'long'"))))
                .containsExactly("$" + ".a".repeat(50) + ".v: the reader's int cannot read the writer's long");
        assertThat(parse(doubling(50, "'long'")).incompatibilities(parse(doubling(50, "'int'"))))
                .isEmpty();
    }
}
