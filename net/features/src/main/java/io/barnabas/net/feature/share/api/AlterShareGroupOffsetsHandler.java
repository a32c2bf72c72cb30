package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupRequest.SharePosition;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** AlterShareGroupOffsets: sets the start offsets of a share group without members. */
public final class AlterShareGroupOffsetsHandler
        implements ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {

    private final BrokerView broker;
    private final Coordination coordination;

    public AlterShareGroupOffsetsHandler(BrokerView broker, Coordination coordination) {
        this.broker = broker;
        this.coordination = coordination;
    }

    @Override
    public CompletionStage<AlterShareGroupOffsetsResponseData> handle(
            RequestContext context, AlterShareGroupOffsetsRequestData request) {
        MetadataImage image = broker.image();
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        List<SharePosition> positions = new ArrayList<>();
        for (AlterShareGroupOffsetsRequestTopic asked : request.topics()) {
            boolean open = context.access().allowsTopic(Operation.READ, asked.topicName());
            Optional<TopicInfo> topic = image.topic(asked.topicName()).filter(info -> open);
            AlterShareGroupOffsetsResponseTopic answer =
                    new HashFloodSafe.MovedShareTopic().setTopicName(asked.topicName());
            topic.ifPresent(info -> answer.setTopicId(TopicIds.toKafka(info.id())));
            for (AlterShareGroupOffsetsRequestPartition partition : asked.partitions()) {
                Errors error = open ? validationError(topic, partition) : Errors.TOPIC_AUTHORIZATION_FAILED;
                if (error == Errors.NONE) {
                    positions.add(new SharePosition(
                            topic.orElseThrow().id(),
                            asked.topicName(),
                            partition.partitionIndex(),
                            partition.startOffset()));
                }
                answer.partitions()
                        .add(new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())
                                .setErrorMessage(error == Errors.NONE ? null : error.message()));
            }
            response.responses().add(answer);
        }
        return coordination.ask(
                new GroupRequest.MoveShares(request.groupId(), positions),
                GroupResponse.Done.class,
                done -> response,
                failed -> new AlterShareGroupOffsetsResponseData()
                        .setErrorCode(KafkaErrors.of(failed.error()).code())
                        .setErrorMessage(failed.message()));
    }

    private static Errors validationError(Optional<TopicInfo> topic, AlterShareGroupOffsetsRequestPartition partition) {
        boolean exists = topic.isPresent()
                && partition.partitionIndex() >= 0
                && partition.partitionIndex() < topic.get().partitions().size();
        if (!exists) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return partition.startOffset() < 0 ? Errors.INVALID_REQUEST : Errors.NONE;
    }
}
