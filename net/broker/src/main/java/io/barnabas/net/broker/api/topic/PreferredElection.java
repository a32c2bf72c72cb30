package io.barnabas.net.broker.api.topic;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.text.Causes;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * Transfers the leadership of partitions to their preferred replicas, the first in each list. Only a partition's leader can
 * do so: for partitions that other nodes lead, this node sends them the same request, once.
 */
final class PreferredElection {

    private static final short VERSION = 2;
    private static final int MAX_WAIT_MS = 30_000;
    private static final int MARGIN_MS = 2_000;
    private static final long POLL_MS = 10;

    private final Broker broker;

    PreferredElection(Broker broker) {
        this.broker = broker;
    }

    /** Returns the outcome for each partition, once this node's metadata shows the new leaders; never fails. */
    CompletableFuture<Map<TopicPartition, ApiError>> elect(
            RequestContext context, Set<TopicPartition> wanted, int timeoutMs) {
        int waitMs = Math.clamp(timeoutMs, 1, MAX_WAIT_MS);
        Map<TopicPartition, ApiError> outcomes = new ConcurrentSkipListMap<>(ElectLeadersHandler.BY_NAME);
        Map<Integer, Set<TopicPartition>> elsewhere = new HashMap<>();
        List<CompletableFuture<?>> under = new ArrayList<>();
        for (TopicPartition id : wanted) {
            if (OffsetsTopic.NAME.equals(id.topic())) {
                outcomes.put(id, new ApiError(Errors.ELECTION_NOT_NEEDED, OffsetsTopic.READ_ONLY));
                continue;
            }
            Optional<TopicInfo> topic = broker.image().topic(id.topic());
            if (topic.isEmpty()
                    || id.partition() < 0
                    || id.partition() >= topic.get().partitions().size()) {
                outcomes.put(id, new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "there is no partition " + id));
                continue;
            }
            PartitionInfo partition = topic.get().partitions().get(id.partition());
            int leader = broker.leaderOf(topic.get().id(), id.partition()).leader();
            int first = partition.wanted().getFirst();
            Optional<ApiError> obstacle = obstacle(first, leader);
            if (obstacle.isPresent()) {
                outcomes.put(id, obstacle.get());
            } else if (leader == broker.nodeId()) {
                under.add(handOver(topic.get(), id, first).thenAccept(outcome -> outcomes.put(id, outcome)));
            } else if (PeerRequests.isFromPeer(context)) {
                outcomes.put(id, new ApiError(Errors.NOT_LEADER_OR_FOLLOWER, "node " + leader + " leads " + id));
            } else {
                elsewhere
                        .computeIfAbsent(leader, node -> new TreeSet<>(ElectLeadersHandler.BY_NAME))
                        .add(id);
            }
        }
        elsewhere.forEach((node, ids) -> under.add(passOn(node, ids, waitMs).thenAccept(outcomes::putAll)));
        return CompletableFuture.allOf(under.toArray(CompletableFuture[]::new))
                .thenCompose(done -> shown(outcomes, context.eventLoop(), waitMs))
                .thenApply(done -> outcomes);
    }

    private Optional<ApiError> obstacle(int preferred, int leader) {
        if (leader == preferred) {
            return Optional.of(new ApiError(Errors.ELECTION_NOT_NEEDED, "node " + leader + " is already the leader"));
        }
        boolean live =
                broker.image().node(preferred).filter(node -> !node.fenced()).isPresent();
        if (!live || leader < 0) {
            return Optional.of(
                    unavailable(live ? "the partition currently has no leader" : "node " + preferred + " is not live"));
        }
        return Optional.empty();
    }

    private static ApiError unavailable(String reason) {
        return new ApiError(Errors.PREFERRED_LEADER_NOT_AVAILABLE, reason);
    }

    private CompletableFuture<ApiError> handOver(TopicInfo topic, TopicPartition id, int preferred) {
        Optional<PartitionReplica> replica = broker.replica(topic.id(), id.partition());
        Optional<LedPartition> led = replica.flatMap(here -> broker.partitions().led(here.partitionId()));
        if (led.isEmpty() || !led.get().keepsUp(preferred)) {
            return CompletableFuture.completedFuture(
                    unavailable("node " + preferred + " is not up to date with " + id));
        }
        return broker.partitions()
                .handOver(replica.get().partitionId(), preferred)
                .handle((done, error) -> error == null ? ApiError.NONE : unavailable(Causes.message(error)));
    }

    private CompletableFuture<Map<TopicPartition, ApiError>> passOn(int leader, Set<TopicPartition> ids, int waitMs) {
        Optional<NodeInfo> node = broker.image().node(leader).filter(known -> !known.fenced());
        if (node.isEmpty()) {
            return CompletableFuture.completedFuture(
                    forAll(ids, unavailable("the leader, node " + leader + ", is not live")));
        }
        ElectLeadersRequestData request = new ElectLeadersRequestData().setTimeoutMs(waitMs);
        NamedPartitions named = new NamedPartitions();
        ids.forEach(id -> named.add(id.topic(), id.partition()));
        named.forEach((topic, partitions) -> request.topicPartitions()
                .add(new TopicPartitions().setTopic(topic).setPartitions(List.copyOf(partitions))));
        return broker.peers()
                .ask(node.get(), VERSION, request, Duration.ofMillis((long) waitMs + MARGIN_MS))
                .thenApply(answer -> outcomes(ids, (ElectLeadersResponseData) answer))
                .exceptionally(
                        error -> forAll(ids, unavailable("the leader does not respond: " + Causes.message(error))));
    }

    private static Map<TopicPartition, ApiError> outcomes(Set<TopicPartition> ids, ElectLeadersResponseData answer) {
        Map<TopicPartition, ApiError> outcomes =
                forAll(ids, unavailable("the leader returned no result for the partition"));
        answer.replicaElectionResults()
                .forEach(topic -> topic.partitionResult()
                        .forEach(result -> outcomes.put(
                                new TopicPartition(topic.topic(), result.partitionId()),
                                new ApiError(Errors.forCode(result.errorCode()), result.errorMessage()))));
        return outcomes;
    }

    private static Map<TopicPartition, ApiError> forAll(Collection<TopicPartition> ids, ApiError error) {
        Map<TopicPartition, ApiError> outcomes = new TreeMap<>(ElectLeadersHandler.BY_NAME);
        ids.forEach(id -> outcomes.put(id, error));
        return outcomes;
    }

    /** Waits until this node's metadata shows the new leaders, so that the client's next request finds them. */
    private CompletableFuture<Void> shown(Map<TopicPartition, ApiError> outcomes, EventLoop timer, int waitMs) {
        List<TopicPartition> elected = outcomes.entrySet().stream()
                .filter(outcome -> outcome.getValue().isSuccess())
                .map(Map.Entry::getKey)
                .toList();
        CompletableFuture<Void> shown = new CompletableFuture<>();
        look(elected, timer, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs / 2), shown);
        return shown;
    }

    private void look(
            List<TopicPartition> elected, EventLoop timer, long deadlineNanos, CompletableFuture<Void> shown) {
        // Runs on an event loop, so it stops at the first partition that is not shown yet.
        int first = 0;
        while (first < elected.size() && leadsAsPreferred(elected.get(first))) {
            first++;
        }
        List<TopicPartition> missing = elected.subList(first, elected.size());
        if (missing.isEmpty() || System.nanoTime() - deadlineNanos >= 0) {
            shown.complete(null);
        } else {
            timer.schedule(() -> look(missing, timer, deadlineNanos, shown), POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private boolean leadsAsPreferred(TopicPartition id) {
        return broker.image()
                .topic(id.topic())
                .filter(topic -> id.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(id.partition()))
                .map(partition -> partition.leader() == partition.wanted().getFirst())
                .orElse(true);
    }
}
