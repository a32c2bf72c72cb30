package io.barnabas.net.feature.backup.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThinningTest {

    private static final long MINUTE = 60_000;
    private static final long WEEK = Duration.ofDays(7).toMillis();

    @Test
    void aBackupEveryMinuteLeavesSomeHundredThatCoverTheRetention() {
        List<BackupName> kept = new ArrayList<>();
        long nowMs = 0;
        for (; nowMs < 2 * WEEK; nowMs += MINUTE) {
            kept.add(new BackupName(nowMs, 1, 0));
            if (nowMs % (47 * MINUTE) == 0) {
                kept.removeAll(Thinning.obsolete(kept, Set.of(), WEEK, nowMs));
            }
        }
        kept.removeAll(Thinning.obsolete(kept, Set.of(), WEEK, nowMs));

        assertThat(kept).hasSizeBetween(330, 350);
        assertThat(nowMs - kept.getFirst().timeMs()).isBetween(WEEK, WEEK + 60 * MINUTE);
        for (int i = 1; i < kept.size(); i++) {
            long ageMs = nowMs - kept.get(i - 1).timeMs();
            assertThat(kept.get(i).timeMs() - kept.get(i - 1).timeMs())
                    .isLessThanOrEqualTo(MINUTE * (ageMs <= 60 * MINUTE ? 1 : ageMs <= 23 * 60 * MINUTE ? 10 : 60));
        }
    }

    @Test
    void bothSidesOfAChangeOfTopicsStay() {
        List<BackupName> backups = IntStream.range(0, 8)
                .mapToObj(i -> new BackupName(i * MINUTE, 1, i < 4 ? 1 : 2))
                .toList();

        assertThat(Thinning.obsolete(backups, Set.of(), WEEK, WEEK / 2))
                .containsExactly(backups.get(1), backups.get(2), backups.get(5), backups.get(6));
    }

    @Test
    void theNewestAndThePinnedOutliveTheRetention() {
        List<BackupName> backups = List.of(new BackupName(1, 1, 1), new BackupName(2, 1, 2), new BackupName(3, 1, 3));

        assertThat(Thinning.obsolete(backups, Set.of(backups.getFirst()), 0, WEEK))
                .containsExactly(backups.get(1));
    }
}
