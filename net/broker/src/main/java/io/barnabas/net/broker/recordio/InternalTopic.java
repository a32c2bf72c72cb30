package io.barnabas.net.broker.recordio;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.config.DefaultReplicationFactor;
import io.barnabas.net.common.config.TopicConfigs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;

/**
 * A topic that nodes write for a feature of their own, and create when it is missing.
 *
 * @param partitions -1 for {@code num.partitions}
 * @param replicas the replication factor, or as many nodes as there are; -1 for {@code default.replication.factor}
 * @param configs the settings that the feature relies on
 */
public record InternalTopic(String name, int partitions, int replicas, Map<String, String> configs) {
    private static final short CREATE_VERSION = 7;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Thrown when a topic of this name was created with other settings. The message says what to change. */
    public static final class UnfitException extends IOException {
        private static final long serialVersionUID = 1L;

        UnfitException(String message) {
            super(message);
        }
    }

    /** Returns the topic if it exists, whatever its settings. */
    public Optional<TopicInfo> find(PeerAccess broker) {
        return broker.image().topic(name);
    }

    /** Returns the topic for writing, and creates it first if it is missing. Fails with an IOException. */
    public CompletableFuture<TopicInfo> require(PeerAccess broker) {
        return require(broker, Map.of());
    }

    /** @param initial further settings of a new topic, which an operator may change */
    public CompletableFuture<TopicInfo> require(PeerAccess broker, Map<String, String> initial) {
        return find(broker)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> create(broker, initial))
                .thenApply(topic -> requireFit(broker, topic));
    }

    private TopicInfo requireFit(PeerAccess broker, TopicInfo topic) {
        configs.forEach((key, value) -> {
            String inForce = Objects.requireNonNull(TopicConfigs.all().get(key))
                    .text(topic.configs(), broker.nodeSettings().inForce());
            if (!inForce.strip().equalsIgnoreCase(value)) {
                throw new UncheckedIOException(new UnfitException("topic " + name + " needs " + key + "=" + value
                        + "; run 'barnabas config set topic:" + name + " " + key + "=" + value + "'"));
            }
        });
        return topic;
    }

    private CompletableFuture<TopicInfo> create(PeerAccess broker, Map<String, String> initial) {
        MetadataImage image = broker.image();
        Optional<NodeInfo> self = image.node(broker.nodeId());
        if (self.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("node " + broker.nodeId() + " is not registered"));
        }
        CreatableTopic topic = new CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) Math.min(replicas, DefaultReplicationFactor.nodes(image)));
        Map<String, String> all = new HashMap<>(initial);
        all.putAll(configs);
        all.forEach((key, value) ->
                topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs((int) TIMEOUT.toMillis());
        request.topics().add(topic);
        return broker.peers()
                .ask(self.get(), CREATE_VERSION, request, TIMEOUT)
                .thenApply(answer -> find(broker)
                        .orElseThrow(
                                () -> new UncheckedIOException(new IOException("topic " + name + " cannot be created: "
                                        + ((CreateTopicsResponseData) answer)
                                                .topics()
                                                .iterator()
                                                .next()
                                                .errorMessage()))));
    }
}
