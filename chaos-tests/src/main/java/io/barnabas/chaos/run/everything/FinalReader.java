package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.facts.Clients;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.chaos.run.load.facts.Registry;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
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
    private final PlanLedger ledger;
    private final boolean isCommitted;
    private final Set<String> names;
    private final Map<Integer, String> schemas = new HashMap<>();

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

    void read(Clients clients) throws InterruptedException {

        failures.addAll(clients.awaitProgress(Clients.Role.PRODUCER, Clients.Role.SCHEMA_WRITER));
        if (isCommitted && failures.isEmpty()) {
            failures.addAll(clients.awaitProgress(Clients.Role.APPLICATION));
        }
        clients.stop(
                Clients.Role.PRODUCER,
                Clients.Role.APPLICATION,
                Clients.Role.SCHEMA_WRITER,
                Clients.Role.END_OFFSET_READER,
                Clients.Role.BUSY_LOAD);
        try (LogReader reader = clusters.primary().reader(ledger, isCommitted)) {
            failures.addAll(new PassingClients(plan, clusters).writeToAll(names::contains));
            readPositions(reader.admin());
            readSaved();
            Map<TopicPartition, Long> ends = reader.ends(names::contains);
            failures.addAll(reader.read(ends, scheduled(), LogReader.TIMEOUT));
            new Operations(plan, clusters).get(plan.topics().getFirst().name(), isCommitted);
            readSchemas();
            Map<String, String> queues = plan.topicsWith(PlanTopic.Feature.QUEUE).stream()
                    .collect(Collectors.toMap(PlanTopic::name, PlanTopic::queue));
            if (isCommitted) {
                awaitQueues(reader);
                readRestored();
                readStandby(reader, ends);
            }
            compareReplicas();
            // Records that could not be read are not known to be lost.
            if (failures.isEmpty()) {
                for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.TABLE)) {
                    new TableReader(clusters.primary(), ledger, topic.name(), topic.has(PlanTopic.Feature.COMPACTION))
                            .read(reader);
                }
                ledger.note(new Fact.FinalState(queues, reader.inSync(names::contains), schemas));
                reader.note(LogContent.Role.PRIMARY, topic -> topic, ends);
            }
        } catch (ExecutionException | KafkaException | IOException e) {
            failures.add("a request fails: " + Causes.message(e));
        }
        ledger.note(Inspection.REPORTS.found(1, failures));
    }

    /** The manual warns that a replica on an old copy of its disk may use offsets again, without being detected. */
    private void compareReplicas() throws InterruptedException {
        if (ledger.excuses.stream().noneMatch(excuse -> excuse.kind() == Excuse.Kind.OUTDATED_DISK)) {
            Inspections.compareReplicas(clusters.first().cluster(), ledger.recorder());
        }
    }

    private void readPositions(Admin admin) throws InterruptedException, ExecutionException {
        for (PlanTopic topic : isCommitted ? plan.topicsWith(PlanTopic.Feature.APPLICATION) : List.<PlanTopic>of()) {
            admin.listConsumerGroupOffsets(topic.copies(), new ListConsumerGroupOffsetsOptions().requireStable(true))
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, offset) ->
                            ledger.note(new Fact.Position(topic.copies(), partition, offset.offset())));
        }
    }

    private void readSaved() throws InterruptedException, ExecutionException {
        if (clusters.hasFailedOver()) {
            try (LogReader reader = clusters.first().reader(ledger, false)) {
                failures.addAll(reader.readSaved());
            }
        }
    }

    /** Returns the scheduled records that must still arrive. */
    private List<Write> scheduled() {
        Set<Long> saved = ledger.facts().numbers(LogContent.Role.SAVED);
        return withoutExcuse(write -> write.isCommitted() && !write.hasOffset() && !saved.contains(write.number()));
    }

    private List<Write> withoutExcuse(Predicate<Write> selected) {
        topics.noteExpiry();
        Set<String> reduced = clusters.first().disks().reduced();
        return ledger.facts().writes().stream()
                .filter(write -> !write.isRow() && selected.test(write))
                .filter(write -> ledger.excuses.stream().noneMatch(excuse -> excuse.allowsLossOf(write, reduced)))
                .toList();
    }

    private void readSchemas() throws IOException, InterruptedException {
        try (Registry registry = clusters.primary().registry()) {
            for (Fact.Registration registration : ledger.facts().all(Fact.Registration.class)) {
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

    private void awaitQueues(LogReader primary) throws InterruptedException {
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.QUEUE)) {
            List<Write> expected = withoutExcuse(
                    write -> write.isCommitted() && write.topic().equals(topic.name()) && primary.has(write));
            ledger.await(
                    QUEUE_TIMEOUT,
                    () -> expected.stream()
                            .allMatch(write -> ledger.facts().hasReceived(topic.queue(), write.number())));
        }
    }

    private void readRestored() throws InterruptedException, ExecutionException {
        for (PlanLedger.Restored restored : ledger.restored) {
            String original = restored.original();
            // After a failover or a deletion, the backup may be that of another log.
            if (clusters.hasFailedOver() || isDeleted(original)) {
                continue;
            }
            try (LogReader reader = restored.site().reader(ledger, true)) {
                Map<TopicPartition, Long> found = reader.ends(restored.name()::equals);
                failures.addAll(reader.read(found, List.of(), LogReader.TIMEOUT));
                if (found.isEmpty() || found.size() != restored.ends().size()) {
                    failures.add("the restored topic " + restored.name() + " has " + found.size()
                            + " partitions, but the restore has listed "
                            + restored.ends().size());
                }
                Map<TopicPartition, Long> ends = new HashMap<>(restored.ends());
                ledger.placed()
                        .filter(write -> write.topic().equals(original)
                                && restored.uploaded().contains(write.key()))
                        .forEach(write -> ends.merge(write.topicPartition(), write.offset() + 1, Math::max));
                reader.note(LogContent.Role.RESTORED, _ -> original, ends);
            }
        }
    }

    private boolean isDeleted(String topic) {
        return ledger.excuses.stream()
                .anyMatch(excuse ->
                        excuse.kind() == Excuse.Kind.DELETED && excuse.topic().equals(topic));
    }

    /** Compares the standby. A deletion or an expiry may leave its topic with a problem that only the operator can judge. */
    private void readStandby(LogReader primary, Map<TopicPartition, Long> primaryEnds)
            throws InterruptedException, ExecutionException {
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
        List<Write> expected = withoutExcuse(write -> compared.test(write.topic()) && primary.has(write));
        try (LogReader reader = standby.follower().reader(ledger, true)) {
            failures.addAll(reader.read(reader.ends(compared), expected, STANDBY_TIMEOUT));
            Map<TopicPartition, Long> ends = new HashMap<>(primaryEnds);
            // A link that lacks records or tombstones after that time must have stopped calling itself current.
            if (!doubtful.isEmpty() && !(isCurrent && standby.isCurrent())) {
                ends.keySet().removeIf(partition -> doubtful.contains(partition.topic()));
                reader.forget(doubtful);
            }
            reader.note(LogContent.Role.STANDBY, topic -> topic, ends);
        }
    }
}
