package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.share.rules.ShareLedger.Acquired;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.seeds.HeapSize;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory accounts of an ordered queue cover its measured heap. */
class QueueHeapTest {

    private static final DeliveryLimits LIMITS = new DeliveryLimits(30_000, 5, 10_000, 1_000, 1_000);
    private static final int RECORDS = 6_000;
    /** The objects of a partition without records. */
    private static final int EMPTY_BYTES = 2_000;

    private final ShareLedger ledger = new ShareLedger(1_000, List.of(), LIMITS);
    private final KeyOrder order = new KeyOrder(ledger);

    @ParameterizedTest
    @CsvSource({"1,1", "1,64", "2,64", "3,64", "6000,1"})
    void whileRecordsWaitAreHeldAndAfterMostAreFinished(int recordsPerKey, int keyBytes) {
        List<KeyOrder.Scanned> records = LongStream.range(0, RECORDS)
                .mapToObj(i -> new KeyOrder.Scanned(
                        1_000 + i, new KeyOrder.Key(1_000 + i / recordsPerKey, new byte[keyBytes], true)))
                .toList();
        order.read(1_000, 1_000 + RECORDS, records, 0);
        assertCovered("scanned");

        // Locks of different times cannot share a range.
        List<Long> heads = order.available(RECORDS, LIMITS, 0);
        heads.forEach(head -> order.acquire("m", List.of(head), new Demand(1, true), LIMITS, head));
        store();
        assertCovered("held");

        heads.forEach(this::accept);
        store();
        while (order.heads() + order.waiting() > 10) {
            for (Acquired run :
                    order.acquire("m", order.available(RECORDS, LIMITS, 0), new Demand(RECORDS, true), LIMITS, 0)) {
                LongStream.rangeClosed(run.firstOffset(), run.lastOffset()).forEach(this::accept);
            }
            store();
        }
        assertCovered("finished");
    }

    private void accept(long offset) {
        var said = new Acknowledgement(offset, offset, Acknowledgement.Kind.ACCEPT);
        assertThat(ledger.acknowledge("m", List.of(said), LIMITS, 0)).isEmpty();
    }

    private void store() {
        ledger.beginWrite();
        order.stored(ledger.endWrite(), 0);
    }

    private void assertCovered(String state) {
        assertThat(HeapSize.of(ledger)).as(state).isLessThanOrEqualTo(ledger.bytes() + EMPTY_BYTES);
        assertThat(HeapSize.of(order)).as(state).isLessThanOrEqualTo(order.bytes() + ledger.bytes() + EMPTY_BYTES);
    }
}
