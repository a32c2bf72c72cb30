package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barnabas.log.replication.rules.Promises.BrokenPromiseException;
import io.barnabas.log.replication.rules.Reversal.Fault;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Looks for a way in which the reversal of a link removes too much, or too little; see {@link Reversal}. */
@Tag("cluster")
class TruncationSearchTest {

    private static final int STEPS_IN_A_WALK = 160;

    /**
     * Raft's figure 8 up to the commit: replicas 0 and 1 have committed two records of epoch 0 in epoch 2, and replica 2 has an
     * uncommitted record of epoch 1.
     */
    private static final List<String> STALE_MIDDLE_EPOCH = List.of(
            "leader 0 takes record 1",
            "leader 0 takes record 2",
            "2 stands for the next epoch",
            "1 hears from 2: VoteRequest[epoch=1",
            "2 hears from 1: VoteResponse[epoch=1",
            "leader 2 takes record 3",
            "2 syncs its log",
            "2 crashes and has 1 records left",
            "0 syncs its log",
            "0 crashes and has 2 records left",
            "0 stands for the next epoch",
            "0 stands for the next epoch",
            "1 hears from 0: VoteRequest[epoch=2",
            "0 hears from 1: VoteResponse[epoch=2",
            "1 hears from 0: BeginEpoch[epoch=2",
            "1 takes record 1 of epoch 2",
            "1 takes record 2 of epoch 2",
            "1 syncs its log",
            "2 stands for the next epoch",
            "2 crashes and has 1 records left",
            "the metadata truncates the log to offset 1");

    private static World world(int replicas, int epochs, int records, int trims, Reversal reversal) {
        Bounds bounds = new Bounds(replicas, replicas, epochs, records, 1 + reversal.generationsNeeded(), trims);
        return new World(bounds, Sabotage.NONE, reversal);
    }

    /** {@code -Dsearch.epochs=3} looks at millions of states. */
    @Test
    @Tag("search")
    void noTruncationAtAnyMomentBreaksAPromise() {
        int epochs = Integer.getInteger("search.epochs", 2);
        assertNoWay(world(Seeds.bound(2, 3), epochs, 2, 0, Reversal.truncating(1, Fault.NONE)));
    }

    @Test
    @Tag("search")
    void neitherDoTruncationsOfATrimmedLog() {
        assertNoWay(world(2, 2, Seeds.bound(1, 2), 1, Reversal.truncating(Seeds.bound(1, 2), Fault.NONE)));
    }

    @Test
    @Tag("search")
    void nothingIsCommittedBeyondTheEndThatASealedLeaderNames() {
        assertNoWay(world(Seeds.bound(2, 3), 2, 1, 0, Reversal.sealing(Fault.NONE)));
    }

    @Test
    void aStaleRecordOfAMiddleEpochNeverComesBack() {
        assertNoWay(afterFigure8(Fault.NONE, List.of()));
    }

    private static void assertNoWay(World beginning) {
        Search search = new Search();
        assertThat(search.everything(beginning, Long.MAX_VALUE)).isEmpty();
        assertThat(search.states()).isGreaterThan(500);
        System.out.println(beginning.bounds + ": " + search.states() + " states, " + search.steps() + " steps");
    }

    @Test
    @Tag("search")
    void longerHistoriesWithChangesOfMembersBreakNoPromiseEither() throws Exception {
        Seeds.run("truncations", 1, random -> {
            Search search = new Search();
            for (int i = 0; i < Seeds.bound(8, 120); i++) {
                Reversal reversal = i % 4 == 0 ? Reversal.sealing(Fault.NONE) : Reversal.truncating(3, Fault.NONE);
                Bounds bounds = i % 2 == 0 ? new Bounds(4, 3, 8, 6, 9, 2) : new Bounds(5, 5, 8, 8, 4, 2);
                assertThat(search.walk(new World(bounds, Sabotage.NONE, reversal), random, STEPS_IN_A_WALK))
                        .isEmpty();
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "CLOSES_WITHOUT_GENERATION, NothingUnsaved",
        "ANSWERS_BEFORE_CONFIRMATION, NothingUnsaved",
        "ANSWERS_BEFORE_LAST_COMMIT, NothingUnsaved",
        "JOINS_WITHOUT_TRUNCATING, TruncatedForGood",
        "FORGETS_UNFINISHED_TRUNCATION, TruncatedForGood",
        "KNOWS_ONLY_THE_LAST_TRUNCATION, TruncatedForGood",
        "REPEATS_TRUNCATIONS, LogSafety",
        "KEEPS_A_TRIMMED_LOG, TruncatedForGood"
    })
    void eachRuleIsNeeded(Fault fault, String promise) {
        Reversal reversal = promise.equals("NothingUnsaved") ? Reversal.sealing(fault) : Reversal.truncating(2, fault);
        int trims = fault == Fault.KEEPS_A_TRIMMED_LOG ? 1 : 0;
        Search search = new Search();
        SplittableRandom random = new SplittableRandom(1);
        Optional<String> way = Optional.empty();
        for (int i = 0; i < 20_000 && way.isEmpty(); i++) {
            way = search.walk(world(3, 5, 5, trims, reversal.copy()), random, STEPS_IN_A_WALK);
        }
        assertThat(way.orElseThrow().lines().findFirst().orElseThrow()).contains(promise);
    }

    /** Either fault lets replica 1 forget epoch 2, and vote for replica 2. */
    @ParameterizedTest
    @EnumSource(names = {"DROPS_LATER_EPOCHS", "REMOVES_BEFORE_STORING"})
    void theHistoryMustKeepTheEpochsOfRemovedRecords(Fault fault) {
        List<String> election = List.of(
                "1 truncates its log, and crashes after step 1",
                fault == Fault.DROPS_LATER_EPOCHS ? "2 truncates its log" : "2 crashes",
                "2 stands for the next epoch",
                "1 hears from 2: VoteRequest[epoch=3",
                "2 hears from 1: VoteResponse[epoch=3");
        assertThatExceptionOfType(BrokenPromiseException.class)
                .isThrownBy(() -> afterFigure8(fault, election))
                .withMessageContaining("LogSafety: record 1");
    }

    private static World afterFigure8(Fault fault, List<String> more) {
        return Search.play(
                world(3, 4, 3, 0, Reversal.truncating(1, fault)),
                Stream.concat(STALE_MIDDLE_EPOCH.stream(), more.stream()).toList());
    }
}
