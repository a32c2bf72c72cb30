package io.barnabas.chaos.rules.check;

import static io.barnabas.chaos.rules.check.Script.P;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Result;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which histories the checkers of queues refuse, and which they accept. */
class QueuesTest {

    private static final String GROUP = "workers";

    private final Script script = new Script();

    private long asks(int client) {
        return script.begin(client, new Call.Take(GROUP, P));
    }

    private void gets(long operation, int deliveries, long... pairs) {
        script.ok(
                operation,
                new Answer.Taken(1, Script.records(pairs), Collections.nCopies(pairs.length / 2, deliveries)));
    }

    private void takes(int client, int deliveries, long... pairs) {
        gets(asks(client), deliveries, pairs);
    }

    private void accepts(int client, Long... offsets) {
        script.call(client, new Call.Finish(GROUP, P, List.of(offsets), true), new Answer.Done());
    }

    private void releases(int client, Long... offsets) {
        script.call(client, new Call.Finish(GROUP, P, List.of(offsets), false), new Answer.Done());
    }

    private void isRefused(int client, Long... offsets) {
        script.end(
                script.begin(client, new Call.Finish(GROUP, P, List.of(offsets), true)),
                new Result.Failed("INVALID_RECORD_STATE"));
    }

    private void expectBroken(String... promises) {
        List<Judgement> judgements = script.examine(new TakenUntilDone(), new TakenByOne(), new DeliveriesCounted())
                .judgements();
        assertThat(judgements).allSatisfy(judgement -> {
            assertThat(judgement.checked()).isPositive();
            assertThat(judgement.violations())
                    .allSatisfy(violation -> assertThat(violation.proof()).isNotEmpty());
        });
        assertThat(judgements)
                .filteredOn(judgement -> !judgement.passed())
                .extracting(Judgement::promise)
                .containsExactly(promises);
    }

    @Test
    void recordsMayComeAgainUntilTheyAreDone() {
        script.acked(70, 0).acked(71, 1);
        takes(2, 1, 0, 70, 1, 71);
        accepts(2, 1L);
        takes(3, 2, 0, 70);
        isRefused(2, 0L);
        releases(3, 0L);
        takes(2, 3, 0, 70);
        accepts(2, 0L);
        expectBroken();
    }

    @Test
    void aRecordIsForgotten() {
        script.acked(70, 0).acked(71, 1);
        takes(2, 1, 0, 70, 1, 71);
        accepts(2, 1L);
        releases(2, 0L);
        expectBroken(new TakenUntilDone().promise());
    }

    @Test
    void aWordThatWasRefusedDoesNotEndARecord() {
        script.acked(70, 0);
        takes(2, 1, 0, 70);
        isRefused(2, 0L);
        expectBroken(new TakenUntilDone().promise());
    }

    @Test
    void twoHaveARecordAtATime() {
        script.acked(70, 0);
        takes(2, 1, 0, 70);
        takes(3, 2, 0, 70);
        releases(2, 0L);
        accepts(3, 0L);
        expectBroken(new TakenByOne().promise());
    }

    @Test
    void aRecordComesAgainThoughItIsDone() {
        script.acked(70, 0);
        takes(2, 1, 0, 70);
        accepts(2, 0L);
        takes(3, 2, 0, 70);
        expectBroken(new TakenByOne().promise());
    }

    @Test
    void aRequestSentBeforeCompletionMayBeAnsweredLate() {
        script.acked(70, 0);
        long late = asks(3);
        takes(2, 2, 0, 70);
        accepts(2, 0L);
        gets(late, 1, 0, 70);
        expectBroken();
    }

    @Test
    void aDeliveryIsNotCounted() {
        script.acked(70, 0);
        takes(2, 1, 0, 70);
        releases(2, 0L);
        takes(3, 1, 0, 70);
        accepts(3, 0L);
        expectBroken(new DeliveriesCounted().promise());
    }
}
