package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JournalPaceTest {

    private static final long MS = 1_000_000;
    private static final int MB = 1 << 20;
    private static final int SMALL = 96 << 10;

    /** A disk that works on a number of fsyncs at a time, so that further ones queue. Its times vary by a tenth. */
    private record Disk(long fsyncNs, int depth, SplittableRandom random) {

        /** Writes a round beside as many syncs as a checkpoint that is late may have, and returns its time. */
        long round(JournalPace pace) {
            int syncs = pace.maxSyncs();
            long tookNs = fsyncNs * Math.max(depth, syncs + 1) / depth * random.nextInt(95, 106) / 100;
            pace.roundEnded(0, tookNs, syncs);
            return tookNs;
        }
    }

    private static JournalPace after(long writeNs, long fsyncNs) {
        JournalPace pace = new JournalPace();
        for (int i = 0; i < 5; i++) {
            pace.roundEnded(writeNs, fsyncNs, 0);
        }
        return pace;
    }

    @Test
    void everySizeStaysWithinItsLimitsWhateverIsMeasured() throws Exception {
        Seeds.run("limits", 50, random -> {
            JournalPace pace = new JournalPace();
            long longestNs = 0;
            for (int i = 0; i < 200; i++) {
                long writeNs = random.nextLong(1L << random.nextInt(42));
                long fsyncNs = random.nextLong(1L << random.nextInt(42));
                longestNs = Math.max(longestNs, writeNs + fsyncNs);
                pace.roundEnded(writeNs, fsyncNs, random.nextInt(JournalPace.MAX_SYNCS + 1));

                int most = random.nextInt(1, 17) * MB;
                int round = pace.roundBytes(MB, most);
                assertThat(round).isBetween(MB, most);
                assertThat(pace.smallWriteBytes(SMALL, round)).isBetween(SMALL, round / 10);
                assertThat(pace.maxSyncs()).isBetween(JournalPace.MIN_SYNCS, JournalPace.MAX_SYNCS);
                assertThat(JournalPace.MAX_PAUSES * pace.pauseNs(2, 2)).isBetween(0L, Math.min(longestNs / 4, 60 * MS));
            }
        });
    }

    @Test
    void aLateCheckpointGetsAllThreadsOnADiskThatSyncsSideBySide() throws Exception {
        Seeds.run("no cap", 50, random -> {
            // The disk may have been faster or slower before.
            long earlierNs = random.nextLong(400 * MS);
            JournalPace pace = after(0, earlierNs);
            Disk disk = new Disk(random.nextLong(MS, 200 * MS), 100, random);
            // A disk that has become about half slower has some late rounds, which the pace cannot tell from a queue.
            long lateNs = earlierNs * 3 / 2 + MS;
            if (Math.abs(disk.fsyncNs() - lateNs) <= disk.fsyncNs() / 20) {
                return;
            }
            for (int i = 0; i < 30; i++) {
                disk.round(pace);
            }
            assertThat(pace.maxSyncs()).isEqualTo(JournalPace.MAX_SYNCS);
        });
    }

    @Test
    void aLateCheckpointUsesUpCappedIopsWithoutStarvingTheJournal() throws Exception {
        Seeds.run("capped IOPS", 100, random -> {
            Disk disk = new Disk(random.nextLong(4 * MS, 200 * MS), random.nextInt(1, 40), random);
            JournalPace pace = after(0, disk.fsyncNs());
            // The fewest syncs delay a round as well, on a disk with a very low cap.
            long leastNs = disk.fsyncNs() * Math.max(disk.depth(), JournalPace.MIN_SYNCS + 1) / disk.depth();
            for (int i = 0; i < 1_000; i++) {
                assertThat(disk.round(pace)).isLessThan(leastNs * 5 / 2);
                if (i > 15) {
                    assertThat(pace.maxSyncs() + 1).isGreaterThanOrEqualTo(disk.depth() * 3 / 4);
                }
            }
        });
    }

    @Test
    void aCheckpointThatNeedsFewThreadsEarnsNoMore() {
        JournalPace pace = after(0, 20 * MS);
        for (int i = 0; i < 100; i++) {
            pace.roundEnded(0, 20 * MS, JournalPace.MIN_SYNCS - 1);
        }
        assertThat(pace.maxSyncs()).isEqualTo(JournalPace.MIN_SYNCS);
    }

    @Test
    void aFastDiskKeepsTheUsualSizesEvenAfterAHang() {
        JournalPace pace = after(MS / 2, MS / 2);
        pace.roundEnded(0, 10_000 * MS, 0);

        assertThat(pace.roundBytes(MB, 16 * MB)).isEqualTo(MB);
        assertThat(pace.smallWriteBytes(SMALL, 16 * MB)).isEqualTo(SMALL);
        assertThat(pace.pauseNs(5, 5)).isZero();
    }

    @Test
    void aSlowFsyncMakesLargerWritesWorthTheJournalAndALackOfBandwidthDoesNot() {
        assertThat(after(0, 200 * MS).smallWriteBytes(SMALL, 16 * MB)).isEqualTo(512 << 10);
        assertThat(after(200 * MS, MS).smallWriteBytes(SMALL, 16 * MB)).isEqualTo(SMALL);
    }

    @Test
    void aPauseIsNotRepeatedForASteadyStream() throws Exception {
        Seeds.run("steady stream", 100, random -> {
            int perPause = random.nextInt(1_000);
            int perRound = 16 * perPause;
            assertThat(JournalPace.hasPaid(perRound, perRound + perPause)).isFalse();
            assertThat(JournalPace.hasPaid(perPause, 2 * perPause + 1)).isTrue();
        });
    }

    @Test
    void moreLogsAreDueAsTheFileFillsAndAllBeforeItIsFull() throws Exception {
        Seeds.run("due logs", 200, random -> {
            int logs = random.nextInt(1_000_000);
            long file = random.nextLong(1, 513) * MB;
            long used = random.nextLong(512L * MB);

            assertThat(JournalPace.dueLogs(logs, 0, file)).isZero();
            assertThat(JournalPace.dueLogs(logs, used + 4096, file))
                    .isBetween(JournalPace.dueLogs(logs, used, file), logs);
            assertThat(JournalPace.dueLogs(logs, file * 3 / 4, file)).isEqualTo(logs);
        });
    }
}
