package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.NamedPartitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetDelete: deletes a group's offsets in topics that it no longer reads (KIP-496). */
public final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {

    private final Broker broker;
    private final Coordination coordination;

    public OffsetDeleteHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<List<GroupRecord.CommittedOffset>> offsetsBefore(OffsetDeleteRequestData request) {
        return broker.groups().offsetsSoFar(request.groupId());
    }

    @Override
    public CompletionStage<OffsetDeleteResponseData> handle(RequestContext context, OffsetDeleteRequestData request) {
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(
                    new OffsetDeleteResponseData().setErrorCode(Errors.INVALID_GROUP_ID.code()));
        }
        MetadataImage image = broker.image();
        NamedPartitions known = new NamedPartitions();
        Set<String> forbidden = request.topics().stream()
                .map(OffsetDeleteRequestTopic::name)
                .filter(topic -> !context.access().allowsTopic(Operation.READ, topic))
                .collect(Collectors.toSet());
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                if (!forbidden.contains(topic.name()) && exists(image, topic.name(), partition.partitionIndex())) {
                    known.add(topic.name(), partition.partitionIndex());
                }
            }
        }
        return coordination.ask(
                new GroupRequest.DeleteOffsets(request.groupId(), known.byTopic()),
                GroupResponse.OffsetsChanged.class,
                changed -> answer(request, (topic, partition) -> {
                    if (forbidden.contains(topic)) {
                        return Errors.TOPIC_AUTHORIZATION_FAILED;
                    }
                    return exists(image, topic, partition)
                            ? Optional.ofNullable(changed.errors().get(new TopicPartition(topic, partition)))
                                    .map(KafkaErrors::of)
                                    .orElse(Errors.NONE)
                            : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                }),
                failed -> new OffsetDeleteResponseData()
                        .setErrorCode(KafkaErrors.of(failed.error()).code()));
    }

    private static boolean exists(MetadataImage image, String topic, int partition) {
        return image.readableTopic(topic)
                .map(info -> partition >= 0 && partition < info.partitions().size())
                .orElse(false);
    }

    private static OffsetDeleteResponseData answer(
            OffsetDeleteRequestData request, BiFunction<String, Integer, Errors> outcome) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        for (OffsetDeleteRequestTopic asked : request.topics()) {
            OffsetDeleteResponseTopic topic = new HashFloodSafe.DeletedOffsetsTopic().setName(asked.name());
            for (OffsetDeleteRequestPartition partition : asked.partitions()) {
                topic.partitions()
                        .add(new HashFloodSafe.DeletedOffset()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(outcome.apply(asked.name(), partition.partitionIndex())
                                        .code()));
            }
            response.topics().add(topic);
        }
        return response;
    }
}
