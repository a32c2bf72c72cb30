package io.barnabas.chaos.rules.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.standby.LagFigures.Spread;
import io.barnabas.chaos.rules.standby.Write.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Begins with a round that keeps all promises, and plants one violation in each test. */
class StandbyPromisesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final long MS = 1_000_000;

    private final StandbyPromises promises = new StandbyPromises(250);
    private final List<Write> writes = new ArrayList<>();
    private final Map<TopicPartition, Long> forks = new HashMap<>(Map.of(ORDERS, 3L, PRICES, 3L));
    private final List<Write> before = new ArrayList<>();
    private final List<Write> primary = new ArrayList<>();
    private final List<Write> follower = new ArrayList<>();
    private final List<Write> lost = new ArrayList<>();
    private final Set<RecordId> read = new HashSet<>();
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
    private final Write next = new Write(new RecordId(2, 1), 2, ORDERS, "a", Outcome.COMMITTED, 3, 0);

    @BeforeEach
    void aRoundWithoutViolations() {
        before.addAll(List.of(first, oldPrice));
        primary.addAll(List.of(first, second, next, newPrice, onlyPrice));
        follower.addAll(List.of(first, second, next, oldPrice, newPrice, onlyPrice));
        lost.addAll(List.of(beyond, at(unacknowledged, 4)));
        read.addAll(List.of(first.id(), second.id(), beyond.id(), next.id()));
        lag.add(sample(OptionalLong.of(750)));
    }

    @Test
    void aCorrectRoundPasses() {
        assertThat(judgements())
                .allMatch(Judgement::passed)
                .extracting(Judgement::checked)
                .startsWith(5L)
                .endsWith(1L, 5L, 1L, 0L, 1L);
    }

    @Test
    void findsARecordMissingBelowTheReportedEnd() {
        removeFromBoth(second);

        assertOnly("acks=all is lost", "orders-0 lost value 1000000003, acknowledged at offset 2");
    }

    @Test
    void findsARecordAtAnotherOffset() {
        removeFromBoth(second);
        addToBoth(at(second, 1));

        assertOnly("acks=all is lost", "lost value 1000000003");
    }

    @Test
    void findsAReportedEndThatIsTooHigh() {
        forks.put(ORDERS, 4L);

        assertOnly("acks=all is lost", "lost value 1000000004");
    }

    @Test
    void compactionDoesNotExcuseTheNewestRecordOfAKey() {
        removeFromBoth(onlyPrice);

        assertOnly("acks=all is lost", "lost value 1000000008");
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

        assertOnly("acks=all is lost", "lost value 1000000009");
    }

    @Test
    void findsAnAbortedRecordInEitherCluster() {
        addToBoth(aborted);
        read.add(aborted.id());

        assertOnly("only committed", "in the new primary, client 2 was shown value 1000000002", "in the old source");
    }

    @Test
    void findsAnAbortedRecordAmongTheLostOnes() {
        lost.add(aborted);

        assertOnly("only committed", "whose transaction was aborted");
    }

    @Test
    void findsARecordThatWasNeverSent() {
        lost.add(new Write(RecordId.parse("noise"), 1, ORDERS, "a", Outcome.UNKNOWN, 9, 0));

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
        read.remove(next.id());

        assertOnly("group", "skipped record 2/1 at offset 3");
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

        assertOnly("same logs", "orders-0 differs after 2 records");
    }

    @Test
    void findsAKeyThatTheOldSourceHasCompactedAway() {
        follower.remove(onlyPrice);

        assertOnly("same logs", "prices-0 differs after 1 records");
    }

    @Test
    void findsALostRecordThatWasNotSaved() {
        lost.remove(beyond);

        assertOnly("lost.TOPIC", "record 1/4 at orders-0@3 is neither");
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

        assertOnly("drain", "without record 1/4");
    }

    @Test
    void findsALagThatIsUnderstated() {
        lag.add(sample(OptionalLong.of(749)));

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
        lag.addAll(List.of(sample(OptionalLong.empty()), sample(OptionalLong.of(1100)), sample(OptionalLong.of(1300))));

        judgements();

        assertThat(promises.lag())
                .containsExactly(new LagFigures(
                        "whole link",
                        4,
                        1,
                        new Spread(750, 1100, 1300, 1300),
                        new Spread(1000, 1000, 1000, 1000),
                        new Spread(-250, 100, 300, 300)));
    }

    private Write write(TopicPartition partition, long offset, String key, Outcome outcome) {
        Write write = new Write(new RecordId(1, writes.size() + 1), 1, partition, key, outcome, offset, 500 * MS);
        writes.add(write);
        return write;
    }

    private static Write at(Write write, long offset) {
        return new Write(write.id(), write.session(), write.partition(), write.key(), write.outcome(), offset, 0);
    }

    /** Returns a sample from one second after the acknowledgements, when the standby lacks one record. */
    private static LagSample sample(OptionalLong reportedMs) {
        return new LagSample(LagSample.Series.LINK, 1500 * MS, reportedMs, Map.of(ORDERS, 3L, PRICES, 3L));
    }

    private void removeFromBoth(Write write) {
        primary.remove(write);
        follower.remove(write);
    }

    private void addToBoth(Write write) {
        primary.add(write);
        follower.add(write);
    }

    private static Logs logs(List<Write> records) {
        Map<TopicPartition, List<Logs.Entry>> partitions = new HashMap<>();
        records.stream()
                .sorted(Comparator.comparingLong(Write::offset))
                .forEach(write -> partitions
                        .computeIfAbsent(write.partition(), _ -> new ArrayList<>())
                        .add(new Logs.Entry(write.offset(), write.id(), write.key(), 0)));
        return new Logs(partitions, Set.of(PRICES.topic()));
    }

    private List<Judgement> judgements() {
        promises.check(new Round(
                1,
                drained,
                writes,
                forks,
                new Round.Readings(logs(before), logs(primary), logs(follower), logs(lost)),
                List.of(new Round.Group("billing", ORDERS, 1, groupStart, 3, 4, read)),
                lag));
        return promises.judgements();
    }

    /** Asserts that one promise is broken, with one violation for each text. */
    private void assertOnly(String promise, String... texts) {
        List<Judgement> broken = judgements().stream()
                .filter(judgement -> judgement.broken() > 0)
                // A consumer also skips a record that is lost.
                .filter(judgement -> !judgement.promise().contains("skips nothing"))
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
