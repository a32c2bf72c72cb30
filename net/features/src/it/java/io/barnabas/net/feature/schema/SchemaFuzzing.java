package io.barnabas.net.feature.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.fuzz.Parts;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.net.testing.Cost;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The checks that the fuzz targets of all schema types share. An input has five parts: a schema, a reference, an earlier
 * version, a value in JSON, and a payload.
 *
 * <ul>
 *   <li>Nothing is thrown but {@link SchemaException} and {@link InvalidJsonException}.
 *   <li>The texts that the registry stores and serves parse again, and the stored one does not change then.
 *   <li>A value that was encoded can be decoded, and its JSON stays the same when it is encoded and decoded again.
 * </ul>
 */
record SchemaFuzzing(SchemaType type) {

    /** The allowance for all the work on one input. */
    static final Cost ALLOWANCE = new Cost(256 << 20, Duration.ofSeconds(10));

    /** The name by which a schema refers to the second part. */
    private static final String REFERENCE = "other";

    /** A valid schema, with a reference and an earlier version that may be empty, and a value that fits it. */
    record Example(String schema, String reference, String earlier, String value) {}

    /** Returns an input with each part of each example alone, so that most mutations change the part that is checked. */
    Stream<byte[]> seeds(List<Example> examples) throws Exception {
        List<byte[]> seeds = new ArrayList<>();
        byte[] none = new byte[0];
        for (Example example : examples) {
            byte[] schema = example.schema().getBytes(UTF_8);
            byte[] reference = example.reference().getBytes(UTF_8);
            byte[] payload = parse(example.schema(), example.reference()).encodeText(example.value(), Optional.empty());
            if (!example.earlier().isEmpty()) {
                parse(example.earlier(), example.reference());
                seeds.add(Parts.join(schema, reference, example.earlier().getBytes(UTF_8)));
            }
            seeds.add(Parts.join(schema, reference, none, example.value().getBytes(UTF_8)));
            seeds.add(Parts.join(schema, reference, none, none, payload));
        }
        return seeds.stream();
    }

    ParsedSchema parse(String text, String reference) throws SchemaException {
        SequencedMap<String, String> references = new LinkedHashMap<>();
        if (!reference.isEmpty()) {
            references.put(REFERENCE, reference);
        }
        return type.parser().parse(text, references);
    }

    /** Checks one input. A refusal of what the product itself has produced is not caught, and so is a finding. */
    void check(byte[] input) throws Exception {
        List<byte[]> parts = Parts.split(input, 5);
        String reference = new String(parts.get(1), UTF_8);
        Optional<ParsedSchema> parsed = unlessRefused(() -> parse(new String(parts.get(0), UTF_8), reference));
        if (parsed.isEmpty()) {
            return;
        }
        ParsedSchema schema = parsed.get();
        schema.validationErrorAsNew();
        schema.recordNames();

        ParsedSchema stored = parse(schema.text(), reference);
        assertThat(stored.text()).as("the stored text, parsed again").isEqualTo(schema.text());
        parse(schema.normalizedText(), reference);
        assertThat(stored.changedMeanings(schema)).as("changes from itself").isEmpty();

        unlessRefused(() -> parse(new String(parts.get(2), UTF_8), reference)).ifPresent(earlier -> {
            compare(schema, earlier);
            compare(earlier, schema);
        });

        Optional<byte[]> encoded =
                unlessRefused(() -> schema.encodeText(new String(parts.get(3), UTF_8), Optional.empty()));
        if (encoded.isPresent()) {
            String json = decode(schema, encoded.get());
            assertThat(JsonText.read(decode(schema, schema.encodeText(json, Optional.empty()))))
                    .as("the value, encoded and decoded again")
                    .isEqualTo(JsonText.read(json));
        }

        Optional<String> decoded = unlessRefused(() -> decode(schema, parts.get(4)));
        if (decoded.isPresent()) {
            JsonText.readLenient(decoded.get());
            // Another client's payload may break rules that only the encoder enforces.
            unlessRefused(() -> schema.encodeText(decoded.get(), Optional.empty()));
        }
    }

    private static void compare(ParsedSchema reader, ParsedSchema writer) {
        assertThat(reader.incompatibilities(writer)).noneMatch(String::isBlank);
        assertThat(reader.changedMeanings(writer)).noneMatch(String::isBlank);
    }

    private static String decode(ParsedSchema schema, byte[] payload) throws SchemaException, IOException {
        StringWriter json = new StringWriter();
        schema.decodeText(ByteBuffer.wrap(payload), json);
        return json.toString();
    }

    private interface Step<T> {
        T run() throws SchemaException, InvalidJsonException, IOException;
    }

    private static <T> Optional<T> unlessRefused(Step<T> step) throws IOException {
        try {
            return Optional.of(step.run());
        } catch (SchemaException | InvalidJsonException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return Optional.empty();
        }
    }
}
