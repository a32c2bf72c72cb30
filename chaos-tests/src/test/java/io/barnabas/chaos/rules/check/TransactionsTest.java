package io.barnabas.chaos.rules.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Call.EndTransaction.Consumed;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.RecordedHistory;
import io.barnabas.chaos.rules.history.Records;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Checks that random correct transactions pass, and that the checkers detect each fault that is planted in them. */
class TransactionsTest {

    private static final int RUNS = 50;
    private static final int TRANSACTIONS = 40;
    private static final int PARTITIONS = 3;
    private static final String GROUP = "readers";
    private static final TopicPartition SOURCE = new TopicPartition("source", 0);

    private enum End {
        COMMITTED,
        ABORTED,
        UNKNOWN_COMMITTED,
        UNKNOWN_ABORTED;

        boolean isCommitted() {
            return this == COMMITTED || this == UNKNOWN_COMMITTED;
        }
    }

    private record Row(TopicPartition partition, long offset, long value, End end) {}

    private final List<Event> events = new ArrayList<>();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final List<List<Row>> transactions = new ArrayList<>();
    private long operations;

    private long invoke(int client, Call call) {
        events.add(new Event.Invocation(events.size(), ++operations, client, call));
        return operations;
    }

    private void ends(long operation, Result result) {
        events.add(new Event.Completion(events.size(), operation, result));
    }

    private void ok(long operation, Answer answer) {
        ends(operation, new Result.Ok(answer));
    }

