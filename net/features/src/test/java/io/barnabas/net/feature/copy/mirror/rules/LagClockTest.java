package io.barnabas.net.feature.copy.mirror.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LagClockTest {

    private final LagClock clock = new LagClock();

    @Test
    void theLagIsUnknownUntilTheCopyReachesAnEndThatWasSeen() {
        clock.observed(10, 100);
        clock.observed(20, 200);
        clock.committed(9);
        assertThat(clock.lagNs(300)).isEmpty();

        clock.committed(19);
        assertThat(clock.lagNs(300)).hasValue(200);
        clock.committed(20);
        assertThat(clock.lagNs(300)).hasValue(100);
    }

    @Test
    void anIdlePartitionIsCurrentOnlyWhileItsSourceAnswers() {
        clock.observed(0, 100);
        clock.observed(0, 900);
        assertThat(clock.lagNs(1_000)).hasValue(100);
        assertThat(clock.lagNs(5_000)).hasValue(4_100);
    }

    @Test
    void aLowerHighWatermarkCountsOnlyWhenTheLeaderGuaranteesIt() {
        clock.committed(10);
        clock.observed(10, 100);
        clock.observed(20, 200);
        clock.observed(10, 300);
        assertThat(clock.lagNs(400)).hasValue(300);

        clock.restartAt(10);
        clock.observed(10, 500);
        assertThat(clock.lagNs(600)).hasValue(100);
    }

    /** Producers write, fetches are delayed, lost or answered by a new leader that knows too little, and commits stall. */
    @Test
    void theLagIsNeverBelowTheAgeOfTheOldestMissingRecord() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            LagClock lag = new LagClock();
            List<Long> acknowledgedAt = new ArrayList<>();
            // The clock may wrap around.
            long now = random.nextBoolean() ? random.nextLong() : Long.MAX_VALUE - 1_000;
            int commitsOneIn = random.nextBoolean() ? 2 : 4 * LagClock.MAX_OBSERVATIONS;
            int seen = 0;
            int committed = 0;
            for (int step = 0; step < 500; step++) {
                long sent = now;
                now = write(random, acknowledgedAt, now);
                int highWatermark = acknowledgedAt.size();
                now = write(random, acknowledgedAt, now);
                int fate = random.nextInt(10);
                if (fate == 0 && seen > 0) {
                    lag.observed(random.nextInt(seen), sent);
                } else if (fate > 1) {
                    lag.observed(highWatermark, sent);
                    seen = highWatermark;
                }
                if (random.nextInt(commitsOneIn) == 0) {
                    committed = random.nextInt(committed, seen + 1);
                    lag.committed(committed);
                }
                OptionalLong reported = lag.lagNs(now);
                if (reported.isPresent() && committed < acknowledgedAt.size()) {
                    assertThat(reported.getAsLong())
                            .as("-Dseed=%s", seed)
                            .isGreaterThanOrEqualTo(now - acknowledgedAt.get(committed));
                }
            }
            lag.observed(acknowledgedAt.size(), now);
            lag.committed(acknowledgedAt.size());
            assertThat(lag.lagNs(now + 7)).as("-Dseed=%s", seed).hasValue(7);
        }
    }

    private static long write(SplittableRandom random, List<Long> acknowledgedAt, long from) {
        long now = from + random.nextInt(1, 20);
        for (int records = random.nextInt(3); records > 0; records--) {
            acknowledgedAt.add(now);
        }
        return now;
    }
}
