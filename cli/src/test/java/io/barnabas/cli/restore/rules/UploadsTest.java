package io.barnabas.cli.restore.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UploadsTest {

    private static final Uploads UPLOADS = new Uploads(Map.of("out", List.of(5L, 9L)));
    private static final Set<Uploads.Log> FIRST = Set.of(new Uploads.Log("out", 0));

    private static List<BackupEntry.Topic> backup(String id, Map<Integer, Long> highWatermarks) {
        return List.of(new BackupEntry.Topic(id, "name", 2, 1, Map.of(), "directory/", highWatermarks));
    }

    @Test
    void aPartitionIsBehindWhenItEndsBelowItsHighWatermark() {
        assertThat(UPLOADS.behind(backup("out", Map.of(0, 6L, 1, 9L)))).isEqualTo(FIRST);
        assertThat(UPLOADS.behind(backup("not restored", Map.of(0, 6L)))).isEmpty();
    }

    @Test
    void aPartitionThatHadNoLeaderIsBehind() {
        assertThat(UPLOADS.behind(backup("out", Map.of(1, 9L)))).isEqualTo(FIRST);
    }

    @Test
    void anEarlierBackupIsSafeOnlyIfItKnowsTheHighWatermarkOrPrecedesTheTopic() {
        assertThat(UPLOADS.stillBehind(FIRST, backup("out", Map.of(0, 5L)))).isEmpty();
        assertThat(UPLOADS.stillBehind(FIRST, backup("another of its name", Map.of(0, 50L))))
                .isEmpty();
        assertThat(UPLOADS.stillBehind(FIRST, backup("out", Map.of(0, 6L)))).isEqualTo(FIRST);
        assertThat(UPLOADS.stillBehind(FIRST, backup("out", Map.of(1, 0L)))).isEqualTo(FIRST);
    }
}
