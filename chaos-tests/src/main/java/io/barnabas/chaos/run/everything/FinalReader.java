package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.FinalState;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.Write;
import io.barnabas.net.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Writes to every partition of a cluster that has reported good health, and reads all records, with new clients. */
final class FinalReader {

    private static final long TIMEOUT_MS = 45_000;

    private final RandomPlan plan;
    private final ChaosCluster cluster;
    private final Ledger ledger;
    private final Set<String> reduced;
    private final boolean isCommitted;
    private final Map<String, List<FinalState.Position>> records = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final List<String> failures = new ArrayList<>();

    FinalReader(RandomPlan plan, Site site) {
        this.plan = plan;
        this.cluster = site.cluster();
        this.ledger = site.ledger();
        this.reduced = site.disks().reduced();
        this.isCommitted = !ledger.allowsLoss();
    }

    static KafkaConsumer<String, byte[]> consumer(ChaosCluster cluster, boolean isCommitted, Map<String, Object> more) {
        Map<String, Object> settings = Clients.settings(cluster, more);
        settings.putAll(Map.of(
                "isolation.level",
                isCommitted ? "read_committed" : "read_uncommitted",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "allow.auto.create.topics",
                false,
                "default.api.timeout.ms",
                15_000));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    FinalState read() throws InterruptedException {
        Map<TopicPartition, Integer> inSync = Map.of();
        try (Admin admin =
                Admin.create(Clients.settings(cluster, Map.of("default.api.timeout.ms", (int) TIMEOUT_MS)))) {
            Set<TopicPartition> partitions = inSync(admin).keySet();
            write(partitions);
            readPositions(admin);
            Map<TopicPartition, Long> ends = new HashMap<>();
            admin.listOffsets(partitions.stream()
                            .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest())))
                    .all()
                    .get()
                    .forEach((partition, end) -> ends.put(partition, end.offset()));
            readRecords(ends);
            inSync = inSync(admin);
        } catch (ExecutionException | KafkaException e) {
            failures.add("a request fails: " + Causes.message(e));
        }
        return new FinalState(records, isCommitted, positions, inSync, failures);
    }

    private Map<TopicPartition, Integer> inSync(Admin admin) throws InterruptedException, ExecutionException {
        Set<String> names = new HashSet<>(admin.listTopics().names().get());
        names.retainAll(plan.topics().stream()
                .flatMap(topic -> Stream.of(topic.name(), topic.copies()))
                .toList());
        Map<TopicPartition, Integer> sizes = new HashMap<>();
        for (TopicDescription topic :
                admin.describeTopics(names).allTopicNames().get().values()) {
            topic.partitions()
                    .forEach(partition -> sizes.put(
                            new TopicPartition(topic.name(), partition.partition()),
                            partition.isr().size()));
        }
        return sizes;
    }

    private void write(Set<TopicPartition> partitions) {
        Collection<String> errors = new ConcurrentLinkedQueue<>();
        try (KafkaProducer<String, byte[]> producer = TopicWriter.producer(cluster, "", plan.codec())) {
            for (TopicPartition partition : partitions) {
                String key = ledger.newKey();
                long sentMs = ledger.nowMs();
                var _ = producer.send(
                        new ProducerRecord<>(partition.topic(), partition.partition(), key, new byte[1]),
                        (stored, error) -> {
                            if (error == null) {
                                ledger.writes.add(new Write(
                                        key, partition.topic(), partition.partition(), stored.offset(), sentMs, false));
                            } else {
                                errors.add("a write to " + partition + " fails: " + error);
                            }
                        });
            }
        }
        failures.addAll(errors);
    }

    private void readPositions(Admin admin) throws InterruptedException, ExecutionException {
        for (PlanTopic topic : plan.topics()) {
            if (isCommitted && topic.has(PlanTopic.Feature.APPLICATION)) {
                admin.listConsumerGroupOffsets(
                                topic.copies(), new ListConsumerGroupOffsetsOptions().requireStable(true))
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .forEach((partition, offset) -> positions.put(partition, offset.offset()));
            }
        }
    }

    /** Reads to the ends, and on until the scheduled records have arrived. */
    private void readRecords(Map<TopicPartition, Long> ends) {
        Set<String> scheduled = ledger.writes.stream()
                .filter(write -> write.offset() < 0 && !write.isAborted())
                .filter(write -> ledger.excuses.stream().noneMatch(excuse -> excuse.allowsLossOf(write, reduced)))
                .map(Write::key)
                .collect(Collectors.toCollection(HashSet::new));
        Set<TopicPartition> unfinished = new HashSet<>(ends.keySet());
        long deadlineMs = ledger.nowMs() + TIMEOUT_MS;
        try (KafkaConsumer<String, byte[]> consumer = consumer(cluster, isCommitted, Map.of())) {
            consumer.assign(ends.keySet());
            while (!(unfinished.isEmpty() && scheduled.isEmpty()) && ledger.nowMs() < deadlineMs) {
                for (ConsumerRecord<String, byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    scheduled.remove(record.key());
                    records.computeIfAbsent(record.key(), _ -> new ArrayList<>())
                            .add(new FinalState.Position(
                                    new TopicPartition(record.topic(), record.partition()), record.offset()));
                }
                unfinished.removeIf(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L));
            }
            unfinished.forEach(partition -> failures.add("a consumer of " + partition + " stays at offset "
                    + consumer.position(partition) + ", before the end at " + ends.get(partition)));
        }
    }
}
