package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.net.common.text.Causes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** A topic in a space that is deleted and undeleted. No other client uses it, because a producer would take its name. For one thread. */
final class TeamTopic {

    private static final String TOPIC = "team.ledger";
    private static final String GROUP = "team.auditors";
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300;
    private static final String RETENTION_MS = "86400001";

    /** After these, too few replicas of a deleted topic may be left, so that the undelete has to refuse. */
    private static final List<Action> TAKE_REPLICAS = List.of(
            Action.FILL_DISK, Action.EMPTY_MOUNT, Action.LOSE_DIRECTORY, Action.RESTORE_COPY, Action.DECOMMISSION);

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanSite site;
    private final PlanLedger ledger;
    /** The places of the acknowledged records, by their keys. */
    private final Map<String, String> acknowledged = new HashMap<>();

    private final Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    private Uuid id = Uuid.ZERO_UUID;
    private boolean wasDeleted;

    TeamTopic(RandomPlan plan, Clusters clusters) {
        this.plan = plan;
        this.clusters = clusters;
        this.site = clusters.first();
        this.ledger = clusters.ledger();
    }

    void create(Admin admin) throws InterruptedException, ExecutionException {
        site.terminal()
                .run("space create team. --max-bytes 50MB --default retention.ms=" + RETENTION_MS, Terminal.Wait.NEVER)
                .succeeded();
        Topics.creates(new NewTopic(TOPIC, Optional.of(PARTITIONS), Optional.empty()), admin);
        id = presentId(admin).orElseThrow();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            positions.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(7 + partition));
        }
        admin.alterConsumerGroupOffsets(GROUP, positions).all().get();
        write();
    }

    private void write() throws InterruptedException, ExecutionException {
        try (var producer = site.application().producer(Map.of())) {
            // Without metadata, each send would wait for it again.
            producer.partitionsFor(TOPIC);
            Map<String, Future<RecordMetadata>> sends = new LinkedHashMap<>();
            for (int i = 0; i < RECORDS; i++) {
                String key = "entry-" + ledger.nextNumber();
                sends.put(key, producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, key, new byte[1])));
            }
            for (var send : sends.entrySet()) {
                RecordMetadata place = send.getValue().get();
                acknowledged.put(send.getKey(), place.partition() + "@" + place.offset());
            }
        }
    }

    /** An error is no finding, since faults may be active. */
    void delete() throws InterruptedException {
        try {
            if (!wasDeleted) {
                write();
            }
        } catch (ExecutionException | KafkaException e) {
            clusters.commentary().say("  the client gives up: " + Causes.message(e));
        }
        wasDeleted = true;
        site.terminal().succeeds("topic delete --yes " + TOPIC, PlanStep.Manner.ONCE);
    }

    void undelete(PlanStep.Manner manner) throws InterruptedException {
        site.terminal().succeeds(undeletion(), manner);
    }

    private String undeletion() {
        return "topic undelete " + TOPIC + " --id=" + id;
    }

    /** Undeletes the topic if that is still needed, and judges it in a healthy cluster that has lost nothing. */
    void check() throws InterruptedException {
        if (!wasDeleted || ledger.hasDamage() || site.recoveries().hasRecovered()) {
            return;
        }
        List<String> problems = new ArrayList<>();
        try (Admin admin = site.cluster().admin()) {
            Optional<Uuid> present = presentId(admin);
            if (!present.equals(Optional.of(id))) {
                if (present.isPresent()) {
                    // An earlier export was applied.
                    admin.deleteTopics(List.of(TOPIC)).all().get();
                }
                Terminal.Result result = site.terminal().run(undeletion(), Terminal.Wait.LONG);
                if (result.exit() != 0
                        && presentId(admin).isEmpty()
                        && TAKE_REPLICAS.stream().anyMatch(plan::has)) {
                    return;
                } else if (result.exit() != 0) {
                    problems.add("the last undelete fails: " + result.output().strip());
                }
            }
            compareRecords(problems);
            if (!Confirmations.settings(admin, List.of(TOPIC)).contains(TOPIC + " retention.ms=" + RETENTION_MS)) {
                problems.add("the topic lacks the retention of its space");
            }
            var found = admin.listConsumerGroupOffsets(GROUP)
                    .partitionsToOffsetAndMetadata()
                    .get();
            // In a plan that ages, the positions expire.
            if (!plan.aging().isScaled() && !found.equals(positions)) {
                problems.add("the group's positions are " + found + ", not " + positions);
            }
        } catch (ExecutionException | KafkaException e) {
            problems.add("a request fails: " + Causes.message(e));
        }
        ledger.note(Inspection.UNDELETES.found(acknowledged.size(), problems));
    }

    private void compareRecords(List<String> problems) throws InterruptedException, ExecutionException {
        Map<String, String> places = new HashMap<>();
        try (LogReader reader = site.reader(ledger, true)) {
            problems.addAll(reader.read(
                    reader.ends(TOPIC::equals),
                    List.of(),
                    LogReader.TIMEOUT,
                    record -> places.merge(
                            String.valueOf(record.key()),
                            record.partition() + "@" + record.offset(),
                            (one, other) -> one + " and " + other)));
        }
        acknowledged.forEach((key, place) -> {
            if (!place.equals(places.get(key))) {
                problems.add(
                        key + " was acknowledged at " + place + ", and is at " + places.getOrDefault(key, "no offset"));
            }
        });
    }

    private static Optional<Uuid> presentId(Admin admin) throws InterruptedException, ExecutionException {
        return Optional.ofNullable(admin.listTopics().namesToListings().get().get(TOPIC))
                .map(TopicListing::topicId);
    }
}
