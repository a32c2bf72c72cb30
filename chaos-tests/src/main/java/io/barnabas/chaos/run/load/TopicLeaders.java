package io.barnabas.chaos.run.load;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * The leaders of a topic's partitions and connections to them, for clients that send their own requests. For one
 * thread.
 */
final class TopicLeaders implements AutoCloseable {

    private final String topic;
    private final List<NodeConnection> bootstrap;
    private final Map<Integer, NodeConnection> nodes = new HashMap<>();
    private final Map<TopicPartition, Leader> leaders = new HashMap<>();
    private Uuid topicId = Uuid.ZERO_UUID;
    private int asked;

    record Leader(int node, int epoch) {}

    TopicLeaders(String bootstrap, String topic) {
        this(bootstrap, topic, 0);
    }

    /** @param first selects the node that is asked first. Clients that give up after one attempt must vary it. */
    TopicLeaders(String bootstrap, String topic, int first) {
        this.asked = first;
        this.topic = topic;
        this.bootstrap =
                List.of(bootstrap.split(",")).stream().map(NodeConnection::new).toList();
    }

    /** Refreshes the leaders from another node each time, since the previous one may be dead, frozen or isolated. */
    void learn() {
        NodeConnection node = bootstrap.get(asked++ % bootstrap.size());
        MetadataResponseData metadata;
        try {
            metadata = node.ask(MetadataRequest.Builder.forTopicNames(List.of(topic), false), MetadataResponse.class)
                    .data();
        } catch (IOException e) {
            return;
        }
        metadata.brokers()
                .forEach(broker -> nodes.computeIfAbsent(
                        broker.nodeId(), id -> new NodeConnection(broker.host() + ":" + broker.port())));
        MetadataResponseData.MetadataResponseTopic described = metadata.topics().find(topic);
        if (described == null) {
            return;
        }
        topicId = described.topicId();
        for (MetadataResponseData.MetadataResponsePartition partition : described.partitions()) {
            if (nodes.containsKey(partition.leaderId())) {
                leaders.merge(
                        new TopicPartition(topic, partition.partitionIndex()),
                        new Leader(partition.leaderId(), partition.leaderEpoch()),
                        (known, told) -> told.epoch() >= known.epoch() ? told : known);
            }
        }
    }

    /** Returns the known leaders. */
    Map<TopicPartition, Leader> known() {
        return leaders;
    }

    Uuid topicId() {
        return topicId;
    }

    NodeConnection connection(int node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    @Override
    public void close() {
        bootstrap.forEach(NodeConnection::close);
        nodes.values().forEach(NodeConnection::close);
    }
}
