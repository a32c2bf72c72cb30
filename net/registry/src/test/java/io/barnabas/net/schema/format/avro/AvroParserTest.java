package io.barnabas.net.schema.format.avro;

import static io.barnabas.net.schema.format.avro.AvroTexts.json;
import static io.barnabas.net.schema.format.avro.AvroTexts.parse;
import static io.barnabas.net.schema.format.avro.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class AvroParserTest {
    @Test
    void printsTheCanonicalText() throws Exception {
        assertThat(parse("\uFEFF{ /* text */ 'type' : 'string' }\r\n").text()).isEqualTo("\"string\"");
        assertThat(parse("{'fields':[{'type':{'type':'int'},'name':'größe'}],'name':'a.B','type':'record'}")
                        .text())
                .isEqualTo(
                        json("{'type':'record','name':'B','namespace':'a','fields':[{'name':'größe','type':'int'}]}"));
    }

    @Test
    void refusesATextWithOnlyComments() {
        assertThatThrownBy(() -> parse("// nothing")).isInstanceOf(SchemaException.class);
        assertThatThrownBy(() -> parse("'int'", "/* nothing */"))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("of reference");
    }

    @Test
    void keepsReferencesAsNamesUnlessResolved() throws Exception {
        String unit = "{'type':'enum','name':'Unit','symbols':['KG']}";
        String weight = record("Weight", "{'name':'unit','type':'Unit'}");
        String text = record("Parcel", "{'name':'weight','type':'Weight'}");
        ParsedSchema schema = parse(text, unit, weight);

        assertThat(schema.text()).isEqualTo(json(text)).isEqualTo(schema.normalizedText());
        assertThat(schema.text("resolved")).isEqualTo(json(text.replace("'Weight'", weight.replace("'Unit'", unit))));
        assertThat(schema.recordNames()).containsExactly("Parcel");
        assertThat(parse("['null','Weight','Parcel']", unit, weight, text).recordNames())
                .containsExactly("Weight", "Parcel");
        assertThat(parse("'Weight'", unit, weight).text()).isEqualTo("\"Weight\"");
    }

    @Test
    void normalizesPropertiesAliasesAndDefaults() throws Exception {
        ParsedSchema schema = parse("""
                {'type':'record','name':'R','doc':'','z':{'b':1,'a':2},'a':1,'aliases':['Y','X'],'fields':[
                 {'name':'f','type':'double','default':0,'y':1,'x':2,'aliases':['h','g']},
                 {'name':'d','type':{'type':'bytes','c':1,'scale':2,'precision':4,'logicalType':'decimal'}}]}""");

        assertThat(schema.normalizedText()).isEqualTo(json("""
                {'type':'record','name':'R','fields':[\
                {'name':'f','type':'double','default':0.0,'aliases':['g','h'],'x':2,'y':1},\
                {'name':'d','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2,'c':1}}],\
                'a':1,'z':{'a':2,'b':1},'aliases':['X','Y']}"""));
        assertThat(parse(schema.normalizedText()).text()).isEqualTo(schema.normalizedText());
    }

    @Test
    void acceptsWhatOldRegistriesHold() throws Exception {
        String text = "{'type':'record','name':'R','namespace':'my-db.1st','fields':["
                + "{'name':'a','type':'string','default':null},{'name':'b','type':'int','default':[1]}]}";
        assertThat(parse(text).text()).isEqualTo(json(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ` `                                                                  | empty
            {'type':                                                             | line 1
            'int' 'int'                                                          | invalid
            'Missing'                                                            | Missing
            {'type':'record','name':'R','fields':[{'name':'a','type':'x.Gone'}]} | x.Gone
            {'type':'record','name':'R','fields':[{'name':'a-b','type':'int'}]}  | "a-b" is not a valid name
            {'type':'enum','name':'E','symbols':[1]}                             | invalid
            ['int','int']                                                        | Duplicate
            {'type':'fixed','name':'F','size':-1}                                | invalid
            """)
    void refusesWithTheCause(String text, String cause) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void refusesWhatIsTooDeepOrTooLarge() {
        assertThatThrownBy(() -> parse("{'type':'array','items':".repeat(900) + "'int'" + "}".repeat(900)))
                .hasMessageContaining("levels deep");
        String chain = IntStream.range(0, 10_000)
                .mapToObj(i -> record("R" + i, "{'name':'next','type':'R" + (i + 1) % 10_000 + "'}"))
                .collect(Collectors.joining(",", "[", "]"));
        assertThatThrownBy(() -> parse(chain)).hasMessageContaining("levels deep");
        assertThatThrownBy(() -> parse("{'type':'int','x':[" + "{},".repeat(300_000) + "1]}"))
                .hasMessageContaining("too large");
        assertThatThrownBy(
                        () -> parse(record("a".repeat(100_000) + ".R", "{'name':'a','type':'X'},".repeat(999) + "1")))
                .hasMessageContaining("too large");
    }
}
