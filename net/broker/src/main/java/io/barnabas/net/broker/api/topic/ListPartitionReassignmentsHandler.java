package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;

/** ListPartitionReassignments (KIP-455): returns the reassignments under way; partitions without one are left out. */
public final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData> {

    private final BrokerView broker;

    public ListPartitionReassignmentsHandler(BrokerView broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<ListPartitionReassignmentsResponseData> handle(
            RequestContext context, ListPartitionReassignmentsRequestData request) {
        MetadataImage image = broker.image();
        ListPartitionReassignmentsResponseData response = new ListPartitionReassignmentsResponseData();
        if (request.topics() == null) {
            image.topics().values().forEach(topic -> add(response, topic, number -> true));
        } else {
            NamedPartitions wanted = new NamedPartitions();
            request.topics().forEach(topic -> wanted.addAll(topic.name(), topic.partitionIndexes()));
            wanted.forEach(
                    (name, numbers) -> image.topic(name).ifPresent(topic -> add(response, topic, numbers::contains)));
        }
        return CompletableFuture.completedFuture(response);
    }

    private static void add(ListPartitionReassignmentsResponseData response, TopicInfo topic, IntPredicate wanted) {
        List<OngoingPartitionReassignment> ongoing = topic.partitions().stream()
                .filter(partition -> partition.reassignment().isPresent() && wanted.test(partition.partition()))
                .map(ListPartitionReassignmentsHandler::describe)
                .toList();
        if (!ongoing.isEmpty()) {
            response.topics()
                    .add(new OngoingTopicReassignment().setName(topic.name()).setPartitions(ongoing));
        }
    }

    private static OngoingPartitionReassignment describe(PartitionInfo partition) {
        return new OngoingPartitionReassignment()
                .setPartitionIndex(partition.partition())
                .setReplicas(partition.replicas())
                .setAddingReplicas(partition.adding())
                .setRemovingReplicas(partition.removing());
    }
}
