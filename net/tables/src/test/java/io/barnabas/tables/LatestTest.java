package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.SchemaType;
import io.barnabas.seeds.Seeds;
import io.barnabas.tables.rules.ChangeEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables that keep one row for each key. */
class LatestTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    private final Rig rig = latest(2);

    private static Rig latest(int partitions) {
        Rig rig = new Rig(partitions);
        rig.mode = "latest";
        rig.compacts = true;
        return rig;
    }

    private void send(int partition, String key, String value) throws IOException {
        rig.nowMs++;
        rig.upload(partition, rig.record(key, value));
    }

    private void assertRows(String... rows) throws IOException {
        rig.convert();
        assertThat(rig.values()).containsExactlyInAnyOrder(rows);
        assertThat(rig.state().totals().rows()).isEqualTo(rows.length);
        assertThat(rig.verify().differences()).isEmpty();
    }

    @Test
    @Tag("search")
    void theTableEqualsAMapOfItsKeysThroughFailuresAndMerges() throws Exception {
        Seeds.run("latest rows", Seeds.bound(1, 30), random -> {
            Rig faulty = latest(2);
            Map<String, String> expected = new HashMap<>();
            faulty.files.before = _ -> {
                if (random.nextInt(40) == 0) {
                    throw new IOException("the store does not respond");
                }
            };
            faulty.files.after = faulty.files.before;
            for (int round = 0; round < 16; round++) {
                int partition = random.nextInt(2);
                List<SimpleRecord> records = new ArrayList<>();
                for (int count = round < 2 ? 2_500 : random.nextInt(1, 200); count > 0; count--) {
                    String key = "k" + (2 * random.nextInt(2_000) + partition);
                    String value = random.nextInt(4) == 0 ? null : "v" + random.nextInt();
                    records.add(faulty.record(key, value == null ? null : "{'v':'" + value + "'}"));
                    expected.compute(
                            key, (_, _) -> value == null ? null : "{'_key':'" + key + "','v':'" + value + "'}");
                }
                faulty.upload(partition, records.toArray(SimpleRecord[]::new));
                faulty.nowMs += random.nextInt(3) == 0 ? random.nextInt(30) * HOUR_MS : 1;
                faulty.round();
            }
            faulty.files.before = _ -> {};
            faulty.files.after = _ -> {};
            for (int week = 0; week < 3; week++) {
                faulty.convert();
                assertThat(new TreeSet<>(faulty.values())).isEqualTo(new TreeSet<>(expected.values()));
                assertThat(faulty.state().totals().rows()).isEqualTo(expected.size());
                faulty.nowMs += 7 * 24 * HOUR_MS;
            }
            assertThat(faulty.verify().differences()).isEmpty();
            assertThat(faulty.files.keys(faulty.build().directory() + TableStore.DATA))
                    .as("deleted rows are merged away")
                    .hasSize(1);
            assertThat(faulty.notices()).isEmpty();
        });
    }

    @Test
    void aKeyThatMovesHasItsNewestRowAndStaysDeleted() throws Exception {
        send(0, "moved", "{'v':'old'}");
        SimpleRecord late = rig.record("deleted", "{'v':'late'}");
        send(1, "deleted", null);
        assertRows("{'_key':'moved','v':'old'}");
        // A merge keeps the tombstone.
        for (int i = 0; i < 4; i++) {
            send(1, "moved", "{'v':'new'}");
            rig.convert();
        }
        rig.upload(0, late);
        assertRows("{'_key':'moved','v':'new'}");
        assertThat(rig.notices()).containsExactly(Notice.MOVED_KEYS);
    }

    @Test
    void aDeletedRowFromTheFutureDoesNotHideItsKey() throws Exception {
        rig.upload(0, new SimpleRecord(rig.nowMs + HOUR_MS, Rig.utf8("k"), Rig.utf8("{}")));
        rig.upload(
                0,
                IntStream.range(0, 9)
                        .mapToObj(i -> rig.record("other" + i, "{}"))
                        .toArray(SimpleRecord[]::new));
        rig.convert();
        send(0, "k", null);
        rig.convert();
        send(1, "k", "{'v':'back'}");
        rig.convert();
        assertThat(rig.values()).contains("{'_key':'k','v':'back'}");
    }

    @Test
    void aRecordWithoutAKeyIsLeftOutAndReported() throws Exception {
        send(0, null, "{'v':'a'}");
        assertRows();
        assertThat(rig.round().notices()).containsExactly(Notice.RECORDS_WITHOUT_KEY);
        rig.nowMs += TableState.REPORTED.toMillis() + HOUR_MS;
        assertThat(rig.round().notices()).isEmpty();
    }

    @Test
    void aKeyWhoseTombstoneIsRemovedBeforeItIsReadLosesItsRow() throws Exception {
        SimpleRecord stays = rig.record("stays", "{'v':'a'}");
        rig.upload(0, stays, rig.record("deleted", "{'v':'b'}"), rig.record("changed", "{'v':'c'}"));
        rig.convert();
        SimpleRecord changed = rig.record("changed", "{'v':'d'}");
        rig.upload(0, rig.record("deleted", null), changed);
        rig.nowMs += 25 * HOUR_MS;
        rig.compact(Map.of(0L, stays, 4L, changed));
        assertRows("{'_key':'stays','v':'a'}", "{'_key':'changed','v':'d'}");
        assertThat(rig.notices()).isEmpty();
    }

    @Test
    void changesThatHaveLeftTheLogAreReportedUntilARebuild() throws Exception {
        send(0, "deleted", "{'v':'a'}");
        rig.convert();
        send(0, "deleted", null);
        rig.trimmedBelow.put(0, 2L);
        rig.convert();
        rig.nowMs += TableState.REPORTED.toMillis() + HOUR_MS;
        assertThat(rig.round().notices()).containsExactly(Notice.UNREAD_CHANGES);
    }

    @Test
    void aComparisonNoticesAStaleRowAndAMissingOne() throws Exception {
        rig.upload(0, rig.record("a", "{'v':1}"), rig.record("b", null));
        rig.convert();
        rig.compact(Map.of(1L, rig.record("b", "{'v':2}")));
        assertThat(rig.verify().differences())
                .containsExactly(
                        "offset 0 of partition 0 has a row, and is not the last record of its key",
                        "offset 1 of partition 0 is the last record of its key, and has no row");
    }

    @Test
    void aKeyIsTheSameWithAnotherSchema() throws Exception {
        for (String type : List.of("int", "long")) {
            String schema =
                    "{\"type\":\"record\",\"name\":\"Key\",\"fields\":[{\"name\":\"id\",\"type\":\"" + type + "\"}]}";
            byte[] key = rig.encode(rig.register(SchemaType.AVRO, schema), "{\"id\":7}");
            rig.upload(0, new SimpleRecord(rig.nowMs, key, Rig.utf8("{\"v\":\"" + type + "\"}")));
            assertRows("{'_key':{'id':7},'v':'" + type + "'}");
        }
        send(0, "{ 'id': 7 }".replace('\'', '"'), null);
        assertRows();
        assertThat(rig.notices()).as("compaction would keep the deleted values").containsExactly(Notice.MOVED_KEYS);
        send(0, "7", null);
        rig.convert();
        assertThat(rig.notices()).contains(Notice.KEY_FORMS);
    }

    @Test
    void debeziumsEnvelopeIsOpenedAndItsValuesGetTheirTypes() throws Exception {
        String event = """
                {'schema':{'type':'struct','fields':[{'field':'after','type':'struct','name':'Row','fields':[
                  {'field':'day','type':'int32','name':'io.debezium.time.Date'},
                  {'field':'at','type':'int64','name':'io.debezium.time.Timestamp'},
                  {'field':'t','type':'int64','name':'io.debezium.time.MicroTime'},
                  {'field':'sum','type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'}},
                  {'field':'any','type':'struct','name':'io.debezium.data.VariableScaleDecimal'},
                  {'field':'note','type':'string'}]}]},
                 'payload':{'before':null,'source':{},'op':'%s','after':%s}}""";
        String row =
                "{'day':2,'at':9223372036825200000,'t':86400000000,'sum':'B88=','any':{'scale':3,'value':'B88='},'note':'%s'}";
        send(0, "a", event.formatted("r", row.formatted("n")));
        assertRows("{'_key':'a','day':2,'at':253402300799999999,'t':'24:00:00','sum':19.99,'any':'1.999','note':'n'}");
        assertThat(rig.state().columns().typesByPath())
                .contains(Map.entry("day", "date"), Map.entry("at", "timestamp"), Map.entry("sum", "decimal(38,2)"));
        send(0, "a", event.formatted("u", row.formatted(ChangeEvent.PLACEHOLDER)));
        rig.convert();
        assertThat(rig.notices()).containsExactly(Notice.UNAVAILABLE_VALUES);
        send(0, "a", event.formatted("d", "null"));
        assertRows();
        send(0, null, event.formatted("t", "null"));
        rig.convert();
        assertThat(rig.notices()).contains(Notice.UNREAD_CHANGES);
    }
}
