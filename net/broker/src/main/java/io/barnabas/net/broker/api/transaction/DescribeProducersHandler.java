package io.barnabas.net.broker.api.transaction;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeProducers (KIP-664): returns the idempotent producers that this node's replica of a partition knows. Any replica
 * answers from its committed records; clients ask the leader unless told otherwise.
 */
public final class DescribeProducersHandler
        implements ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> {

    /** Kafka's value for a missing offset or epoch. */
    private static final int NONE = -1;

    private final ReplicaAccess broker;

    public DescribeProducersHandler(ReplicaAccess broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeProducersResponseData> handle(
            RequestContext context, DescribeProducersRequestData request) {
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        List<CompletableFuture<?>> asked = new ArrayList<>();
        NamedPartitions named = new NamedPartitions();
        request.topics().forEach(topic -> named.addAll(topic.name(), topic.partitionIndexes()));
        named.forEach((topic, partitions) -> {
            TopicResponse described = new TopicResponse().setName(topic);
            response.topics().add(described);
            boolean allowed = context.access().allowsTopic(Operation.READ, topic);
            partitions.forEach(partition -> described
                    .partitions()
                    .add(
                            allowed
                                    ? describe(topic, partition, asked)
                                    : new PartitionResponse()
                                            .setPartitionIndex(partition)
                                            .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())));
        });
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(all -> response);
    }

    /** @param asked gets the question to the replica, whose answer completes the returned response */
    private PartitionResponse describe(String name, int partition, List<CompletableFuture<?>> asked) {
        PartitionResponse response = new PartitionResponse().setPartitionIndex(partition);
        Optional<TopicInfo> topic = broker.image().readableTopic(name);
        if (topic.isEmpty()
                || partition < 0
                || partition >= topic.get().partitions().size()) {
            return response.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage("there is no partition " + name + "-" + partition);
        }
        if (OffsetsTopic.NAME.equals(name)) {
            // Offsets of a transaction enter the view when it commits, so the view has no producers.
            return response;
        }
        Optional<PartitionReplica> replica = broker.replica(topic.get().id(), partition);
        if (replica.isEmpty()) {
            return response.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code())
                    .setErrorMessage("node " + broker.nodeId() + " has no replica of " + name + "-" + partition);
        }
        asked.add(replica.get()
                .producers()
                .thenAccept(producers ->
                        producers.forEach(producer -> response.activeProducers().add(state(producer)))));
        return response;
    }

    private static ProducerState state(ProducerEntry producer) {
        return new ProducerState()
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .setLastSequence(producer.lastSequence().orElse(NONE))
                .setLastTimestamp(producer.seenMs())
                .setCoordinatorEpoch(producer.markerOffset() == ProducerEntry.NONE ? NONE : producer.endNumber())
                .setCurrentTxnStartOffset(producer.transactionStart());
    }
}
