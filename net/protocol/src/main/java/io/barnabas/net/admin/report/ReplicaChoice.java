package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitionsCollection;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The replica that an unclean election of ElectLeaders shall choose. By default it is the one with the longest log. */
public final class ReplicaChoice {

    /** The first version of ElectLeaders that has tagged fields. */
    public static final short FIRST_VERSION = 2;

    private ReplicaChoice() {}

    /** Returns the node that a request names. */
    public static OptionalInt of(ElectLeadersRequestData request) {
        return Tags.CHOSEN_NODE.bytes(request).stream()
                .filter(data -> data.length == Integer.BYTES)
                .mapToInt(data -> ByteBuffer.wrap(data).getInt())
                .findFirst();
    }

    /** Returns the request that has one partition continue with a node's replica. */
    public static ElectLeadersRequestData request(TopicPartition partition, int node) {
        ElectLeadersRequestData request = new ElectLeadersRequestData()
                .setElectionType(ElectionType.UNCLEAN.value)
                // Otherwise the node waits until every partition of the topic has a leader.
                .setTimeoutMs(0)
                .setTopicPartitions(new TopicPartitionsCollection(List.of(new TopicPartitions()
                                .setTopic(partition.topic())
                                .setPartitions(List.of(partition.partition())))
                        .iterator()));
        add(request, node);
        return request;
    }

    /** Returns why a {@link #request} was refused; empty when it was not. */
    public static Optional<String> refusal(ElectLeadersResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            return Optional.of(Errors.forCode(response.errorCode()).message());
        }
        return response.replicaElectionResults().stream()
                .flatMap(topic -> topic.partitionResult().stream())
                .filter(result -> result.errorCode() != Errors.NONE.code())
                .findFirst()
                .map(result -> Objects.requireNonNullElse(
                        result.errorMessage(),
                        Errors.forCode(result.errorCode()).message()));
    }

    /** Adds the chosen node to a request. */
    public static void add(ElectLeadersRequestData request, int node) {
        Tags.CHOSEN_NODE.put(
                request, ByteBuffer.allocate(Integer.BYTES).putInt(node).array());
    }
}
