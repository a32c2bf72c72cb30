package io.barnabas.chaos.rules.check;

import static io.barnabas.chaos.rules.check.JudgementAssert.assertJudgement;
import static io.barnabas.chaos.rules.check.Script.P;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Result;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class DelayedDeliveryTest {

    private static final long KEY = 7;
    private static final long DUE_MS = 1_000;
    private static final Result ABORTED = new Result.Failed("aborted");
    private static final Result UNKNOWN = new Result.Unknown("timeout");

    private final Script script = new Script();

    @Test
    void bothRecordsOfAKeyAreDeliveredAndMayBeReadTwice() {
        schedule(1, false, acknowledged(0));
        schedule(2, false, acknowledged(0));
        arrive(DUE_MS, 0, 1, 1, 2);

        assertJudgement(once(0, 1, 1, 2)).passed();
        assertJudgement(script.judge(new NeverEarly())).passed();
    }

    @Test
    void aRecordThatTheFinalReadingLacksIsLost() {
        schedule(1, false, acknowledged(0));
        arrive(DUE_MS, 0, 1);

        assertJudgement(script.judge(new DeliveredOnce())).undecided("no final reading");
        assertJudgement(once()).brokenOnce("value 1", "missing from the final reading");
    }

    @Test
    void aRecordWithAnUnknownResultMayBeMissingButNotDoubled() {
        schedule(1, false, UNKNOWN);
        schedule(2, false, UNKNOWN);

        assertJudgement(once(0, 2, 1, 2)).brokenOnce("value 2", "offset 0", "offset 1");
    }

    @Test
    void anAbortedRecordMustNotArrive() {
        schedule(1, false, ABORTED);
        schedule(2, false, ABORTED);

        assertJudgement(once(0, 2)).brokenOnce("value 2", "aborted");
    }

    @Test
    void aRecordThatWasNeverScheduledMustNotArrive() {
        assertJudgement(once(0, 9)).brokenOnce("never scheduled");
    }

    @Test
    void aRecordBelongsIntoThePartitionOfItsKey() {
        schedule(1, false, acknowledged(0));
        read(new TopicPartition(P.topic(), 1), true, DUE_MS, 0, 1);

        assertJudgement(once()).brokenOnce("orders-1", "not the partition of its key");
    }

    @Test
    void aTimelyCancellationWinsAndLeavesLaterRecordsAlone() {
        schedule(1, false, acknowledged(0));
        cancel(acknowledged(DUE_MS - 1));
        schedule(2, false, acknowledged(DUE_MS - 1));

        assertJudgement(once(0, 2)).passed();
        assertJudgement(once(1, 1)).brokenOnce("value 1", "cancelled in time");
    }

    @Test
    void aReplacementCancelsOnlyTheEarlierRecord() {
        schedule(1, false, acknowledged(0));
        schedule(2, true, acknowledged(1));

        assertJudgement(once()).brokenOnce("value 2", "missing from the final reading");
        assertJudgement(once(0, 2)).passed();
        assertJudgement(once(1, 1)).brokenOnce("value 1", "cancelled in time");
    }

    @Test
    void aLateOrUnknownCancellationAllowsBothOutcomes() {
        schedule(1, false, acknowledged(0));
        cancel(acknowledged(DUE_MS));
        cancel(UNKNOWN);

        assertJudgement(once()).passed();
        assertJudgement(once(0, 1)).passed();
    }

    @Test
    void anAbortedCancellationCancelsNothing() {
        schedule(1, false, acknowledged(0));
        cancel(ABORTED);

        assertJudgement(once()).brokenOnce("missing from the final reading");
    }

    @Test
    void oneMillisecondEarlyIsEarly() {
        schedule(1, false, acknowledged(0));
        arrive(DUE_MS - 1, 0, 1);

        assertJudgement(script.judge(new NeverEarly())).brokenOnce("1 ms before");
    }

    @Test
    void latenessIsMeasuredAndFailsNoRun() {
        script.turn("delayed").passTime(1_000);
        for (int value = 0; value < 100; value++) {
            deliver(value, value == 0 ? 500 : 100);
        }

        assertThat(promptly().figures())
                .containsExactly(
                        "without a fault: 100 records, median 100 ms, 99th percentile 100 ms, 99.9th 500 ms, worst 500 ms");

        deliver(100, 900);
        assertThat(promptly().passed()).isTrue();
    }

    @Test
    void recordsNearAFaultAreMeasuredSeparately() {
        script.turn("delayed").fault(1).healed(1).passTime(9_000);
        deliver(1, 500);
        script.passTime(2_000);
        deliver(2, 5);

        assertThat(promptly().figures())
                .satisfiesExactly(
                        calm -> assertThat(calm).startsWith("without a fault: 1 records, median 5 ms"),
                        near -> assertThat(near).startsWith("at the start and near faults: 1 records, median 500 ms"));
    }

    private static Result acknowledged(long timeMs) {
        return new Result.Ok(new Answer.Scheduled(timeMs));
    }

    private void schedule(long value, boolean replaces, Result result) {
        script.end(script.begin(1, new Call.Schedule(P, KEY, value, DUE_MS, replaces)), result);
    }

    private void cancel(Result result) {
        script.end(script.begin(1, new Call.Cancel(P, KEY)), result);
    }

    private void deliver(long value, long lateMs) {
        schedule(value, false, acknowledged(0));
        arrive(DUE_MS + lateMs, value, value);
    }

    /** Adds a read of pairs of offset and value. */
    private void arrive(long timeMs, long... pairs) {
        read(P, false, timeMs, pairs);
    }

    private void read(TopicPartition partition, boolean isLast, long timeMs, long... pairs) {
        script.call(2, new Call.Receive(partition, isLast), new Answer.Received(timeMs, Script.records(pairs)));
    }

    /** Adds a final reading, and checks the history. */
    private Judgement once(long... pairs) {
        read(P, true, 2 * DUE_MS, pairs);
        return script.judge(new DeliveredOnce());
    }

    private Judgement promptly() {
        return script.judge(new DeliveredPromptly());
    }
}
