package io.barnabas.net.feature.schema;

import io.barnabas.net.feature.schema.SchemaFuzzing.Example;
import io.barnabas.net.schema.rules.SchemaType;
import java.util.List;
import java.util.stream.Stream;

/** The fuzz target for JSON Schemas and values, with the checks of {@link SchemaFuzzing}. A short schema may legitimately use the
 * parser's whole budget, so only the heap size and the timeout of the process bound the cost. */
public final class JsonSchemaFuzz {

    private static final SchemaFuzzing FUZZING = new SchemaFuzzing(SchemaType.JSON);

    private static final List<Example> EXAMPLES = List.of(
            new Example("""
                    {"title":"T","type":"object","properties":{"a":{"type":"integer","minimum":0,"multipleOf":2},"b":{"$ref":"#"}},
                    "required":["a"],"additionalProperties":false}
                    """, "", """
                    {"type":"object","properties":{"a":{"enum":[2,4.0]}},"maxProperties":3,"dependencies":{"a":["b"]}}
                    """, """
                    {"a":2,"b":{"a":1e2}}
                    """),
            new Example("""
                    {"type":"string","pattern":"^(?:[a-c]\\\\d{1,3}|\\\\p{L}+)(?!x)$","minLength":1,"maxLength":9}
                    """, "", """
                    {"type":["string","null"],"format":"date","const":"a1"}
                    """, """
                    "a12"
                    """),
            new Example("""
                    {"$schema":"https://json-schema.org/draft/2020-12/schema","prefixItems":[{"$ref":"#/$defs/d"}],"contains":{"const":1},
                    "unevaluatedItems":false,"uniqueItems":true,"$defs":{"d":{"$dynamicAnchor":"n","not":{"type":"null"}}}}
                    """, "", """
                    {"type":"array","items":[{"type":"number"}],"additionalItems":false,"minItems":1}
                    """, """
                    ["x",1]
                    """),
            new Example("""
                    {"oneOf":[{"$ref":"other#/definitions/n"},{"type":"boolean"}],"if":{"type":"number"},"then":{"maximum":9.5}}
                    """, """
                    {"definitions":{"n":{"$id":"#n","type":"number","exclusiveMinimum":-1}}}
                    """, """
                    {"anyOf":[{"type":"integer"},{"allOf":[true,{"$ref":"other"}]}]}
                    """, """
                    -0.5
                    """),
            new Example("""
                    {"$schema":"https://json-schema.org/draft/2019-09/schema","$recursiveAnchor":true,"patternProperties":{"^x":{"$recursiveRef":"#"}},
                    "propertyNames":{"maxLength":3},"dependentSchemas":{"x":{"minProperties":1}},"unevaluatedProperties":{"type":"null"}}
                    """, "", """
                    {"$schema":"http://json-schema.org/draft-04/schema#","maximum":3,"exclusiveMaximum":true}
                    """, """
                    {"x":{"y":null}}
                    """));

    private JsonSchemaFuzz() {}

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
        FUZZING.check(input);
    }
}
