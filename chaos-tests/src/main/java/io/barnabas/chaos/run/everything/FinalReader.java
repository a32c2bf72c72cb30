package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.Answers;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.FinalState;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.Write;
import io.barnabas.chaos.run.load.ReplicaComparison;
import io.barnabas.net.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Writes to every partition of a cluster that has reported good health, and reads its whole state, with new clients. */
final class FinalReader {

    /** The session of a share consumer that has not left its group lasts for 45 s, and its locks for 15 s. */
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration STANDBY_TIMEOUT = Duration.ofSeconds(90);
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
                .flatMap(topic -> Stream.of(topic.name(), topic.copies(), PassingClients.NEW_TOPIC))
                .collect(Collectors.toSet());
    }

    FinalState read(Clients clients) throws InterruptedException {
        clients.setPaused(false);
        failures.addAll(clients.awaitProgress(Clients.Role.PRODUCER, Clients.Role.SCHEMA_WRITER));
        if (isCommitted && failures.isEmpty()) {
            failures.addAll(clients.awaitProgress(Clients.Role.APPLICATION));
        }
        clients.stop(
                Clients.Role.PRODUCER,
                Clients.Role.APPLICATION,
                Clients.Role.SCHEMA_WRITER,
                Clients.Role.END_OFFSET_READER);
        Map<TopicPartition, Integer> inSync = Map.of();
        try (LogReader reader = new LogReader(clusters.primary(), ledger, isCommitted)) {
            try {
                failures.addAll(new PassingClients(plan, clusters).writeToAll(names::contains));
                readPositions(reader.admin());
                readSaved();
                failures.addAll(reader.read(names::contains, scheduled(), LogReader.TIMEOUT));
                new Operations(plan, clusters).get(plan.topics().getFirst().name(), isCommitted);
                readSchemas();
                if (isCommitted) {
                    awaitQueues(reader.records().keySet());
                    readRestored();
                    readStandby(reader);
                }
                compareReplicas();
                inSync = reader.inSync(names::contains);
            } catch (ExecutionException | KafkaException | IOException e) {
                failures.add("a request fails: " + Causes.message(e));
            }
            return new FinalState(reader.records(), isCommitted, saved, positions, inSync, schemas, copies, failures);
        }
    }

    /** The manual warns that a replica on an old copy of its disk may use offsets again, without being detected. */
    private void compareReplicas() throws InterruptedException {
        if (ledger.excuses.stream().noneMatch(excuse -> excuse.kind() == Excuse.Kind.OUTDATED_DISK)) {
            ledger.judgements.add(ReplicaComparison.of(List.of(clusters.first().cluster())));
        }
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
            try (LogReader reader = new LogReader(clusters.first(), ledger, false)) {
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
        for (Ledger.Restored restored : ledger.restored) {
            String original = restored.original();
            // After a failover or a deletion, the backup may be that of another log.
            if (clusters.hasFailedOver() || isDeleted(original)) {
                continue;
            }
            try (LogReader reader = new LogReader(clusters.primary(), ledger, true)) {
                failures.addAll(reader.read(restored.name()::equals, Set.of(), LogReader.TIMEOUT));
                if (reader.ends().isEmpty()
                        || reader.ends().size() != restored.ends().size()) {
                    failures.add("the restored topic " + restored.name() + " has "
                            + reader.ends().size() + " partitions, but the restore has listed "
                            + restored.ends().size());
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
                Map<TopicPartition, Long> ends = new HashMap<>(restored.ends());
                ledger.acknowledged(original)
                        .filter(write ->
                                write.hasOffset() && restored.uploaded().contains(write.key()))
                        .forEach(write -> ends.merge(
                                new TopicPartition(original, write.partition()), write.offset() + 1, Math::max));
                copies.add(new FinalState.Copy(restored.name(), records, ends));
            }
        }
    }

    private boolean isDeleted(String topic) {
        return ledger.excuses.stream()
                .anyMatch(excuse ->
                        excuse.kind() == Excuse.Kind.DELETED && excuse.topic().equals(topic));
    }

    /** Compares the standby. A deletion or an expiry may leave its topic with a problem that only the operator can judge. */
    private void readStandby(LogReader primary) throws InterruptedException, ExecutionException {
        if (clusters.standby().isEmpty()) {
            return;
        }
        Standby standby = clusters.standby().get();
        if (plan.has(Action.WRITE_TO_STANDBY) && !standby.hasFailedOver()) {
            standby.resolveConflict(PassingClients.NEW_TOPIC);
        }
        Set<String> doubtful = plan.topics().stream()
                .filter(topic -> topic.has(PlanTopic.Feature.RETENTION)
                        || (topic.has(PlanTopic.Feature.COMPACTION)
                                && plan.aging().isScaled())
                        || isDeleted(topic.name()))
                .map(PlanTopic::name)
                .collect(Collectors.toSet());
        boolean isCurrent = standby.awaitCurrent(!doubtful.isEmpty());
        if (!isCurrent && (doubtful.isEmpty() || !standby.hasProblems())) {
            ledger.unresolved.add(standby.lastOutput());
            return;
        }
        Predicate<String> compared = topic -> names.contains(topic) && (isCurrent || !doubtful.contains(topic));
        Set<String> expected = keysWithoutExcuse(
                write -> compared.test(write.topic()) && primary.records().containsKey(write.key()));
        try (LogReader reader = new LogReader(standby.follower(), ledger, true)) {
            failures.addAll(reader.read(compared, expected, STANDBY_TIMEOUT));
            Map<TopicPartition, Long> ends = new HashMap<>(primary.ends());
            // A link that lacks records after that time must have stopped calling itself current.
            if (!isCurrent || (!reader.records().keySet().containsAll(expected) && !standby.isCurrent())) {
                ends.keySet().removeIf(partition -> doubtful.contains(partition.topic()));
            }
            copies.add(new FinalState.Copy("the standby", reader.records(), ends));
        }
    }
}
