package io.barnabas.chaos.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.checkpoint.LagFigures;
import io.barnabas.chaos.rules.checkpoint.LagFigures.Spread;
import io.barnabas.chaos.rules.checkpoint.LagNotUnderstated;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LagSample;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.rules.history.Write.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Begins with a round that keeps all promises, and plants one violation in each test. */
class StandbyPromisesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final long LAST_WRITE = 99;

    private final List<Write> writes = new ArrayList<>();
    private final Map<TopicPartition, Long> forks = new HashMap<>(Map.of(ORDERS, 3L, PRICES, 3L));
    private final List<Write> before = new ArrayList<>();
    private final List<Write> primary = new ArrayList<>();
    private final List<Write> follower = new ArrayList<>();
    private final List<Write> lost = new ArrayList<>();
    private final Set<Long> read = new HashSet<>();
    private final List<LagSample> lag = new ArrayList<>();
    private long groupStart = 3;
    private boolean drained;

    private final Write first = write(ORDERS, 0, "a", Outcome.COMMITTED);
    private final Write aborted = write(ORDERS, 1, "a", Outcome.ABORTED);
    private final Write second = write(ORDERS, 2, "a", Outcome.COMMITTED);
    private final Write beyond = write(ORDERS, 3, "a", Outcome.COMMITTED);
    private final Write unacknowledged = write(ORDERS, -1, "a", Outcome.UNKNOWN);
    private final Write oldPrice = write(PRICES, 0, "a", Outcome.COMMITTED);
    private final Write newPrice = write(PRICES, 1, "a", Outcome.COMMITTED);
    private final Write onlyPrice = write(PRICES, 2, "b", Outcome.COMMITTED);
    private final Write next = numbered(LAST_WRITE + 1, ORDERS, 3, "a", Outcome.COMMITTED);

    @BeforeEach
    void aRoundWithoutViolations() {
        before.addAll(List.of(first, oldPrice));
        primary.addAll(List.of(first, second, next, newPrice, onlyPrice));
        follower.addAll(List.of(first, second, next, oldPrice, newPrice, onlyPrice));
        lost.addAll(List.of(beyond, at(unacknowledged, 4)));
        read.addAll(List.of(first.number(), second.number(), beyond.number(), next.number()));
        lag.add(sample(750));
    }

    @Test
    void aCorrectRoundPasses() {
        assertThat(judgements())
                .allMatch(Judgement::passed)
                .extracting(Judgement::checked)
                .startsWith(5L)
                .endsWith(5L, 2L, 3L, 1L, 1L);
    }

    @Test
    void findsARecordMissingBelowTheReportedEnd() {
        removeFromBoth(second);

        assertOnly("acks=all is lost", "orders-0 lost value 3, acknowledged at offset 2");
    }

    @Test
    void findsARecordAtAnotherOffset() {
        removeFromBoth(second);
        addToBoth(at(second, 1));

        assertOnly("acks=all is lost", "lost value 3");
    }

    @Test
    void findsAReportedEndThatIsTooHigh() {
        forks.put(ORDERS, 4L);

        assertOnly("acks=all is lost", "lost value 4");
    }

    @Test
    void compactionDoesNotExcuseTheNewestRecordOfAKey() {
        removeFromBoth(onlyPrice);

        assertOnly("acks=all is lost", "lost value 8");
    }

    @Test
    void aSourceMayCompactARecordBeforeItIsMirrored() {
        removeFromBoth(onlyPrice);
        lost.add(write(PRICES, 3, "b", Outcome.COMMITTED));

        assertThat(judgements()).allMatch(Judgement::passed);
    }

    @Test
    void findsTheLossOfARecordThatTheStandbyHad() {
        before.add(write(new TopicPartition("idle", 0), 0, "a", Outcome.UNKNOWN));

        assertOnly("acks=all is lost", "lost value 9");
    }

    @Test
    void findsAnAbortedRecordInEitherCluster() {
        addToBoth(aborted);
        read.add(aborted.number());

        assertOnly("only committed", "in the primary, client 2 was shown value 2", "in the standby");
    }

    @Test
    void findsAnAbortedRecordAmongTheLostOnes() {
        lost.add(aborted);

        assertOnly("only committed", "whose transaction was aborted");
    }

    @Test
    void findsARecordThatWasNeverSent() {
        lost.add(numbered(0, ORDERS, 9, "a", Outcome.UNKNOWN));

        assertOnly("not sent", "which nobody sent");
    }

    @Test
    void findsALostRecordThatWasSavedTwice() {
        lost.add(at(beyond, 5));

        assertOnly("stored once", "once more at offset 5");
    }

    @Test
    void findsRecordsInTheWrongOrder() {
        lost.set(0, at(beyond, 5));

        assertOnly("order", "which was sent later");
    }

    @Test
    void findsAGroupThatSkipsARecordOfTheNewPrimary() {
        read.remove(next.number());

        assertOnly("skips nothing", "passed over offset 3 of orders-0");
    }

    @Test
    void findsAGroupBeyondTheMirroredRecords() {
        groupStart = 4;

        assertOnly("group", "resumes at 4, beyond the end 3");
    }

    @Test
    void findsAGroupWithoutAnOffset() {
        groupStart = -1;

        assertOnly("group", "fell back from 1 to -1");
    }

    @Test
    void findsAnOldSourceThatWasNotTruncated() {
        follower.set(follower.indexOf(next), beyond);

        assertOnly("records of the primary", "offset 3 of orders-0");
    }

    @Test
    void findsAKeyThatTheOldSourceHasCompactedAway() {
        follower.remove(onlyPrice);

        assertOnly("records of the primary", "the key b of prices-0");
    }

    @Test
    void findsALostRecordThatWasNotSaved() {
        lost.remove(beyond);

        assertOnly("acks=all is lost", "lost value 4");
    }

    @Test
    void findsASavedRecordThatWasNotLost() {
        lost.add(second);

        assertOnly("lost.TOPIC", "but the new primary has it");
    }

    @Test
    void aReportedEndMayBeTooLow() {
        forks.put(ORDERS, 1L);

        assertThat(judgements()).allMatch(Judgement::passed);
    }

    @Test
    void findsADrainThatLosesARecord() {
        drained = true;

        forks.put(ORDERS, 4L);
        assertOnly("acks=all is lost", "lost value 4");
        forks.put(ORDERS, 3L);
        assertThat(judgements())
                .flatMap(Judgement::violations)
                .extracting(Judgement.Violation::what)
                .anyMatch(what -> what.contains("lost value 4"))
                .anyMatch(what -> what.contains("the drain ended without a (orders:0 at offset 3"));
    }

    @Test
    void findsALagThatIsUnderstated() {
        lag.add(sample(749));

        assertOnly(
                "lag", "reported 749 ms, but the standby was missing a record that was acknowledged 1000 ms earlier");
    }

    @Test
    void aRunWithoutLossLagOrAbortsIsUndecided() {
        writes.removeAll(List.of(beyond, aborted));
        lost.clear();

        List<Judgement> judgements = judgements();

        assertThat(judgements).allMatch(judgement -> judgement.broken() == 0);
        assertThat(judgements.stream().flatMap(judgement -> judgement.undecided().stream()))
                .containsExactly(
                        "no transaction was aborted",
                        "no failover lost an acknowledged record",
                        "no lag was reported while the standby was behind by more than 250 ms");
    }

    @Test
    void theFiguresLeaveOutUnknownLag() {
        lag.addAll(List.of(sample(-1), sample(1100), sample(1300)));

        Facts facts = new Facts();
        facts().forEach(facts::add);
        LagNotUnderstated checker = new LagNotUnderstated();
        checker.check(facts);

        assertThat(checker.figures())
                .containsExactly(new LagFigures(
                        "whole link",
                        4,
                        1,
                        new Spread(750, 1100, 1300, 1300),
                        new Spread(1000, 1000, 1000, 1000),
                        new Spread(-250, 100, 300, 300)));
    }

    private Write write(TopicPartition partition, long offset, String key, Outcome outcome) {
        Write write = numbered(writes.size() + 1, partition, offset, key, outcome);
        writes.add(write);
        return write;
    }

    private static Write numbered(long number, TopicPartition partition, long offset, String key, Outcome outcome) {
        Write.Kind kind = partition.equals(PRICES) ? Write.Kind.ROW : Write.Kind.PLAIN;
        return new Write(
                number,
                new Write.Content(kind, partition.topic(), key),
                new Write.Origin("producer", number / LAST_WRITE, 0),
                0,
                offset,
                outcome,
                0,
                500);
    }

    private static Write at(Write write, long offset) {
        return write.storedAt(0, offset);
    }

    /** Returns a sample from one second after the acknowledgements, when the standby lacks one record. */
    private static LagSample sample(long reportedMs) {
        return new LagSample(LagSample.Series.LINK, 1500, reportedMs, Map.of(ORDERS, 3L, PRICES, 3L));
    }

    private void removeFromBoth(Write write) {
        primary.remove(write);
        follower.remove(write);
    }

    private void addToBoth(Write write) {
        primary.add(write);
        follower.add(write);
    }

    private static LogContent log(LogContent.Role role, List<Write> records) {
        return LogContent.of(
                role,
                true,
                records.stream()
                        .map(write -> new LogContent.Entry(write.topicPartition(), write.offset(), write.number(), 0))
                        .toList(),
                Map.of(ORDERS, 4L, PRICES, 3L));
    }

    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>(writes);
        facts.addAll(List.of(
                log(LogContent.Role.STANDBY, before),
                new Fact.Checkpoint(),
                next,
                new Fact.Received("billing", List.copyOf(read)),
                log(LogContent.Role.PRIMARY, primary),
                log(LogContent.Role.STANDBY, follower),
                log(LogContent.Role.SAVED, lost),
                new Round(
                        1,
                        drained,
                        LAST_WRITE,
                        forks,
                        List.of(new Round.Group("billing", ORDERS, 1, groupStart, 3, 4)),
                        lag,
                        250)));
        return facts;
    }

    private List<Judgement> judgements() {
        return Journals.judge(Journals.finished(facts()));
    }

    /** Asserts that one promise is broken, with one violation for each text. */
    private void assertOnly(String promise, String... texts) {
        List<Judgement> broken = Journals.failed(judgements()).stream()
                .filter(judgement -> judgement.broken() > 0)
                .toList();
        assertThat(broken)
                .singleElement()
                .extracting(Judgement::promise)
                .asString()
                .contains(promise);
        assertThat(broken.getFirst().violations())
                .zipSatisfy(
                        List.of(texts),
                        (violation, text) -> assertThat(violation.what()).contains(text));
    }
}
