package io.barnabas.log.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TruncationScanTest {

    private static final short TRANSACTIONAL = 0x10;
    private static final short CONTROL = 0x30;
    private static final int BATCHES = 6;
    private static final int KINDS = 5;

    /** All logs of six batches of two offsets each: plain ones, and records and markers of two producers. */
    @Test
    void theOffsetIsTheGreatestSafeOneAndAScanOfAPartNeverFindsAnother() {
        int foundByParts = 0;
        for (int number = 0; number < Math.pow(KINDS, BATCHES); number++) {
            List<BatchHeader> log = log(number);
            if (!isSafe(log, 2 * BATCHES)) {
                continue;
            }
            for (int limit = 0; limit < 2 * BATCHES; limit++) {
                long safe = limit - limit % 2;
                while (!isSafe(log, safe)) {
                    safe -= 2;
                }
                for (int first = 0; 2 * first <= limit; first++) {
                    OptionalLong found = scan(log.subList(first, BATCHES), limit);
                    if (found.isPresent() ? found.getAsLong() != safe : first == 0) {
                        throw new AssertionError(found + " from batch " + first + " up to " + limit + " in " + log);
                    }
                    foundByParts += first > 0 && found.isPresent() ? 1 : 0;
                }
            }
        }
        assertThat(foundByParts).isGreaterThan(10_000);
    }

    @Test
    void aProducerThatBeginsAfterTheLimitNeedsNoEarlierBatches() {
        BatchHeader plain = batch(100, (short) 0, -1, -1);
        BatchHeader marker = batch(104, CONTROL, 1, -1);
        assertThat(scan(List.of(plain, batch(102, TRANSACTIONAL, 1, 0), marker), 101))
                .hasValue(100);
        assertThat(scan(List.of(plain, batch(102, TRANSACTIONAL, 1, 8), marker), 101))
                .isEmpty();
    }

    private static OptionalLong scan(List<BatchHeader> batches, long limit) {
        TruncationScan scan = new TruncationScan(batches.getFirst().baseOffset(), limit);
        batches.forEach(scan::add);
        return scan.found();
    }

    /** Producer 1 begins each transaction at sequence 0; the sequences of producer 2 go on, as with the older protocol. */
    private static List<BatchHeader> log(int number) {
        List<BatchHeader> log = new ArrayList<>();
        int[] sequences = new int[3];
        for (int rest = number; log.size() < BATCHES; rest /= KINDS) {
            int kind = rest % KINDS;
            int producer = (kind + 1) / 2;
            long offset = 2L * log.size();
            if (kind == 0) {
                log.add(batch(offset, (short) 0, -1, -1));
            } else if (kind % 2 == 1) {
                log.add(batch(offset, TRANSACTIONAL, producer, sequences[producer]));
                sequences[producer] += 2;
            } else {
                log.add(batch(offset, CONTROL, producer, -1));
                sequences[1] = producer == 1 ? 0 : sequences[1];
            }
        }
        return log;
    }

    private static boolean isSafe(List<BatchHeader> log, long offset) {
        Set<Long> open = new HashSet<>();
        for (BatchHeader batch : log.subList(0, (int) offset / 2)) {
            if (batch.isControl()) {
                open.remove(batch.producerId());
            } else if (batch.isTransactional()) {
                open.add(batch.producerId());
            }
        }
        return open.isEmpty();
    }

    private static BatchHeader batch(long offset, short attributes, long producer, int sequence) {
        return new BatchHeader(
                offset,
                BatchHeader.SIZE,
                0,
                BatchHeader.MAGIC,
                0,
                attributes,
                1,
                0,
                0,
                producer,
                (short) 0,
                sequence,
                2);
    }
}
