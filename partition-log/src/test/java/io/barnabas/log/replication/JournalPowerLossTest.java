package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.replication.JournalSimulation.Sabotage;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts the power under logs that share a journal; see {@link JournalSimulation}. */
@Tag("search")
class JournalPowerLossTest {

    private static final int ACTIONS = 200;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingDurableIsLostAtWhicheverWriteOrSyncThePowerGoes(boolean isSlow) throws Exception {
        Seeds.run("power cut at every step", Seeds.bound(1, 6), random -> {
            long seed = random.nextLong();
            boolean wasCut = true;
            for (int step = 0; wasCut; step++) {
                JournalSimulation simulation = new JournalSimulation(seed, Sabotage.NONE, isSlow);
                wasCut = simulation.work(ACTIONS, step);
                simulation.crashAndCheck();
            }
        });
    }

    @Test
    void nothingDurableIsLostInASeriesOfPowerCuts() throws Exception {
        Seeds.run("series of power cuts", Seeds.bound(3, 15), random -> {
            JournalSimulation simulation = series(random.nextLong(), Sabotage.NONE);
            assertThat(simulation.metrics.journalRounds.sum()).isPositive();
        });
    }

    @Test
    void nothingDurableIsLostWhenRoundsAndFilesGrowOnASlowDisk() throws Exception {
        Seeds.run("power cuts on a slow disk", Seeds.bound(1, 10), random -> {
            JournalSimulation simulation = new JournalSimulation(random.nextLong(), Sabotage.NONE, true);
            for (int cut = 0; cut < 60; cut++) {
                simulation.work(5 * ACTIONS, random.nextInt(1_000));
                simulation.crashAndCheck();
            }
            assertThat(simulation.largeRounds).isPositive();
            assertThat(simulation.lateRounds).isPositive();
        });
    }

    @Test
    void aTruncationThatAKillHasInterruptedIsNotUndoneByAPowerCut() throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            int step = 0;
            while (new JournalSimulation(seed, Sabotage.NONE).killDuringTruncation(step)) {
                step++;
            }
            assertThat(step).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTruncationOfCommittedRecordsIsFinishedAtWhicheverStepThePowerGoes(boolean isBelowStart) throws Exception {
        Seeds.run("truncation of committed records", Seeds.bound(1, 6), random -> {
            long seed = random.nextLong();
            int step = 0;
            while (new JournalSimulation(seed, Sabotage.NONE).crashDuringCommittedTruncation(step, isBelowStart)) {
                step++;
            }
            assertThat(step).isGreaterThan(10);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aTrimKeepsTheProducersAndIsFinishedAtWhicheverStepThePowerGoes(int earlierBatches) throws Exception {
        for (int seed = 0; seed < 10; seed++) {
            int step = 0;
            while (new JournalSimulation(seed, Sabotage.NONE).crashDuringTrim(step, earlierBatches)) {
                step++;
            }
            assertThat(step).isGreaterThan(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchThatItsSegmentRefusesIsKeptUntilTheLogIsOpenedAgain(boolean crashes) throws Exception {
        for (int seed = 0; seed < 5; seed++) {
            new JournalSimulation(seed, Sabotage.NONE).reopenAfterRefusedWrite(crashes);
        }
    }

    @Test
    void aFullJournalIsBypassedAndLosesNothing() throws Exception {
        assertThat(series(1, Sabotage.NONE).metrics.bypassedFullJournal.sum()).isPositive();
    }

    private static JournalSimulation series(long seed, Sabotage sabotage) throws IOException {
        JournalSimulation simulation = new JournalSimulation(seed, sabotage);
        for (int cut = 0; cut < 30; cut++) {
            simulation.work(ACTIONS, Math.floorMod(seed + 37L * cut, 200));
            simulation.crashAndCheck();
        }
        return simulation;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void theSimulationFailsWhenARuleIsSwitchedOff(Sabotage sabotage) {
        assertThatThrownBy(() -> {
                    for (int seed = 0; seed < 200; seed++) {
                        series(seed, sabotage);
                    }
                })
                .isInstanceOf(AssertionError.class);
    }
}
