package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Attempt;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.Write;
import io.barnabas.net.Causes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** The clients that live only for a moment. Errors that they do not return are no findings, since faults may be active. */
record PassingClients(RandomPlan plan, Clusters clusters) {

    /** The topic of the client that writes to the wrong cluster first. */
    static final String NEW_TOPIC = "invoices";

    private static final int TOPICS = 60;
    private static final int GROUPS = 500;
    private static final int PRODUCERS = 100;
    private static final long LONGEST_MS = 10_000;
    private static final Duration HANGING = Duration.ofSeconds(30);

    /** Creates many topics, groups or producers at once. */
    void burst(String kind) throws InterruptedException {
        Ledger ledger = clusters.ledger();
        String prefix = "burst-" + ledger.nowMs() + "-";
        String topic = plan.topics().getFirst().name();
        try (Admin admin = clusters.primary().admin()) {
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
                case "producers" -> {
                    long deadlineMs = ledger.nowMs() + LONGEST_MS;
                    for (int i = 0; i < PRODUCERS && ledger.nowMs() < deadlineMs; i++) {
                        ledger.acknowledge(write(clusters.primary(), topic));
                    }
                }
                default -> throw new IllegalArgumentException("there is no burst of " + kind);
            }
        } catch (ExecutionException | KafkaException e) {
            tell(e);
        }
    }

    /** Writes a record to a new topic on the standby, and then one on the primary, which is the one that counts. */
    void writeToStandby() throws InterruptedException {
        if (clusters.hasFailedOver()) {
            return;
        }
        try {
            write(clusters.all().getLast(), NEW_TOPIC);
            clusters.ledger().acknowledge(write(clusters.first(), NEW_TOPIC));
        } catch (ExecutionException | KafkaException e) {
            tell(e);
        }
    }

    private Write write(Site site, String topic) throws InterruptedException, ExecutionException {
        Ledger ledger = clusters.ledger();
        try (KafkaProducer<String, byte[]> producer =
                TopicWriter.producer(site.cluster().bootstrap(), "", plan.codec())) {
            String key = ledger.newKey(ledger.newSession(""), topic);
            long sentMs = ledger.nowMs();
            RecordMetadata stored =
                    producer.send(new ProducerRecord<>(topic, key, new byte[1])).get();
            return new Write(key, topic, stored.partition(), stored.offset(), sentMs, false);
        }
    }

    /** Writes a record to each partition of the selected topics, and returns a sentence for each failure. */
    List<String> writeToAll(Predicate<String> topics) throws InterruptedException {
        Ledger ledger = clusters.ledger();
        Collection<String> errors = new ConcurrentLinkedQueue<>();
        Attempt.Origin sender = ledger.newSession("");
        try (LogReader reader = new LogReader(clusters.primary(), ledger, false);
                KafkaProducer<String, byte[]> producer =
                        TopicWriter.producer(clusters.primary().cluster().bootstrap(), "", plan.codec())) {
            for (TopicPartition partition : reader.inSync(topics).keySet()) {
                String key = ledger.newKey(sender, partition.topic());
                long sentMs = ledger.nowMs();
                var _ = producer.send(
                        new ProducerRecord<>(partition.topic(), partition.partition(), key, new byte[1]),
                        (stored, error) -> {
                            if (error == null) {
                                ledger.acknowledge(new Write(
                                        key, partition.topic(), partition.partition(), stored.offset(), sentMs, false));
                            } else {
                                errors.add("a write to " + partition + " fails: " + error);
                            }
                        });
            }
        } catch (ExecutionException | KafkaException e) {
            errors.add("a request fails: " + Causes.message(e));
        }
        return List.copyOf(errors);
    }

    /** Leaves a transaction open until its timeout. */
    void hangTransaction() throws InterruptedException {
        Ledger ledger = clusters.ledger();
        String id = "hanging-" + ledger.nowMs();
        KafkaProducer<String, byte[]> producer =
                TopicWriter.producer(clusters.primary().cluster().bootstrap(), id, plan.codec(), HANGING);
        try {
            producer.initTransactions();
            producer.beginTransaction();
            for (PlanTopic topic : plan.topics()) {
                String name = topic.has(PlanTopic.Feature.APPLICATION) ? topic.copies() : topic.name();
                String key = ledger.newKey(ledger.newSession(id), name);
                ledger.writes.add(new Write(key, name, -1, -1, ledger.nowMs(), true));
                producer.send(new ProducerRecord<>(name, key, new byte[1])).get();
            }
        } catch (ExecutionException | KafkaException e) {
            tell(e);
        } finally {
            // With more time, the producer would abort its transaction.
            producer.close(Duration.ZERO);
        }
    }

    private void tell(Exception error) {
        clusters.commentary().say("  the client gives up: " + Causes.message(error));
    }
}
