package io.barnabas.net.schema.format.json;

import static io.barnabas.net.schema.format.json.JsonTexts.accepts;
import static io.barnabas.net.schema.format.json.JsonTexts.json;
import static io.barnabas.net.schema.format.json.JsonTexts.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class JsonSchemaParserTest {
    @Test
    void printsTextsWithoutLayoutAndKeepsDigits() throws Exception {
        ParsedSchema schema = parse("\uFEFF{ 'title': 'Größe',\r\n 'maximum': 1.50, 'enum': [2, {'b':1e3,'a':0}] }");

        assertThat(schema.text()).isEqualTo(json("{'title':'Größe','maximum':1.50,'enum':[2,{'b':1E+3,'a':0}]}"));
        assertThat(schema.normalizedText())
                .isEqualTo(json("{'enum':[2,{'a':0,'b':1E+3}],'maximum':1.50,'title':'Größe'}"));
        assertThat(schema.recordNames()).containsExactly("Größe");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://json-schema.org/draft/2020-12/schema",
                "http://json-schema.org/draft/2020-12/schema#",
                "json-schema.org/draft-2020-12/schema"
            })
    void knowsTheSpellingsOfADraft(String draft) throws Exception {
        assertThat(accepts(parse("{'$schema':'" + draft + "','prefixItems':[false]}"), "[1]"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {4,'minimum':1,'exclusiveMinimum':true}                                      | 2           | 1
            {4,'const':1,'type':'integer'}                                               | 2           | 'a'
            {'$schema':'https://json-schema.org/draft-06/schema','if':true,'then':false,'const':1} | 1.0 | 2
            {'$schema':'urn:ours','items':[{'type':'null'}],'additionalItems':false}     | [null]      | [null,1]
            {'$ref':'#/definitions/a','maximum':0,'definitions':{'a':{'minimum':1}}}     | 1           | 0
            {2019,'$ref':'#/$defs/a','maximum':1,'$defs':{'a':{'minimum':1}}}            | 1           | 2
            {'$ref':'#/$defs/a~1b%20c','definitions':{'a/b c':{'type':'null'}}}          | null        | 1
            {'items':{'$ref':'#a'},'definitions':{'a':{'$id':'#a','type':'null'}}}       | [null]      | [1]
            {2020,'items':{'$ref':'#a'},'$defs':{'a':{'$anchor':'a','type':'null'}}}     | [null]      | [1]
            {'items':{'$id':'/items','items':{'$ref':'#/x'}},'x':{'type':'null'}}        | [[null]]    | [[1]]
            {'type':'array','items':{'$ref':'#'}}                                        | [[[]]]      | [[1]]
            {2019,'$recursiveAnchor':true,'type':'array','items':{'$recursiveRef':'#'}}  | [[]]        | [[1]]
            {'$ref':'http://json-schema.org/draft-07/schema#'}                           | {'type':'null'} | {'type':1}
            {2020,'$ref':'https://json-schema.org/draft/2020-12/schema'}                 | {'not':{}}  | {'not':{'type':1}}
            {2020,'anyOf':[{'properties':{'a':true}}],'unevaluatedProperties':false}     | {'a':1}     | {'b':1}
            {'dependencies':{'a':['b']}}                                                 | {'a':1,'b':1} | {'a':1}
            {'type':'string','format':'date','required':true}                            | '2024-02-29' | '2023-02-29'
            {'pattern':'^(?=.*[0-9])(?i)[a-z0-9]{3,2000}\\\\b$'}                         | 'aB1'       | 'abc'
            {'pattern':'^(a+)+$'}                                                        | 'aa'        | 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab'
            """)
    void validatesByItsDraft(String schema, String valid, String invalid) throws Exception {
        assertThat(accepts(parse(schema), valid)).isTrue();
        assertThat(accepts(parse(schema), invalid)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'', unit.json, unit.json",
        "'', ./unit.json, unit.json",
        "'', my unit, my unit",
        "'', urn:unit, other",
        "urn:order, unit.json, unit.json",
        "https://shop.invalid/a/order.json, unit.json, https://shop.invalid/a/unit.json",
        "https://shop.invalid/a/order.json, https://shop.invalid/unit.json, ../unit.json"
    })
    void findsReferencesByNameAndById(String id, String ref, String name) throws Exception {
        ParsedSchema schema = parse(
                "{'$id':'" + id + "','items':{'$ref':'" + ref + "#/definitions/unit'}}",
                "kg",
                "{'const':'kg'}",
                name,
                "{'$id':'urn:unit','definitions':{'unit':{'$ref':'#/definitions/kg'},'kg':{'$ref':'kg'}}}");

        assertThat(accepts(schema, "['kg']")).isTrue();
        assertThat(accepts(schema, "['lb']")).isFalse();
    }

    @Test
    void loadsNoFileAndNoResource(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("schema.json"), "{}");
        for (String ref : List.of(file.toUri().toString(), "classpath:draft-07/schema", "resource:/draft-07/schema")) {
            assertThatThrownBy(() -> parse("{'$ref':'" + ref + "'}"))
                    .isInstanceOf(SchemaException.class)
                    .hasMessageContaining(ref);
        }
    }

    @Test
    void fetchesNothingFromAServer() throws Exception {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            String address = "http://127.0.0.1:" + server.socket().getLocalPort() + "/schema";

            assertThatThrownBy(() -> parse("{'$ref':'" + address + "'}")).hasMessageContaining(address);
            assertThat(accepts(parse("{'$schema':'" + address + "','$id':'" + address + "'}"), "1"))
                    .isTrue();
            assertThat(server.accept()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ` `                                       | is empty
            {'type':                                  | line 1
            {} {}                                     | is not JSON
            []                                        | at #: expected a schema
            {'properties':{'a':{'type':'text'}}}      | #/properties/a/type
            {'required':'a'}                          | an array of names
            {'multipleOf':0}                          | above 0
            {'maximum':1e999999999}                   | out of range
            {'maximum':1e99999999999}                 | out of range
            {'pattern':'(a'}                          | a regular expression
            {'items':{'$ref':'#/definitions/gone'}}   | "#/definitions/gone"
            """)
    void refusesWithTheCause(String text, String cause) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void decodesAndEncodesPayloads() throws Exception {
        ParsedSchema schema = parse("{'properties':{'lines':{'items':{'type':'number'}}}}");
        byte[] bytes = json("{'lines':[1.10],'é':1}").getBytes(StandardCharsets.UTF_8);
        ByteBuffer payload = ByteBuffer.wrap(bytes);

        assertThat(schema.encode(schema.decode(payload), Optional.empty())).isEqualTo(bytes);
        assertThat(payload.position()).isZero();
        assertThatThrownBy(() -> schema.decode(payload.limit(4))).hasMessageContaining("not JSON");
        assertThatThrownBy(() -> encode(schema, "{'lines':[1,'x']}"))
                .hasMessageStartingWith("$.lines[1]: string found");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "^(?=a)(a+)+\\\\1b",
                "(?:|){60}(?!)",
                "(?:^?^?^?){60}(?!)",
                "((^{1000}){1000}){1000}b",
                "^(?=a)(a|b)*c"
            })
    @Tag("cluster")
    void stopsAPatternThatTakesTooLong(String pattern) throws Exception {
        ParsedSchema schema = parse("{'pattern':'" + pattern + "'}");
        assertThatThrownBy(() -> encode(schema, "'" + "a".repeat(200_000) + "'"))
                .isInstanceOf(SchemaException.class);
    }

    @Test
    @Tag("cluster")
    void staysWithinTheStackOfANode() throws Exception {
        FutureTask<Void> checks = new FutureTask<>(() -> {
            assertThat(accepts(parse("{'items':{'$ref':'#'}}"), "[".repeat(199) + "]".repeat(199)))
                    .isTrue();
            assertThatThrownBy(() -> parse("{'not':".repeat(5000))).hasMessageContaining("too deep");
            assertThatThrownBy(() -> encode(parse("{'anyOf':[{'$ref':'#'}]}"), "1"))
                    .hasMessageContaining("nested schemas");
            String deep = "{'type':'object','properties':{'a':NEXT}}";
            ParsedSchema one = chain(1000, deep, "{'const':1}");
            ParsedSchema two = chain(1000, deep, "{'enum':[1,2]}");
            assertThat(two.incompatibilities(one)).isEmpty();
            assertThat(one.incompatibilities(two)).singleElement().asString().startsWith("#/definitions/1000/enum");
            assertThat(chain(15_000, deep, "false").incompatibilities(chain(15_000, deep, "true")))
                    .singleElement()
                    .asString()
                    .contains("not checked");
            return null;
        });
        Thread.ofPlatform().stackSize(512 << 10).start(checks);
        checks.get();
    }

    @Test
    void theResultOfAValidationDoesNotDependOnTheStackThatIsLeft() throws Exception {
        ParsedSchema endless = parse("{'anyOf':[{'$ref':'#'}]}");
        // Loads the classes, which need stack of their own.
        assertThatThrownBy(() -> encode(endless, "1")).hasMessageContaining("nested schemas");
        FutureTask<Throwable> onSmallStack = new FutureTask<>(() -> catchThrowable(() -> encode(endless, "1")));

        Thread.ofPlatform().stackSize(160 << 10).start(onSmallStack);

        assertThat(onSmallStack.get()).hasMessageContaining("nested schemas");
    }

    @Test
    @Tag("cluster")
    void boundsTheWorkOnSchemasWithManyPaths() throws Exception {
        String twice = "{'anyOf':[NEXT,NEXT]}";
        ParsedSchema integers = chain(60, twice, "{'type':'integer'}");
        ParsedSchema numbers = chain(60, twice, "{'type':'number'}");

        assertThat(numbers.incompatibilities(integers)).isEmpty();
        assertThat(integers.incompatibilities(numbers)).isNotEmpty();
        assertThatThrownBy(() -> encode(integers, "'a'")).hasMessageContaining("too many steps");
    }

    private static ParsedSchema chain(int length, String link, String last) throws SchemaException {
        String links = IntStream.range(0, length)
                .mapToObj(i -> "'" + i + "':" + link.replace("NEXT", "{'$ref':'#/definitions/" + (i + 1) + "'}"))
                .collect(Collectors.joining(","));
        return parse("{'$ref':'#/definitions/0','definitions':{" + links + ",'" + length + "':" + last + "}}");
    }

    private static void encode(ParsedSchema schema, String value) throws SchemaException {
        schema.encode(Json.read(json(value), "The value"), Optional.empty());
    }
}
