package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunningOriginalTest {

    private static final long MINUTE = 60_000;

    private final RunningOriginal original = new RunningOriginal();

    private Optional<String> refusal(long backupMs, long nowMs) {
        return original.refusal(Optional.of(new BackupName(backupMs, 1, 0)), MINUTE, nowMs);
    }

    @Test
    void aCloneIsRefusedForAsLongAsTheOriginalWritesBackups() {
        for (long nowMs = 0; nowMs < 10 * MINUTE; nowMs += 7_000) {
            assertThat(refusal(nowMs / MINUTE * MINUTE, nowMs)).isPresent();
        }
    }

    @Test
    void aStoppedClusterWaitsForOneIntervalAtMostWhateverItsClockWas() {
        assertThat(original.refusal(Optional.empty(), MINUTE, 0)).isEmpty();
        assertThat(refusal(0, 30_000).orElseThrow()).contains("in 40 s");
        assertThat(refusal(0, 70_000)).isEmpty();
        assertThat(refusal(100 * MINUTE, 2 * MINUTE)).isPresent();
        assertThat(refusal(100 * MINUTE, 2 * MINUTE + 70_000)).isEmpty();
    }
}
