package io.barnabas.net.feature.copy.link.reverse;

import static java.util.Objects.requireNonNull;

import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.kafkaclient.BoundedClients;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import io.barnabas.net.feature.copy.link.reverse.rules.Log;
import io.barnabas.net.feature.copy.link.reverse.rules.ReverseMachine;
import io.barnabas.net.feature.copy.link.reverse.rules.ReversePlan.PrimaryTopic;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.link.source.SourceProblems;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The topics of the new primary at one moment, and connections to their leaders. For any thread; its methods block. */
final class NewPrimary implements AutoCloseable {

    private final Map<String, Object> settings;
    private final Map<String, TopicDescription> descriptions = new HashMap<>();
    private final Map<String, PrimaryTopic> topics = new HashMap<>();
    private final Map<Node, Queue<KafkaConnection>> idle = new ConcurrentHashMap<>();

    /** Describes the topics whose names are wanted. */
    NewPrimary(String link, LinkSource source, Predicate<String> isWanted) throws IOException {
        this.settings = SourceClients.settings(link, source);
        try {
            Admin admin = BoundedClients.admin(settings);
            try {
                describe(admin, source, isWanted);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException e) {
            LinkProblem problem = SourceProblems.of(source, e);
            throw new IOException(
                    ("the new primary cannot be read. " + problem.text() + " " + problem.advice()).strip(), e);
        } catch (InterruptedException e) {
            throw Waits.IO.interrupted(e);
        }
    }

    private void describe(Admin admin, LinkSource source, Predicate<String> isWanted)
            throws ExecutionException, InterruptedException, Blocked {
        String clusterId = admin.describeCluster().clusterId().get();
        if (!source.clusterId().equals(clusterId)) {
            throw new Blocked("cluster " + clusterId + " responds instead of the new primary, " + source);
        }
        List<String> names =
                admin.listTopics().names().get().stream().filter(isWanted).toList();
        descriptions.putAll(admin.describeTopics(names).allTopicNames().get());
        Map<ConfigResource, Config> configs = admin.describeConfigs(names.stream()
                        .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                        .toList())
                .all()
                .get();
        descriptions.forEach((name, topic) -> {
            Optional<Config> config =
                    Optional.ofNullable(configs.get(new ConfigResource(ConfigResource.Type.TOPIC, name)));
            boolean isCompacted =
                    value(config, TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_COMPACT);
            topics.put(
                    name,
                    new PrimaryTopic(
                            topic.topicId(),
                            topic.partitions().size(),
                            isCompacted,
                            value(config, TopicConfigs.FOLLOWS.name())));
        });
    }

    private static String value(Optional<Config> config, String key) {
        return config.map(all -> all.get(key)).map(ConfigEntry::value).orElse("");
    }

    Map<String, PrimaryTopic> topics() {
        return topics;
    }

    /** Returns a partition of one of the {@link #topics}. */
    Log log(TopicPartition partition, RecordMemory memory) {
        TopicDescription topic = requireNonNull(descriptions.get(partition.topic()));
        Node leader = topic.partitions().get(partition.partition()).leader();
        return new FetchedLog(
                "the new primary", new TopicIdPartition(topic.topicId(), partition), memory, (version, request) -> {
                    if (leader == null || leader.isEmpty()) {
                        throw new Blocked(ReverseMachine.name(partition) + " has no leader on the new primary");
                    }
                    return ask(leader, version, request);
                });
    }

    private ApiMessage ask(Node node, short version, ApiMessage request) throws IOException {
        Queue<KafkaConnection> connections = idle.computeIfAbsent(node, _ -> new ConcurrentLinkedQueue<>());
        KafkaConnection connection = connections.poll();
        try {
            if (connection == null) {
                connection = new KafkaConnection(node, settings, SourceClients.TIMEOUT);
            }
            ApiMessage response = connection.call(ApiKeys.forId(request.apiKey()), version, request, ApiMessage.class);
            connections.add(connection);
            return response;
        } catch (IOException | KafkaException e) {
            if (connection != null) {
                connection.close();
            }
            throw new IOException("node " + node.id() + " of the new primary does not respond: " + e.getMessage(), e);
        }
    }

    /** Closes the connections; no read may be under way. */
    @Override
    public void close() {
        idle.values().forEach(connections -> connections.forEach(KafkaConnection::close));
    }
}
