package io.barnabas.chaos.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.ConsumedOnce;
import io.barnabas.chaos.rules.check.HighWatermarkForward;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.NoDuplicates;
import io.barnabas.chaos.rules.check.NothingLost;
import io.barnabas.chaos.rules.check.OnlyCommittedRead;
import io.barnabas.chaos.rules.check.TakenUntilDone;
import io.barnabas.chaos.rules.checkpoint.CopiesEqual;
import io.barnabas.chaos.rules.checkpoint.IdsUnique;
import io.barnabas.chaos.rules.checkpoint.LastCopyKept;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Fact.EndOffset;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.LogContent.Role;
import io.barnabas.chaos.rules.history.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test changes the observations of a correct run, in which one record was written, and names the checks that notice it. */
class PlanPromisesTest {

    private static final String LOST = new NothingLost().promise();
    private static final String ABORTED = new OnlyCommittedRead().promise();
    private static final String NEVER_ERASED = new LastCopyKept().promise();
    private static final String ENDS = new HighWatermarkForward().promise();
    private static final String PROCESSED = new ConsumedOnce().promise();
    private static final String IDS = new IdsUnique().promise();
    private static final String COPIES = new CopiesEqual().promise();
    private static final String REPORTS_ARE_TRUE = Inspection.REPORTS.promise();
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<Write> writes = new ArrayList<>(List.of(
            write(1, 5, Write.Outcome.COMMITTED),
            write(2, -1, Write.Outcome.UNKNOWN),
            write(3, -1, Write.Outcome.UNKNOWN)));
    private final Map<String, List<Long>> records = new HashMap<>(Map.of("r1", at(5)));
    private final Map<String, Integer> disks = new HashMap<>(Map.of("r1", 2));
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<String> reduced = new HashSet<>();
    private final Set<String> destroyed = new HashSet<>();
    private final List<EndOffset> ends = new ArrayList<>();
    private final List<Excuse> excuses = new ArrayList<>();
    private final List<Long> crashesMs = new ArrayList<>();
    private final Set<String> saved = new HashSet<>();
    private final Set<String> uploaded = new HashSet<>();
    private final List<Fact> facts = new ArrayList<>();
    private final Map<Integer, String> schemas = new HashMap<>();
    private final Map<String, String> queues = new HashMap<>();
    private final Map<String, Set<Long>> producerIds = new HashMap<>();

    private static List<Long> at(long... offsets) {
        return Arrays.stream(offsets).boxed().toList();
    }

    /** The second and the third record are one transaction. */
    private static Write write(int number, long offset, Write.Outcome outcome) {
        return new Write(
                number,
                new Write.Content(Write.Kind.PLAIN, "orders", "r" + number),
                new Write.Origin("client " + number / 2, 1, number / 2),
                offset < 0 ? -1 : 0,
                offset,
                outcome,
                number * 1_000L,
                0);
    }

    private static LogContent log(Role role, Map<String, List<Long>> offsets, long end) {
        List<LogContent.Entry> entries = new ArrayList<>();
        offsets.forEach((key, places) -> places.forEach(offset -> entries.add(
                switch (key) {
                    case "row" -> new LogContent.Entry(ORDERS, offset, offset, 0);
                    case "noise" -> new LogContent.Entry(ORDERS, offset, 0, 0);
                    case "copy-r1" -> new LogContent.Entry(new TopicPartition("copies", 0), offset, -1, 0);
                    default -> new LogContent.Entry(ORDERS, offset, Long.parseLong(key.substring(1)), 0);
                })));
        return LogContent.of(role, true, entries, Map.of(ORDERS, end));
    }

    private List<Judgement> judgements() {
        List<Fact> all = new ArrayList<>();
        List.of(writes, facts, ends, excuses).forEach(all::addAll);
        positions.forEach((partition, offset) -> all.add(new Fact.Position("copies", partition, offset)));
        saved.forEach(key -> all.add(log(Role.SAVED, Map.of(key, at(0)), 0)));
        all.add(new Fact.LossExpected(4_000));
        all.add(new Fact.FinalState(queues, Map.of(ORDERS, 2), schemas));
        all.add(log(Role.PRIMARY, records, 20));
        all.add(new Fact.Stored(disks, uploaded, saved, reduced, destroyed, producerIds, crashesMs));
        return Journals.judge(Journals.finished(all));
    }

