package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.client.ReplicaChoice;
import io.barnabas.net.client.ReplicaCondition;
import io.barnabas.net.client.ReplicaRemains;
import io.barnabas.net.client.rules.SurvivorRule;
import io.barnabas.net.health.rules.PartitionHealth;
import io.barnabas.net.kafka.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Has partitions without a majority continue with the replica that {@link SurvivorRule} chooses, as 'partition recover' does. */
record ReplicaElection(Broker broker) {

    /** A node reads the whole logs of its failed replicas before it answers. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final int AT_ONCE = 200;

    /**
     * The result of one attempt.
     *
     * @param recovered a sentence for each partition that was recovered
     * @param postponed the partitions that were left as they are, since a replica in an offline log directory may hold the most
     *     records; each with that directory and its node
     */
    record Outcome(List<String> recovered, Map<TopicPartition, String> postponed) {}

    Outcome recover(List<PartitionHealth> partitions) throws InterruptedException, ExecutionException {
        Outcome outcome = new Outcome(new ArrayList<>(), new HashMap<>());
        for (List<TopicPartition> some : partitions.stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .gather(Gatherers.windowFixed(AT_ONCE))
                .toList()) {
            List<CompletableFuture<Optional<String>>> elections = new ArrayList<>();
            Map<Integer, DescribeLogDirsResponseData> answers = survey(some);
            outcome.postponed().putAll(inOfflineDirectories(answers));
            remains(answers).forEach((partition, replicas) -> {
                if (!outcome.postponed().containsKey(partition)) {
                    elections.add(elect(partition, replicas));
                }
            });
            for (CompletableFuture<Optional<String>> election : elections) {
                election.get().ifPresent(outcome.recovered()::add);
            }
        }
        return outcome;
    }

    private Map<Integer, DescribeLogDirsResponseData> survey(List<TopicPartition> partitions)
            throws InterruptedException, ExecutionException {
        Map<Integer, DescribeLogDirsResponseData> answers = new HashMap<>();
        for (NodeInfo node : broker.quorum().image().nodes().values()) {
            if (!node.fenced()) {
                answers.put(node.id(), (DescribeLogDirsResponseData) broker.peers()
                        .ask(node, ReplicaCondition.FIRST_VERSION, ReplicaRemains.request(partitions), TIMEOUT)
                        .get());
            }
        }
        return answers;
    }

    /** Returns the partitions that have a replica in an offline log directory, each with that directory and its node. */
    static Map<TopicPartition, String> inOfflineDirectories(Map<Integer, DescribeLogDirsResponseData> answers) {
        Map<TopicPartition, String> places = new HashMap<>();
        answers.forEach((node, answer) -> answer.results().stream()
                .filter(directory -> directory.errorCode() != Errors.NONE.code())
                .forEach(directory -> directory
                        .topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(partition -> places.put(
                                        new TopicPartition(topic.name(), partition.partitionIndex()),
                                        directory.logDir() + " of node " + node)))));
        return places;
    }

    private static Map<TopicPartition, Map<Integer, ReplicaRemains>> remains(
            Map<Integer, DescribeLogDirsResponseData> answers) {
        Map<TopicPartition, Map<Integer, ReplicaRemains>> remains = new HashMap<>();
        answers.forEach((node, answer) -> ReplicaRemains.in(answer)
                .forEach((partition, replica) ->
                        remains.computeIfAbsent(partition, _ -> new HashMap<>()).put(node, replica)));
        return remains;
    }

    private CompletableFuture<Optional<String>> elect(TopicPartition partition, Map<Integer, ReplicaRemains> replicas) {
        MetadataImage image = broker.quorum().image();
        int best = new SurvivorRule(replicas).best().orElseThrow();
        ReplicaRemains chosen = Objects.requireNonNull(replicas.get(best));
        String outcome = partition.topic() + ":" + partition.partition() + " continues with the replica on node " + best
                + (chosen.keptOffsets() == 0
                        ? ", which holds no records"
                        : ", which ends at offset " + chosen.end().offset())
                + chosen.failure()
                        .map(reason -> ". That replica has failed, and its unreadable records are lost: " + reason)
                        .orElse("");
        return broker.peers()
                .ask(
                        image.node(broker.nodeId()).orElseThrow(),
                        ReplicaChoice.FIRST_VERSION,
                        ReplicaChoice.request(partition, best),
                        TIMEOUT)
                .thenApply(answer ->
                        ReplicaChoice.refusal((ElectLeadersResponseData) answer).isEmpty()
                                ? Optional.of(outcome)
                                : Optional.empty());
    }
}
