package io.barnabas.net.schema.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SchemaIdsTest {

    private final SchemaIds ids = new SchemaIds();

    private static byte[] key(String subject) {
        return RecordKeys.schema(new SubjectVersion(Subject.parse(subject), 1)).getBytes(StandardCharsets.UTF_8);
    }

    private void register(String subject, int id) {
        ids.apply(key(subject), ("{\"id\":" + id + ",\"schema\":\"\\\"int\\\"\"}").getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void anIdStaysTakenWhenItsSchemaIsDeleted() {
        register("a", 4);
        register(":.eu:a", 2);
        ids.apply(key("a"), null);

        assertThat(ids.schemas()).containsOnlyKeys(new SchemaIds.Id(".eu", 2));
        assertThat(ids.highestAfter(3)).isEqualTo(Map.of(".", 7, ".eu", 5));
        assertThat(ids.unreserved(Map.of(".", 4, ".eu", 3))).isEqualTo(Map.of(".eu", 3));
    }

    @Test
    void numbersFarAboveTheKnownIdsAreNotTakenForIds() {
        register("a", 100_001);

        assertThat(ids.highestAmong(new TreeSet<>(List.of(3, 100_007, Integer.MAX_VALUE))))
                .isEqualTo(Map.of(".", 100_007));
        assertThat(ids.highestAfter(Long.MAX_VALUE)).isEqualTo(Map.of(".", Integer.MAX_VALUE));
    }

    @Test
    void theRegistryHonoursAReservation() throws IOException {
        RegistryApi.Change change = SchemaIds.reservation(".eu", 41);
        byte[] key = change.key().array();
        byte[] value = change.value().array();
        ids.apply(key, value);

        assertThat(RegistryImage.EMPTY.apply(key, value, 0).maxId(".eu")).isEqualTo(41);
        assertThat(ids.unreserved(Map.of(".eu", 41))).isEmpty();
    }

    @Test
    void eachContextSkipsOnceInEachHistory() throws IOException {
        TestRegistry source = new TestRegistry();
        assertThat(idOf(source, "a", "int")).isEqualTo(1);
        TestRegistry rival = source.compacted();
        source.history = 500;
        rival.history = -1;

        assertThat(idOf(source, "known", "int")).isEqualTo(1);
        assertThat(idOf(source, "b", "long")).isEqualTo(1_502);
        assertThat(idOf(rival, "b", "float")).isEqualTo(1_001_001);
        assertThat(idOf(source, ":.lost:a", "int")).isEqualTo(2_000_501);

        source.send("DELETE /subjects/b");
        source.send("DELETE /subjects/b?permanent=true");
        TestRegistry restarted = source.compacted();
        restarted.history = 500;
        assertThat(idOf(restarted, "c", "double")).isEqualTo(1_503);
        restarted.history = 7;
        assertThat(idOf(restarted, "d", "bytes")).isEqualTo(2_511);
    }

    @Test
    void aSkipLeavesIdsForLaterSchemas() throws IOException {
        TestRegistry registry = new TestRegistry();
        registry.append(RecordKeys.maxId("."), "{'context':'.','maxId':" + (Integer.MAX_VALUE - 100) + "}");
        registry.history = 1;

        assertThat(idOf(registry, "a", "int")).isEqualTo(Integer.MAX_VALUE - 49);
    }

    private static int idOf(TestRegistry registry, String subject, String type) throws IOException {
        return registry.send("POST /subjects/" + subject + "/versions", TestRegistry.avro(type))
                .path("id")
                .asInt();
    }
}
