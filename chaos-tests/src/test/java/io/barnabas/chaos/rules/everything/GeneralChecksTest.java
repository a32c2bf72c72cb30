package io.barnabas.chaos.rules.everything;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Success;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Each test changes the observations of a correct run, in which one record was written, and names the checks that notice it. */
class GeneralChecksTest {

    /** Any of the checkers that all kinds of runs share. */
    private static final int READ_ONCE = 1;

    private static final int NEVER_ERASED = 2;
    private static final int NOTHING_GOES_BACK = 3;
    private static final int REPORTS_ARE_TRUE = 4;
    private static final int HEALS = 5;
    private static final int NODES_RUN = 6;
    private static final int LAST_VALUES = 7;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<Write> writes = new ArrayList<>(List.of(new Write("r1", "orders", 0, 5, 1_000, false)));
    private final Map<String, List<FinalState.Position>> records = new HashMap<>(Map.of("r1", at(5)));
    private final Map<String, Integer> disks = new HashMap<>(Map.of("r1", 2));
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<String> reduced = new HashSet<>();
    private final Set<String> destroyed = new HashSet<>();
    private final List<EndOffset> ends = new ArrayList<>();
    private final List<Excuse> excuses = new ArrayList<>();
    private final List<String> failedRequests = new ArrayList<>();
    private final List<String> failedNodes = new ArrayList<>();
    private final List<Long> crashesMs = new ArrayList<>();
    private final Set<String> saved = new HashSet<>();
    private final Set<String> uploaded = new HashSet<>();
    private final List<FinalState.Copy> copies = new ArrayList<>();
    private final Map<Integer, String> schemas = new HashMap<>();
    private final Answers answers = new Answers(
            ends,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new HashMap<>(),
            new HashMap<>(),
            4_000);
    private boolean isHealthy = true;

    private static List<FinalState.Position> at(long... offsets) {
        return Arrays.stream(offsets)
                .mapToObj(offset -> new FinalState.Position(ORDERS, offset))
                .toList();
    }

    GeneralChecksTest() {
        for (int number = 1; number <= 3; number++) {
            answers.attempts()
                    .add(new Attempt(
                            "r" + number,
                            number,
                            "orders",
                            number * 1_000L,
                            new Attempt.Origin("orders", 1, number / 2)));
        }
    }

    private List<Judgement> judgements() {
        FinalState state =
                new FinalState(records, true, saved, positions, Map.of(ORDERS, 2), schemas, copies, failedRequests);
        return GeneralChecks.of(new Observations(
                writes,
                answers,
                excuses,
                new Observations.Copies(disks, uploaded, saved, reduced, destroyed),
                Optional.of(state).filter(_ -> isHealthy),
                isHealthy ? List.of() : List.of("offline"),
                new Observations.Processes(3, crashesMs, failedNodes)));
    }

    private List<String> violations() {
        return judgements().stream()
                .flatMap(judgement -> judgement.violations().stream())
                .map(Judgement.Violation::what)
                .toList();
    }

    private List<Integer> broken() {
        List<Judgement> judgements = judgements();
        return IntStream.rangeClosed(1, judgements.size())
                .filter(i -> !judgements.get(i - 1).passed())
                .map(i -> Math.max(READ_ONCE, i - judgements.size() + LAST_VALUES))
                .distinct()
                .boxed()
                .toList();
    }

    private void excuse(Excuse.Kind kind, String topic, long untilMs) {
        excuses.add(new Excuse(kind, topic, untilMs));
    }

    @Test
    void aRecordMustBeReadOnceAndAtItsOffset() {
        assertThat(broken()).isEmpty();
        for (List<FinalState.Position> wrong : List.of(at(), at(6), at(5, 6))) {
            records.put("r1", wrong);
            assertThat(broken()).containsExactly(READ_ONCE);
        }
    }

    @Test
    void recordsKeepTheirOrderAlsoAfterARecovery() {
        excuse(Excuse.Kind.CHOSEN_RECOVERY, "orders", 5_000);
        records.put("r2", at(6));
        assertThat(violations()).isEmpty();
        records.put("r2", at(4));
        assertThat(violations()).singleElement().asString().contains("which was sent later");
    }

    @Test
    void aTransactionWithAnUnknownOutcomeIsReadWholeOrNotAtAll() {
        records.put("r2", at(6));
        assertThat(violations()).singleElement().asString().contains("1 of 2 records of a transaction");
        records.put("r3", at(7));
        assertThat(violations()).isEmpty();
    }

    @Test
    void aKeyThatNobodyHasSentMustNotBeRead() {
        records.put("noise", at(6));
        assertThat(violations()).singleElement().asString().contains("which nobody sent");
    }

    @Test
    void anAbortedRecordMustNotBeRead() {
        writes.add(new Write("r2", "orders", -1, -1, 2_000, true));
        assertThat(broken()).isEmpty();
        records.put("r2", at(6));
        assertThat(broken()).containsExactly(READ_ONCE);
    }

