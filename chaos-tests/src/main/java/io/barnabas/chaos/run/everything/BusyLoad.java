package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.InSyncUnderLoad;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.load.ReplicatedTopics;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The load of a busy plan, which stays on the first cluster and never pauses: records for a quarter of a link, and offset
 * commits. Its records have no keys, and no check reads them back.
 */
final class BusyLoad {

    static final String TOPIC = "busy-load";

    private static final int LINK_PERCENT = 25;
    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 10_000;
    private static final Duration COMMIT_PAUSE = Duration.ofMillis(100);
    private static final String COMMIT_METADATA = "m".repeat(1_000);

    /** The producer makes up for a stall of at most this time. */
    private static final long MAX_DEBT_MS = 1_000;

    /** The disks are small. */
    private static final Map<String, String> RETENTION =
            Map.of("retention.bytes", Integer.toString(6 << 20), "segment.bytes", Integer.toString(2 << 20));

    private static final Duration CATCH_UP = Duration.ofSeconds(120);
    private static final Duration SAMPLE_PAUSE = Duration.ofMillis(500);

    private final Clusters clusters;
    private final PlanSite site;
    private final PlanLedger ledger;
    private final long bytesPerSecond;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong commits = new AtomicLong();

    BusyLoad(RandomPlan plan, Clusters clusters) {
        this.clusters = clusters;
        this.site = clusters.first();
        this.ledger = clusters.ledger();
        this.bytesPerSecond = plan.conditions().linkBytesPerSecond() * LINK_PERCENT / 100;
    }

    /** Names the replication factor, because a default of 1 would leave nothing to catch up. */
    static void create(Admin admin) throws InterruptedException, ExecutionException {
        Topics.creates(new NewTopic(TOPIC, PARTITIONS, (short) RandomPlan.FIRST_NODES).configs(RETENTION), admin);
    }

    /** As {@link Clusters#heal}, and notes whether all replicas return to the ISR under this load. */
    boolean checkHealing(Topics topics) throws InterruptedException {
        InSyncUnderLoad check = new InSyncUnderLoad(bytesPerSecond, served());
        boolean isHealthy = clusters.heal(topics);
        // A cluster that has not become healthy has had its time already.
        long deadlineMs = ledger.nowMs() + (isHealthy ? CATCH_UP.toMillis() : 0);
        try (Admin admin = site.admin()) {
            do {
                Thread.sleep(SAMPLE_PAUSE);
                List<String> lagging = lagging(admin);
                check.add(served(), lagging);
            } while (!check.holds() && ledger.nowMs() < deadlineMs);
        }
        ledger.note(check.judgement().fact());
        return isHealthy;
    }

    private InSyncUnderLoad.Load served() {
        return new InSyncUnderLoad.Load(ledger.nowMs(), bytes.get(), commits.get());
    }

    private static List<String> lagging(Admin admin) throws InterruptedException {
        List<String> lagging = new ArrayList<>();
        try {
            for (TopicDescription topic : ReplicatedTopics.describe(admin)) {
                for (TopicPartitionInfo partition : topic.partitions()) {
                    for (Node node : partition.replicas()) {
                        if (!partition.isr().contains(node)) {
                            lagging.add("node " + node.id() + " is not in the ISR of " + topic.name() + "-"
                                    + partition.partition());
                        }
                    }
                }
            }
        } catch (ExecutionException e) {
            lagging.add("the partitions cannot be described: " + Causes.message(e));
        }
        return lagging;
    }

    /** Sends records at the load's rate, without waiting for their acknowledgements. */
    final class Writer implements Clients.Client {

        private final byte[] value = new byte[RECORD_BYTES];
        private final KafkaProducer<String, byte[]> producer;
        private double dueMs;

        Writer() {
            new SplittableRandom(0).nextBytes(value);
            // A small buffer limits the burst after an outage.
            producer = site.application()
                    .producer(Map.of("batch.size", 128 << 10, "linger.ms", 40, "buffer.memory", 4 << 20));
        }

        @Override
        public void step() throws InterruptedException {
            dueMs = Math.max(dueMs, (double) (ledger.nowMs() - MAX_DEBT_MS)) + 1_000.0 * RECORD_BYTES / bytesPerSecond;
            Thread.sleep(Math.max(0, (long) dueMs - ledger.nowMs()));
            var _ = producer.send(new ProducerRecord<>(TOPIC, value), (_, error) -> {
                if (error == null) {
                    bytes.addAndGet(RECORD_BYTES);
                }
            });
        }

        @Override
        public void close() {
            producer.close(Duration.ofSeconds(2));
        }
    }

    /** Commits an offset for each partition, again and again. */
    final class Committer implements Clients.Client {

        private final KafkaConsumer<String, byte[]> consumer =
                site.application().consumer(Map.of("group.id", TOPIC), false);

        @Override
        public void step() throws InterruptedException {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                offsets.put(
                        new TopicPartition(TOPIC, partition), new OffsetAndMetadata(commits.get(), COMMIT_METADATA));
            }
            consumer.commitSync(offsets);
            commits.incrementAndGet();
            Thread.sleep(COMMIT_PAUSE);
        }

        @Override
        public void close() {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
        }
    }
}
