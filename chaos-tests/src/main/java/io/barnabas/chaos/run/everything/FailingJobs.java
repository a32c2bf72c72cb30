package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.RedriveCounts;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.facts.LogReader;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A queue whose worker rejects every job. It has its own topic, because a redrive repeats records, which the checks of
 * the other topics forbid. For one thread.
 */
final class FailingJobs {
    private static final String TOPIC = "jobs";
    private static final String GROUP = "failing-workers";
    private static final String LETTERS = "dlq.jobs";
    static final String REDRIVE = "group redrive " + GROUP;

    /** More than a redrive writes in one batch. */
    private static final int JOBS = 600;

    /** More than a topic accepts by default. */
    private static final int LARGE_BYTES = 1_500_000;

    private static final Duration WORK = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(200);

    /** Enough for the session and the locks of an earlier worker to end. */
    private static final int ATTEMPTS = 4;

    private final Clusters clusters;
    private final PlanSite site;
    private final PlanLedger ledger;
    private final Set<String> acknowledged = new HashSet<>();

    FailingJobs(Clusters clusters) {
        this.clusters = clusters;
        this.site = clusters.first();
        this.ledger = clusters.ledger();
    }

    static void create(Admin admin) throws InterruptedException, ExecutionException {
        Topics.creates(
                new NewTopic(TOPIC, Optional.of(1), Optional.empty())
                        .configs(Map.of("retention.ms", "-1", "max.message.bytes", Integer.toString(2 * LARGE_BYTES))),
                admin);
        Topics.set(
                admin,
                ConfigResource.Type.GROUP,
                GROUP,
                Map.of(
                        "share.auto.offset.reset",
                        "earliest",
                        "share.record.lock.duration.ms",
                        "15000",
                        "errors.deadletterqueue.topic.name",
                        LETTERS));
    }

    /** Writes many small jobs or a large one, and rejects them. An error is no finding, since faults may be active. */
    void add(boolean isLarge) throws InterruptedException {
        byte[] value = new byte[isLarge ? LARGE_BYTES : 1];
        new SplittableRandom(0).nextBytes(value);
        try (var producer = site.application().producer(Map.of("max.request.size", 2 * LARGE_BYTES))) {
            // Without metadata, each send would wait for it again.
            producer.partitionsFor(TOPIC);
            Map<String, Future<?>> sends = new LinkedHashMap<>();
            for (int i = 0; i < (isLarge ? 1 : JOBS); i++) {
                String key = "job-" + ledger.nextNumber();
                sends.put(key, producer.send(new ProducerRecord<>(TOPIC, key, value)));
            }
            for (var send : sends.entrySet()) {
                send.getValue().get();
                acknowledged.add(send.getKey());
            }
            reject(sends.keySet());
        } catch (ExecutionException | KafkaException e) {
            clusters.commentary().say("  the client gives up: " + Causes.message(e));
        }
    }

    /** Rejects all jobs that arrive, until these were among them or the time is over. */
    private void reject(Set<String> jobs) {
        Set<String> awaited = new HashSet<>(jobs);
        long deadlineMs = ledger.nowMs() + WORK.toMillis();
        try (var worker =
                site.application().shareConsumer(Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit"))) {
            worker.subscribe(List.of(TOPIC));
            while (!awaited.isEmpty() && ledger.nowMs() < deadlineMs) {
                for (var job : worker.poll(POLL)) {
                    worker.acknowledge(job, AcknowledgeType.REJECT);
                    awaited.remove(job.key());
                }
                worker.commitSync(WORK);
            }
        }
    }

    /** Rejects and redrives the remaining jobs of a healthy cluster that has lost nothing, and judges both topics. */
    void check() throws InterruptedException {
        if (acknowledged.isEmpty() || ledger.hasDamage() || clusters.hasFailedOver()) {
            return;
        }
        List<String> problems = new ArrayList<>();
        try (Admin admin = site.cluster().admin()) {
            Map<String, Integer> letters = count(LETTERS);
            for (int i = 0; i < ATTEMPTS && !letters.keySet().containsAll(acknowledged); i++) {
                Set<String> missing = new HashSet<>(acknowledged);
                missing.removeAll(letters.keySet());
                reject(missing);
                letters = count(LETTERS);
            }
            Terminal.Result redrive = site.terminal().run(REDRIVE, Terminal.Wait.LONG);
            if (redrive.exit() != 0) {
                problems.add("the last redrive fails: " + redrive.output().strip());
            }
            // A plan is too short for the default retention to delete a letter.
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, LETTERS);
            for (var config : admin.describeConfigs(List.of(topic)).all().get().values()) {
                if (!config.get("retention.ms").value().equals("-1")) {
                    problems.add("the dead letters expire, although their source keeps its records");
                }
            }
            problems.addAll(new RedriveCounts(letters, count(TOPIC), count(LETTERS)).violations(acknowledged));
        } catch (ExecutionException | KafkaException e) {
            problems.add("a request fails: " + Causes.message(e));
        }
        ledger.note(Inspection.DEAD_LETTERS.found(acknowledged.size(), problems));
    }

    /** Returns the number of committed records with each key. */
    private Map<String, Integer> count(String topic) throws InterruptedException, ExecutionException {
        Map<String, Integer> counts = new HashMap<>();
        try (LogReader reader = site.reader(ledger, true)) {
            List<String> failures = reader.read(
                    reader.ends(topic::equals),
                    List.of(),
                    LogReader.TIMEOUT,
                    record -> counts.merge(String.valueOf(record.key()), 1, Integer::sum));
            ledger.note(Inspection.REPORTS.found(1, failures));
        }
        return counts;
    }
}
