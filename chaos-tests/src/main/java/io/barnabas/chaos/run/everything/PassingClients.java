package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.KeyedProducer;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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
        PlanLedger ledger = clusters.ledger();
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
                        write(clusters.primary(), topic, ledger.nextNumber());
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
        PlanLedger ledger = clusters.ledger();
        try {
            long misdirected = ledger.nextNumber();
            write(clusters.all().getLast(), NEW_TOPIC, misdirected);
            ledger.update(misdirected, write -> write.with(Write.Outcome.UNKNOWN, ledger.nowMs()));
            write(clusters.first(), NEW_TOPIC, ledger.nextNumber());
        } catch (ExecutionException | KafkaException e) {
            tell(e);
        }
    }

    private void write(PlanSite site, String topic, long number) throws InterruptedException, ExecutionException {
        try (KeyedProducer producer = producer(site, Map.of())) {
            send(producer, number, topic, Write.UNKNOWN_PARTITION).get();
        }
    }

    /** Writes a record to each partition of the selected topics, and returns a sentence for each failure. */
    List<String> writeToAll(Predicate<String> topics) throws InterruptedException {
        List<String> errors = new ArrayList<>();
        try (LogReader reader = clusters.primary().reader(clusters.ledger(), false);
                KeyedProducer producer = producer(clusters.primary(), Map.of())) {
            Map<TopicPartition, Future<?>> sends = new HashMap<>();
            for (TopicPartition partition : reader.inSync(topics).keySet()) {
                sends.put(
                        partition,
                        send(producer, clusters.ledger().nextNumber(), partition.topic(), partition.partition()));
            }
            for (var send : sends.entrySet()) {
                try {
                    send.getValue().get();
                } catch (ExecutionException e) {
                    errors.add("a write to " + send.getKey() + " fails: " + e.getCause());
                }
            }
        } catch (ExecutionException | KafkaException e) {
            errors.add("a request fails: " + Causes.message(e));
        }
        return errors;
    }

    /** Leaves a transaction open until its timeout. */
    void hangTransaction() throws InterruptedException {
        PlanLedger ledger = clusters.ledger();
        Map<String, Object> settings = Map.of(
                "transactional.id", "hanging-" + ledger.nowMs(), "transaction.timeout.ms", (int) HANGING.toMillis());
        try (KeyedProducer producer = producer(clusters.primary(), settings)) {
            producer.begin();
            for (PlanTopic topic : plan.topics()) {
                String name = topic.has(PlanTopic.Feature.APPLICATION) ? topic.copies() : topic.name();
                send(producer, ledger.nextNumber(), name, Write.UNKNOWN_PARTITION)
                        .get();
            }
        } catch (ExecutionException | KafkaException e) {
            tell(e);
        }
    }

    private KeyedProducer producer(PlanSite site, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("compression.type", plan.codec());
        return new KeyedProducer(clusters.ledger(), site.application(), settings, _ -> {});
    }

    private static Future<?> send(KeyedProducer producer, long number, String topic, int partition) {
        return producer.send(
                number, new Write.Content(Write.Kind.PLAIN, topic, FactRecorder.key(number)), partition, new byte[1]);
    }

    private void tell(Exception error) {
        clusters.commentary().say("  the client gives up: " + Causes.message(error));
    }
}