    private void transact(End end, SplittableRandom random, Consumed consumed) {
        List<Row> rows = new ArrayList<>();
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            TopicPartition partition = new TopicPartition("answers", random.nextInt(PARTITIONS));
            long value = 1_000 + operations;
            long operation =
                    invoke(1, new Call.Send(partition, 1, value, value, Call.Send.NO_KEY, Call.Acks.ALL, true));
            long offset = nextOffsets.merge(partition, 1L, Long::sum) - 1;
            ok(operation, new Answer.Sent(offset));
            rows.add(new Row(partition, offset, value, end));
        }
        // The marker.
        rows.stream().map(Row::partition).distinct().forEach(partition -> nextOffsets.merge(partition, 1L, Long::sum));
        long operation = invoke(
                1,
                new Call.EndTransaction(
                        "id", end != End.ABORTED, rows.stream().map(Row::value).toList(), List.of(consumed)));
        if (end == End.COMMITTED || end == End.ABORTED) {
            ok(operation, new Answer.Done());
        } else {
            ends(operation, new Result.Unknown("TIMEOUT"));
        }
        transactions.add(rows);
    }

    /** @return the group's final position */
    private long run(SplittableRandom random) {
        long position = 0;
        for (int i = 0; i < TRANSACTIONS; i++) {
            End[] all = End.values();
            End end = all[i < all.length ? i : random.nextInt(all.length)];
            long next = position + random.nextInt(1, 5);
            transact(end, random, new Consumed(GROUP, SOURCE, position, next));
            position = end.isCommitted() ? next : position;
        }
        return position;
    }

    private List<Row> shown() {
        return transactions.stream()
                .flatMap(List::stream)
                .filter(row -> row.end().isCommitted())
                .toList();
    }

    private List<Row> ofOne(End end, SplittableRandom random) {
        List<List<Row>> all = transactions.stream()
                .filter(rows -> rows.getFirst().end() == end)
                .toList();
        return all.get(random.nextInt(all.size()));
    }

    private void readFinally(List<Row> shown, long missingAtTheEnd) {
        for (int client = 90; client < 92; client++) {
            for (Map.Entry<TopicPartition, Long> end : nextOffsets.entrySet()) {
                List<Row> rows = shown.stream()
                        .filter(row -> row.partition().equals(end.getKey()))
                        .toList();
                long operation = invoke(client, new Call.PollCommitted(end.getKey(), 0, true));
                ok(
                        operation,
                        new Answer.Polled(
                                -1,
                                end.getValue(),
                                -1,
                                end.getValue() - missingAtTheEnd,
                                new Records(
                                        rows.stream().mapToLong(Row::offset).toArray(),
                                        rows.stream().mapToLong(Row::value).toArray(),
                                        LongStream.generate(() -> 0)
                                                .limit(rows.size())
                                                .toArray())));
            }
        }
    }

    private void askForPosition(long position) {
        ok(invoke(2, new Call.Committed(GROUP, SOURCE)), new Answer.CommittedOffset(position));
    }

    private List<String> objecting() {
        return Examination.of(
                        new RecordedHistory(events),
                        Promises.all(0, 1).stream()
                                .filter(checker -> checker instanceof OnlyCommittedRead
                                        || checker instanceof TransactionsWhole
                                        || checker instanceof ConsumedOnce
                                        || checker instanceof ReadersHeldBack)
                                .toList(),
                        new Unavailability(Long.MAX_VALUE))
                .judgements()
                .stream()
                .filter(judgement -> {
                    assertThat(judgement.checked()).isPositive();
                    return judgement.broken() > 0;
                })
                .map(Judgement::promise)
                .toList();
    }

    /** Plants a fault in the records that are read or in the position, and returns the promises that it breaks. */
    private interface Fault {
        List<String> plant(TransactionsTest run, SplittableRandom random, long position);
    }

    private static void search(Fault fault) {
        long first = Seeds.draw();
        for (long seed = first; seed < first + Seeds.count(RUNS); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TransactionsTest run = new TransactionsTest();
            List<String> expected = fault.plant(run, random, run.run(random));
            assertThat(run.objecting()).as("seed %d", seed).containsExactlyElementsOf(expected);
        }
    }

    @Test
    void aCorrectHistoryPasses() {
        search((run, random, position) -> {
            run.readFinally(run.shown(), 0);
            run.askForPosition(position);
            return List.of();
        });
    }

    @Test
    void aRecordOfAConfirmedTransactionIsMissing() {
        search((run, random, position) -> {
            List<Row> shown = new ArrayList<>(run.shown());
            shown.remove(run.ofOne(End.COMMITTED, random).getFirst());
            run.readFinally(shown, 0);
            run.askForPosition(position);
            return List.of(new TransactionsWhole().promise());
        });
    }

    @Test
    void aTransactionOfUnknownResultIsTorn() {
        search((run, random, position) -> {
            List<Row> shown = new ArrayList<>(run.shown());
            shown.remove(run.ofOne(End.UNKNOWN_COMMITTED, random).getLast());
            run.readFinally(shown, 0);
            run.askForPosition(position);
            return List.of(new TransactionsWhole().promise());
        });
    }

    @Test
    void aRecordThatWasGivenUpIsShown() {
        search((run, random, position) -> {
            List<Row> shown = new ArrayList<>(run.shown());
            shown.add(run.ofOne(End.ABORTED, random).getFirst());
            run.readFinally(shown, 0);
            run.askForPosition(position);
            return List.of(new OnlyCommittedRead().promise());
        });
    }

    @Test
    void aRecordOfAnOpenTransactionIsShown() {
        search((run, random, position) -> {
            List<Row> shown = new ArrayList<>(run.shown());
            TopicPartition partition = new TopicPartition("answers", 0);
            long value = 1_000 + run.operations;
            run.invoke(1, new Call.Send(partition, 1, value, value, Call.Send.NO_KEY, Call.Acks.ALL, true));
            shown.add(new Row(partition, run.nextOffsets.merge(partition, 1L, Long::sum) - 1, value, End.COMMITTED));
            run.readFinally(shown, 0);
            run.askForPosition(position);
            return List.of(new OnlyCommittedRead().promise());
        });
    }

    @Test
    void aGroupStandsBehindOrBeforeWhatItAnswered() {
        search((run, random, position) -> {
            run.readFinally(run.shown(), 0);
            run.askForPosition(position + (random.nextBoolean() ? 1 : -1));
            return List.of(new ConsumedOnce().promise());
        });
    }

    @Test
    void aRepeatedReadIsAnsweredTwice() {
        search((run, random, position) -> {
            run.transact(End.COMMITTED, random, new Consumed(GROUP, SOURCE, position - 1, position + 1));
            run.readFinally(run.shown(), 0);
            run.askForPosition(position + 1);
            return List.of(new ConsumedOnce().promise());
        });
    }

    @Test
    void readersAreHeldBack() {
        search((run, random, position) -> {
            run.readFinally(run.shown(), 1);
            run.askForPosition(position);
            return List.of(new ReadersHeldBack().promise());
        });
    }
}
