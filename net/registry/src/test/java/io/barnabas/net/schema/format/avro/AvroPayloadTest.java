package io.barnabas.net.schema.format.avro;

import static io.barnabas.net.schema.format.avro.AvroTexts.doubling;
import static io.barnabas.net.schema.format.avro.AvroTexts.json;
import static io.barnabas.net.schema.format.avro.AvroTexts.parse;
import static io.barnabas.net.schema.format.avro.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.schema.format.SchemaException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class AvroPayloadTest {
    private static final String LIST = record("L", "{'name':'next','type':['null','L']}");

    private static String encode(String schema, String value) throws Exception {
        return HexFormat.of()
                .formatHex(parse(schema).encode(new ObjectMapper().readTree(json(value)), Optional.empty()));
    }

    private static String decode(String schema, String hex) throws Exception {
        ByteBuffer payload =
                ByteBuffer.wrap(HexFormat.of().parseHex("ff" + hex)).position(1);
        String value = parse(schema).decode(payload.asReadOnlyBuffer()).toString();
        return value.replace('"', '\'');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'long'                                                  | -9223372036854775808 | ffffffffffffffffff01
            'float'                                                 | 1.1                  | cdcc8c3f
            'double'                                                | 'NaN'                | 000000000000f87f
            {'type':'string','java-class':'no.Such'}                | 'é'                  | 04c3a9
            'bytes'                                                 | 'AQI='               | 0102
            ['null','bytes']                                        | 'AQI='               | 02040102
            ['null','boolean']                                      | null                 | 00
            ['float','double']                                      | {'double':0.1234567891234} | 026211c137dd9abf3f
            ['float','long']                                        | {'long':1}           | 0202
            ['double','string']                                     | {'string':'NaN'}     | 02064e614e
            ['double','string']                                     | 'N'                  | 02024e
            [{'type':'map','values':'int'},'int','long']            | {'long':1}           | 0402
            [{'type':'map','values':'int'},'int','long']            | {'map':{'long':1}}   | 0002086c6f6e670200
            [{'type':'record','name':'a.A','fields':[]},{'type':'record','name':'A','fields':[]}] | {'A':{}} | 02
            ['string',{'type':'map','values':'string'}]             | {'string':'x'}       | 02020c737472696e67027800
            {'type':'array','items':'int'}                          | [1,-1]               | 04020100
            {'type':'enum','name':'E','symbols':['A','B']}          | 'B'                  | 02
            {'type':'int','logicalType':'date'}                     | '1969-12-31'         | 01
            [{'type':'int','logicalType':'date'},'long']            | {'long':1}           | 0202
            {'type':'int','logicalType':'time-millis'}              | '00:00:00.001'       | 02
            {'type':'int','logicalType':'time-millis'}              | -1                   | 01
            {'type':'long','logicalType':'timestamp-micros'}        | '1969-12-31T23:59:59.999999Z' | 01
            {'type':'long','logicalType':'local-timestamp-nanos'}   | '1970-01-01T00:00:00.000000001' | 02
            {'type':'bytes','logicalType':'big-decimal'}            | '1.5'                | 020f02
            ['null',{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}] | '1.00' | 020264
            {'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':2} | '-0.01' | ffff
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | 'P1M2DT0.003S' | 010000000200000003000000
            {'type':'fixed','name':'F','size':16,'logicalType':'uuid'} | '00000000-0000-0001-0000-000000000002' | 00000000000000010000000000000002
            """)
    void convertsBothWays(String schema, String value, String hex) throws Exception {
        assertThat(encode(schema, value)).isEqualTo(hex);
        assertThat(decode(schema, hex)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','string']                                | {'string':'x'}              | 020278
            ['int','long']                                   | {'long':1}                  | 0202
            ['null',{'type':'record','name':'a.R','fields':[]}] | {'a.R':{}}               | 02
            {'type':'int','logicalType':'date'}              | 1                           | 02
            {'type':'long','logicalType':'timestamp-millis'} | '1970-01-01T01:00:00+01:00' | 00
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 0.1         | 0a
            'int'                                            | 2.0                         | 04
            """)
    void takesOtherSpellings(String schema, String value, String hex) throws Exception {
        assertThat(encode(schema, value)).isEqualTo(hex);
    }

    @Test
    void fillsDefaultsSoThatAvroReadsThem() throws Exception {
        String schema = record("R", """
                {'name':'id','type':'int'},{'name':'note','type':['null','string'],'default':null},
                {'name':'raw','type':'bytes','default':'ab'},
                {'name':'tags','type':{'type':'map','values':'double'},'default':{'a':1}}""");
        byte[] payload = HexFormat.of().parseHex(encode(schema, "{'id':7}"));

        assertThat(new GenericDatumReader<Object>(new Schema.Parser().parse(json(schema)))
                        .read(null, DecoderFactory.get().binaryDecoder(payload, null)))
                .hasToString(json("{'id': 7, 'note': null, 'raw': 'ab', 'tags': {'a': 1.0}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                                   | {'f':2147483648}  | $.f: expected int, found 2147483648
            'int'                                   | {'f':1.5}         | $.f: expected int, found 1.5
            'int'                                   | {}                | $.f: the field is missing and has no default
            'int','default':'x'                     | {}                | its default does not fit
            'int'                                   | {'f':1,'g':1}     | $.g: record R has no such field
            'string'                                | {'f':1}           | $.f: expected string, found 1
            'bytes'                                 | {'f':'a b'}       | base64
            ['null',{'type':'array','items':'int'}] | {'f':[1,'x']}     | $.f[1]: expected int, found "x"
            ['int','string']                        | {'f':true}        | $.f: expected [int, string], found true
            ['int','string']                        | {'f':{'int':'x'}} | $.f: expected int, found "x"
            {'type':'string','logicalType':'uuid'}  | {'f':'1'}         | a UUID
            {'type':'int','logicalType':'time-millis'} | {'f':'10:00:00.0001'} | time-millis
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'f':'1.001'} | 2 of them after
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'f':'1e999999999'} | 4 digits
            'R','default':{}                        | {}                | levels deep
            """)
    void namesWhatDoesNotFit(String type, String value, String message) {
        assertThatThrownBy(() -> encode(record("R", "{'name':'f','type':" + type + "}"), value))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                                       | feffffff07   | 0 bytes are left
            'string'                                       | 01           | the length is -1
            {'type':'fixed','name':'F','size':2000000000}  | 00           | 1 bytes are left
            {'type':'array','items':'null'}                | feffffffff7f | more than 10600 values
            {'type':'map','values':'int'}                  | feffffff07   | ends within
            ['null','int']                                 | 04           | branch 2
            'int'                                          | ffffffffffff | not a valid int
            'int'                                          | 0000         | left after the end
            {'type':'bytes','logicalType':'big-decimal'}   | feffffff07   | not a valid
            {'type':'bytes','logicalType':'big-decimal'}   | 0201feffffff07 | not a valid
            """)
    void refusesBrokenPayloads(String schema, String hex, String message) {
        assertThatThrownBy(() -> decode(schema, hex))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(message);
    }

    @Test
    void readsBlocksWithSizes() throws Exception {
        assertThat(decode("{'type':'array','items':'int'}", "03040204020600")).isEqualTo("[1,2,3]");
    }

    @Test
    void boundsDepthAndSizeOnTheStackOfANode() throws Exception {
        FutureTask<Void> checks = new FutureTask<>(() -> {
            String deepest = "02".repeat(148) + "00";
            assertThat(encode(LIST, decode(LIST, deepest))).isEqualTo(deepest);
            assertThatThrownBy(() -> decode(LIST, "02".repeat(100_000))).hasMessageContaining("levels deep");
            assertThatThrownBy(() -> decode(doubling(50, "'null'"), "")).hasMessageContaining("values");
            return null;
        });
        Thread.ofPlatform().stackSize(512 << 10).start(checks);
        checks.get();
    }
}
