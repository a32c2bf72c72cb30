package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.rules.SurvivorRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * Recovers partitions that have lost the majority of their replicas, each from a single replica (unclean election). Raft
 * elects no leader in that case, because the lost replicas may have acknowledged records that the remaining one lacks. Such
 * records are lost.
 */
final class UncleanElection {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Broker broker;
    private final Proposals proposals;
    private final TopicReadiness readiness;

    UncleanElection(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
        this.readiness = new TopicReadiness(broker);
    }

    /**
     * Returns the outcome for each partition; never fails.
     *
     * @param chosen the node whose replica of the one partition continues; empty for the choice of {@link SurvivorRule}
     */
    CompletableFuture<Map<TopicPartition, ApiError>> elect(
            RequestContext context, Set<TopicPartition> wanted, OptionalInt chosen, int timeoutMs) {
        Map<TopicPartition, ApiError> outcomes = new ConcurrentSkipListMap<>(ElectLeadersHandler.BY_NAME);
        return CompletableFuture.allOf(wanted.stream()
                        .map(id ->
                                elect(context, id, chosen, timeoutMs).thenAccept(outcome -> outcomes.put(id, outcome)))
                        .toArray(CompletableFuture[]::new))
                .thenApply(done -> outcomes);
    }

    private CompletableFuture<ApiError> elect(
            RequestContext context, TopicPartition id, OptionalInt chosen, int timeoutMs) {
        MetadataImage image = broker.image();
        if (OffsetsTopic.NAME.equals(id.topic())) {
            return done(Errors.ELECTION_NOT_NEEDED, OffsetsTopic.READ_ONLY);
        }
        Optional<TopicInfo> topic = image.topic(id.topic());
        if (topic.isEmpty()
                || id.partition() < 0
                || id.partition() >= topic.get().partitions().size()) {
            return done(Errors.UNKNOWN_TOPIC_OR_PARTITION, "there is no partition " + id);
        }
        PartitionInfo partition = topic.get().partitions().get(id.partition());
        List<NodeInfo> live = partition.replicas().stream()
                .flatMap(node -> image.node(node).stream())
                .filter(node -> !node.fenced())
                .toList();
        if (live.isEmpty()) {
            return done(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE, "no replica of " + id + " is live");
        }
        // The quorum refuses the recovery from every replica or from none. Most partitions need no recovery, and their
        // nodes are not asked.
        if (chosen.isEmpty()
                && proposals.rehearse(recover(topic.get(), id, live.getFirst().id(), Map.of()))
                        instanceof Proposals.Answer.Failed failed) {
            return done(failed.error(), failed.message());
        }
        return remains(live, id).thenCompose(answers -> {
            // A silent replica may work, so that no recovery is needed, or hold more than all others.
            List<Integer> silent = live.stream()
                    .map(NodeInfo::id)
                    .filter(other -> !answers.containsKey(other))
                    .toList();
            if (!silent.isEmpty()) {
                return noAnswer(silent);
            }
            Map<Integer, ReplicaRemains> replicas = new HashMap<>();
            answers.forEach((node, answer) -> answer.ifPresent(replica -> replicas.put(node, replica)));
            return switch (decide(topic.get(), id, live, new SurvivorRule(replicas), chosen)) {
                case Decision.Refuse refuse -> done(refuse.error(), refuse.message());
                case Decision.Recover recover ->
                    new RecoveryPrecautions(broker)
                            .take(
                                    recover.command(),
                                    Objects.requireNonNull(
                                            replicas.get(recover.command().node())))
                            .thenCompose(error -> error.isFailure()
                                    ? CompletableFuture.completedFuture(error)
                                    : bringBack(context, recover.command(), id, timeoutMs));
            };
        });
    }

    private sealed interface Decision {
        record Recover(MetadataCommand.RecoverPartition command) implements Decision {}

        record Refuse(Errors error, String message) implements Decision {}
    }

