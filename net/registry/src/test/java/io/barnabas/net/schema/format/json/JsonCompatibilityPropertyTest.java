package io.barnabas.net.schema.format.json;

import static io.barnabas.net.schema.format.json.JsonTexts.accepts;
import static io.barnabas.net.schema.format.json.JsonTexts.json;
import static io.barnabas.net.schema.format.json.JsonTexts.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.barnabas.net.schema.format.ParsedSchema;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated pairs of schemas, with networknt's validator on the original texts as the oracle. {@code -Dseed=N} replays a run. */
class JsonCompatibilityPropertyTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long SEED = Seeds.draw();
    private static final int PAIRS = Integer.getInteger("pairs", Seeds.bound(500, 3000));

    @Test
    @Tag("search")
    void valuesOfTheWriterAreValidForACompatibleReader() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        List<JsonNode> values = new ArrayList<>();
        for (String text : Stream.generate(() -> RandomSchemas.value(random, 3))
                .distinct()
                .limit(200)
                .toList()) {
            values.add(MAPPER.readTree(json(text)));
        }
        int compatible = 0;
        for (int i = 0; i < PAIRS; i++) {
            long seed = random.nextLong();
            String writer = new RandomSchemas(seed, 0, i % 2 == 0).schema();
            String reader = new RandomSchemas(seed, 1, i % 2 == 0).schema();
            if (writer.equals(reader)
                    || !parse(reader).incompatibilities(parse(writer)).isEmpty()) {
                continue;
            }
            compatible++;
            Schema written = oracle(writer);
            Schema read = oracle(reader);
            assertThat(values.stream()
                            .filter(value -> written.validate(value, OutputFormat.BOOLEAN)
                                    && !read.validate(value, OutputFormat.BOOLEAN)))
                    .as("seed %d: writer %s, reader %s", SEED, writer, reader)
                    .isEmpty();
        }
        assertThat(compatible).isBetween(PAIRS / 10, PAIRS * 9 / 10);
    }

    @Test
    @Tag("search")
    void encodeAcceptsWhatTheOriginalTextAccepts() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < PAIRS / 5; i++) {
            String text = new RandomSchemas(random.nextLong(), 0, i % 2 == 0).schema();
            ParsedSchema schema = parse(text);
            Schema oracle = oracle(text);
            for (int j = 0; j < 30; j++) {
                String value = RandomSchemas.value(random, 3);
                assertThat(accepts(schema, value))
                        .as("seed %d: schema %s, value %s", SEED, text, value)
                        .isEqualTo(oracle.validate(MAPPER.readTree(json(value))).isEmpty());
            }
        }
    }

    private static Schema oracle(String text) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(json(text));
    }
}
