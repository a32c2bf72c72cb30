package io.barnabas.cli.topic;

import io.barnabas.cli.balance.BalanceText;
import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Goal;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Has the balancer change the replication factor of topics. */
public final class ReplicationChange {

    private final ClusterClient cluster;
    private final Admin admin;
    private final BalancerClient balancer;
    private final List<String> topics;
    private final int factor;
    private final boolean sharesRacks;

    public ReplicationChange(ClusterClient cluster, Admin admin, List<String> topics, int factor, boolean sharesRacks) {
        this.cluster = cluster;
        this.admin = admin;
        this.balancer = new BalancerClient(cluster, admin);
        this.topics = topics;
        this.factor = factor;
        this.sharesRacks = sharesRacks;
    }

    /** Fails when the change would be refused, and changes nothing. */
    public void validate() {
        send(true);
    }

    /** Fails when the change would be refused; otherwise returns which topics would lose replicas. */
    List<String> preview() {
        validate();
        List<String> lowered = cluster.get(admin.describeTopics(topics).allTopicNames()).values().stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.replicas().size() > factor))
                .map(topic -> topic.name())
                .sorted()
                .toList();
        return lowered.isEmpty()
                ? List.of()
                : List.of("This deletes replicas of " + Words.some(lowered) + " until each partition has "
                        + Words.count(factor, "replica") + ", so that "
                        + (factor == 1 ? "the loss of one disk loses records." : "fewer node failures are tolerated."));
    }

    private BalanceReport send(boolean dryRun) {
        return balancer.ask(new BalanceRequest(
                BalanceRequest.Action.SET_REPLICATION_FACTOR, topics, factor, sharesRacks, List.of(), dryRun));
    }

    public void begin(PrintWriter out) {
        BalanceReport planned = send(false);
        out.println("Replication factor " + factor + " for " + Words.count(topics.size(), "topic") + ": "
                + BalanceText.summary(planned.planned()));
        out.flush();
    }

    /** Waits until the balancer is done, and then checks each partition. */
    public void await(Progress progress) {
        balancer.await(progress, this::isDone);
        // The node that describes the topics may be a moment behind the one that leads the quorum.
        List<String> others =
                Pause.WAITS.poll(Duration.ofSeconds(10), Duration.ofMillis(200), this::others, List::isEmpty);
        if (!others.isEmpty()) {
            throw new CommandFailedException(Words.some(others) + " did not get " + Words.count(factor, "replica")
                    + "; another request has changed them");
        }
    }

    private boolean isDone(BalanceReport report) {
        List<String> open =
                topics.stream().filter(report.replicationFactors()::containsKey).toList();
        if (!open.isEmpty() && report.moving().count() == 0 && report.planned().count() == 0) {
            report.obstacles().stream()
                    .filter(obstacle -> obstacle.blocks(Goal.REPLICATION_FACTOR))
                    .findFirst()
                    .ifPresent(block -> {
                        throw new CommandFailedException(block.text()
                                + ". The cluster keeps the request and continues automatically when this is resolved");
                    });
        }
        return open.isEmpty();
    }

    /** Returns the topics that have a partition with another number of replicas. */
    private List<String> others() {
        return cluster.get(admin.describeTopics(topics).allTopicNames()).values().stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.replicas().size() < factor
                                || partition.replicas().size() > factor
                                        && !isMoving(topic.name(), partition.partition())))
                .map(topic -> topic.name())
                .sorted()
                .toList();
    }

    /** A partition that moves has its old and its new replicas. */
    private boolean isMoving(String topic, int partition) {
        return !cluster.get(admin.listPartitionReassignments(Set.of(new TopicPartition(topic, partition)))
                        .reassignments())
                .isEmpty();
    }
}
