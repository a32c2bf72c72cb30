package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.share.rules.Acknowledgement.Kind;
import io.barnabas.net.feature.share.rules.ShareLedger.Acquired;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyOrderTest {

    private static final DeliveryLimits LIMITS = new DeliveryLimits(1_000, 5, 100, 5_000, 5_000);

    private final StoredProgress stored = new StoredProgress();
    private final ShareLedger ledger = stored.open(LIMITS);
    private final KeyOrder order = new KeyOrder(ledger);
    private long nowMs;

    @Test
    void theNextRecordOfAKeyWaitsUntilTheAcknowledgementIsStored() {
        scan("aab--");
        assertThat(take()).containsExactly(0L, 2L, 3L, 4L);
        ledger.beginWrite();
        say(0, Kind.ACCEPT);
        order.stored(ledger.endWrite(), nowMs);
        assertThat(take()).as("after a write that began before").isEmpty();
        store();
        assertThat(take()).containsExactly(1L);
    }

    @Test
    void aBackoffHoldsBackOnlyItsKeyAndTheRecordsBehindItTakeNoLock() {
        scan("a".repeat(500) + "bb");
        assertThat(take()).containsExactly(0L, 500L);
        say(0, Kind.RELEASE);
        say(500, Kind.ACCEPT);
        store();
        assertThat(take()).containsExactly(501L);
        assertThat(order.blocked()).singleElement().matches(key -> key.head() == 0 && key.records() == 499);
        nowMs += 5_000;
        assertThat(take()).containsExactly(0L);
    }

    @Test
    void aLowerSettingShortensARunningBackoff() {
        scan("aa");
        take();
        say(0, Kind.RELEASE);
        ledger.limitBackoffs(new DeliveryLimits(1_000, 5, 100, 9_000, 9_000), nowMs);
        assertThat(order.backoffMs(0, nowMs)).isEqualTo(5_000);
        ledger.limitBackoffs(new DeliveryLimits(1_000, 5, 100, 0, 0), nowMs);
        assertThat(take()).containsExactly(0L);
    }

    @Test
    void backoffsBlockThePartitionOnlyOnceTheyTakeAllLocks() {
        scan("-".repeat(101));
        for (int turn = 0; turn < 10; turn++) {
            List<Long> taken = take();
            assertThat(order.isBlockedByBackoffs(LIMITS, nowMs)).isFalse();
            taken.forEach(offset -> say(offset, Kind.RELEASE));
        }
        assertThat(take()).isEmpty();
        assertThat(order.isBlockedByBackoffs(LIMITS, nowMs)).isTrue();
        assertThat(order.isBlockedByBackoffs(LIMITS, nowMs + 5_000)).isFalse();
    }

    @Test
    void aNewLeaderAdvancesAlthoughUnscannedRecordsTakeAllLocks() {
        ledger.states().restore(500, 599, new DeliveryState.Waiting(1, 0));
        scan("abcdefghijklmnop");
        assertThat(order.needsScan()).isTrue();
        assertThat(take()).containsExactly(0L);
    }

    @Test
    void aRejectedRecordHoldsItsKeyUntilItsDeadLetterIsWritten() {
        scan("aa");
        take();
        say(0, Kind.REJECT);
        store();
        assertThat(take()).isEmpty();
        ledger.givenUp().forEach(ledger::told);
        store();
        assertThat(take()).containsExactly(1L);
    }

    @Test
    void aCompactedOffsetIsStoredAsFinishedBeforeLaterRecordsAreDelivered() {
        scan("a b");
        assertThat(take()).containsExactly(0L);
        store();
        assertThat(take()).containsExactly(2L);
    }

    @Test
    void aDeletedRecordHoldsItsKeyForAsLongAsItIsLocked() {
        scan("aaa");
        take();
        order.trim(2);
        store();
        assertThat(take()).isEmpty();
        nowMs += 1_000;
        ledger.expire(LIMITS, nowMs);
        order.trim(2);
        store();
        assertThat(take()).containsExactly(2L);
        assertThat(ledger.acknowledge("m", List.of(new Acknowledgement(0, 0, Kind.ACCEPT)), LIMITS, nowMs))
                .contains(ShareLedger.Refusal.NOT_HELD);
    }

    @Test
    void writesDoNotGrowWithTheWaitingRecords() {
        scan("s");
        take();
        int acknowledgements = 20_000;
        long writtenRuns = 0;
        for (int i = 0; i < acknowledgements; i++) {
            scan("sa");
            say(take().getFirst(), Kind.ACCEPT);
            writtenRuns += store().runs().size();
        }
        assertThat(order.waiting()).isEqualTo(acknowledgements);
        assertThat(writtenRuns / acknowledgements).isLessThan(30);
        assertThat(stored.size()).isLessThan(3 * acknowledgements);
        assertThat(stored.open(LIMITS).known()).isEqualTo(ledger.known());
    }

    @Test
    void withoutTheOrderTheWaitingRecordsAreDeliveredWithinTheLimitOfLocks() {
        scan("a".repeat(500) + "b");
        take();
        say(500, Kind.ACCEPT);
        assertThat(ledger.nextOffset(LIMITS, nowMs)).hasValue(1);
        assertThat(ledger.acquire(
                        "m",
                        1,
                        List.of(new ShareLedger.ReadBatch(0, 500, true)),
                        new Demand(500, false),
                        LIMITS,
                        nowMs))
                .containsExactly(new Acquired(1, 99, 1));
    }

    @Test
    @Tag("search")
    void agreesWithTheModel() throws Exception {
        Seeds.run("key order", Seeds.bound(20, 500), random -> new KeyOrderSimulation(random).run());
    }

    static KeyOrder.Key key(long hash) {
        return new KeyOrder.Key(hash, new byte[0], true);
    }

    /** Each character is a key. A dash is a record without a key, and a space an offset without a record. */
    private void scan(String keys) {
        long from = order.scanOffset();
        List<KeyOrder.Scanned> records = new ArrayList<>();
        for (int i = 0; i < keys.length(); i++) {
            if (keys.charAt(i) != ' ') {
                records.add(new KeyOrder.Scanned(from + i, keys.charAt(i) == '-' ? null : key(keys.charAt(i))));
            }
        }
        order.read(from, from + keys.length(), records, nowMs);
    }

    private List<Long> take() {
        return order.acquire("m", order.available(10, LIMITS, nowMs), new Demand(10, true), LIMITS, nowMs).stream()
                .flatMap(run -> ShareLedgerTest.offsets(run).stream())
                .toList();
    }

    private void say(long offset, Kind kind) {
        assertThat(ledger.acknowledge("m", List.of(new Acknowledgement(offset, offset, kind)), LIMITS, nowMs))
                .isEmpty();
    }

    private ProgressWrite store() {
        ProgressWrite write = ledger.beginWrite();
        stored.apply(write);
        order.stored(ledger.endWrite(), nowMs);
        return write;
    }
}
