package io.barnabas.net.schema.format.avro;

import static io.barnabas.net.schema.format.avro.AvroTexts.json;
import static io.barnabas.net.schema.format.avro.AvroTexts.parse;
import static io.barnabas.net.schema.format.avro.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.seeds.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value is stored as it was written, or refused. {@code -Dseed=N} replays the generated values. */
class AvroValuesTest {
    private static final long SEED = Seeds.draw();
    private static final Map<String, String> TYPES = Map.of(
            "DEC2", "{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}",
            "DEC4", "{'type':'bytes','logicalType':'decimal','precision':9,'scale':4}",
            "WIDE", "{'type':'bytes','logicalType':'decimal','precision':38,'scale':2}",
            "FIX2", "{'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':2}",
            "FIX3", "{'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':3}",
            "DATE", "{'type':'int','logicalType':'date'}",
            "TIME", "{'type':'int','logicalType':'time-millis'}",
            "MILLIS", "{'type':'long','logicalType':'timestamp-millis'}",
            "MICROS", "{'type':'long','logicalType':'timestamp-micros'}",
            "LOCAL", "{'type':'long','logicalType':'local-timestamp-millis'}");

    private static ParsedSchema schema(String type) throws SchemaException {
        String expanded = type;
        for (Map.Entry<String, String> name : TYPES.entrySet()) {
            expanded = expanded.replace(name.getKey(), name.getValue());
        }
        return parse(record("R", "{'name':'v','type':" + expanded + "}"));
    }

    private static String shown(ParsedSchema schema, byte[] payload) throws Exception {
        StringWriter text = new StringWriter();
        schema.decodeText(ByteBuffer.wrap(payload), text);
        return text.toString();
    }

