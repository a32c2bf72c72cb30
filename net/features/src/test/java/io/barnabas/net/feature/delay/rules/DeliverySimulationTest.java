package io.barnabas.net.feature.delay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the promises of delayed delivery in a {@link SimulatedCluster}, against what producers and consumers see. */
@Tag("search")
class DeliverySimulationTest {

    private static final int STEPS = 2_500;

    /** The rarest occurs in one run of twenty, so the search goes on until it has seen them all. */
    private static final List<String> HARD_CASES =
            List.of("Carried", "trim", "Duplicate", "OutOfOrder", "Fenced", "refused", "found by a scan");

    private static final List<String> HARD_CASES_OF_QUEUES =
            List.of("queue", "inherited queue", "Carried", "trim", "Duplicate", "refused", "found by a scan");

    private static final String OVERTAKEN = "overtaken after a lost cancellation";

    private static final int MAX_RUNS = 1_000;

    @Test
    void everyRecordIsDeliveredOnceAndNeverEarly() {
        search(Seeds.draw(), false, Seeds.bound(20, 120), HARD_CASES);
    }

    @Test
    void everyRecordIsDeliveredOnceWhileTransactionsOverlap() {
        search(Seeds.draw(), true, Seeds.bound(6, 120), HARD_CASES_OF_QUEUES);
    }

    @Test
    void aRecordWhoseCancellationIsLostFollowsOnlyDeliveriesWhoseRequestIsLostToo() {
        search(7288359478723859763L, false, 1, List.of(OVERTAKEN));
    }

    @Test
    void aRecordThatALostTakeoverDeliveredAtALowerOffsetIsNotRepeated() {
        SplittableRandom seeds = new SplittableRandom(944521000000L);
        check(run(Stream.generate(seeds::split).limit(76).toList().getLast(), true, false));
    }

    private static void search(long seed, boolean hasTransactions, int minRuns, List<String> hardCases) {
        SplittableRandom seeds = new SplittableRandom(seed);
        Set<String> events = new HashSet<>();
        for (int run = 0; run < minRuns || (run < MAX_RUNS && !events.containsAll(hardCases)); run++) {
            SimulatedCluster cluster = run(seeds.split(), run % 2 == 1, hasTransactions);
            check(cluster);
            events.addAll(cluster.events.keySet());
        }
        assertThat(events).as("the runs reach the hard cases").containsAll(hardCases);
    }