    private Decision decide(
            TopicInfo topic, TopicPartition id, List<NodeInfo> live, SurvivorRule rule, OptionalInt chosen) {
        Optional<Integer> best = rule.best();
        if (best.isEmpty()) {
            return noLeader("no live node has opened its replica of " + id + "; try again");
        }
        int node = chosen.orElseGet(best::get);
        IntPredicate hasFailed = other -> Optional.ofNullable(rule.replicas().get(other))
                .filter(replica -> !replica.works())
                .isPresent();
        if (rule.bestWorking().isPresent()
                && proposals.rehearse(recover(topic, id, rule.bestWorking().get(), epochs(live, hasFailed)))
                        instanceof Proposals.Answer.Failed failed) {
            return new Decision.Refuse(failed.error(), failed.message());
        }
        Optional<String> objection = rule.objection(node);
        if (objection.isPresent()) {
            return noLeader(objection.get());
        }
        if (!hasFailed.test(node)) {
            return new Decision.Recover(recover(topic, id, node, epochs(live, hasFailed)));
        }
        String damaged = "the replica of " + id + " with the most records, on node " + node + ", has failed; ";
        if (chosen.isEmpty()) {
            return noLeader(damaged + "'barnabas partition recover " + id.topic() + ":" + id.partition()
                    + "' recovers its readable records");
        }

        // The quorum takes a failed replica only when no other one counts. The working ones were found to hold less.
        return new Decision.Recover(recover(topic, id, node, epochs(live, rule.replicas()::containsKey)));
    }

    private static Decision noLeader(String message) {
        return new Decision.Refuse(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE, message);
    }

    private CompletableFuture<ApiError> bringBack(
            RequestContext context, MetadataCommand recovery, TopicPartition id, int timeoutMs) {
        return proposals
                .propose(recovery)
                .thenComposeAsync(
                        answer -> answer instanceof Proposals.Answer.Failed failed
                                ? done(failed.error(), failed.message())
                                : readiness
                                        .await(id.topic(), context.eventLoop(), timeoutMs)
                                        .thenCompose(_ -> new RecoveryPrecautions(broker).raiseGroups(id))
                                        .thenApply(_ -> ApiError.NONE),
                        context.eventLoop());
    }

    private MetadataCommand.RecoverPartition recover(
            TopicInfo topic, TopicPartition id, int node, Map<Integer, Long> failed) {
        return new MetadataCommand.RecoverPartition(topic.id(), id.partition(), node, failed, true);
    }

    private static CompletableFuture<ApiError> noAnswer(List<Integer> nodes) {
        return done(
                Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                "nodes " + nodes + " did not report the state of their replicas in time; try again");
    }

    private static CompletableFuture<ApiError> done(Errors error, String message) {
        return CompletableFuture.completedFuture(new ApiError(error, message));
    }

    /** Returns some of the nodes, each with its node epoch at the time of the request. */
    private static Map<Integer, Long> epochs(List<NodeInfo> nodes, IntPredicate which) {
        return nodes.stream()
                .filter(node -> which.test(node.id()))
                .collect(Collectors.toMap(NodeInfo::id, NodeInfo::epoch));
    }

    /** Returns the replicas of the nodes that answer; empty for a node that has not opened one. */
    private CompletableFuture<Map<Integer, Optional<ReplicaRemains>>> remains(List<NodeInfo> nodes, TopicPartition id) {
        Map<Integer, Optional<ReplicaRemains>> answers = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(nodes.stream()
                        .map(node -> remains(node, id).thenAccept(answer -> answers.put(node.id(), answer)))
                        .toArray(CompletableFuture[]::new))
                .handle((done, silence) -> answers);
    }

    private CompletableFuture<Optional<ReplicaRemains>> remains(NodeInfo node, TopicPartition id) {
        return broker.peers()
                .ask(node, ReplicaCondition.FIRST_VERSION, ReplicaRemains.request(List.of(id)), TIMEOUT)
                .thenApply(answer -> Optional.ofNullable(
                        ReplicaRemains.in((DescribeLogDirsResponseData) answer).get(id)));
    }
}
