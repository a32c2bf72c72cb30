package io.barnabas.net.feature.schema;

import io.barnabas.net.feature.schema.SchemaFuzzing.Example;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.net.testing.Cost;
import java.util.List;
import java.util.stream.Stream;

/** The fuzz target for Avro schemas and values, with the checks of {@link SchemaFuzzing}. */
public final class AvroFuzz {

    private static final SchemaFuzzing FUZZING = new SchemaFuzzing(SchemaType.AVRO);

    private static final List<Example> EXAMPLES = List.of(
            new Example("""
                    {"type":"record","name":"R","namespace":"n","aliases":["Q"],"fields":[{"name":"a","type":"long","default":1},
                    {"name":"b","type":["null","string","R"],"default":null,"aliases":["c"]}]}
                    """, "", """
                    {"type":"record","name":"Q","namespace":"n","fields":[{"name":"a","type":"int"},{"name":"c","type":"bytes"}]}
                    """, """
                    {"a":-7,"b":{"b":"x\\u00e9"}}
                    """),
            new Example("""
                    {"type":"map","values":{"type":"array","items":["int","double","boolean","m.E"]}}
                    """, """
                    {"type":"enum","name":"m.E","symbols":["A","B"],"default":"A"}
                    """, """
                    {"type":"map","values":{"type":"array","items":"float"}}
                    """, """
                    {"k":[1,{"double":2.5e3},true,"B"],"l":[]}
                    """),
            new Example("""
                    {"type":"fixed","name":"F","size":8,"logicalType":"decimal","precision":12,"scale":2}
                    """, "", """
                    {"type":"fixed","name":"F","size":8,"logicalType":"decimal","precision":10,"scale":4}
                    """, """
                    "-12345.67"
                    """),
            new Example("""
                    {"type":"bytes","logicalType":"decimal","precision":9,"scale":3}
                    """, "", """
                    "string"
                    """, """
                    1.5e2
                    """),
            new Example("""
                    {"type":"long","logicalType":"timestamp-micros"}
                    """, "", """
                    {"type":"int","logicalType":"date"}
                    """, """
                    "2024-02-29T12:30:45.123456+01:00"
                    """),
            new Example("""
                    {"type":"array","items":[{"type":"int","logicalType":"time-millis"},{"type":"string","logicalType":"uuid"},
                    {"type":"long","logicalType":"local-timestamp-nanos"}]}
                    """, "", "", """
                    [{"int":"23:59:59.999"},{"string":"123e4567-e89b-12d3-a456-426614174000"},{"long":"2001-01-01T00:00:00"}]
                    """),
            new Example("""
                    ["float","bytes",{"type":"enum","name":"E","symbols":["X","Y"]}]
                    """, "", """
                    {"type":"enum","name":"E","symbols":["Y","Z"]}
                    """, """
                    {"bytes":"AQID"}
                    """));

    private AvroFuzz() {}

    public static Stream<byte[]> seeds() throws Exception {
        return FUZZING.seeds(EXAMPLES);
    }

    /** Jazzer calls it first: classes are loaded then. */
    public static void fuzzerInitialize() throws Exception {
        for (byte[] seed : seeds().toList()) {
            FUZZING.check(seed);
        }
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, SchemaFuzzing.ALLOWANCE, FUZZING::check);
    }
}