    @Test
    void aLossMustBeAnnouncedForItsTopicAndTime() {
        records.clear();
        reduced.add("r1");
        excuse(Excuse.Kind.ADVISED_RECOVERY, "payments", 5_000);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 999);
        assertThat(broken()).containsExactly(READ_ONCE);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 1_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void statusMustNotAdviseTheLossOfARecordThatHasAllItsCopies() {
        records.clear();
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 5_000);
        assertThat(broken()).containsExactly(READ_ONCE);
    }

    @Test
    void aRecoveryMustNotEraseTheRecordsThatItGivesUp() {
        records.clear();
        excuse(Excuse.Kind.CHOSEN_RECOVERY, Excuse.ALL_TOPICS, 5_000);
        assertThat(broken()).isEmpty();
        disks.clear();
        reduced.add("r1");
        assertThat(broken()).containsExactly(NEVER_ERASED);
        destroyed.add("r1");
        assertThat(broken()).isEmpty();
    }

    @Test
    void anOutdatedDiskExcusesAnErasureOnlyJustBeforeACrash() {
        records.clear();
        disks.clear();
        reduced.add("r1");
        excuse(Excuse.Kind.OUTDATED_DISK, Excuse.ALL_TOPICS, Long.MAX_VALUE);
        crashesMs.addAll(List.of(500L, 20_000L));
        assertThat(broken()).containsExactly(NEVER_ERASED);
        crashesMs.add(3_000L);
        assertThat(broken()).isEmpty();
    }

    @Test
    void theRecordsOfADeletedTopicAreNotChecked() {
        records.clear();
        disks.clear();
        excuse(Excuse.Kind.DELETED, "orders", 5_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void onlyAFormerLeaderMayNameALowerEnd() {
        ends.addAll(List.of(
                new EndOffset(ORDERS, 1, 3, 500),
                new EndOffset(ORDERS, 2, 6, 1_000),
                new EndOffset(ORDERS, 1, 3, 2_000)));
        assertThat(broken()).isEmpty();
        ends.add(new EndOffset(ORDERS, 3, 5, 3_000));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 2_500);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aLaterRecoveryDoesNotExcuseAnEndThatHasGoneBackBefore() {
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 3, 500), new EndOffset(ORDERS, 2, 0, 1_000)));
        excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 9_000);
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void aCopyHasNoAbortedRecord() {
        writes.add(new Write("r2", "orders", -1, -1, 2_000, true));
        copies.add(new FinalState.Copy("standby", Map.of("r1", at(5), "r2", at(6)), Map.of(ORDERS, 7L)));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }

    @Test
    void anAnswerWithoutAnEpochIsNotTakenForAFormerLeaders() {
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 3, 500), new EndOffset(ORDERS, -1, 0, 1_000)));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void anApplicationHasOneOutputForEachRecordBelowItsOffset() {
        positions.put(ORDERS, 5L);
        assertThat(broken()).isEmpty();
        positions.put(ORDERS, 6L);
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        records.put("copy-r1", at(0));
        assertThat(broken()).isEmpty();
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void aHealthyClusterServesAndHasAllCopies() {
        disks.put("r1", 1);
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
        disks.put("r1", 2);
        failedRequests.add("a write fails");
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }

    @Test
    void theClusterMustHealAndItsNodesMustRun() {
        isHealthy = false;
        failedNodes.add("node 1 has ended");
        assertThat(broken()).containsExactly(HEALS, NODES_RUN);
    }

    @Test
    void aRecoveryOfTheQuorumKeepsTheRecordsOfItsSurvivor() {
        records.clear();
        excuses.add(new Excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 5_000, Set.of("r1")));
        assertThat(broken()).containsExactly(READ_ONCE);
        excuses.set(0, new Excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 5_000, Set.of("r2")));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aRecordThatAFailoverLacksMustBeSaved() {
        records.clear();
        saved.add("r1");
        assertThat(broken()).containsExactly(READ_ONCE);
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        assertThat(broken()).isEmpty();
        saved.clear();
        assertThat(broken()).containsExactly(READ_ONCE);
        records.put("r1", at(6));
        assertThat(broken()).containsExactly(READ_ONCE);
        records.put("r1", at(5, 6));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aFailoverMustHaveTheRecordsThatAreOlderThanItsLag() {
        records.clear();
        saved.add("r1");
        excuses.add(new Excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000, Set.of("r1")));
        assertThat(broken()).containsExactly(READ_ONCE);
        records.put("r1", at(5));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aProducerIdBelongsToOneClientAlsoAfterAFailover() {
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        answers.producers().put(0L, Set.of("producer 1"));
        assertThat(broken()).isEmpty();
        answers.producers().put(0L, Set.of("producer 1", "producer 2"));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void afterAFailoverAnApplicationMayRepeatItsInputButNotSkipIt() {
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        positions.put(ORDERS, 6L);
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).isEmpty();
    }

    @Test
    void anExpiryExcusesOnlyOldRecordsAndNoEndOffset() {
        records.clear();
        excuse(Excuse.Kind.EXPIRED, "orders", 999);
        assertThat(broken()).containsExactly(READ_ONCE);
        excuse(Excuse.Kind.EXPIRED, "orders", 1_000);
        assertThat(broken()).isEmpty();
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 6, 500), new EndOffset(ORDERS, 1, 0, 2_000)));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    private void changeRow(boolean isTombstone, long offset, RowChange.Outcome outcome) {
        answers.rowChanges().add(new RowChange("row", "orders", isTombstone, 1_000, offset, outcome));
    }

    private List<Integer> brokenWithRowAt(long... offsets) {
        records.put("row", at(offsets));
        return broken();
    }

    @Test
    void aKeyHasItsLastCommittedValue() {
        changeRow(false, 10, RowChange.Outcome.COMMITTED);
        changeRow(false, 11, RowChange.Outcome.COMMITTED);
        changeRow(false, 12, RowChange.Outcome.ABORTED);
        changeRow(true, 13, RowChange.Outcome.ABORTED);
        assertThat(brokenWithRowAt(10, 11)).isEmpty();
        assertThat(brokenWithRowAt(11)).isEmpty();
        assertThat(brokenWithRowAt(10)).containsExactly(LAST_VALUES);
        assertThat(brokenWithRowAt(12)).containsExactly(LAST_VALUES);
        assertThat(brokenWithRowAt()).containsExactly(LAST_VALUES);
        excuse(Excuse.Kind.EXPIRED, "orders", 1_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aDeletedKeyStaysDeleted() {
        changeRow(false, 10, RowChange.Outcome.COMMITTED);
        changeRow(true, 11, RowChange.Outcome.COMMITTED);
        assertThat(brokenWithRowAt()).isEmpty();
        assertThat(brokenWithRowAt(10, 11)).isEmpty();
        assertThat(brokenWithRowAt(10)).containsExactly(LAST_VALUES);
    }

    @Test
    void aChangeWithoutAnAnswerMayHaveHappened() {
        changeRow(false, 10, RowChange.Outcome.COMMITTED);
        changeRow(false, 11, RowChange.Outcome.UNKNOWN);
        changeRow(true, -1, RowChange.Outcome.COMMITTED);
        assertThat(brokenWithRowAt()).isEmpty();
        assertThat(brokenWithRowAt(10)).isEmpty();
        assertThat(brokenWithRowAt(11)).isEmpty();
    }

    @Test
    void anApplicationWhoseOffsetsHaveExpiredMayRepeatItsInputButNotSkipIt() {
        positions.put(ORDERS, 6L);
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        excuse(Excuse.Kind.OFFSETS_EXPIRED, Excuse.groupOf("orders"), 5_000);
        assertThat(broken()).isEmpty();
        records.remove("copy-r1");
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void anUploadedRecordNeedsNoDisk() {
        disks.clear();
        assertThat(broken()).containsExactly(NEVER_ERASED, REPORTS_ARE_TRUE);
        uploaded.add("r1");
        assertThat(broken()).isEmpty();
    }

    @Test
    void aShareGroupGetsEveryRecord() {
        answers.taken().put("orders", Set.of("r2"));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        answers.taken().put("orders", Set.of("r1"));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aFailoverMayLoseASchemaButNotReuseItsId() {
        answers.registrations().add(new Answers.Registration("A", 7, 1_000));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        assertThat(broken()).isEmpty();
        schemas.put(7, "B");
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
        schemas.clear();
        answers.registrations().add(new Answers.Registration("B", 7, 2_000));
        assertThat(broken()).containsExactly(NOTHING_GOES_BACK);
    }

    @Test
    void aCopyHasAllRecordsBelowItsEnd() {
        copies.add(new FinalState.Copy("restored", Map.of(), Map.of(ORDERS, 5L)));
        copies.add(new FinalState.Copy("standby", Map.of("r1", at(5)), Map.of(ORDERS, 6L)));
        assertThat(broken()).isEmpty();
        copies.add(new FinalState.Copy("shifted", Map.of("r1", at(4)), Map.of(ORDERS, 6L)));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }

    @Test
    void theAnswersOfCommandsMustBeTrue() {
        answers.lookups().add(new Answers.Lookup(writes.getFirst(), Optional.of(at(5).getFirst())));
        answers.successes().add(new Success("move", true));
        assertThat(broken()).isEmpty();
        answers.successes().add(new Success("move", false));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
        answers.successes().clear();
        answers.lookups().add(new Answers.Lookup(writes.getFirst(), Optional.empty()));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }
}
