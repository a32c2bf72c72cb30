package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A ledger that evicts producers and recalls them gives the answers of one that keeps them all. */
class ProducerEvictionTest {

    private static final int PRODUCERS = 6;
    private static final short TRANSACTIONAL = 0x10;
    private static final short MARKER = 0x30;

    @Test
    void aRecalledProducerIsTheOneThatWasNeverEvicted() throws Exception {
        Seeds.run("evictions", 200, ProducerEvictionTest::run);
    }

    private static void run(SplittableRandom random) {
        ProducerLedger whole = new ProducerLedger();
        ProducerLedger evicting = new ProducerLedger();
        List<ProducerEntry> evicted = new ArrayList<>();
        List<BatchHeader> log = new ArrayList<>();
        int leaderEpoch = 1;
        for (long offset = 0; offset < 150; offset++) {
            long id = random.nextInt(PRODUCERS);
            leaderEpoch += random.nextInt(50) == 0 ? 1 : 0;
            Optional<ProducerEntry> known = whole.entry(id);
            boolean isOpen = known.filter(ProducerEntry::isInTransaction).isPresent();
            boolean isMarker = id % 2 == 0 && random.nextInt(3) == 0;
            boolean bumps = (isMarker || !isOpen) && random.nextInt(8) == 0;
            int epoch = known.map(entry -> entry.epoch() + (bumps ? 1 : 0)).orElse(0);
            if (isMarker) {
                BatchHeader marker = header(id, epoch, -1, MARKER).placedAt(offset, leaderEpoch);
                whole.recordEnd(marker, (int) offset, offset);
                evicting.recordEnd(marker, (int) offset, offset);
            } else {
                int sequence =
                        bumps ? 0 : known.flatMap(ProducerEntry::lastSequence).orElse(-1) + 1;
                log.add(header(id, epoch, sequence, id % 2 == 0 ? TRANSACTIONAL : 0)
                        .placedAt(offset, leaderEpoch));
                // As on a follower, which recalls nothing.
                whole.record(log.getLast(), offset);
                evicting.record(log.getLast(), offset);
            }
            if (random.nextInt(5) == 0) {
                int kept = random.nextInt(3);
                evicted.addAll(evicting.evict(kept));
                assertThat(evicting.evictable()).isLessThanOrEqualTo(kept);
            }
            assertThat(evicting.stableOffset(offset)).isEqualTo(whole.stableOffset(offset));
            if (known.isPresent() && random.nextInt(10) == 0) {
                Collections.shuffle(evicted, random);
                evicting.recall(
                        id,
                        ProducerEntry.joinAll(evicted.stream().filter(entry -> entry.producerId() == id)),
                        () -> {});
                compare(id, whole, evicting, log);
            }
        }
    }

    private static void compare(long id, ProducerLedger whole, ProducerLedger evicting, List<BatchHeader> log) {
        assertThat(evicting.entry(id).map(ProducerEvictionTest::withoutFormer))
                .isEqualTo(whole.entry(id).map(ProducerEvictionTest::withoutFormer));
        List<BatchHeader> retries = log.stream()
                .filter(batch -> batch.producerId() == id && !batch.isTransactional())
                .toList();
        List<Integer> lastLeaders = retries.reversed().stream()
                .map(BatchHeader::partitionLeaderEpoch)
                .distinct()
                .limit(3)
                .toList();
        for (BatchHeader retry : retries) {
            SequenceCheck answer = evicting.check(retry);
            if (!answer.equals(new SequenceCheck.Duplicate(retry.baseOffset(), retry.lastOffset()))) {
                assertThat(answer).isInstanceOf(SequenceCheck.Wrong.class);
                // The two ledgers may differ in what they know beyond the two previous leaders.
                if (lastLeaders.contains(retry.partitionLeaderEpoch())) {
                    assertThat(answer).isEqualTo(whole.check(retry));
                }
            }
        }
    }

    @Test
    void manyEvictionsUnderOneLeaderKeepTheBatchesOfTheLeaderBefore() {
        ProducerLedger ledger = new ProducerLedger();
        List<ProducerEntry> newestFirst = new ArrayList<>();
        for (int sequence = 0; sequence <= 30; sequence++) {
            int leaderEpoch = sequence == 0 ? 1 : sequence < 30 ? 2 : 3;
            ledger.record(header(1, 0, sequence, (short) 0).placedAt(sequence, leaderEpoch));
            newestFirst.addAll(0, ledger.evict(0));
        }

        ledger.recall(1, ProducerEntry.joinAll(newestFirst.stream()), () -> {});

        assertThat(ledger.check(header(1, 0, 0, (short) 0))).isEqualTo(new SequenceCheck.Duplicate(0, 0));
    }

    @Test
    void aProducerHasToBeRecalledAgainAfterItsEviction() {
        ProducerLedger ledger = new ProducerLedger();
        ledger.recall(1, Optional.empty(), () -> ledger.record(header(1, 0, 0, (short) 0)));
        ledger.recall(
                2, Optional.empty(), () -> assertThat(ledger.isRecalled(2)).isTrue());
        assertThat(ledger.isRecalled(1)).isTrue();
        assertThat(ledger.isRecalled(2)).as("a producer that wrote nothing").isFalse();
        ledger.evict(0);
        assertThat(ledger.isRecalled(1)).isFalse();
    }

    @Test
    void mergesKeepTheFilesFewWhateverTheirSizes() throws Exception {
        Seeds.run("merges", 10, random -> {
            List<ProducerMerges.File> files = new ArrayList<>();
            int period = random.nextInt(1, 12);
            long written = 0;
            long rewritten = 0;
            for (int i = 0; i < 2_000; i++) {
                files.add(new ProducerMerges.File(i % period == 0 ? random.nextInt(1, 1_000) : 1, false));
                written += files.getLast().size();
                for (var next = ProducerMerges.next(files); next.isPresent(); next = ProducerMerges.next(files)) {
                    long size = IntStream.range(next.get().from(), next.get().to())
                            .mapToLong(at -> files.get(at).size())
                            .sum();
                    files.subList(next.get().from(), next.get().to()).clear();
                    files.add(next.get().from(), new ProducerMerges.File(size, false));
                    rewritten += size;
                }
                assertThat(files.size()).isLessThanOrEqualTo(40);
            }
            assertThat(rewritten).isLessThan(10 * written);
        });
    }

    private static BatchHeader header(long producerId, int epoch, int sequence, short attributes) {
        return new BatchHeader(0, 100, 0, (byte) 2, 0, attributes, 0, 0, 0, producerId, (short) epoch, sequence, 1);
    }

    private static ProducerEntry withoutFormer(ProducerEntry entry) {
        return new ProducerEntry(
                entry.producerId(),
                entry.epoch(),
                entry.batches(),
                entry.transactionStart(),
                entry.markerOffset(),
                entry.endNumber(),
                entry.seenMs(),
                FormerBatches.NONE);
    }
}
