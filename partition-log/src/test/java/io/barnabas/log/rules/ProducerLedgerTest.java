package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.log.rules.SequenceCheck.Duplicate;
import io.barnabas.log.rules.SequenceCheck.Fenced;
import io.barnabas.log.rules.SequenceCheck.Next;
import io.barnabas.log.rules.SequenceCheck.NotInTransaction;
import io.barnabas.log.rules.SequenceCheck.OutOfOrder;
import io.barnabas.log.rules.SequenceCheck.OutsideTransaction;
import io.barnabas.log.rules.SequenceCheck.TransactionBefore;
import io.barnabas.log.rules.TransactionEnd.ToldBy;
import io.barnabas.seeds.HeapSize;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProducerLedgerTest {

    private final ProducerLedger ledger = new ProducerLedger();
    private long nextOffset = 100;

    @Test
    void producersTakeNoMoreHeapThanIsCounted() {
        int producers = 500;
        for (int i = 0; i < producers * ProducerEntry.REMEMBERED; i++) {
            ledger.record(batch(i % producers, 0, i / producers, 1).placedAt(i, 0));
        }

        assertThat(ProducerMemory.entriesIn(HeapSize.of(ledger))).isBetween(producers / 2L, (long) producers);
    }

    @Test
    void aProducersLife() {
        assertNext(batch(1, 0, 0, 3));
        assertNext(batch(1, 0, 3, 2));
        assertThat(ledger.check(batch(1, 0, 0, 3))).isEqualTo(new Duplicate(100, 102));
        assertThat(ledger.check(batch(1, 0, 3, 2))).isEqualTo(new Duplicate(103, 104));
        assertThat(ledger.check(batch(1, 0, 3, 3))).isInstanceOf(OutOfOrder.class);
        assertThat(ledger.check(batch(1, 0, 6, 1))).isInstanceOf(OutOfOrder.class);
        assertThat(ledger.check(batch(1, 1, 5, 1))).isInstanceOf(OutOfOrder.class);
        assertNext(batch(1, 1, 0, 1));
        assertThat(ledger.check(batch(1, 0, 5, 1))).isInstanceOf(Fenced.class);
        assertThat(ledger.check(batch(1, 0, 0, 3))).isInstanceOf(Fenced.class);
        assertNext(batch(1, 1, 1, 4));
    }

    @Test
    void onlyTheLastFiveAreDuplicates() {
        for (int i = 0; i < 6; i++) {
            assertNext(batch(1, 0, i, 1));
        }
        assertThat(ledger.check(batch(1, 0, 0, 1))).isInstanceOf(OutOfOrder.class);
        for (int i = 1; i < 6; i++) {
            assertThat(ledger.check(batch(1, 0, i, 1))).isEqualTo(new Duplicate(100 + i, 100 + i));
        }
    }

    @Test
    void theLastFiveOfTwoFormerLeadersAreDuplicatesToo() {
        for (int i = 0; i < 40; i++) {
            ledger.record(batch(1, 0, i, 1).placedAt(100 + i, i / 10));
        }
        for (int i = 0; i < 40; i++) {
            if (i >= 10 && i % 10 >= 5) {
                assertThat(ledger.check(batch(1, 0, i, 1))).isEqualTo(new Duplicate(100 + i, 100 + i));
            } else {
                assertThat(ledger.check(batch(1, 0, i, 1))).isInstanceOf(OutOfOrder.class);
            }
        }
        ProducerLedger wrapped = ledger.copy();
        wrapped.record(batch(1, 0, 3, 1).placedAt(103 + (1L << 31), 3));
        assertThat(wrapped.check(batch(1, 0, 25, 1)))
                .as("after the sequence has wrapped")
                .isInstanceOf(OutOfOrder.class);
        ledger.record(batch(1, 1, 0, 1).placedAt(140, 3));
        assertThat(ledger.check(batch(1, 1, 25, 1))).as("in a new epoch").isInstanceOf(OutOfOrder.class);
    }

    @Test
    void anUnknownProducerBeginsAnywhere() {
        assertThat(ledger.check(batch(8, 4, 1_000, 2))).isEqualTo(new Next(false));
        assertNext(batch(8, 4, 1_000, 2));
        assertThat(ledger.check(batch(8, 4, 1_002, 2))).isEqualTo(new Next(true));
        assertNext(batch(8, 4, 1_002, 2));
        assertThat(ledger.check(batch(8, 4, 1_005, 2))).isInstanceOf(OutOfOrder.class);
        assertThat(ledger.check(batch(8, 5, 1_004, 2))).isInstanceOf(OutOfOrder.class);
    }

    @Test
    void theSequenceWraps() {
        ledger.record(batch(1, 0, Integer.MAX_VALUE - 1, 2));
        assertThat(ledger.check(batch(1, 0, 1, 1))).isInstanceOf(OutOfOrder.class);
        assertNext(batch(1, 0, 0, 1));
        assertNext(batch(1, 0, 1, 1));
        assertThat(ledger.check(batch(1, 0, Integer.MAX_VALUE - 1, 2))).isInstanceOf(Duplicate.class);
    }

    @Test
    void aBatchThatWrapsInsideIsFollowedByItsEnd() {
        ledger.record(batch(1, 0, Integer.MAX_VALUE, 3));
        assertNext(batch(1, 0, 2, 1));
    }

    @Test
    void othersAreNotRemembered() {
        BatchHeader plain = batch(-1, -1, -1, 5);
        assertNext(plain);
        assertNext(plain);
        assertThat(ledger.entries()).isEmpty();
    }

    @Test
    void copiesGoTheirOwnWays() {
        assertNext(batch(1, 0, 0, 1));
        ProducerLedger copy = ledger.copy();
        assertNext(batch(1, 0, 1, 1));
        assertThat(copy.check(batch(1, 0, 1, 1))).isInstanceOf(Next.class);
        copy.record(batch(2, 0, 0, 1));
        assertThat(ledger.check(batch(2, 0, 0, 1))).isInstanceOf(Next.class);
        assertThat(ledger.size()).isEqualTo(1);
        assertThat(copy.size()).isEqualTo(2);
    }

    @Test
    void idleProducersAreForgotten() {
        ledger.record(header(1, 0, 0, 1, 0, 1_000));
        ledger.record(header(2, 0, 0, 1, 1, 5_000));
        ProducerLedger copy = ledger.copy();
        ledger.expire(6_000, 5_000);
        assertThat(ledger.size()).isEqualTo(2);
        ledger.expire(6_001, 5_000);
        assertThat(ledger.entries()).extracting(ProducerEntry::producerId).containsExactly(2L);
        assertThat(copy.size()).isEqualTo(2);
    }

    @Test
    void aProducerOfOldRecordsIsNotIdle() {
        ledger.record(header(1, 0, 0, 1, 0, 1_000), 900_000);
        ledger.expire(900_500, 600);
        assertThat(ledger.size()).isEqualTo(1);
        ledger.expire(900_601, 600);
        assertThat(ledger.size()).isZero();
    }

    private static final Optional<TransactionPermit> PERMIT = Optional.of(new TransactionPermit(1, 1_000));

    @Test
    void aTransactionIsLetInOnceItsCoordinatorKnows() {
        assertThat(ledger.check(transactional(1, 0, 0, 10))).isInstanceOf(NotInTransaction.class);
        assertThat(ledger.check(transactional(1, 0, 0, 10), PERMIT)).isInstanceOf(Next.class);
        ledger.record(transactional(1, 0, 0, 10));
        assertThat(ledger.check(transactional(1, 0, 1, 11))).isInstanceOf(Next.class);
        assertThat(ledger.check(transactional(1, 0, 0, 11))).isEqualTo(new Duplicate(10, 10));
        assertThat(ledger.check(batch(1, 0, 1, 1))).isInstanceOf(OutsideTransaction.class);
        assertThat(ledger.check(transactional(1, 1, 0, 11), PERMIT)).isInstanceOf(TransactionBefore.class);
        end(ledger, marker(1, 1, 11), 0);
        assertThat(ledger.check(transactional(1, 0, 1, 12), PERMIT)).isInstanceOf(Fenced.class);
        assertThat(ledger.check(transactional(1, 1, 0, 12))).isInstanceOf(NotInTransaction.class);
        assertThat(ledger.check(transactional(1, 1, 0, 12), PERMIT)).isInstanceOf(Next.class);
        assertThat(ledger.check(transactional(1, 1, 2, 12), PERMIT)).isInstanceOf(OutOfOrder.class);
    }

    @Test
    void aPermitIsWorthNothingBehindAMarker() {
        ledger.record(transactional(1, 0, 0, 10));
        end(ledger, marker(1, 0, 11), 0);
        Optional<TransactionPermit> before = Optional.of(new TransactionPermit(1, 11));
        assertThat(ledger.check(transactional(1, 0, 1, 12), before)).isInstanceOf(NotInTransaction.class);
        Optional<TransactionPermit> after = Optional.of(new TransactionPermit(1, 12));
        assertThat(ledger.check(transactional(1, 0, 1, 12), after)).isInstanceOf(Next.class);
    }

    @Test
    void anEndWithANewEpochIsWrittenOnce() {
        ledger.record(transactional(1, 0, 0, 10));
        assertThat(ledger.checkEnd(end(1, 1, 1, ToldBy.EPOCH))).isInstanceOf(Next.class);
        end(ledger, marker(1, 1, 11), 0);
        assertThat(ledger.checkEnd(end(1, 1, 1, ToldBy.EPOCH))).isEqualTo(new Duplicate(11, 11));
        ledger.record(transactional(1, 1, 0, 12));
        assertThat(ledger.checkEnd(end(1, 1, 1, ToldBy.EPOCH)))
                .as("the next transaction must not end with the one before")
                .isEqualTo(new Duplicate(11, 11));
        assertThat(ledger.checkEnd(end(1, 2, 1, ToldBy.EPOCH))).isInstanceOf(Next.class);
    }

    @Test
    void anEndOfTheOlderProtocolKeepsTheEpoch() {
        ledger.record(transactional(1, 3, 0, 10));
        assertThat(ledger.checkEnd(end(1, 2, 5, ToldBy.NUMBER))).isInstanceOf(Fenced.class);
        assertThat(ledger.checkEnd(end(1, 3, 1, ToldBy.NUMBER))).isInstanceOf(Next.class);
        end(ledger, marker(1, 3, 11), 0);
        assertThat(ledger.check(transactional(1, 3, 1, 12), PERMIT)).isInstanceOf(Next.class);
        assertThat(ledger.check(transactional(1, 3, 0, 12), PERMIT)).isEqualTo(new Duplicate(10, 10));
        ledger.record(transactional(1, 3, 1, 12));
        assertThat(ledger.checkEnd(end(1, 3, 1, ToldBy.NUMBER)))
                .as("the next transaction must not end with the one before")
                .isEqualTo(new Duplicate(11, 11));
        assertThat(ledger.checkEnd(end(1, 3, 2, ToldBy.NUMBER))).isInstanceOf(Next.class);
        assertThat(ledger.checkEnd(end(1, 3, 1, ToldBy.NOTHING)))
                .as("who asks for it in any case gets it")
                .isInstanceOf(Next.class);
    }

    /** A transaction can end where none of its batches has arrived, say in a topic that was made anew under the producer. */
    @Test
    void onlyAnEndIsKnownOfAProducer() {
        ledger.recordEnd(marker(1, 3, 10), 2, 0);
        assertThat(ledger.check(transactional(1, 3, 500, 11), PERMIT))
                .as("with the older protocol the sequence goes on")
                .isEqualTo(new Next(false));
        assertThat(ledger.check(transactional(1, 4, 500, 11), PERMIT)).isInstanceOf(OutOfOrder.class);
        ledger.recordEnd(marker(2, 3, 11), 1, 0);
        assertThat(ledger.check(transactional(2, 3, 500, 12), PERMIT))
                .as("a new epoch begins at 0")
                .isInstanceOf(OutOfOrder.class);
        assertThat(ledger.check(transactional(2, 3, 0, 12), PERMIT)).isEqualTo(new Next(true));
    }

    private static TransactionEnd end(long producerId, int epoch, int number, ToldBy toldBy) {
        return new TransactionEnd(producerId, (short) epoch, true, number, toldBy);
    }

    private static void end(ProducerLedger ledger, BatchHeader marker, long seenMs) {
        ledger.recordEnd(marker, 1, seenMs);
    }

    @Test
    void anOpenTransactionIsNotStable() {
        ledger.record(transactional(1, 0, 0, 10));
        ledger.record(transactional(2, 0, 0, 11));
        assertThat(ledger.stableOffset(5)).isEqualTo(5);
        assertThat(ledger.stableOffset(12)).isEqualTo(10);
        end(ledger, marker(1, 1, 12), 0);
        assertThat(ledger.stableOffset(12)).as("the marker may still be lost").isEqualTo(10);
        assertThat(ledger.copy().stableOffset(13)).isEqualTo(11);
        assertThat(ledger.stableOffset(13)).isEqualTo(11);
        end(ledger, marker(2, 1, 13), 0);
        assertThat(ledger.stableOffset(14)).isEqualTo(14);
    }

    @Test
    void aProducerWithAnOpenTransactionIsNotForgotten() {
        ledger.record(transactional(1, 0, 0, 10), 1_000);
        ledger.expire(1_000_000, 10);
        assertThat(ledger.size()).isEqualTo(1);
        end(ledger, marker(1, 1, 11), 2_000);
        ledger.expire(1_000_000, 10);
        assertThat(ledger.size()).isZero();
    }

    @Test
    @Tag("search")
    void theStableOffsetIsThatOfTheWholeHistory() throws Exception {
        Seeds.run("stable offset", Seeds.bound(30, 200), ProducerLedgerTest::compareStableOffset);
    }

    private static void compareStableOffset(SplittableRandom random) {
        ProducerLedger ledger = new ProducerLedger();
        List<BatchHeader> log = new ArrayList<>();
        int[] epochs = new int[4];
        int[] sequences = new int[4];
        long committed = 0;
        for (int i = 0; i < 200; i++) {
            int id = random.nextInt(4);
            if (random.nextInt(3) == 0) {
                epochs[id]++;
                sequences[id] = 0;
                log.add(marker(id, epochs[id], i));
            } else {
                log.add(transactional(id, epochs[id], sequences[id]++, i));
            }
            if (log.getLast().isControl()) {
                end(ledger, log.getLast(), 0);
            } else {
                ledger.record(log.getLast());
            }
            if (random.nextInt(10) == 0) {
                ledger = random.nextBoolean() ? ledger.copy() : ledger;
            }
            committed = Math.max(committed, random.nextInt(i + 2));
            assertThat(ledger.stableOffset(committed)).isEqualTo(stable(log, committed));
        }
    }

    /** The first batch below which every producer's transaction has a committed marker. */
    private static long stable(List<BatchHeader> log, long committed) {
        for (BatchHeader batch : log.subList(0, (int) committed)) {
            boolean hasEnded = batch.isControl()
                    || log.subList((int) batch.baseOffset(), (int) committed).stream()
                            .anyMatch(later -> later.isControl() && later.producerId() == batch.producerId());
            if (!hasEnded) {
                return batch.baseOffset();
            }
        }
        return committed;
    }

    private static BatchHeader transactional(long producerId, int epoch, int sequence, long offset) {
        return withAttributes(header(producerId, epoch, sequence, 1, offset, 0), 0x10);
    }

    private static BatchHeader marker(long producerId, int epoch, long offset) {
        return withAttributes(header(producerId, epoch, -1, 1, offset, 0), 0x30);
    }

    private static BatchHeader withAttributes(BatchHeader plain, int attributes) {
        return new BatchHeader(
                plain.baseOffset(),
                plain.sizeInBytes(),
                plain.partitionLeaderEpoch(),
                plain.magic(),
                plain.crc(),
                (short) attributes,
                plain.lastOffsetDelta(),
                plain.baseTimestamp(),
                plain.maxTimestamp(),
                plain.producerId(),
                plain.producerEpoch(),
                plain.baseSequence(),
                plain.recordCount());
    }

    @Test
    void decidesAsTheWholeHistoryWould() throws Exception {
        Seeds.run("producer ledger", 200, ProducerLedgerTest::compareWithHistory);
    }

    private record Sent(long producerId, int epoch, long sequence, int count, long offset) {}

    private static void compareWithHistory(SplittableRandom random) {
        ProducerLedger ledger = new ProducerLedger();
        List<Sent> history = new ArrayList<>();
        long next = 0;
        for (int i = 0; i < 300; i++) {
            BatchHeader batch = draw(random, history, next);
            SequenceCheck expected = decide(history, batch);
            SequenceCheck decided = ledger.check(batch);
            assertThat(decided.getClass()).as("%s after %s", batch, history).isEqualTo(expected.getClass());
            if (expected instanceof Duplicate) {
                assertThat(decided).isEqualTo(expected);
            }
            if (decided instanceof Next) {
                ledger.record(batch);
                history.add(new Sent(
                        batch.producerId(), batch.producerEpoch(), batch.baseSequence(), batch.recordCount(), next));
                next += batch.recordCount();
            }
            if (random.nextInt(20) == 0) {
                ledger = random.nextBoolean() ? ledger.copy() : ProducerLedger.of(ledger.entries());
            }
        }
    }

    private static BatchHeader draw(SplittableRandom random, List<Sent> history, long offset) {
        long id = random.nextInt(3);
        Sent last = history.reversed().stream()
                .filter(sent -> sent.producerId() == id)
                .findFirst()
                .orElse(new Sent(id, 0, random.nextBoolean() ? 0 : Integer.MAX_VALUE - 6L, 0, -1));
        Sent old = history.isEmpty() ? last : history.get(random.nextInt(history.size()));
        long follows = (last.sequence() + last.count()) % (1L << 31);
        return switch (random.nextInt(8)) {
            case 0 -> header(id, old.epoch(), (int) old.sequence(), Math.max(1, old.count()), offset, 0);
            case 1 -> header(id, last.epoch() + 1, random.nextInt(2), 1 + random.nextInt(4), offset, 0);
            case 2 -> header(id, last.epoch(), (int) (follows + 1) & Integer.MAX_VALUE, 1, offset, 0);
            default -> header(id, last.epoch(), (int) follows, 1 + random.nextInt(4), offset, 0);
        };
    }

    private static SequenceCheck decide(List<Sent> history, BatchHeader batch) {
        List<Sent> own = history.stream()
                .filter(sent -> sent.producerId() == batch.producerId())
                .toList();
        if (own.isEmpty()) {
            return new Next(false);
        }
        int epoch = own.getLast().epoch();
        if (batch.producerEpoch() < epoch) {
            return new Fenced("");
        }
        if (batch.producerEpoch() > epoch) {
            return batch.baseSequence() == 0 ? new Next(true) : new OutOfOrder("");
        }
        List<Sent> same = own.stream().filter(sent -> sent.epoch() == epoch).toList();
        for (Sent sent : same.subList(Math.max(0, same.size() - 5), same.size())) {
            if (sent.sequence() == batch.baseSequence() && sent.count() == batch.recordCount()) {
                return new Duplicate(sent.offset(), sent.offset() + sent.count() - 1);
            }
        }
        long follows = (same.getLast().sequence() + same.getLast().count()) % (1L << 31);
        return follows == batch.baseSequence() ? new Next(true) : new OutOfOrder("");
    }

    private void assertNext(BatchHeader batch) {
        assertThat(ledger.check(batch)).isInstanceOf(Next.class);
        ledger.record(batch.placedAt(nextOffset, 1));
        nextOffset += batch.recordCount();
    }

    private static BatchHeader batch(long producerId, int epoch, int sequence, int count) {
        return header(producerId, epoch, sequence, count, 0, 0);
    }

    private static BatchHeader header(long producerId, int epoch, int sequence, int count, long offset, long time) {
        return new BatchHeader(
                offset,
                100,
                0,
                (byte) 2,
                0,
                (short) 0,
                count - 1,
                time,
                time,
                producerId,
                (short) epoch,
                sequence,
                count);
    }
}
