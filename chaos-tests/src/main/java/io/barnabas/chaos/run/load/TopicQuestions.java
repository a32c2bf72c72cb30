package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Describes topics linearizably. A description alone is not linearizable: every node responds from the metadata that it
 * has applied, which may be stale. So each description first changes a config of a barrier topic through the same node.
 * A node responds to a change only when it has applied it, and with it all earlier changes. For one thread.
 */
final class TopicQuestions implements AutoCloseable {

    private static final int TRIES = 5;

    private final NodeConnection node;
    private final String barrier;

    /**
     * Creates a client of one node.
     *
     * @param barrier a topic that exists during the whole run and is never described
     */
    TopicQuestions(NodeConnection node, String barrier) {
        this.node = node;
        this.barrier = barrier;
    }

    /**
     * Returns the state of a topic at one instant during the call.
     *
     * @param change a value that was not used before, so that the barrier is a real change
     * @throws IOException when the node fails or does not respond
     */
    Answer.TopicDescription describe(String topic, long change) throws IOException {
        passBarrier(change);
        for (int i = 0; i < TRIES; i++) {
            MetadataResponseTopic before = metadata(topic);
            if (before.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                return Answer.TopicDescription.absent();
            }
            Map<String, String> configs = new HashMap<>();
            boolean isThere = configs(topic, configs);
            // A topic's partition count does not change here, so the same id before and after shows a consistent state.
            if (isThere && before.topicId().equals(metadata(topic).topicId())) {
                return new Answer.TopicDescription(before.partitions().size(), configs);
            }
        }
        throw new IOException("topic " + topic + " was recreated " + TRIES + " times while it was described");
    }

    private void passBarrier(long change) throws IOException {
        IncrementalAlterConfigsRequestData.AlterableConfigCollection changes =
                new IncrementalAlterConfigsRequestData.AlterableConfigCollection();
        changes.add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                .setName(TopicConfig.RETENTION_MS_CONFIG)
                .setConfigOperation(AlterConfigOp.OpType.SET.id())
                .setValue(Long.toString(change)));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(barrier)
                        .setConfigs(changes));
        IncrementalAlterConfigsResponse response =
                node.ask(new IncrementalAlterConfigsRequest.Builder(request), IncrementalAlterConfigsResponse.class);
        short error = response.data().responses().getFirst().errorCode();
        if (error != Errors.NONE.code()) {
            throw new IOException("the change before the question failed: " + Errors.forCode(error));
        }
    }

    private MetadataResponseTopic metadata(String topic) throws IOException {
        MetadataResponse response =
                node.ask(MetadataRequest.Builder.forTopicNames(List.of(topic), false), MetadataResponse.class);
        MetadataResponseTopic described = response.data().topics().find(topic);
        if (described == null) {
            throw new IOException("the node returned no metadata for topic " + topic);
        }
        if (described.errorCode() != Errors.NONE.code()
                && described.errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            throw new IOException("topic " + topic + ": " + Errors.forCode(described.errorCode()));
        }
        return described.topicId() == null ? described.setTopicId(Uuid.ZERO_UUID) : described;
    }

    /** Returns whether the topic exists, and if so adds its own settings to {@code configs}. */
    private boolean configs(String topic, Map<String, String> configs) throws IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(null)));
        DescribeConfigsResponseData.DescribeConfigsResult result = node.ask(
                        new DescribeConfigsRequest.Builder(request), DescribeConfigsResponse.class)
                .data()
                .results()
                .getFirst();
        if (result.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            return false;
        }
        if (result.errorCode() != Errors.NONE.code()) {
            throw new IOException("configs of topic " + topic + ": " + Errors.forCode(result.errorCode()));
        }
        result.configs().stream()
                .filter(config -> config.configSource() == DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id())
                .forEach(config -> configs.put(config.name(), config.value()));
        return true;
    }

    @Override
    public void close() {
        node.close();
    }
}
