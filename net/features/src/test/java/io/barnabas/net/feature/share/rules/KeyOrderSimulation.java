package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.share.rules.Acknowledgement.Kind;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * An ordered queue with unreliable workers, late reads, late and lost writes, retention, and leaders that have compacted different
 * records. The model is the stored progress: a record may be delivered if no earlier one of its key is unfinished there.
 */
final class KeyOrderSimulation {

    private static final int NO_KEY = -1;
    private static final int NO_RECORD = -2;

    private final SplittableRandom random;
    private final DeliveryLimits limits;
    private final int[] keys;
    private final StoredProgress stored = new StoredProgress();
    private final TreeMap<Long, String> holders = new TreeMap<>();
    private final Set<Long> compacted = new HashSet<>();
    private final Set<Long> deliveredOrRemoved = new HashSet<>();

    private ShareLedger ledger;
    private KeyOrder order;
    private ProgressWrite write;
    private Runnable read;
    private long logStart;
    private long nowMs;

    KeyOrderSimulation(SplittableRandom random) {
        this.random = random;
        limits = new DeliveryLimits(100, random.nextInt(2, 6), random.nextInt(1, 60), random.nextInt(2) * 10L, 100);
        keys = random.ints(300, NO_RECORD, random.nextInt(1, 40)).toArray();
        replaceLeader();
    }

    void run() {
        int steps = random.nextInt(1_500);
        for (int step = 0; step < steps; step++) {
            String member = "m" + random.nextInt(4);
            int action = random.nextInt(100);
            order.trim(logStart);
            if (action < 25) {
                acquire(member);
            } else if (action < 55) {
                acknowledge(random.nextBoolean() ? Kind.ACCEPT : Kind.values()[random.nextInt(5)]);
            } else if (action < 75) {
                stepWrite();
            } else if (action < 87) {
                stepRead();
            } else {
                disturb(member);
            }
        }
        requireProgress();
        finish();
    }

    /** A new leader finishes the first record even if it has memory for only one scan. */
    private void requireProgress() {
        replaceLeader();
        long first = ledger.startOffset();
        stepRead();
        stepRead();
        ledger.givenUp().forEach(ledger::told);
        if (first < keys.length && ledger.startOffset() == first) {
            assertThat(order.available(1, limits, nowMs)).containsExactly(first);
        }
    }

    private void disturb(String member) {
        switch (random.nextInt(12)) {
            case 0 -> replaceLeader();
            case 1 -> ledger.release(member, limits);
            case 2 -> logStart = Math.min(keys.length, logStart + random.nextInt(20));
            case 3 -> restartOrder();
            case 4, 5 -> ledger.givenUp().forEach(ledger::told);
            case 6, 7, 8 -> compacted.add(ledger.startOffset() + random.nextInt(40));
            default -> pass(random.nextInt(60));
        }
    }

    private void pass(long ms) {
        nowMs += ms;
        ledger.expire(limits, nowMs);
    }

    private void replaceLeader() {
        if (write != null && random.nextBoolean()) {
            stored.apply(write);
        }
        write = null;
        ledger = stored.open(limits);
        deliveredOrRemoved.addAll(compacted);
        compacted.clear();
        restartOrder();
    }

    private void restartOrder() {
        order = new KeyOrder(ledger);
        read = null;
    }

    private void acquire(String member) {
        Demand demand = new Demand(random.nextInt(1, 10), random.nextBoolean());
        List<Long> available = order.available(demand.records(), limits, nowMs);
        List<ShareLedger.Acquired> acquired = order.acquire(member, available, demand, limits, nowMs);
        assertThat(acquired.isEmpty()).isEqualTo(available.isEmpty());
        for (ShareLedger.Acquired run : acquired) {
            for (long offset : ShareLedgerTest.offsets(run)) {
                assertThat(deliverable()).contains(offset);
                if (deliveredOrRemoved.add(offset)) {
                    assertThat(run.deliveries())
                            .as("the first delivery of %d", offset)
                            .isEqualTo(1);
                }
                holders.put(offset, member);
            }
        }
    }

    private List<Long> deliverable() {
        Set<Integer> busy = new HashSet<>();
        return stored.unfinished(keys.length).stream()
                .filter(offset -> keyAt(offset) == NO_KEY || (keyAt(offset) >= 0 && busy.add(keyAt(offset))))
                .toList();
    }

    private int keyAt(long offset) {
        return keys[(int) offset];
    }

    private void acknowledge(Kind kind) {
        if (holders.isEmpty()) {
            return;
        }
        long offset = List.copyOf(holders.keySet()).get(random.nextInt(holders.size()));
        if (ledger.acknowledge(
                        holders.remove(offset), List.of(new Acknowledgement(offset, offset, kind)), limits, nowMs)
                .isEmpty()) {
            assertThat(deliverable()).as("the records with valid locks").contains(offset);
        }
    }

    private void stepWrite() {
        if (write == null) {
            write = ledger.beginWrite();
        } else {
            stored.apply(write);
            write = null;
            order.stored(ledger.endWrite(), nowMs);
        }
    }

    private void stepRead() {
        if (read != null) {
            read.run();
            read = null;
            return;
        }
        long from = random.nextInt(4) == 0 ? ledger.startOffset() : order.scanOffset();
        long[] wanted = Arrays.stream(order.unfinished(from, random.nextInt(1, 30)))
                .filter(offset -> offset < keys.length)
                .toArray();
        List<KeyOrder.Scanned> found = new ArrayList<>();
        for (long offset : wanted) {
            if (offset >= logStart && keyAt(offset) != NO_RECORD && !compacted.contains(offset)) {
                found.add(
                        new KeyOrder.Scanned(offset, keyAt(offset) == NO_KEY ? null : KeyOrderTest.key(keyAt(offset))));
            }
        }
        if (wanted.length > 0) {
            read = () -> order.read(wanted[0], wanted[wanted.length - 1] + 1, found, nowMs);
        }
    }

    /** With nothing under way, exactly the model's records are available, until all are finished. */
    private void finish() {
        pass(1_000);
        pass(1_000);
        DeliveryLimits unlimited = new DeliveryLimits(100, 25, keys.length, 0, 0);
        while (read != null || order.scanOffset() < keys.length) {
            stepRead();
        }
        for (int turn = 0; !stored.unfinished(keys.length).isEmpty(); turn++) {
            assertThat(turn).as("turns until all is finished").isLessThan(keys.length);
            ledger.givenUp().forEach(ledger::told);
            for (order.trim(logStart); write != null || ledger.hasUnwrittenFinish(); order.trim(logStart)) {
                stepWrite();
            }
            assertThat(order.available(keys.length, unlimited, nowMs)).isEqualTo(deliverable());
            acquire("last");
            while (!holders.isEmpty()) {
                acknowledge(Kind.ACCEPT);
            }
        }
        assertThat(order.bytes()).isZero();
        for (long offset = logStart; offset < keys.length; offset++) {
            assertThat(keyAt(offset) == NO_RECORD || compacted.contains(offset) || deliveredOrRemoved.contains(offset))
                    .as("offset %d was delivered", offset)
                    .isTrue();
        }
    }
}
