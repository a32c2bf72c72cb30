package io.barnabas.metadata.rules.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.limit.StateLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionMachineTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private static final TransactionPartition ONE = new TransactionPartition(TOPIC, 1);
    private static final TransactionPartition TWO = new TransactionPartition(TOPIC, 2);

    private final List<TransactionRecord> records = new ArrayList<>();
    private final Map<Long, TransactionResponse> answers = new HashMap<>();
    private final List<TransactionEnding> endings = new ArrayList<>();
    private long nextId = 100;
    private long nowMs = 1_000;
    private long tickets;
    private long firstCurrentId;
    private boolean mayOverlap = true;
    private TransactionMachine machine = empty();

    private TransactionMachine empty() {
        return new TransactionMachine(
                () -> new TransactionSettings(60_000, 1_000_000),
                () -> OptionalLong.of(nextId++),
                id -> id >= firstCurrentId,
                () -> mayOverlap);
    }

    @Test
    void eachTransactionHasAnEpochOfItsOwn() {
        Producer first = begin("t");
        assertThat(first).isEqualTo(new Producer(100, (short) 0));
        assertThat(add("t", first, ONE)).isEqualTo(new TransactionResponse.Partitions(Set.of()));
        Producer second = end("t", first, true);
        assertThat(second).isEqualTo(first.next());
        assertThat(endings).containsExactly(new TransactionEnding("t", second, true, 1, true, Set.of(ONE)));
        assertThat(end("t", first, true)).as("a repeated request").isEqualTo(second);
        assertThat(endings).hasSize(1);
        assertError(call(new TransactionRequest.End("t", first, false, true)), GroupError.INVALID_TXN_STATE);
        assertError(add("t", first, TWO), GroupError.PRODUCER_FENCED);

        long early = send(new TransactionRequest.AddPartitions("t", second, Set.of(TWO), false));
        assertThat(answers).doesNotContainKey(early);
        ended();
        assertThat(answers.get(early)).isEqualTo(new TransactionResponse.Partitions(Set.of()));
        assertThat(phase("t")).isEqualTo(TransactionPhase.ONGOING);
        assertError(call(new TransactionRequest.End("t", first, true, true)), GroupError.PRODUCER_FENCED);
    }

    @Test
    void aProducerThatTakesOverEndsWhatTheFormerOneBegan() {
        Producer old = begin("t");
        add("t", old, ONE);
        long taking = send(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        assertThat(endings).containsExactly(new TransactionEnding("t", old.next(), true, 1, false, Set.of(ONE)));
        assertError(call(new TransactionRequest.End("t", old, true, true)), GroupError.PRODUCER_FENCED);
        assertThat(answers).doesNotContainKey(taking);
        ended();
        Producer present = old.next().next();
        assertThat(answers.get(taking)).isEqualTo(new TransactionResponse.Identity(present));
        assertError(call(new TransactionRequest.Begin("t", 1_000, Optional.of(old))), GroupError.PRODUCER_FENCED);
        assertThat(call(new TransactionRequest.Begin("t", 1_000, Optional.of(present))))
                .as("the one that has it may go on after an error")
                .isEqualTo(new TransactionResponse.Identity(present.next()));
        assertThat(call(new TransactionRequest.Begin("t", 1_000, Optional.of(present))))
                .as("a repeated request")
                .isEqualTo(new TransactionResponse.Identity(present.next()));
    }

    @Test
    void aProducerOfAnEarlierHistoryGetsANewIdAfterItsTransactionIsAborted() {
        Producer old = begin("t");
        add("t", old, ONE);
        firstCurrentId = nextId;

        long taking = send(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        assertThat(endings).containsExactly(new TransactionEnding("t", old.next(), true, 1, false, Set.of(ONE)));
        ended();

        Producer renewed = new Producer(firstCurrentId, (short) 0);
        assertThat(answers.get(taking)).isEqualTo(new TransactionResponse.Identity(renewed));
        assertError(add("t", old, ONE), GroupError.PRODUCER_FENCED);
        assertThat(begin("t")).isEqualTo(renewed.next());
    }

    @Test
    void theEpochBeforeTheFirstTransactionEndsNothing() {
        Producer old = begin("t");
        call(new TransactionRequest.Begin("t", 1_000, Optional.of(old)));
        assertError(call(new TransactionRequest.End("t", old, true, true)), GroupError.PRODUCER_FENCED);
        assertError(call(new TransactionRequest.End("t", old, false, true)), GroupError.PRODUCER_FENCED);
    }

    @Test
    void anExpiredTransactionIsAbortedAndItsProducerFenced() {
        Producer producer = begin("t");
        add("t", producer, ONE);
        pass(999);
        assertThat(endings).isEmpty();
        pass(1);
        assertThat(endings).containsExactly(new TransactionEnding("t", producer.next(), true, 1, false, Set.of(ONE)));
        assertError(call(new TransactionRequest.End("t", producer, true, true)), GroupError.PRODUCER_FENCED);
        assertError(call(new TransactionRequest.End("t", producer, false, true)), GroupError.PRODUCER_FENCED);
    }

    @Test
    void clientsOfTheOlderProtocolKeepTheirEpoch() {
        Producer producer = begin("t");
        assertThat(call(new TransactionRequest.AddPartitions("t", producer, Set.of(ONE), true)))
                .isEqualTo(new TransactionResponse.Partitions(Set.of(ONE)));
        add("t", producer, ONE);
        assertThat(call(new TransactionRequest.AddPartitions("t", producer, Set.of(ONE, TWO), true)))
                .isEqualTo(new TransactionResponse.Partitions(Set.of(TWO)));
        assertThat(call(new TransactionRequest.End("t", producer, true, false)))
                .isEqualTo(new TransactionResponse.Identity(producer));
        assertThat(endings).containsExactly(new TransactionEnding("t", producer, false, 1, true, Set.of(ONE)));
        ended();
        assertThat(call(new TransactionRequest.End("t", producer, true, false)))
                .isEqualTo(new TransactionResponse.Identity(producer));
        assertError(call(new TransactionRequest.End("t", producer, false, false)), GroupError.INVALID_TXN_STATE);
    }

    /** Of the older protocol an end looks like a repeated one of the transaction before. */
    @Test
    void anEndGoesBehindWhatItsProducerHasAskedBefore() {
        Producer producer = begin("t");
        add("t", producer, ONE);
        call(new TransactionRequest.End("t", producer, true, false));
        long adding = send(new TransactionRequest.AddPartitions("t", producer, Set.of(TWO), false));
        long aborting = send(new TransactionRequest.End("t", producer, false, false));
        assertThat(answers).doesNotContainKeys(adding, aborting);
        ended();
        assertThat(answers.get(adding)).isEqualTo(new TransactionResponse.Partitions(Set.of()));
        assertThat(answers.get(aborting)).isEqualTo(new TransactionResponse.Identity(producer));
        assertThat(endings.getLast()).isEqualTo(new TransactionEnding("t", producer, false, 2, false, Set.of(TWO)));
    }

    /** librdkafka ends for good when it is told that it cannot abort. */
    @Test
    void aTransactionOfWhichNothingHasArrivedCanBeAborted() {
        Producer producer = begin("t");
        TransactionRequest.End abort = new TransactionRequest.End("t", producer, false, false);
        assertThat(call(abort)).isEqualTo(new TransactionResponse.Identity(producer));
        assertError(call(new TransactionRequest.End("t", producer, true, false)), GroupError.INVALID_TXN_STATE);

        add("t", producer, ONE);
        call(new TransactionRequest.End("t", producer, true, false));
        assertError(call(abort), GroupError.INVALID_TXN_STATE);
        long adding = send(new TransactionRequest.AddPartitions("t", producer, Set.of(TWO), false));
        pass(TransactionMachine.TIMEOUT_MS);
        assertError(answers.get(adding), GroupError.CONCURRENT_TRANSACTIONS);
        assertThat(call(abort)).isEqualTo(new TransactionResponse.Identity(producer));
        ended();
        assertThat(call(abort)).isEqualTo(new TransactionResponse.Identity(producer));
        assertThat(phase("t")).isEqualTo(TransactionPhase.COMPLETE_COMMIT);

        add("t", producer, ONE);
        call(new TransactionRequest.End("t", producer, true, false));
        assertError(call(abort), GroupError.INVALID_TXN_STATE);
    }

    @Test
    void offsetsAreDecidedWithTheTransaction() {
        Producer producer = begin("t");
        GroupRecord.CommittedOffset offset =
                new GroupRecord.CommittedOffset("g", TOPIC, "in", 0, 42, -1, "", nowMs, Optional.empty());
        assertError(
                call(new TransactionRequest.CommitOffsets("t", producer, "g", List.of(offset), false)),
                GroupError.INVALID_TXN_STATE);
        call(new TransactionRequest.CommitOffsets("t", producer, "g", List.of(offset), true));
        assertThat(records)
                .contains(
                        new TransactionRecord.GroupAdded("t", "g"),
                        new TransactionRecord.OffsetPending("t", producer.id(), offset));
        Producer next = end("t", producer, true);
        assertThat(records).contains(new TransactionRecord.OffsetsDecided("t", producer.id(), "g", true));
        assertThat(endings).as("no partition has to be told").isEmpty();
        assertThat(phase("t")).isEqualTo(TransactionPhase.COMPLETE_COMMIT);
        call(new TransactionRequest.CommitOffsets("t", next, "g", List.of(offset), true));
        end("t", next, false);
        assertThat(records).contains(new TransactionRecord.OffsetsDecided("t", producer.id(), "g", false));
    }

    @Test
    void offsetsOfTheNextTransactionDoNotWaitForMarkersAndSurviveTheCoordinator() {
        Producer next = endingWithOffsetsOfTheNext();
        long otherGroup = send(offsets(next, "h"));
        long sameGroup = send(offsets(next, "g"));
        assertThat(answers).doesNotContainKeys(otherGroup, sameGroup);

        reloadAt(nowMs);
        long committing = send(new TransactionRequest.End("t", next, true, true));
        assertThat(answers).doesNotContainKey(committing);
        assertThat(records).noneMatch(TransactionRecord.OffsetsDecided.class::isInstance);
        ended();

        assertThat(answers.get(committing)).isEqualTo(new TransactionResponse.Identity(next.next()));
        assertThat(records).contains(new TransactionRecord.OffsetsDecided("t", next.id(), "g", true));
        assertThat(machine.footprint()).containsEntry(StateLimit.OPEN_TRANSACTIONS, 0L);
    }

    @Test
    void offsetsOfTheNextTransactionTimeOutWhileAPartitionHasNoLeader() {
        Producer next = endingWithOffsetsOfTheNext();

        pass(999);
        assertThat(records).noneMatch(TransactionRecord.OffsetsDecided.class::isInstance);
        pass(1);

        assertThat(records).contains(new TransactionRecord.OffsetsDecided("t", next.id(), "g", false));
        assertError(call(new TransactionRequest.End("t", next, true, true)), GroupError.PRODUCER_FENCED);
        ended();
        assertThat(phase("t")).isEqualTo(TransactionPhase.COMPLETE_COMMIT);
    }

    @Test
    void offsetsWaitForMarkersBelowTheFeatureLevel() {
        mayOverlap = false;
        Producer producer = begin("t");
        add("t", producer, ONE);

        long sent = send(offsets(end("t", producer, true), "g"));

        assertThat(answers).doesNotContainKey(sent);
        ended();
        assertThat(answers.get(sent)).isEqualTo(new TransactionResponse.Done());
    }

    private Producer endingWithOffsetsOfTheNext() {
        Producer producer = begin("t");
        add("t", producer, ONE);
        Producer next = end("t", producer, true);
        assertThat(call(offsets(next, "g"))).isEqualTo(new TransactionResponse.Done());
        return next;
    }

    private TransactionRequest offsets(Producer producer, String group) {
        return new TransactionRequest.CommitOffsets(
                "t",
                producer,
                group,
                List.of(new GroupRecord.CommittedOffset(group, TOPIC, "in", 0, 42, -1, "", nowMs, Optional.empty())),
                true);
    }

    @Test
    void anEpochAtItsEndIsFollowedByAnotherProducerId() {
        Producer producer = begin("t");
        while (producer.epoch() < Producer.LAST_EPOCH) {
            producer = end("t", producer, false);
        }
        add("t", producer, ONE);
        Producer next = end("t", producer, true);
        assertThat(next).isEqualTo(new Producer(101, (short) 0));
        assertThat(endings)
                .containsExactly(
                        new TransactionEnding("t", new Producer(100, Short.MAX_VALUE), true, 1, true, Set.of(ONE)));
        assertThat(end("t", producer, true)).as("a repeated request").isEqualTo(next);
        assertThat(summary("t").producer().id())
                .as("tools must find the owner of the transaction that is still open in the partition")
                .isEqualTo(producer.id());
        ended();
        assertThat(summary("t").producer()).isEqualTo(next);
        assertThat(add("t", next, ONE)).isEqualTo(new TransactionResponse.Partitions(Set.of()));
    }

    @Test
    void aProducerWithTheLastEpochCanBeShutOut() {
        Producer producer = begin("t");
        while (producer.epoch() < Producer.LAST_EPOCH) {
            producer = end("t", producer, false);
        }
        add("t", producer, ONE);
        long taking = send(new TransactionRequest.Begin("t", 1_000, Optional.empty()));
        assertThat(endings.getLast().marker()).isEqualTo(new Producer(100, Short.MAX_VALUE));
        ended();
        assertThat(answers.get(taking)).isEqualTo(new TransactionResponse.Identity(new Producer(101, (short) 0)));
    }

    @Test
    void anotherCoordinatorGoesOnWhereThisOneEnds() {
        Producer deciding = begin("decided");
        add("decided", deciding, ONE);
        add("decided", deciding, TWO);
        end("decided", deciding, true);
        Producer open = begin("open");
        add("open", open, ONE);
        Producer done = begin("done");
        add("done", done, ONE);
        Producer after = end("done", done, true);
        take(machine.ended("done", after, nowMs));
        List<TransactionSummary> before = machine.list();

        endings.clear();
        machine = empty();
        replayed().forEach(machine::replay);
        take(machine.loaded(nowMs));
        assertThat(machine.list()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(endings)
                .containsExactly(new TransactionEnding("decided", deciding.next(), true, 1, true, Set.of(ONE, TWO)));
        assertThat(end("decided", deciding, true)).isEqualTo(deciding.next());
        assertThat(end("open", open, false)).isEqualTo(open.next());
    }

    @Test
    void aRequestThatWaitsForLeaderlessPartitionsIsAnsweredInTheEnd() {
        Producer producer = begin("t");
        add("t", producer, ONE);
        Producer next = end("t", producer, true);
        long add = send(new TransactionRequest.AddPartitions("t", next, Set.of(ONE), false));
        pass(TransactionMachine.TIMEOUT_MS);
        assertError(answers.get(add), GroupError.CONCURRENT_TRANSACTIONS);
        assertThat(phase("t")).isEqualTo(TransactionPhase.PREPARE_COMMIT);
    }

    @Test
    void idsThatNobodyUsesAreForgotten() {
        begin("t");
        pass(999_999);
        assertThat(machine.list()).hasSize(1);
        pass(1);
        assertThat(machine.list()).isEmpty();
        assertThat(records).endsWith(new TransactionRecord.Forgotten("t"));
        assertError(add("t", new Producer(100, (short) 0), ONE), GroupError.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void whileTheTimeIsUnknownAgesCountFromTheLoading() {
        begin("idle");
        add("t", begin("t"), ONE);
        reloadAt(nowMs + 50_000_000);
        machine.setTimeKnown(false);

        pass(999);
        assertThat(endings).isEmpty();
        pass(1);
        assertThat(endings).hasSize(1);
        assertThat(machine.list()).hasSize(2);
    }

    @Test
    void workThatWasDueWhileTheTimeWasUnknownIsDoneOnceItIsKnown() {
        begin("idle");
        add("t", begin("t"), ONE);
        reloadAt(nowMs + 50_000_000);
        add("young", begin("young"), ONE);
        machine.setTimeKnown(false);
        pass(1);
        assertThat(endings).isEmpty();

        machine.setTimeKnown(true);
        pass(1);
        assertThat(endings).hasSize(1);
        assertThat(phase("t")).isEqualTo(TransactionPhase.PREPARE_ABORT);
        assertThat(phase("young")).isEqualTo(TransactionPhase.ONGOING);
        assertThat(records).contains(new TransactionRecord.Forgotten("idle"));
    }

    @Test
    void aTransactionThatBeganInTheFutureStillTimesOut() {
        nowMs += 50_000_000;
        add("t", begin("t"), ONE);
        reloadAt(1_000);

        pass(1_000);
        assertThat(endings).hasSize(1);
    }

    private void reloadAt(long timeMs) {
        nowMs = timeMs;
        machine = empty();
        replayed().forEach(machine::replay);
        take(machine.loaded(nowMs));
    }

    @Test
    void timeoutsHaveALimit() {
        for (int timeoutMs : new int[] {-1, 0, 60_001}) {
            assertError(
                    call(new TransactionRequest.Begin("t", timeoutMs, Optional.empty())),
                    GroupError.INVALID_TRANSACTION_TIMEOUT);
        }
    }

    /** What a store would hold: an id's state, and then what it writes to. */
    private List<TransactionRecord> replayed() {
        Map<String, List<TransactionRecord>> stored = new HashMap<>();
        for (TransactionRecord record : records) {
            List<TransactionRecord> of = stored.computeIfAbsent(record.transactionalId(), id -> new ArrayList<>());
            if (record instanceof TransactionRecord.State state) {
                of.removeIf(TransactionRecord.State.class::isInstance);
                if (state.phase() != TransactionPhase.ONGOING && !state.phase().isEnding()) {
                    of.clear();
                }
                of.addFirst(state);
            } else {
                of.add(record);
            }
        }
        return stored.values().stream().flatMap(List::stream).toList();
    }

    private Producer begin(String id) {
        return ((TransactionResponse.Identity) call(new TransactionRequest.Begin(id, 1_000, Optional.empty())))
                .producer();
    }

    private TransactionResponse add(String id, Producer producer, TransactionPartition partition) {
        return call(new TransactionRequest.AddPartitions(id, producer, Set.of(partition), false));
    }

    private Producer end(String id, Producer producer, boolean committed) {
        return ((TransactionResponse.Identity) call(new TransactionRequest.End(id, producer, committed, true)))
                .producer();
    }

    /** All partitions know of the newest decision. */
    private void ended() {
        TransactionEnding ending = endings.getLast();
        take(machine.ended(ending.transactionalId(), ending.marker(), nowMs));
    }

    private TransactionPhase phase(String id) {
        return summary(id).phase();
    }

    private TransactionSummary summary(String id) {
        return ((TransactionResponse.Described) call(new TransactionRequest.Describe(id))).summary();
    }

    private void pass(long ms) {
        nowMs += ms;
        take(machine.tick(nowMs));
    }

    private TransactionResponse call(TransactionRequest request) {
        long ticket = send(request);
        assertThat(answers).containsKey(ticket);
        return answers.get(ticket);
    }

    private long send(TransactionRequest request) {
        long ticket = ++tickets;
        take(machine.handle(request, ticket, nowMs));
        return ticket;
    }

    private void take(TransactionStep step) {
        records.addAll(step.records());
        endings.addAll(step.endings());
        step.answers()
                .forEach(answer -> assertThat(answers.put(answer.ticket(), answer.response()))
                        .isNull());
    }

    private static void assertError(TransactionResponse response, GroupError error) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        TransactionResponse.Failed.class,
                        failed -> assertThat(failed.error()).isEqualTo(error));
    }
}
