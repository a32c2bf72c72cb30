package io.barnabas.net.feature.backup.rules;

import static io.barnabas.metadata.rules.QuorumRecoveryRules.SKIPPED_INDEXES;
import static io.barnabas.metadata.rules.QuorumRecoveryRules.SKIPPED_TERMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.Rollback.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RollbackTest {

    private static Point at(long second, long term, long index) {
        return new Point(new BackupName(second * 1_000, term, 0), index);
    }

    @Test
    void aCloneIsFoundAlsoAfterItsIndexHasCaughtUp() {
        List<Point> backups = List.of(at(1, 1, 50), at(2, 2, 30), at(3, 1, 51), at(4, 2, 99));

        assertThat(Rollback.in(backups))
                .contains(new Rollback(
                        backups.get(0), backups.get(1), backups.get(2).name()));
        assertThat(Rollback.in(backups.subList(0, 3))).isEmpty();
    }

    @Test
    void aRevertedDiskIsFoundInAnyTerm() {
        for (long term = 1; term <= 3; term++) {
            assertThat(Rollback.in(List.of(at(1, 2, 50), at(100, term, 30)))).isPresent();
        }
    }

    @Test
    void aRejoinOrADeposedLeaderIsNoRollback() {
        assertThat(Rollback.in(List.of(at(1, 1, 50), at(100, SKIPPED_TERMS, SKIPPED_INDEXES + 40), at(200, 2, 60))))
                .isEmpty();
        assertThat(Rollback.in(List.of(at(1, 2, 50), at(100, 1, 40), at(101, 2, 51))))
                .isEmpty();
    }

    @Test
    void oneHistoryWithSkewedClocksAndRecoveriesHasNoRollback() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Point> backups = new ArrayList<>();
            long term = 1;
            long index = 100;
            for (long second = 0; second < 500; second += random.nextInt(20)) {
                boolean recovers = random.nextInt(30) == 0;
                term += recovers ? SKIPPED_TERMS : random.nextInt(5) / 4;
                index += recovers ? SKIPPED_INDEXES - random.nextInt(10) : random.nextInt(9);
                backups.add(at(second + random.nextLong(Rollback.SKEW_MS / 1_000), term, index));
            }
            backups.sort(Comparator.comparing(Point::name));

            assertThat(Rollback.in(backups)).as("seed %d", seed).isEmpty();
        }
    }
}
