package io.barnabas.net.feature.schema;

import io.barnabas.fuzz.Parts;
import io.barnabas.net.feature.schema.SchemaFuzzing.Example;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.net.testing.Cost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The fuzz target for Protobuf schemas and values, with the checks of {@link SchemaFuzzing}. */
public final class ProtobufFuzz {

    private static final SchemaFuzzing FUZZING = new SchemaFuzzing(SchemaType.PROTOBUF);

    private static final List<Example> EXAMPLES = List.of(
            new Example("""
                    syntax="proto3";package p;message M{int32 a=1;repeated string b=2;map<int64,M> c=3;oneof o{bytes d=4;E e=5;}
                    enum E{X=0;Y=1;}reserved 7 to 9;reserved "z";}
                    """, "", """
                    syntax="proto3";package p;message M{sint32 a=1;string b=2;fixed64 d=4;message N{}}
                    """, """
                    {"a":-1,"b":["x"],"c":{"5":{"e":"Y"}},"d":"AQI="}
                    """),
            new Example("""
                    syntax="proto2";message M{required double a=1[default=-inf];optional string s=2[default="a\\x41\\n"];
                    repeated uint64 u=3[packed=true];extensions 10 to max;}extend M{optional float x=10;}
                    """, "", """
                    syntax="proto2";message M{optional float a=1;required bool s=2;}
                    """, """
                    {"a":1.5e3,"u":["18446744073709551615",2]}
                    """),
            new Example("""
                    syntax="proto3";import public "other";option java_package="j";/* c */message M{optional q.N n=1[json_name="m"];}
                    service S{rpc R(stream M)returns(.q.N){option deprecated=true;}}
                    """, """
                    syntax="proto3";package q;message N{bool b=1;}
                    """, "", """
                    {"m":{"b":true}}
                    """),
            new Example("""
                    syntax="proto3";import "google/protobuf/descriptor.proto";message M{option(o)={i:0x10 s:["a","b"]};int32 i=1[(f)=-2.5];
                    repeated string s=2;}extend google.protobuf.MessageOptions{M o=5000;}extend google.protobuf.FieldOptions{double f=5001;}
                    """, "", "", """
                    {"i":"3"}
                    """),
            new Example("""
                    syntax="proto3";import "google/protobuf/timestamp.proto";import "google/protobuf/duration.proto";
                    message M{google.protobuf.Timestamp t=1;google.protobuf.Duration d=2;}
                    """, "", "", """
                    {"t":"2024-02-29T12:30:45.123Z","d":"-1.5s"}
                    """),
            new Example("""
                    syntax="proto3";import "google/protobuf/any.proto";import "google/protobuf/struct.proto";
                    message M{google.protobuf.Any a=1;google.protobuf.Value v=2;}
                    """, "", "", """
                    {"a":{"@type":"x/M","v":null},"v":{"k":[1,"s",true]}}
                    """));

    private ProtobufFuzz() {}

    public static Stream<byte[]> seeds() throws Exception {
        List<byte[]> seeds = new ArrayList<>(FUZZING.seeds(EXAMPLES).toList());
        // Serializers send a schema as a descriptor in Base64.
        for (Example example : EXAMPLES) {
            String descriptor =
                    FUZZING.parse(example.schema(), example.reference()).text("serialized");
            seeds.add(Parts.join(
                    descriptor.getBytes(StandardCharsets.UTF_8),
                    example.reference().getBytes(StandardCharsets.UTF_8)));
        }
        return seeds.stream();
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
