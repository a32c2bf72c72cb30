package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.Stage;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.schema.rules.SchemaType;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replacement of one build by another. */
class RebuildTest {
    private final Rig rig = new Rig(1);

    private TableStore.StoredBuild request() throws IOException {
        TableStore.StoredBuild next =
                rig.tables.unused("orders", rig.tables.lineup("orders").nextNumber());
        rig.tables.changeStage(next, _ -> Stage.BUILDING);
        return rig.tables.commit(next, TableStore.REQUESTED);
    }

    @Test
    void theNameHasAllRowsAtEveryStep() throws Exception {
        rig.uploadText("a", "b");
        rig.convert();
        request();
        rig.uploadText("c");
        rig.files.after = _ -> assertThat(rig.raws()).startsWith("a", "b");
        rig.convert();
        assertThat(rig.build().number()).isEqualTo(2);
        assertThat(rig.raws()).containsExactly("a", "b", "c");
    }

    @Test
    void aRebuildThatLacksExpiredRowsWaitsWhileTheOldTableGoesOn() throws Exception {
        rig.uploadText("expired");
        rig.convert();
        rig.partition(0).change(manifest -> manifest.startingAt(1, rig.nowMs - 1));
        TableStore.StoredBuild next = request();
        rig.convert();
        rig.uploadText("new");
        assertThat(rig.round().notices()).containsExactly(Notice.UNCONFIRMED_REBUILD);
        assertThat(rig.tables.stage(next)).isEqualTo(new Stage(Stage.Step.UNCONFIRMED, 1));
        assertThat(rig.raws()).containsExactly("expired", "new");

        rig.tables.changeStage(next, _ -> Stage.CONFIRMED);
        assertThat(rig.round().notices()).isEmpty();
        assertThat(rig.raws()).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction", "no key", "no schema"})
    void aRebuildWaitsWhateverHasTakenARowOrItsValues(String cause) throws Exception {
        byte[] value = rig.encode(rig.register(SchemaType.AVRO, "\"int\""), "120");
        SimpleRecord kept = rig.record("k", "kept");
        rig.upload(0, new SimpleRecord(rig.nowMs, null, value), kept);
        rig.convert();
        switch (cause) {
            case "compaction" -> rig.compact(Map.of(1L, kept));
            case "no key" -> rig.mode = "latest";
            default -> rig.schemas.clear();
        }
        rig.restart();
        TableStore.StoredBuild next = request();
        rig.nowMs += Duration.ofDays(1).toMillis();
        rig.convert();
        assertThat(rig.tables.stage(next)).isEqualTo(new Stage(Stage.Step.UNCONFIRMED, 1));
    }

    @Test
    void aTableThatCannotBeReadIsReplacedOnlyAfterAConfirmation() throws Exception {
        rig.uploadText("a");
        rig.convert();
        rig.files.objects.remove(rig.build().metadataKey());
        TableStore.StoredBuild next = request();
        rig.round();
        assertThat(rig.tables.stage(next)).isEqualTo(new Stage(Stage.Step.UNCONFIRMED, -1));
        rig.tables.changeStage(next, _ -> Stage.CONFIRMED);
        rig.convert();
        assertThat(rig.raws()).containsExactly("a");
    }

    @Test
    void anotherModeIsARebuildWhichEndsWhenTheModeIsSetBack() throws Exception {
        rig.upload(0, rig.record("k", "1"), rig.record("k", "2"));
        rig.convert();
        rig.mode = "latest";
        rig.convert();
        assertThat(rig.raws()).containsExactly("2");

        rig.partition(0).change(manifest -> manifest.startingAt(2, rig.nowMs - 1));
        rig.mode = "append";
        assertThat(rig.round().notices()).containsExactly(Notice.UNCONFIRMED_REBUILD);
        rig.mode = "latest";
        rig.upload(0, rig.record("other", "3"));
        assertThat(rig.round().notices()).isEmpty();
        assertThat(rig.raws()).containsExactly("2", "3");
        assertThat(rig.build().number()).isEqualTo(2);
    }
}
