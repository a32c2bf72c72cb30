package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Answers;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.FinalState;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.Write;
import io.barnabas.net.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Writes to every partition of a cluster that has reported good health, and reads its whole state, with new clients. */
final class FinalReader {

    /** The session of a share consumer that has not left its group lasts for 45 s, and its locks for 15 s. */
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(90);

    private static final int REGISTRY_ATTEMPTS = 8;

    private final RandomPlan plan;
    private final Clusters clusters;
    private final Topics topics;
    private final Ledger ledger;
    private final boolean isCommitted;
    private final Set<String> names;
    private final Set<String> saved = new HashSet<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<Integer, String> schemas = new HashMap<>();
    private final List<FinalState.Copy> copies = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    FinalReader(RandomPlan plan, Clusters clusters, Topics topics) {
        this.plan = plan;
        this.clusters = clusters;
        this.topics = topics;
        this.ledger = clusters.ledger();
        this.isCommitted = !ledger.hasDamage();
        this.names = plan.topics().stream()
                .flatMap(topic -> Stream.of(topic.name(), topic.copies()))
                .collect(Collectors.toSet());
    }

    FinalState read(Clients clients) throws InterruptedException {
        clients.awaitWrites()
                .forEach(topic -> failures.add("the running producer of " + topic + " gets no acknowledgement"));
        clients.stop(Clients.Role.PRODUCER, Clients.Role.OTHER);
        Map<TopicPartition, Integer> inSync = Map.of();
        try (LogReader reader = new LogReader(clusters.primary(), isCommitted)) {
            try {
                write(reader.inSync(names::contains).keySet());
                readPositions(reader.admin());
                readSaved();
                failures.addAll(reader.read(names::contains, scheduled(), LogReader.TIMEOUT));
                readSchemas();
                if (isCommitted) {
                    awaitQueues(reader.records().keySet());
                    readRestored();
                    readStandby(reader);
                }
                inSync = reader.inSync(names::contains);
            } catch (ExecutionException | KafkaException | IOException e) {
                failures.add("a request fails: " + Causes.message(e));
            }
            return new FinalState(reader.records(), isCommitted, saved, positions, inSync, schemas, copies, failures);
        }
    }

    private void write(Set<TopicPartition> partitions) {
        Collection<String> errors = new ConcurrentLinkedQueue<>();
        try (KafkaProducer<String, byte[]> producer =
                TopicWriter.producer(clusters.primary().cluster().bootstrap(), "", plan.codec())) {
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
        for (PlanTopic topic : isCommitted ? plan.topicsWith(PlanTopic.Feature.APPLICATION) : List.<PlanTopic>of()) {
            admin.listConsumerGroupOffsets(topic.copies(), new ListConsumerGroupOffsetsOptions().requireStable(true))
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, offset) -> positions.put(partition, offset.offset()));
        }
    }

    private void readSaved() throws InterruptedException, ExecutionException {
        if (clusters.hasFailedOver()) {
            try (LogReader reader = new LogReader(clusters.first(), false)) {
                failures.addAll(reader.read(topic -> topic.startsWith("lost."), Set.of(), LogReader.TIMEOUT));
                saved.addAll(reader.records().keySet());
            }
        }
    }

    /** Returns the keys of the scheduled records that must still arrive. */
    private Set<String> scheduled() {
        return keysWithoutExcuse(write -> !write.hasOffset() && !saved.contains(write.key()));
    }

    private Set<String> keysWithoutExcuse(Predicate<Write> selected) {
        topics.noteExpiry();
        Set<String> reduced = clusters.first().disks().reduced();
        return ledger.writes.stream()
                .filter(write -> !write.isAborted() && selected.test(write))
                .filter(write -> ledger.excuses.stream().noneMatch(excuse -> excuse.allowsLossOf(write, reduced)))
                .map(Write::key)
                .collect(Collectors.toSet());
    }

    private void readSchemas() throws IOException, InterruptedException {
        try (Registry registry = new Registry(clusters.primary().cluster())) {
            for (Answers.Registration registration : ledger.registrations) {
                find(registry, registration.id()).ifPresent(schema -> schemas.put(registration.id(), schema));
            }
        }
    }

    /** Tries several nodes, since a decommissioned one does not answer. */
    private static Optional<String> find(Registry registry, int id) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return registry.find(id);
            } catch (IOException e) {
                if (attempt == REGISTRY_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void awaitQueues(Set<String> read) throws InterruptedException {
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.QUEUE)) {
            Set<String> expected =
                    keysWithoutExcuse(write -> write.topic().equals(topic.name()) && read.contains(write.key()));
            ledger.await(QUEUE_TIMEOUT, () -> ledger.taken(topic.name()).containsAll(expected));
        }
    }

    private void readRestored() throws InterruptedException, ExecutionException {
        for (var restored : ledger.restored.entrySet()) {
            String original = restored.getValue();
            // After a failover or a deletion, the backup may be that of another log.
            if (clusters.hasFailedOver() || isDeleted(original)) {
                continue;
            }
            try (LogReader reader = new LogReader(clusters.primary(), false)) {
                failures.addAll(reader.read(restored.getKey()::equals, Set.of(), LogReader.TIMEOUT));
                if (reader.ends().isEmpty()) {
                    failures.add("the restored topic " + restored.getKey() + " does not exist");
                }
                UnaryOperator<TopicPartition> renamed =
                        partition -> new TopicPartition(original, partition.partition());
                Map<String, List<FinalState.Position>> records = new HashMap<>();
                reader.records()
                        .forEach((key, places) -> records.put(
                                key,
                                places.stream()
                                        .map(place -> new FinalState.Position(
                                                renamed.apply(place.partition()), place.offset()))
                                        .toList()));
                copies.add(new FinalState.Copy(
                        restored.getKey(),
                        records,
                        reader.ends().entrySet().stream()
                                .collect(Collectors.toMap(end -> renamed.apply(end.getKey()), Map.Entry::getValue))));
            }
        }
    }

    private boolean isDeleted(String topic) {
        return ledger.excuses.stream()
                .anyMatch(excuse ->
                        excuse.kind() == Excuse.Kind.DELETED && excuse.topic().equals(topic));
    }

    /** Reads the standby if its link is current. A deletion or an expiry may leave a problem that only the operator can judge. */
    private void readStandby(LogReader primary) throws InterruptedException, ExecutionException {
        if (clusters.standby().isEmpty()) {
            return;
        }
        Standby standby = clusters.standby().get();
        boolean mayHaveProblem = names.stream().anyMatch(this::isDeleted)
                || !plan.topicsWith(PlanTopic.Feature.RETENTION).isEmpty();
        if (!standby.awaitCurrent(mayHaveProblem)) {
            if (!mayHaveProblem) {
                ledger.unresolved.add(standby.lastOutput());
            }
            return;
        }
        Set<String> expected = keysWithoutExcuse(write -> primary.records().containsKey(write.key()));
        try (LogReader reader = new LogReader(standby.follower(), true)) {
            failures.addAll(reader.read(names::contains, expected, Standby.MAX_LAG.multipliedBy(3)));
            // A link that lacks records after that time must have stopped calling itself current.
            if (reader.records().keySet().containsAll(expected) || standby.isCurrent()) {
                copies.add(new FinalState.Copy("the standby", reader.records(), primary.ends()));
            } else if (!mayHaveProblem) {
                ledger.unresolved.add(standby.lastOutput());
            }
        }
    }
}