    private List<String> violations() {
        return judgements().stream()
                .flatMap(judgement -> judgement.violations().stream())
                .map(Judgement.Violation::what)
                .toList();
    }

    private List<String> broken() {
        return Journals.failed(judgements()).stream().map(Judgement::promise).toList();
    }

    private void excuse(Excuse.Kind kind, String topic, long untilMs) {
        excuses.add(new Excuse(kind, topic, untilMs));
    }

    @Test
    void aRecordMustBeReadOnceAndAtItsOffset() {
        assertThat(broken()).isEmpty();
        for (List<Long> wrong : List.of(at(), at(6))) {
            records.put("r1", wrong);
            assertThat(broken()).containsExactly(LOST);
        }
        records.put("r1", at(5, 6));
        assertThat(broken()).containsExactly(new NoDuplicates().promise());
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
        writes.add(write(2, -1, Write.Outcome.ABORTED));
        assertThat(broken()).isEmpty();
        records.put("r2", at(6));
        assertThat(broken()).containsExactly(ABORTED);
    }

    @Test
    void aLossMustBeAnnouncedForItsTopicAndTime() {
        records.clear();
        reduced.add("r1");
        excuse(Excuse.Kind.ADVISED_RECOVERY, "payments", 5_000);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 999);
        assertThat(broken()).containsExactly(LOST);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 1_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void statusMustNotAdviseTheLossOfARecordThatHasAllItsCopies() {
        records.clear();
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 5_000);
        assertThat(broken()).containsExactly(LOST);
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
    void anOutdatedDiskMayLackTheCommitOfAScheduledRecordThatItHas() {
        Excuse outdated = new Excuse(Excuse.Kind.OUTDATED_DISK, Excuse.ALL_TOPICS, Long.MAX_VALUE);
        Write.Content scheduled = new Write.Content(Write.Kind.SCHEDULED, "orders", "r1");
        for (int transaction : List.of(0, 1)) {
            Write write = new Write(
                    1, scheduled, new Write.Origin("client", 1, transaction), -1, -1, Write.Outcome.COMMITTED, 0, 0);
            assertThat(outdated.allowsLossOf(write, Set.of())).isEqualTo(transaction > 0);
        }
        assertThat(outdated.allowsLossOf(write(2, 5, Write.Outcome.COMMITTED), Set.of()))
                .isFalse();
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
        assertThat(broken()).containsExactly(ENDS);
        excuse(Excuse.Kind.ADVISED_RECOVERY, "orders", 2_500);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aLaterRecoveryDoesNotExcuseAnEndThatHasGoneBackBefore() {
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 3, 500), new EndOffset(ORDERS, 2, 0, 1_000)));
        excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 9_000);
        assertThat(broken()).containsExactly(ENDS);
    }

    @Test
    void aCopyHasNoAbortedRecord() {
        writes.add(write(2, -1, Write.Outcome.ABORTED));
        facts.add(log(Role.STANDBY, Map.of("r1", at(5), "r2", at(6)), 7));
        assertThat(broken()).containsExactly(ABORTED, COPIES);
    }

    @Test
    void anAnswerWithoutAnEpochIsNotTakenForAFormerLeaders() {
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 3, 500), new EndOffset(ORDERS, -1, 0, 1_000)));
        assertThat(broken()).containsExactly(ENDS);
    }

    @Test
    void anApplicationHasOneOutputForEachRecordBelowItsOffset() {
        positions.put(ORDERS, 5L);
        assertThat(broken()).isEmpty();
        positions.put(ORDERS, 6L);
        assertThat(broken()).containsExactly(PROCESSED);
        records.put("copy-r1", at(0));
        assertThat(broken()).isEmpty();
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).containsExactly(PROCESSED);
    }

    @Test
    void aHealthyClusterServesAndHasAllCopies() {
        disks.put("r1", 1);
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
        disks.put("r1", 2);
        facts.add(Inspection.REPORTS.found(1, List.of("a write fails")));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }

    @Test
    void theClusterMustHealAndItsNodesMustRun() {
        facts.add(Inspection.RECOVERY.found(1, List.of("offline")));
        facts.add(Inspection.PROCESSES.found(3, List.of("node 1 has ended")));
        assertThat(broken()).containsExactly(Inspection.RECOVERY.promise(), Inspection.PROCESSES.promise());
    }

    @Test
    void aRecoveryOfTheQuorumKeepsTheRecordsOfItsSurvivor() {
        records.clear();
        excuses.add(new Excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 5_000, Set.of("r1")));
        assertThat(broken()).containsExactly(LOST);
        excuses.set(0, new Excuse(Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, 5_000, Set.of("r2")));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aRecordThatAFailoverLacksMustBeSaved() {
        records.clear();
        saved.add("r1");
        assertThat(broken()).containsExactly(LOST);
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        assertThat(broken()).isEmpty();
        saved.clear();
        assertThat(broken()).containsExactly(LOST);
        records.put("r1", at(6));
        assertThat(broken()).containsExactly(LOST);
        records.put("r1", at(5, 6));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aFailoverMustHaveTheRecordsThatAreOlderThanItsLag() {
        records.clear();
        saved.add("r1");
        excuses.add(new Excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000, Set.of("r1")));
        assertThat(broken()).containsExactly(LOST);
        records.put("r1", at(5));
        assertThat(broken()).isEmpty();
    }

    @Test
    void aProducerIdBelongsToOneClientAlsoAfterAFailover() {
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        writes.add(write(2, 6, Write.Outcome.COMMITTED));
        records.put("r2", at(6));
        disks.put("r2", 2);
        producerIds.putAll(Map.of("r1", Set.of(0L), "r2", Set.of(1L)));
        assertThat(broken()).isEmpty();
        producerIds.put("r2", Set.of(0L));
        assertThat(broken()).containsExactly(IDS);
    }

    @Test
    void afterAFailoverAnApplicationMayRepeatItsInputButNotSkipIt() {
        excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, 5_000);
        positions.put(ORDERS, 6L);
        assertThat(broken()).containsExactly(PROCESSED);
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).isEmpty();
    }

    @Test
    void anExpiryExcusesOnlyOldRecordsAndNoEndOffset() {
        records.clear();
        excuse(Excuse.Kind.EXPIRED, "orders", 999);
        assertThat(broken()).containsExactly(LOST);
        excuse(Excuse.Kind.EXPIRED, "orders", 1_000);
        assertThat(broken()).isEmpty();
        ends.addAll(List.of(new EndOffset(ORDERS, 1, 6, 500), new EndOffset(ORDERS, 1, 0, 2_000)));
        assertThat(broken()).containsExactly(ENDS);
    }

    /** The number of an acknowledged row is its offset. */
    private void changeRow(boolean isTombstone, long offset, Write.Outcome outcome) {
        writes.add(new Write(
                offset < 0 ? 99 : offset,
                new Write.Content(isTombstone ? Write.Kind.TOMBSTONE : Write.Kind.ROW, "orders", "row"),
                new Write.Origin("rows", 2, writes.size()),
                0,
                offset,
                outcome,
                1_000,
                0));
    }

    private List<String> brokenWithRowAt(long... offsets) {
        records.put("row", at(offsets));
        return broken();
    }

    @Test
    void aKeyHasItsLastCommittedValue() {
        changeRow(false, 10, Write.Outcome.COMMITTED);
        changeRow(false, 11, Write.Outcome.COMMITTED);
        changeRow(false, 12, Write.Outcome.ABORTED);
        changeRow(true, 13, Write.Outcome.ABORTED);
        assertThat(brokenWithRowAt(10, 11)).isEmpty();
        assertThat(brokenWithRowAt(11)).isEmpty();
        assertThat(brokenWithRowAt(10)).containsExactly(LOST);
        assertThat(brokenWithRowAt(12)).containsExactly(ABORTED);
        assertThat(brokenWithRowAt()).containsExactly(LOST);
        excuse(Excuse.Kind.EXPIRED, "orders", 1_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aDeletedKeyStaysDeleted() {
        changeRow(false, 10, Write.Outcome.COMMITTED);
        changeRow(true, 11, Write.Outcome.COMMITTED);
        assertThat(brokenWithRowAt()).isEmpty();
        assertThat(brokenWithRowAt(10, 11)).isEmpty();
        assertThat(brokenWithRowAt(10)).containsExactly(LOST);
    }

    @Test
    void aChangeWithoutAnAnswerMayHaveHappened() {
        changeRow(false, 10, Write.Outcome.COMMITTED);
        changeRow(false, 11, Write.Outcome.UNKNOWN);
        changeRow(true, -1, Write.Outcome.UNKNOWN);
        assertThat(brokenWithRowAt()).isEmpty();
        assertThat(brokenWithRowAt(10)).isEmpty();
        assertThat(brokenWithRowAt(11)).isEmpty();
    }

    @Test
    void anApplicationWhoseOffsetsHaveExpiredMayRepeatItsInputButNotSkipIt() {
        positions.put(ORDERS, 6L);
        records.put("copy-r1", at(0, 1));
        assertThat(broken()).containsExactly(PROCESSED);
        excuse(Excuse.Kind.OFFSETS_EXPIRED, Excuse.groupOf("orders"), 5_000);
        assertThat(broken()).isEmpty();
        records.remove("copy-r1");
        assertThat(broken()).containsExactly(PROCESSED);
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
        queues.put("orders", "workers");
        facts.add(new Fact.Received("workers", List.of(2L)));
        assertThat(broken()).containsExactly(new TakenUntilDone().promise());
        facts.add(new Fact.Received("workers", List.of(1L)));
        assertThat(broken()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILOVER", "QUORUM_RECOVERY", "CHOSEN_RECOVERY", "ADVISED_RECOVERY"})
    void aFailoverOrARecoveryMayLoseASchemaButNotReuseItsId(Excuse.Kind loss) {
        facts.add(new Fact.Registration("A", 7, 1_000));
        assertThat(broken()).containsExactly(IDS);
        excuse(loss, Excuse.ALL_TOPICS, 5_000);
        assertThat(broken()).isEmpty();
        schemas.put(7, "B");
        assertThat(broken()).containsExactly(IDS);
        schemas.clear();
        facts.add(new Fact.Registration("B", 7, 2_000));
        assertThat(broken()).containsExactly(IDS);
    }

    @Test
    void aCopyHasAllRecordsBelowItsEnd() {
        facts.add(log(Role.RESTORED, Map.of(), 5));
        facts.add(log(Role.STANDBY, Map.of("r1", at(5)), 6));
        assertThat(broken()).isEmpty();
        facts.add(log(Role.RESTORED, Map.of("r1", at(4)), 6));
        assertThat(broken()).containsExactly(COPIES);
    }

    @Test
    void theAnswersOfCommandsMustBeTrue() {
        facts.add(new Fact.Lookup(writes.getFirst(), "0:5"));
        facts.add(Inspection.success("move", true));
        assertThat(broken()).isEmpty();
        facts.add(Inspection.success("move", false));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
        facts.clear();
        facts.add(new Fact.Lookup(writes.getFirst(), ""));
        assertThat(broken()).containsExactly(REPORTS_ARE_TRUE);
    }

    @Test
    void aDeletedKeyMustNotReappearOnACurrentStandby() {
        changeRow(false, 10, Write.Outcome.COMMITTED);
        changeRow(true, 11, Write.Outcome.COMMITTED);
        facts.add(log(Role.STANDBY, Map.of("r1", at(5), "row", at(10, 11)), 20));
        facts.add(log(Role.RESTORED, Map.of("r1", at(5), "row", at(10)), 11));
        assertThat(broken()).isEmpty();
        facts.set(0, log(Role.STANDBY, Map.of("r1", at(5), "row", at(10)), 20));
        assertThat(violations())
                .singleElement()
                .asString()
                .contains("the key row of orders-0 is missing in the primary");
        excuse(Excuse.Kind.EXPIRED, "orders", 1_000);
        assertThat(broken()).isEmpty();
    }

    @Test
    void anOutputNeedsItsCommittedOffset() {
        positions.put(ORDERS, 5L);
        records.put("copy-r1", at(0));
        assertThat(broken()).containsExactly(PROCESSED);
    }

    @Test
    void aScheduledRecordMustReachItsTopicAndItsQueueInAnyOrder() {
        writes.add(new Write(
                4,
                new Write.Content(Write.Kind.SCHEDULED, "orders", "r4"),
                writes.getFirst().origin(),
                -1,
                -1,
                Write.Outcome.COMMITTED,
                0,
                0));
        assertThat(broken()).containsExactly(LOST);
        records.put("r4", at(2));
        disks.put("r4", 2);
        assertThat(broken()).isEmpty();
        queues.put("orders", "workers");
        facts.add(new Fact.Received("workers", List.of(1L)));
        assertThat(violations()).singleElement().asString().contains("offset 2 of orders-0 for group workers");
    }

    @Test
    void aJournalThatEndsBeforeItsChecksDoesNotPass() {
        assertThat(Journals.judge(List.copyOf(writes)))
                .flatMap(Judgement::undecided)
                .containsExactly("the journal ends before the final checks");
    }
}