    private static SimulatedCluster run(SplittableRandom random, boolean failsOver, boolean hasTransactions) {
        SimulatedCluster cluster = new SimulatedCluster(random, hasTransactions ? 2 : Dispatcher.MAX_INTENT_RECORDS);
        int stepsPerLeader = 1 << random.nextInt(3, 10);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(12) == 0) {
                produce(cluster, random, step);
            }
            if (hasTransactions && random.nextInt(40) == 0) {
                cluster.endTransaction();
            }
            if (random.nextInt(stepsPerLeader) == 0) {
                cluster.elect();
            }
            switch (random.nextInt(400)) {
                case 0, 1 -> cluster.expire();
                case 2, 3 -> cluster.jump();
                case 4 -> {
                    if (failsOver) {
                        cluster.failOver();
                    }
                }
                default -> cluster.step();
            }
        }
        cluster.hasFaults = false;
        cluster.endTransaction();
        cluster.elect();
        cluster.expire();
        cluster.isStrict = false;
        for (int step = 0; step < 20_000 && (step < 50 || !cluster.isIdle()); step++) {
            cluster.jump();
            cluster.step();
        }
        assertThat(cluster.isIdle()).as("no record waits at the end").isTrue();
        return cluster;
    }

    private static void produce(SimulatedCluster cluster, SplittableRandom random, int number) {
        byte[] key = random.nextInt(6) == 0 ? null : Utils.utf8("key " + random.nextInt(12));
        byte[] value = Utils.utf8((random.nextInt(12) == 0 ? "bad " : "good ") + number);
        // Round times, so that records of a key share one.
        long dueMs = (cluster.nowMs + random.nextInt(random.nextInt(5) == 0 ? 5_000 : 600)) / 250 * 250;
        Header at = new RecordHeader(ScheduleHeaders.AT, Utils.utf8(Long.toString(dueMs)));
        switch (key == null ? 2 : random.nextInt(12)) {
            case 0 -> cluster.append(key, null, new RecordHeader(ScheduleHeaders.CANCEL, null));
            case 1 -> cluster.append(key, value, at, new RecordHeader(ScheduleHeaders.REPLACE, null));
            default -> cluster.append(key, value, at);
        }
    }

    private static void check(SimulatedCluster cluster) {
        Set<String> delivered = new HashSet<>();
        for (int partition = 0; partition < SimulatedCluster.PARTITIONS; partition++) {
            Map<String, List<Scheduled>> byKeyAndTime = new HashMap<>();
            for (SimulatedCluster.Stored stored : cluster.partitions.get(partition).log) {
                Scheduled record = stored.record();
                String value = Utils.utf8(record.value());
                assertThat(delivered.add(value))
                        .as("%s is delivered once", value)
                        .isTrue();
                assertThat(stored.timeMs() + SimulatedCluster.MAX_SKEW_MS)
                        .as("the time of %s", value)
                        .isGreaterThanOrEqualTo(record.dueMs());
                if (record.key() != null && value.startsWith("good")) {
                    assertThat(partition)
                            .isEqualTo(Utils.toPositive(Utils.murmur2(record.key())) % SimulatedCluster.PARTITIONS);
                    List<Scheduled> before = byKeyAndTime.computeIfAbsent(
                            Utils.utf8(record.key()) + record.dueMs(), _ -> new ArrayList<>());
                    checkOrder(cluster, before, record);
                    before.add(record);
                }
            }
        }
        checkCancellations(cluster, delivered);
    }

    /** Records with the same key and time keep their order, with the one exception that the manual states. */
    private static void checkOrder(SimulatedCluster cluster, List<Scheduled> deliveredBefore, Scheduled record) {
        String value = Utils.utf8(record.value());
        for (Scheduled before : deliveredBefore) {
            if (number(before) > number(record)) {
                assertThat(cluster.overtakenBy.getOrDefault(value, Set.of()))
                        .as("the records that may overtake %s", value)
                        .contains(before.origin());
                cluster.count(OVERTAKEN);
            }
        }
    }

    private static int number(Scheduled record) {
        String value = Utils.utf8(record.value());
        return Integer.parseInt(value.substring(value.indexOf(' ') + 1));
    }

    /** A record is delivered unless it is cancelled, and is not if it is cancelled before any intent names it. */
    private static void checkCancellations(SimulatedCluster cluster, Set<String> delivered) {
        Map<Long, StoredRecord> uncancelled = new HashMap<>();
        Set<Long> intended = new HashSet<>();
        for (StoredRecord entry : cluster.log) {
            if (Note.in(entry).orElse(null) instanceof Note.Intent intent) {
                intended.addAll(intent.ids());
            }
            if (SimulatedCluster.cancels(entry)) {
                for (StoredRecord earlier : List.copyOf(uncancelled.values())) {
                    if (Arrays.equals(earlier.key(), entry.key())) {
                        uncancelled.remove(earlier.offset());
                        assertThat(intended.contains(earlier.offset())
                                        || cluster.inLostIntents.contains(earlier)
                                        || !delivered.contains(Utils.utf8(earlier.value())))
                                .as("the cancelled %s is not delivered", Utils.utf8(earlier.value()))
                                .isTrue();
                    }
                }
            }
            if (SimulatedCluster.has(entry, ScheduleHeaders.AT)) {
                uncancelled.put(entry.offset(), entry);
            }
        }
        assertThat(uncancelled.values().stream()
                        .map(entry -> Utils.utf8(entry.value()))
                        .filter(value -> !delivered.contains(value)))
                .as("lost records")
                .isEmpty();
    }
}
