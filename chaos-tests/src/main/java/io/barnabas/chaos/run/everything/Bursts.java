package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.Write;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Creates many topics, groups or producers at once. Their errors are no findings, since faults may be active. */
final class Bursts {

    private static final int TOPICS = 60;
    private static final int GROUPS = 500;
    private static final int PRODUCERS = 100;
    private static final long LONGEST_MS = 10_000;

    private Bursts() {}

    static void run(String kind, RandomPlan plan, Site site, Ledger ledger) throws InterruptedException {
        String prefix = "burst-" + ledger.nowMs() + "-";
        String topic = plan.topics().getFirst().name();
        try (Admin admin = site.admin()) {
            switch (kind) {
                case "topics" ->
                    admin.createTopics(IntStream.range(0, TOPICS)
                                    .mapToObj(i -> new NewTopic(prefix + i, Optional.empty(), Optional.empty()))
                                    .toList())
                            .all()
                            .get();
                case "groups" -> {
                    Map<TopicPartition, OffsetAndMetadata> offsets =
                            Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
                    for (var result : IntStream.range(0, GROUPS)
                            .mapToObj(i -> admin.alterConsumerGroupOffsets(prefix + i, offsets))
                            .toList()) {
                        result.all().get();
                    }
                }
                case "producers" -> produce(topic, plan, site, ledger);
                default -> throw new IllegalArgumentException("there is no burst of " + kind);
            }
        } catch (ExecutionException | KafkaException e) {
            // The burst ends early.
        }
    }

    private static void produce(String topic, RandomPlan plan, Site site, Ledger ledger)
            throws InterruptedException, ExecutionException {
        long deadlineMs = ledger.nowMs() + LONGEST_MS;
        for (int i = 0; i < PRODUCERS && ledger.nowMs() < deadlineMs; i++) {
            try (KafkaProducer<String, byte[]> producer =
                    TopicWriter.producer(site.cluster().bootstrap(), "", plan.codec())) {
                String key = ledger.newKey();
                long sentMs = ledger.nowMs();
                RecordMetadata stored = producer.send(new ProducerRecord<>(topic, key, new byte[1]))
                        .get();
                ledger.writes.add(new Write(key, topic, stored.partition(), stored.offset(), sentMs, false));
            }
        }
    }
}
