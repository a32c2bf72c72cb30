package io.barnabas.net.schema.format.json;

import static io.barnabas.net.schema.format.json.JsonTexts.accepts;
import static io.barnabas.net.schema.format.json.JsonTexts.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class JsonCompatibilityTest {
    /** The wide schema reads the narrow one; the other way round a cause has the given words. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'integer'}        | {'type':'number'}            | #/type: the writer allows number
            {'type':'string'}         | {'type':['null','string']}   | the writer allows null
            false                     | {'type':'null'}              | allows no value
            {'const':1.0}             | {'enum':[1,'a']}             | is missing "a"
            {'type':'string','enum':['a']} | {'type':'string'}       | no such list
            {'maximum':5}             | {'maximum':5.5}              | maximum 5, and the writer has 5.5
            {'exclusiveMinimum':1}    | {'minimum':1}                | #/exclusiveMinimum
            {4,'maximum':1,'exclusiveMaximum':true} | {4,'maximum':1} | #/exclusiveMaximum
            {'multipleOf':0.3}        | {'multipleOf':0.1}           | #/multipleOf
            {'minLength':1}           | {}                           | the writer has none
            {'pattern':'^a'}          | {}                           | not checked
            {'format':'email'}        | {'format':'ours'}            | not checked
            {'maxItems':1}            | {'maxItems':2}               | #/maxItems
            {'uniqueItems':true}      | {'uniqueItems':false}        | #/uniqueItems
            {'items':{'type':'null'}} | {}                           | #/items/type
            {'items':[{}],'additionalItems':false} | {2020,'prefixItems':[{},{'type':'null'}],'items':false} | #/additionalItems
            {'contains':{'const':1}}  | {'contains':{'enum':[1,2]}}  | not checked
            {'required':['a']}        | {}                           | requires "a"
            {'minProperties':2}       | {'minProperties':1}          | #/minProperties
            {'properties':{'a':{'type':'null'}}} | {'properties':{'b':{}}} | #/properties/a: the reader adds this property
            {'additionalProperties':false} | {'properties':{'a':{}},'additionalProperties':false} | does not have the writer's property "a"
            {'additionalProperties':{'const':1}} | {'properties':{'a':{'type':'number'}},'additionalProperties':{'const':1}} | property "a"
            {'patternProperties':{'^a':{'const':1}}} | {'patternProperties':{'^a':{'enum':[1,2]}}} | #/patternProperties/^a/enum
            {'patternProperties':{'^a':{}},'additionalProperties':false} | {'patternProperties':{'^a':{},'^b':{'const':1}},'additionalProperties':false} | pattern "^b"
            {'propertyNames':{'maxLength':1}} | {}                   | #/propertyNames/maxLength
            {'dependencies':{'a':['b','c']}} | {2019,'dependentRequired':{'a':['b']}} | requires "c"
            {'dependencies':{'a':{'maxProperties':1}}} | {}          | #/dependencies/a/maxProperties
            {'type':'string'}         | {'oneOf':[{'type':'null'},{'type':'string'}]} | the writer allows null
            {'oneOf':[{'const':1},{'const':2}]} | {'anyOf':[{'const':2},{'const':1}]} | only one branch
            {'anyOf':[{'const':1}]}   | {'anyOf':[{'const':2},{'const':1}]} | #/anyOf: no branch accepts every integer
            {'allOf':[{'minimum':1},{'maximum':2}]} | {'allOf':[{'maximum':3}]} | #/allOf/0/minimum
            {'not':{'type':'number'}} | {'not':{'type':'integer'}}   | #/not
            {'if':{'minimum':1},'then':{'maximum':2}} | {'if':{'minimum':1},'then':{'maximum':3}} | #/then/maximum
            {'if':{'minimum':1},'then':false} | {}                   | not checked
            {2020,'allOf':[{'properties':{'a':{}}}],'unevaluatedProperties':false} | {2020,'allOf':[{'properties':{'a':{}}}],'properties':{'b':{}},'unevaluatedProperties':false} | property "b"
            {2020,'anyOf':[{}],'unevaluatedProperties':false} | {}   | not checked
            {'maxItems':1,'items':{'$ref':'#'}} | {'$ref':'#/x','x':{'maxItems':2,'items':{'$ref':'#/x'}}} | #/maxItems
            """)
    void readsWhatIsNarrowerAndNotTheReverse(String narrow, String wide, String cause) throws Exception {
        assertThat(parse(wide).incompatibilities(parse(narrow))).isEmpty();
        assertThat(parse(narrow).incompatibilities(parse(wide))).anyMatch(sentence -> sentence.contains(cause));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties':{'a':{}}}       | {'properties':{'a':{'default':1}},'required':['a']} | {}
            {'oneOf':[{'type':'integer'}]} | {'oneOf':[{'type':'integer'},{'type':'number'}]}   | 1
            {'properties':{}}             | {'type':'object'}                                   | 1
            {'patternProperties':{'^a':{}}} | {'patternProperties':{'^a':{}},'properties':{'b':false}} | {'b':1}
            {'type':'string','connect.type':'bytes'} | {'type':'number','connect.type':'bytes'} | 'AA=='
            """)
    void passesWhatConfluentPassesAlthoughAValueIsRefused(String writer, String reader, String value) throws Exception {
        assertThat(parse(reader).incompatibilities(parse(writer))).isEmpty();
        assertThat(accepts(parse(writer), value)).isTrue();
        assertThat(accepts(parse(reader), value)).isFalse();
    }

    @Test
    void comparesWhatReferencesContain() throws Exception {
        String text = "{'items':{'$ref':'unit.json'}}";
        assertThat(parse(text, "unit.json", "{'enum':['kg']}")
                        .incompatibilities(parse(text, "unit.json", "{'enum':['kg','lb']}")))
                .containsExactly("unit.json#/enum: the reader's enum or const is missing \"lb\"");
    }

    @Test
    void forgetsWhatRestedOnARecursionThatFailed() throws Exception {
        // While a is open, b passes. Then a fails, the empty branch takes its place, and q meets b again.
        String text = """
                {'properties':{'p':{'anyOf':[{'$ref':'#/a'},{'type':'object'}]},'q':{'$ref':'#/b'}},
                 'a':{'type':'object','properties':{'b':{'$ref':'#/b'},'v':{'maximum':MAX}}},
                 'b':{'type':'object','properties':{'a':{'$ref':'#/a'}}}}""";
        assertThat(parse(text.replace("MAX", "1")).incompatibilities(parse(text.replace("MAX", "2"))))
                .containsExactly("#/a/properties/v/maximum: the reader has maximum 1, and the writer has 2");
    }

    @Test
    @Tag("cluster")
    void comparesAUnionOfManyEvents() throws Exception {
        assertThat(events(301).incompatibilities(events(300))).isEmpty();
        assertThat(events(300).incompatibilities(events(301)))
                .first()
                .asString()
                .contains("no branch");
    }

    private static ParsedSchema events(int count) throws SchemaException {
        String fields = IntStream.range(0, 20)
                .mapToObj(i -> "'f" + i + "':{'type':['null','string']}")
                .collect(Collectors.joining(","));
        return parse(IntStream.range(0, count)
                .mapToObj(i -> "{'type':'object','title':'E" + i + "','properties':{'kind':{'const':" + i + "},"
                        + fields + "}}")
                .collect(Collectors.joining(",", "{'oneOf':[", "]}")));
    }
}
