package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.check.ReplicaContent;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Compares the in-sync replicas of all partitions, after the clients have stopped. A difference counts only if it lasts, since a
 * follower may lag, a transaction may time out, and compaction may overtake the reader.
 */
final class ReplicaComparison {

    private static final Duration SETTLING = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Endpoint endpoint;
    private final Admin admin;
    private final Findings findings;
    private final Map<Node, ReplicaReader> readers = new HashMap<>();
    private final Set<TopicPartition> agreed = new HashSet<>();

    private ReplicaComparison(Endpoint endpoint, Admin admin, Findings findings) {
        this.endpoint = endpoint;
        this.admin = admin;
        this.findings = findings;
    }

    static Fact.Checked of(ChaosCluster cluster) throws InterruptedException {
        Findings findings = new Findings(Inspection.REPLICAS.promise());
        try (Admin admin = cluster.admin()) {
            new ReplicaComparison(cluster.endpoint(), admin, findings).run();
        }
        return findings.judgement().fact();
    }

    private void run() throws InterruptedException {
        try {
            List<String> problems = Waits.INTERRUPTIBLE.poll(SETTLING, PAUSE, this::compareAll, List::isEmpty);
            problems.forEach(problem -> findings.broken(problem, Place.of("cluster")));

        } finally {
            readers.values().forEach(ReplicaReader::close);
        }
    }

    /** Returns a sentence for each partition whose replicas have not agreed yet. */
    private List<String> compareAll() throws InterruptedException {
        List<String> problems = new ArrayList<>();
        try {
            for (TopicDescription topic : ReplicatedTopics.describe(admin)) {
                for (TopicPartitionInfo info : topic.partitions()) {
                    TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                    if (info.isr().size() > 1 && !agreed.contains(partition)) {
                        compare(partition, info.isr())
                                .ifPresentOrElse(
                                        problem -> problems.add(partition + ": " + problem),
                                        () -> agreed.add(partition));
                    }
                }
            }
        } catch (ExecutionException e) {
            problems.add("the partitions cannot be described: " + Causes.message(e));
        }
        return problems;
    }

    private Optional<String> compare(TopicPartition partition, List<Node> nodes)
            throws InterruptedException, ExecutionException {
        long start = offset(partition, OffsetSpec.earliestLocal());
        long end = offset(partition, OffsetSpec.latest());
        boolean isCompacted = isCompacted(partition.topic());
        List<ReplicaContent> replicas = new ArrayList<>();
        try {
            for (Node node : nodes) {
                replicas.add(readers.computeIfAbsent(node, _ -> new ReplicaReader(endpoint, node))
                        .read(partition, start, end));
            }
        } catch (IOException e) {
            return Optional.of(Causes.message(e));
        }
        // The longest replica has all offsets that any two share.
        replicas.sort(Comparator.comparingLong(ReplicaContent::start));
        ReplicaContent longest = replicas.removeFirst();
        Optional<String> difference = replicas.stream()
                .flatMap(replica -> replica.differenceFrom(longest, isCompacted).stream())
                .findFirst();
        if (difference.isEmpty()) {
            replicas.forEach(replica -> findings.checked(replica.entries().size()));
        }
        return difference;
    }

    private long offset(TopicPartition partition, OffsetSpec which) throws InterruptedException, ExecutionException {
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private boolean isCompacted(String topic) throws InterruptedException, ExecutionException {
        return admin
                .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
                .all()
                .get()
                .values()
                .stream()
                .anyMatch(config -> config.get(TopicConfig.CLEANUP_POLICY_CONFIG)
                        .value()
                        .contains(TopicConfig.CLEANUP_POLICY_COMPACT));
    }
}
