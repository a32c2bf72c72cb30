package io.barnabas.net.feature.backup.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupChoiceTest {

    private static final BackupName A = new BackupName(10, 1, 1);
    private static final BackupName B = new BackupName(20, 1, 2);
    private static final BackupName C = new BackupName(30, 2, 2);
    private static final BackupName D = new BackupName(40, 2, 3);

    @Test
    void aClusterTakesNoBackupAfterTheTime() {
        assertThat(BackupChoice.upTo(List.of(A, B, C, D), 30)).containsExactly(C, B, A);
        assertThat(BackupChoice.upTo(List.of(A, B, C, D), 9)).isEmpty();
    }

    @Test
    void aTopicIsLookedForBackwardsAndThenForwards() {
        assertThat(BackupChoice.runs(List.of(A, B, C, D), 35)).containsExactly(List.of(C, B), List.of(A), List.of(D));
        assertThat(BackupChoice.runs(List.of(A, B, C, D), 9)).containsExactly(List.of(A), List.of(B, C), List.of(D));
    }

    @Test
    void namesAreThoseOfTheManual() {
        BackupName name =
                new BackupName(Instant.parse("2026-12-01T08:00:00.050Z").toEpochMilli(), 7, 0xfedc_0001);

        assertThat(name).hasToString("20261201T080000.050Z-7-fedc0001.jsonl.gz");
        assertThat(BackupName.parse(name.toString())).contains(name);
        assertThat(BackupName.parse("20261301T080000.050Z-7-fedc0001.jsonl.gz")).isEmpty();
    }
}
