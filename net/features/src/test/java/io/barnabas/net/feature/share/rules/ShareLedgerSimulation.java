package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.feature.share.rules.Acknowledgement.Kind;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Members that work, fail, are late, go away and speak out of turn, and leaders that are replaced; beside them a naive book
 * of every single record, with which the ledger must agree.
 */
final class ShareLedgerSimulation {

    private static final int RECORDS = 400;

    /** What is known of one record. */
    private static final class Fate {
        private int deliveries;
        private String holder = "";
        private long untilMs;
        private boolean finished;
    }

    private final SplittableRandom random;
    private final DeliveryLimits limits;
    private final List<ShareLedger.ReadBatch> log = new ArrayList<>();
    private final Map<Long, Fate> book = new TreeMap<>();
    private final Map<String, List<ShareLedger.Acquired>> hands = new HashMap<>();
    private ShareLedger ledger;
    private long nowMs = 1;

    ShareLedgerSimulation(long seed) {
        random = new SplittableRandom(seed);
        limits = new DeliveryLimits(
                100, random.nextInt(2, 6), random.nextInt(1, 60), random.nextInt(2) * 10L, random.nextInt(200));
        long offset = 0;
        while (offset < RECORDS) {
            offset += random.nextInt(4) == 0 ? random.nextInt(5) : 0;
            long last = offset + random.nextInt(12);
            log.add(new ShareLedger.ReadBatch(offset, last, random.nextInt(8) != 0));
            offset = last + 1;
        }
        ledger = new ShareLedger(0, List.of(), limits);
    }

    void run() {
        for (int step = 0; step < 2_000; step++) {
            String member = "m" + random.nextInt(4);
            switch (random.nextInt(20)) {
                case 0 -> leave(member);
                case 1 -> replaceLeader();
                case 2, 3 -> pass(random.nextInt(60));
                case 4 -> speakOutOfTurn(member);
                case 5, 6, 7, 8, 9 -> acknowledge(member);
                default -> acquire(member);
            }
            tell();
            check();
        }
        finish();
    }

    private void acquire(String member) {
        expire();
        OptionalLong next = ledger.nextOffset(limits, nowMs);
        if (next.isEmpty()) {
            return;
        }
        long from = next.getAsLong();
        List<ShareLedger.ReadBatch> read = log.stream()
                .filter(batch -> batch.lastOffset() >= from)
                .limit(random.nextInt(1, 6))
                .toList();
        Demand demand = new Demand(random.nextInt(1, 30), random.nextBoolean());
        List<ShareLedger.Acquired> got = ledger.acquire(member, from, read, demand, limits, nowMs);
        for (ShareLedger.Acquired acquired : got) {
            for (long offset : ShareLedgerTest.offsets(acquired)) {
                Fate fate = book.computeIfAbsent(offset, unknown -> new Fate());
                assertThat(fate.finished).as("%s comes again", offset).isFalse();
                assertThat(fate.holder).as("who holds %s", offset).isEmpty();
                assertThat(acquired.deliveries())
                        .isEqualTo(++fate.deliveries)
                        .isLessThanOrEqualTo(limits.maxDeliveries());
                fate.holder = member;
                fate.untilMs = nowMs + limits.lockMs();
            }
        }
        if (demand.strictly()) {
            assertThat(got.stream()
                            .mapToLong(one -> one.lastOffset() - one.firstOffset() + 1)
                            .sum())
                    .isLessThanOrEqualTo(demand.records());
        }
        hands.computeIfAbsent(member, unknown -> new ArrayList<>()).addAll(got);
    }