    private static String roundTrip(String type, String value) throws Exception {
        ParsedSchema schema = schema(type);
        return shown(schema, schema.encodeText(json("{'v':" + value + "}"), Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            MILLIS          | '2026-01-02T03:04:05.000+0000' | '2026-01-02T03:04:05Z'
            MICROS          | '2026-01-02 08:34:05.1+05:30'  | '2026-01-02T03:04:05.100Z'
            MICROS          | 9223372036825200000            | '+294247-01-10T04:00:25.200Z'
            LOCAL           | '2026-01-02 03:04:05'          | '2026-01-02T03:04:05'
            DATE            | '20260102'                     | '2026-01-02'
            DATE            | 20455                          | '2026-01-02'
            TIME            | '3:04:05,5'                    | '03:04:05.5'
            'double'        | -0.0                           | -0.0
            'float'         | 16777216                       | 1.6777216E7
            'long'          | 1e3                            | 1000
            'string'        | '\\ud83d\\ude00'               | '😀'
            DEC2            | '9'                            | '9.00'
            ['null',DEC2]   | {'bytes':123.45}               | '123.45'
            ['null',DEC2]   | {'bytes':'123.45'}             | '123.45'
            ['string',WIDE] | {'bytes':'1.25'}               | {'bytes':'1.25'}
            """)
    void storesTheValue(String type, String value, String stored) throws Exception {
        assertThat(roundTrip(type, value)).isEqualTo(json("{'v':" + stored + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                      | 'cut \\ud83d'               | unpaired surrogate \\ud83d
            ['null','string']             | '\\ude00'                   | unpaired surrogate
            'double'                      | 1e400                       | too large
            'double'                      | 1e-400                      | too small
            'double'                      | 9007199254740993            | 9007199254740992
            'float'                       | 1e39                        | too large
            'float'                       | 16777217                    | 16777216
            DATE                          | 20260102                    | year 57440
            DATE                          | '2026-02-30'                | does not exist
            DATE                          | '2026-01-02T23:00:00-05:00' | would be lost
            TIME                          | '24:00:00'                  | does not exist
            TIME                          | '10:00:00+02:00'            | would be lost
            MILLIS                        | 1767323045000000            | counts millis
            MILLIS                        | '2026-01-02T03:04:05.0001Z' | more digits
            MILLIS                        | '2026-01-02T03:04:05'       | no time zone
            MILLIS                        | '2026-01-02T03:04:05+19:00' | not a valid offset
            LOCAL                         | '2026-01-02T03:04:05Z'      | would be lost
            DEC2                          | '09'                        | leading zeros
            DEC2                          | '١٢'                        | such as 123.45
            ['null',DEC2]                 | {'bytes':'09'}              | could also mean 123.45
            ['null',FIX2]                 | {'F':'09'}                  | leading zeros
            ['null',DEC2]                 | {'bytes':'12'}              | could also mean 125.94
            ['string',DEC2]               | {'bytes':'12'}              | could also mean 125.94
            ['null','bytes']              | {'bytes':'abcd'}            | write base64 without
            'bytes'                       | 'ab'                        | would be changed
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | '+0000000-0000-0001-0000-000000000002' | a UUID
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | '-P0DT1S' | a duration
            """)
    void refusesWhatWouldChange(String type, String value, String reason) {
        assertThatThrownBy(() -> roundTrip(type, value))
                .isInstanceOf(SchemaException.class)
                .hasMessageStartingWith("$.v")
                .hasMessageContaining(reason);
    }

    /** Avro's own encoder writes the payloads, so the test does not depend on ours. */
    @Test
    void decodedPayloadsAreEncodedToTheSameBytes() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        List<String> types =
                List.of("DATE", "TIME", "MILLIS", "MICROS", "LOCAL", "'float'", "'double'", "WIDE", "'bytes'");
        for (int i = 0; i < 3000; i++) {
            String type = types.get(i % types.size());
            ParsedSchema schema = schema("[" + (random.nextBoolean() ? "'null'," : "'string',") + type + "]");
            ByteArrayOutputStream payload = new ByteArrayOutputStream();
            Encoder out = EncoderFactory.get().directBinaryEncoder(payload, null);
            out.writeIndex(1);
            long number = random.nextLong() >> random.nextInt(64);
            switch (type) {
                case "DATE", "TIME" -> out.writeInt((int) number);
                case "'float'" -> out.writeFloat(Float.intBitsToFloat(random.nextInt() & 0xbfffffff));
                case "'double'" -> out.writeDouble(Math.scalb((double) number, random.nextInt(-1100, 1100)));
                case "WIDE", "'bytes'" ->
                    out.writeBytes(BigDecimal.valueOf(number).unscaledValue().toByteArray());
                default -> out.writeLong(number);
            }
            String text = shown(schema, payload.toByteArray());

            assertThat(schema.encodeText(text, Optional.empty()))
                    .as("seed %s: %s as %s", SEED, text, type)
                    .isEqualTo(payload.toByteArray());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DEC2                            | DEC4                            | $.v: the scale of the decimal is 2 for the writer and 4 for the reader, so 12.50 is read as 0.1250
            FIX2                            | ['null',FIX3]                   | scale
            WIDE                            | DEC2                            | precision
            DEC2                            | 'bytes'                         | bytes without a logical type
            ['null',MILLIS]                 | ['null','double',MICROS]        | long (timestamp-millis) is read as long (timestamp-micros)
            {'type':'array','items':MILLIS} | {'type':'array','items':LOCAL}  | $.v[*]
            {'type':'map','values':DATE}    | {'type':'map','values':MILLIS}  | int (date) is read as
            {'type':'long','connect.name':'io.debezium.time.Timestamp'} | {'type':'long','connect.name':'io.debezium.time.MicroTimestamp'} | MicroTimestamp
            DEC2                            | WIDE                            |
            MILLIS                          | ['null','double',MILLIS]        |
            'int'                           | 'long'                          |
            {'type':'string','logicalType':'uuid'} | 'string'                 |
            """)
    void compatibleChangesOfMeaningAreNamed(String writer, String reader, String warning) throws Exception {
        List<String> changes = schema(reader).changedMeanings(schema(writer));

        assertThat(schema(reader).incompatibilities(schema(writer))).isEmpty();
        if (warning == null) {
            assertThat(changes).isEmpty();
        } else {
            assertThat(changes).singleElement().asString().contains(warning);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'decimal','precision':9}          | $.v: "decimal" is a logical type
            ['null',{'type':'array','items':{'type':'varchar'}}] | $.v[*]: the "type" of an object is "varchar"
            {'type':['null','int']}                   | $.v: the "type" of an object is an array
            {'items':'int'}                           | $.v: the object has no "type"
            'varchar'                                 | varchar
            """)
    void aWrongTypeIsNamed(String type, String message) {
        assertThatThrownBy(() -> schema(type)).hasMessageContaining(message);
    }
}
