package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.Ownership;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.iceberg.StructLike;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention, and the erasure of keys. */
class ForgettingTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    /** The lowest key, so that it is in the statistics of the manifests. */
    private static final String KEY = "0-secret";

    private static final ConverterMessages.Erase ERASE = new ConverterMessages.Erase();

    private final Rig rig = new Rig(1);

    /** Returns the objects of both stores that have the key, as they are or unpacked. The log's own records do not count. */
    private static List<String> objectsWithKey(Rig rig) throws IOException {
        List<String> found = new ArrayList<>();
        Map<String, byte[]> objects = new TreeMap<>(rig.files.objects);
        rig.log.keys(ConverterMessages.ERASED).forEach(key -> objects.put(key, rig.log.objects.get(key)));
        for (Map.Entry<String, byte[]> object : objects.entrySet()) {
            StringBuilder text = new StringBuilder(new String(object.getValue(), StandardCharsets.ISO_8859_1));
            if (object.getKey().endsWith(".avro")) {
                try (var entries =
                        new DataFileStream<>(new ByteArrayInputStream(object.getValue()), new GenericDatumReader<>())) {
                    entries.forEach(text::append);
                }
            } else if (object.getKey().endsWith(".parquet") && !object.getKey().contains(".deletes.")) {
                RowReader.Rows rows = new RowReader(rig.files, object.getKey(), object.getValue().length)
                        .open(KafkaColumn.OWN_FIELDS);
                for (StructLike row = rows.next(); row != null; row = rows.next()) {
                    text.append(
                            KafkaColumn.key(row) instanceof ByteBuffer key ? StandardCharsets.UTF_8.decode(key) : "");
                }
            }
            if (text.indexOf(KEY) >= 0) {
                found.add(object.getKey());
            }
        }
        return found;
    }

    private static void finish(Rig rig) {
        for (Outcome outcome = rig.run(ERASE); !outcome.isComplete(); outcome = rig.run(ERASE)) {
            assertThat(outcome.problem()).isEmpty();
        }
    }

    /** Makes an earlier build, and a present one with replaced files and a record that it has not converted. */
    private static Rig withHistory(String mode) throws IOException {
        Rig rig = new Rig(2);
        rig.upload(0, rig.record(KEY, "first"), rig.record("other", "stays"));
        rig.convert();
        rig.mode = mode;
        rig.tables.commit(rig.tables.unused("orders", 2), TableStore.REQUESTED);
        rig.convert();
        rig.upload(0, rig.record(KEY, null));
        rig.convert();
        rig.nowMs += 24 * HOUR_MS;
        rig.convert();
        rig.upload(0, rig.record(KEY, "unconverted"));
        return rig;
    }

    @ParameterizedTest
    @Tag("cluster")
    @ValueSource(strings = {"append", "latest"})
    void anErasureSurvivesAKillAfterEachChangeOfTheStore(String mode) throws Exception {
        Rig prepared = withHistory(mode);
        assertThat(objectsWithKey(prepared))
                .anyMatch(key -> key.endsWith(".avro"))
                .anyMatch(key -> key.contains("/1/data/"));
        Map<String, byte[]> files = Map.copyOf(prepared.files.objects);
        for (int step = 1, changes = Integer.MAX_VALUE; step <= changes; step++) {
            prepared.files.objects.clear();
            prepared.files.objects.putAll(files);
            prepared.log.objects.remove(ConverterMessages.ERASED + "orders");
            AtomicInteger done = new AtomicInteger();
            int allowed = step;
            prepared.files.before = _ -> {
                if (done.incrementAndGet() > allowed) {
                    throw new IOException("the converter is dead");
                }
            };
            boolean isStored = prepared.beginErasure(KEY) == 3;
            if (isStored && prepared.run(ERASE).isComplete()) {
                changes = step;
            } else {
                prepared.files.before = _ -> {};
                prepared.restart();
                assertThat(isStored ? 3 : prepared.beginErasure(KEY)).isEqualTo(3);
                finish(prepared);
            }
            assertThat(objectsWithKey(prepared))
                    .as("after a kill at change %d", step)
                    .isEmpty();
        }
        prepared.files.before = _ -> {};
        prepared.convert();
        assertThat(objectsWithKey(prepared)).isEmpty();
        assertThat(prepared.raws()).containsExactly("stays");
        assertThat(prepared.verify().differences()).isEmpty();
    }

    @Test
    void laterRecordsStayAndNoNewTableGetsTheErasedOnes() throws Exception {
        SimpleRecord erased = rig.record(KEY, "erased");
        rig.upload(0, erased, rig.record(KEY, "too"));
        rig.convert();
        assertThat(rig.beginErasure(KEY)).isEqualTo(2);
        rig.upload(0, rig.record(KEY, "later"));
        finish(rig);
        rig.convert();
        assertThat(rig.raws()).containsExactly("later");

        // Another table.url, and a log that has the first record again and at the second offset one that differs only
        // in its key.
        rig.files.objects.keySet().removeIf(key -> key.startsWith("id/"));
        rig.source = "topics/orders/restored/";
        rig.upload(0, erased, rig.record("new", "too"));
        rig.convert();
        assertThat(rig.rows()).map(row -> row.at("/_kafka/key").asText()).containsExactly("new");
        assertThat(rig.beginErasure("nobody")).isZero();
        finish(rig);
        assertThat(rig.raws()).containsExactly("too");
    }

    @Test
    void aKeyWithMoreOrFewerFieldsIsReportedUntilItIsErased() throws Exception {
        rig.upload(
                0,
                rig.record("{\"id\":7}", "a"),
                rig.record("{\"id\":7,\"region\":\"\"}", "b"),
                rig.record("{\"id\":8}", "c"));
        assertThat(rig.similarFields("{\"id\":8}")).isEmpty();
        assertThat(rig.similarFields("{\"id\":7}")).containsExactly("id", "region");
        assertThat(rig.similarFields("{\"id\":7,\"region\":\"\"}")).containsExactly("id");
        assertThat(rig.beginErasure("{\"id\":7}")).isOne();
        assertThat(rig.similarFields("{\"id\":7,\"region\":\"\"}")).isEmpty();
    }

    @Test
    void rowsWhoseRecordsHaveExpiredAreFoundByTheirDecodedKey() throws Exception {
        int id = rig.register(
                SchemaType.AVRO,
                "{\"type\":\"record\",\"name\":\"K\",\"fields\":[{\"name\":\"id\",\"type\":\"int\"}]}");
        rig.upload(
                0,
                new SimpleRecord(1, rig.encode(id, "{\"id\":7}"), Rig.utf8("a")),
                new SimpleRecord(1, rig.encode(id, "{\"id\":8}"), Rig.utf8("b")));
        rig.convert();
        rig.partition(0).change(manifest -> manifest.startingAt(2, 1).forgetting(1));
        assertThat(rig.beginErasure("{ \"id\": 7 }")).isOne();
        rig.convert();
        assertThat(rig.raws()).containsExactly("b");
    }

    @Test
    void anErasureHidesItsRowsAtOnceButEndsOnlyAfterEveryHold() throws Exception {
        rig.upload(0, rig.record(KEY, "a"));
        rig.convert();
        rig.ownership = new Ownership(5, false, false);
        rig.beginErasure(KEY);
        assertThat(rig.run(ERASE).problem()).isEqualTo("deletions are held");
        assertThat(rig.rows()).isEmpty();
        assertThat(objectsWithKey(rig)).isNotEmpty();
        rig.ownership = new Ownership(0, false, true);
        finish(rig);
        assertThat(objectsWithKey(rig)).isEmpty();
    }

    @Test
    void aConverterThatWasFrozenDuringAnErasureStoresNothing() throws Exception {
        rig.convert();
        rig.upload(0, rig.record(KEY, "a"));
        rig.log.beforeRead = new Runnable() {
            private int reads;

            @Override
            public void run() {
                // It has read the erased records and the marker, and is about to read the manifest.
                if (++reads == 4) {
                    assertThat(rig.beginErasure(KEY)).isOne();
                    finish(rig);
                }
            }
        };
        assertThat(rig.newConverter()
                        .carryOut(rig.order(new ConverterMessages.Convert()))
                        .problem())
                .contains("another process");
        assertThat(objectsWithKey(rig)).isEmpty();
    }

    @Test
    void aTableStopsWithoutTheListOfItsErasures() throws Exception {
        rig.upload(0, rig.record(KEY, "a"));
        rig.convert();
        rig.beginErasure(KEY);
        finish(rig);
        rig.log.objects.remove(ConverterMessages.ERASED + "orders");
        assertThat(rig.round().problem()).contains("erased/orders at storage.url is missing");
        rig.beginErasure(KEY);
        rig.convert();
    }

    @Test
    void retentionDropsOldRowsAndTheirFilesButNotDuringAHold() throws Exception {
        long nowMs = rig.nowMs + 12 * HOUR_MS;
        rig.nowMs = nowMs;
        rig.upload(
                0,
                Stream.of(72, 5, 1)
                        .map(hours -> new SimpleRecord(
                                nowMs - hours * HOUR_MS, Rig.utf8(hours > 1 ? KEY : "k"), Rig.utf8(hours + " h")))
                        .toArray(SimpleRecord[]::new));
        rig.upload(0, new SimpleRecord(-1, null, Rig.utf8("no time")));
        rig.retentionMs = 3 * HOUR_MS;
        rig.ownership = new Ownership(0, false, false);
        rig.convert();
        assertThat(rig.rows()).hasSize(4);

        rig.ownership = new Ownership(0, false, true);
        for (int hour = 0; hour < 2; hour++) {
            rig.nowMs += hour == 0 ? HOUR_MS / 4 : HOUR_MS * 5 / 4;
            rig.convert();
            assertThat(rig.raws()).containsExactly("1 h", "no time");
        }
        assertThat(objectsWithKey(rig).stream().filter(key -> key.endsWith(".parquet")))
                .isEmpty();
        assertThat(rig.verify().differences()).isEmpty();
        rig.nowMs += 24 * HOUR_MS;
        rig.convert();
        assertThat(rig.rows()).isEmpty();
    }
}
