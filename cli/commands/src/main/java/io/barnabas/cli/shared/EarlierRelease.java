package io.barnabas.cli.shared;

import io.barnabas.net.admin.health.Survey;
import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.HealthRule;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Makes the verdict on a cluster whose nodes are too old to make it, with the survey and the rules that newer nodes use. */
record EarlierRelease(ClusterClient cluster, Admin admin, Collection<Node> nodes) {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Set<String> SETTINGS = Set.of(
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG,
            TopicConfigs.FOLLOWS.name());

    Verdict verdict() {
        try {
            return HealthRule.verdict(new Survey(this::layout, this::ask).observe());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    private CompletableFuture<ApiMessage> ask(int id, short version, ApiMessage request) {
        Node node = nodes.stream().filter(known -> known.id() == id).findFirst().orElseThrow();
        return CompletableFuture.supplyAsync(
                () -> {
                    try (KafkaConnection connection = cluster.connect(node, TIMEOUT)) {
                        return connection.call(ApiKeys.forId(request.apiKey()), version, request, ApiMessage.class);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private ClusterLayout layout() {
        Map<String, TopicDescription> topics = cluster.allTopics(admin);
        Map<String, Map<String, String>> settings = settings(topics.keySet());
        Map<Integer, Map<TopicPartition, ReplicaCondition>> conditions = nodes.stream()
                .filter(node -> !node.isFenced())
                .collect(Collectors.toMap(Node::id, node -> ReplicaConditions.all(cluster, node)));
        return new ClusterLayout(
                nodes.stream().map(Node::id).collect(Collectors.toCollection(TreeSet::new)),
                nodes.stream().filter(Node::isFenced).map(Node::id).collect(Collectors.toSet()),
                Set.of(),
                voters(),
                true,
                ClusterLayout.Balancing.UNAVAILABLE,
                topics.values().stream()
                        .map(topic -> ClusterLayout.Topic.of(
                                topic.name(),
                                settings.getOrDefault(topic.name(), Map.of()),
                                Map.of(),
                                topic.partitions().stream()
                                        .map(partition -> layout(topic.name(), partition, conditions))
                                        .toList()))
                        .toList());
    }

    /**
     * The members are the ISR and the eligible leader replicas. A member whose replica copies the log as a learner has lost
     * the files with which it was one.
     */
    private static ClusterLayout.Partition layout(
            String topic, TopicPartitionInfo info, Map<Integer, Map<TopicPartition, ReplicaCondition>> conditions) {
        TopicPartition id = new TopicPartition(topic, info.partition());
        List<Integer> inSync = info.isr().stream().map(Node::id).toList();
        Set<Integer> members = new HashSet<>(inSync);
        Optional.ofNullable(info.elr()).orElse(List.of()).forEach(node -> members.add(node.id()));
        Set<Integer> voters = members.stream()
                .filter(node -> Optional.ofNullable(
                                conditions.getOrDefault(node, Map.of()).get(id))
                        .flatMap(ReplicaCondition::copy)
                        .isEmpty())
                .collect(Collectors.toSet());
        List<Integer> replicas = info.replicas().stream().map(Node::id).toList();
        return new ClusterLayout.Partition(
                info.partition(), replicas, replicas.size(), members.size(), voters, inSync, 0);
    }

    private Map<String, Map<String, String>> settings(Set<String> topics) {
        Map<String, Map<String, String>> settings = new HashMap<>();
        admin.describeConfigs(topics.stream()
                        .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                        .toList())
                .values()
                .forEach((topic, described) ->
                        ifPermitted(described).ifPresent(config -> settings.put(topic.name(), needed(config))));
        return settings;
    }

    private static Map<String, String> needed(Config config) {
        return config.entries().stream()
                .filter(entry -> SETTINGS.contains(entry.name()) && entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private Set<Integer> voters() {
        return ifPermitted(admin.describeMetadataQuorum().quorumInfo()).stream()
                .flatMap(quorum -> quorum.voters().stream())
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    /** Returns an answer; empty when it is hidden from this user, or its topic was deleted a moment ago. */
    private <T> Optional<T> ifPermitted(KafkaFuture<T> answer) {
        try {
            return Optional.of(cluster.get(answer));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class) || e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
