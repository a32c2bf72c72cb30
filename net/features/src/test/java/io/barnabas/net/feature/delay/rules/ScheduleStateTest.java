package io.barnabas.net.feature.delay.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleStateTest {

    private static final long T = 1_800_000_000_000L;

    private final MemoryShare memory = new MemoryShare("test", 1 << 20);
    private final MemoryAccount account = new MemoryAccount(memory);
    private long listedKeys;
    private final SortedStore store = new HeapStore() {
        @Override
        public List<byte[]> keys(byte[] from, byte[] to, int limit) {
            List<byte[]> keys = super.keys(from, to, limit);
            listedKeys += keys.size();
            return keys;
        }
    };
    private final ScheduleState schedule = new ScheduleState(store, 4, false, account);
    private long offset;

    private void produce(String key, long dueMs) {
        Header at = new RecordHeader(ScheduleHeaders.AT, Utils.utf8(Long.toString(dueMs)));
        schedule.apply(new StoredRecord(offset++, T, Utils.utf8(key), new byte[100], List.of(at)));
    }

    private static StoredRecord entry(long offset, byte[] note) {
        return new StoredRecord(offset, T, null, note, List.of(new RecordHeader(Note.HEADER, null)));
    }

    private void apply(List<Note> notes) {
        notes.forEach(note -> schedule.apply(entry(offset++, note.encode())));
    }

    @Test
    void recordsAreListedByTimeInPagesAlsoWhileTheyAreInAnIntent() {
        IntStream.range(0, 10).forEach(i -> produce("key" + i % 5, T + 9 - i));
        apply(List.of(new Note.Intent(new Note.Writer(0, 7, (short) 0), 0, List.of(8L))));

        Listing first = schedule.list(null, DeliveryPosition.FIRST, 4);
        Listing rest = schedule.list(null, first.records().getLast().place(), 100);
        Listing ofKey = schedule.list(Utils.utf8("key3"), DeliveryPosition.FIRST, 1);

        assertThat(first.records()).extracting(Scheduled::id).containsExactly(9L, 8L, 7L, 6L);
        assertThat(rest.records()).extracting(Scheduled::id).containsExactly(5L, 4L, 3L, 2L, 1L, 0L);
        assertThat(ofKey.records()).extracting(Scheduled::id).containsExactly(8L);
        assertThat(List.of(ofKey.matching(), ofKey.waiting())).containsExactly(2L, 10L);
    }

    @Test
    void aRecordForThePastIsOverdueSinceItWasStored() {
        produce("a", T - 1_000_000);
        assertThat(schedule.overdueMs(T + 40)).isEqualTo(40);
    }

    @Test
    void anIntentReadsOnlyTheDuePartOfItsQueue() {
        Dispatcher dispatcher = new Dispatcher(schedule, Trimmer.Limits.DEFAULT, () -> true);
        dispatcher.useProducerId(7);
        IntStream.range(0, 1_000).forEach(i -> produce("key", T + i));

        dispatcher.prepare(T + 2).forEach(partition -> dispatcher.prepared(partition, 0, T + 2));

        assertThat(dispatcher.nextBatch(0))
                .singleElement()
                .isInstanceOfSatisfying(
                        Note.Intent.class, intent -> assertThat(intent.ids()).containsExactly(0L, 1L, 2L));
        assertThat(listedKeys).isLessThan(10);
    }

    @Test
    void aPartitionThatDoesNotAnswerHoldsUpNoOther() {
        Dispatcher dispatcher = new Dispatcher(schedule, Trimmer.Limits.DEFAULT, () -> false);
        dispatcher.useProducerId(7);
        IntStream.range(0, 3_000).forEach(i -> produce("key" + i, T + i));
        assertThat(dispatcher.prepare(T + 3_000)).containsExactly(0, 1, 2, 3);

        dispatcher.prepared(2, 0, T + 3_000);
        apply(dispatcher.nextBatch(0));

        assertThat(dispatcher.start()).singleElement().satisfies(delivery -> {
            assertThat(delivery.writer().partition()).isEqualTo(2);
            assertThat(delivery.missing()).isEqualTo(500);
        });
    }

    @Test
    void dueRecordsAreDeliveredInOrderUpToALimitWhileNoOutcomeCanBeRead() {
        Dispatcher dispatcher = new Dispatcher(schedule, Trimmer.Limits.DEFAULT, () -> true);
        dispatcher.useProducerId(7);
        IntStream.range(0, 101_000).forEach(_ -> produce("key", T));
        dispatcher.prepare(T).forEach(partition -> dispatcher.prepared(partition, 0, T));
        for (List<Note> intents; !(intents = dispatcher.nextBatch(0)).isEmpty(); ) {
            apply(intents);
            dispatcher.appended(offset);
        }
        dispatcher.appliedTo(offset);

        assertThat(schedule.dueCount(T, 1_000)).isEqualTo(1_000);

        List<Long> delivered = new ArrayList<>();
        for (List<Delivery> started; !(started = dispatcher.start()).isEmpty(); ) {
            started.getFirst().stored(delivered.size());
            delivered.addAll(dispatcher.finished(started.getFirst(), T).delivered());
            offset += dispatcher.nextBatch(0).size();
            assertThat(dispatcher.start()).as("before the outcome is committed").isEmpty();
            dispatcher.appended(offset);
        }

        assertThat(delivered).hasSize(100_500).isSorted();
        assertThat(schedule.dueCount(T, 1_000)).isEqualTo(500);
    }

    /** Takes one step in each millisecond, with writes that take no time. Returns the sizes of the deliveries. */
    private List<Integer> deliverInRounds(long durationMs) {
        Dispatcher dispatcher = new Dispatcher(schedule, new Trimmer.Limits(Long.MAX_VALUE, 0, 0, 0, 0), () -> false);
        dispatcher.useProducerId(7);
        DeliveryRounds rounds = new DeliveryRounds(dispatcher);
        List<Integer> sizes = new ArrayList<>();
        for (long ms = 0; ms < durationMs; ms++) {
            rounds.run(ms, T + ms);
            for (int partition : dispatcher.prepare(T + ms)) {
                dispatcher.prepared(partition, 0, T + ms);
            }
            apply(dispatcher.nextBatch(ms));
            dispatcher.appended(offset);
            dispatcher.appliedTo(offset);
            for (Delivery delivery : dispatcher.start()) {
                sizes.add(delivery.missing());
                delivery.stored(0);
                rounds.finished(delivery);
            }
        }
        return sizes;
    }

    @Test
    void aSteadyStreamIsDeliveredInRoundsAndItsFirstRecordsAtOnce() {
        IntStream.range(0, 62).forEach(i -> produce("a", T + i));

        assertThat(deliverInRounds(100)).containsExactly(1, 1, 20, 20, 20);
        assertThat(schedule.waitingCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 3000", "200000, 6"})
    void aBacklogDoesNotWaitForTheNextRound(int keyBytes, int records) {
        IntStream.range(0, records).forEach(_ -> produce("a".repeat(keyBytes), T));

        assertThat(deliverInRounds(DeliveryRounds.INTERVAL_MS)).hasSize(6).containsOnly(records / 6);
    }

    @Test
    void largeRecordsAreNotHeldWhileTheyWaitForTheirDelivery() {
        int partitions = 40;
        int bytes = 1 << 20;
        ScheduleState wide = new ScheduleState(new HeapStore(), partitions, false, account);
        Header at = new RecordHeader(ScheduleHeaders.AT, Utils.utf8(Long.toString(T)));
        while (offset < partitions) {
            wide.apply(new StoredRecord(offset++, T, null, new byte[bytes], List.of(at)));
        }
        Dispatcher dispatcher = new Dispatcher(wide, new Trimmer.Limits(Long.MAX_VALUE, 0, 0, 0, 0), () -> true);
        dispatcher.useProducerId(7);

        for (int step = 0; step < partitions; step++) {
            for (Delivery delivery : dispatcher.start()) {
                assertThat(delivery.missing()).isEqualTo(1);
                delivery.stored(0);
                dispatcher.finished(delivery, T);
            }
            dispatcher.prepare(T).forEach(partition -> dispatcher.prepared(partition, 0, T));
            dispatcher.nextBatch(0).forEach(note -> wide.apply(entry(offset++, note.encode())));
            dispatcher.appended(offset);
            dispatcher.appliedTo(offset);
            assertThat(memory.taken()).isZero();
        }

        assertThat(wide.waitingCount()).isZero();
    }

    @Test
    void intentsAreShortWhileOtherTopicsHoldTheMemory() {
        Dispatcher dispatcher = new Dispatcher(schedule, Trimmer.Limits.DEFAULT, () -> false);
        dispatcher.useProducerId(7);
        IntStream.range(0, 1_000).forEach(_ -> produce("key", T));
        memory.take(memory.size());
        dispatcher.prepare(T).forEach(partition -> dispatcher.prepared(partition, 0, T));
        apply(dispatcher.nextBatch(0));
        dispatcher.appended(offset);
        dispatcher.appliedTo(offset);
        Delivery first = dispatcher.start().getFirst();
        assertThat(first.missing()).isEqualTo(Dispatcher.MIN_INTENT_RECORDS);

        memory.give(memory.size());
        first.stored(0);
        dispatcher.finished(first, T);
        apply(dispatcher.nextBatch(0));
        assertThat(dispatcher.start().getFirst().missing()).isEqualTo(500);
        assertThat(memory.taken()).isPositive();

        account.close();
        assertThat(memory.taken()).isZero();
    }

    @Test
    void recordsAreCarriedForwardOnlyWhenTheLogHasAsMuchGarbage() {
        Trimmer trimmer = new Trimmer(schedule, new Trimmer.Limits(1, 1_000, Long.MAX_VALUE, 0, 0));
        IntStream.range(0, 10).forEach(i -> produce("key" + i, T + 1));
        schedule.skip(schedule.waiting().bytes() - 1);
        assertThat(trimmer.next(0, _ -> false, 10_000)).isEmpty();

        schedule.skip(1);
        IntStream.range(0, 3).forEach(_ -> apply(trimmer.next(0, _ -> false, 10_000)));

        assertThat(offset).as("ten records, a checkpoint and ten copies").isEqualTo(21);
        assertThat(trimmer.trimOffset(999)).isEmpty();
        assertThat(trimmer.trimOffset(1_000)).hasValue(10);
        trimmer.trimmed();
        assertThat(trimmer.next(2_000, _ -> false, 10_000)).isEmpty();
    }

    @Test
    void theProducerStateDecidesWhenCompactionHasRemovedARecord() {
        produce("a", T);
        produce("a", T);
        List<Scheduled> records = schedule.list(null, DeliveryPosition.FIRST, 2).records();
        Delivery delivery = new Delivery(
                new Note.Intent(new Note.Writer(0, 7, (short) 0), 0, List.of(0L, 1L)),
                records.stream().map(Delivery.Item::of).toList(),
                true);

        delivery.scanned(Set.of(records.getLast().origin()), 2, true);
        delivery.outOfSequence();
        delivery.scanned(Set.of(), 2, false);

        assertThat(delivery.next()).isInstanceOf(Delivery.Step.Finish.class);
        assertThat(delivery.outcome(T).delivered()).containsExactlyInAnyOrder(0L, 1L);
    }

    @Test
    void notesKeepTheirBytes() {
        Note.Writer writer = new Note.Writer(1, 2, (short) 3);
        Map<Note, String> golden = Map.of(
                new Note.Intent(writer, 4, List.of(5L)),
                "01 00000001 0000000000000002 0003 0000000000000004 00000001 0000000000000005",
                new Note.Outcome(writer, 4, List.of(), List.of(new Note.Refusal(5, 6, "a"))),
                "02 00000001 0000000000000002 0003 0000000000000004 00000000 00000001 0000000000000005 0000000000000006 0000000161",
                new Note.Carried(new Scheduled(1, 2, 3, 4, "", null, null, List.of(new RecordHeader("a", null)))),
                "03 0000000000000001 0000000000000002 0000000000000003 0000000000000004 00000000 ffffffff ffffffff 00000001 0000000161 ffffffff",
                new Note.Checkpoint("a"),
                "04 0000000161");
        golden.forEach((note, hex) -> {
            byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
            assertThat(note.encode()).isEqualTo(bytes);
            assertThat(Note.in(entry(0, bytes))).contains(note);
        });
        assertThatThrownBy(() -> Note.in(entry(9, new byte[] {5})))
                .hasMessageContaining("offset 9 was written by a later release");
        assertThatThrownBy(() -> Note.in(entry(9, new byte[] {1, 0}))).hasMessageContaining("incomplete");
    }
}