    private void acknowledge(String member) {
        expire();
        List<ShareLedger.Acquired> held = hands.getOrDefault(member, new ArrayList<>());
        if (held.isEmpty()) {
            return;
        }
        ShareLedger.Acquired batch = held.remove(random.nextInt(held.size()));
        List<Acknowledgement> said = new ArrayList<>();
        for (long first = batch.firstOffset(); first <= batch.lastOffset(); ) {
            long last = Math.min(batch.lastOffset(), first + random.nextInt(4));
            said.add(new Acknowledgement(first, last, Kind.values()[random.nextInt(5)]));
            first = last + 1;
        }
        boolean holdsAll = ShareLedgerTest.offsets(batch).stream()
                .allMatch(offset -> book.get(offset).holder.equals(member));
        assertThat(ledger.acknowledge(member, said, limits, nowMs).isEmpty()).isEqualTo(holdsAll);
        if (!holdsAll) {
            return;
        }
        for (Acknowledgement one : said) {
            for (long offset = one.firstOffset(); offset <= one.lastOffset(); offset++) {
                Fate fate = book.get(offset);
                if (one.kind() == Kind.RENEW) {
                    fate.untilMs = nowMs + limits.lockMs();
                } else if (!fate.finished) {
                    fate.holder = "";
                    fate.finished = one.kind() != Kind.RELEASE || fate.deliveries >= limits.maxDeliveries();
                }
            }
            if (one.kind() == Kind.RENEW) {
                held.add(new ShareLedger.Acquired(one.firstOffset(), one.lastOffset(), 0));
            }
        }
        hands.put(member, held);
    }

    private void speakOutOfTurn(String member) {
        expire();
        long offset = random.nextInt(RECORDS);
        Fate fate = book.get(offset);
        if (fate == null || !fate.holder.equals(member)) {
            assertThat(ledger.acknowledge(
                            member, List.of(new Acknowledgement(offset, offset, Kind.ACCEPT)), limits, nowMs))
                    .isPresent();
        }
    }

    private void leave(String member) {
        expire();
        ledger.release(member, limits);
        takeBack(fate -> fate.holder.equals(member));
        hands.remove(member);
    }

    private void pass(long ms) {
        nowMs += ms;
        expire();
    }

    private void expire() {
        ledger.expire(limits, nowMs);
        takeBack(fate -> fate.untilMs <= nowMs);
    }

    private void replaceLeader() {
        ledger = new ShareLedger(ledger.startOffset(), ledger.known(), limits);
        takeBack(fate -> true);
        hands.clear();
    }

    private void takeBack(Predicate<Fate> which) {
        book.values().stream()
                .filter(fate -> !fate.holder.isEmpty() && which.test(fate))
                .forEach(fate -> {
                    fate.holder = "";
                    fate.finished = fate.deliveries >= limits.maxDeliveries();
                });
    }

    private void tell() {
        for (GivenUp gone : ledger.givenUp()) {
            for (long offset = gone.firstOffset(); offset <= gone.lastOffset(); offset++) {
                assertThat(book.get(offset).finished)
                        .as("%s is given up", offset)
                        .isTrue();
            }
            ledger.told(gone);
        }
    }

    private void check() {
        long open = book.entrySet().stream()
                .filter(entry -> entry.getKey() >= ledger.startOffset())
                .filter(entry -> !entry.getValue().finished)
                .count();
        assertThat(open).isLessThanOrEqualTo(limits.maxOpen());
        assertThat(book.entrySet().stream()
                        .filter(entry -> entry.getKey() < ledger.startOffset() && !entry.getValue().finished)
                        .findFirst())
                .as("forgotten")
                .isEmpty();
    }

    /** One member that does its work at last finishes everything. */
    private void finish() {
        pass(1_000);
        long end = log.getLast().lastOffset() + 1;
        for (int turn = 0; ledger.startOffset() < end; turn++) {
            assertThat(turn).as("turns until all is done").isLessThan(10_000);
            acquire("last");
            for (ShareLedger.Acquired one : hands.getOrDefault("last", List.of())) {
                Acknowledgement accepted = new Acknowledgement(one.firstOffset(), one.lastOffset(), Kind.ACCEPT);
                assertThat(ledger.acknowledge("last", List.of(accepted), limits, nowMs))
                        .isEmpty();
                ShareLedgerTest.offsets(one).forEach(offset -> {
                    book.get(offset).holder = "";
                    book.get(offset).finished = true;
                });
            }
            hands.remove("last");
            tell();
            nowMs += 50;
        }
        for (ShareLedger.ReadBatch batch : log) {
            for (long offset = batch.firstOffset(); batch.isForMembers() && offset <= batch.lastOffset(); offset++) {
                assertThat(book).as("was delivered").containsKey(offset);
            }
        }
    }
}
