package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse.SharesForgotten;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupOffsets: deletes the state of a share group without members in some topics. */
public final class DeleteShareGroupOffsetsHandler
        implements ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {

    private final BrokerView broker;
    private final Coordination coordination;

    public DeleteShareGroupOffsetsHandler(BrokerView broker, Coordination coordination) {
        this.broker = broker;
        this.coordination = coordination;
    }

    @Override
    public CompletionStage<DeleteShareGroupOffsetsResponseData> handle(
            RequestContext context, DeleteShareGroupOffsetsRequestData request) {
        Set<String> open = request.topics().stream()
                .map(DeleteShareGroupOffsetsRequestTopic::topicName)
                .filter(topic -> context.access().allowsTopic(Operation.READ, topic))
                .collect(Collectors.toSet());
        return coordination.ask(
                new GroupRequest.ForgetShares(request.groupId(), open),
                SharesForgotten.class,
                forgotten -> answer(request, topic -> {
                    if (!open.contains(topic)) {
                        return Errors.TOPIC_AUTHORIZATION_FAILED;
                    }
                    return forgotten.topics().contains(topic) ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                }),
                failed -> new DeleteShareGroupOffsetsResponseData()
                        .setErrorCode(KafkaErrors.of(failed.error()).code())
                        .setErrorMessage(failed.message()));
    }

    private DeleteShareGroupOffsetsResponseData answer(
            DeleteShareGroupOffsetsRequestData request, Function<String, Errors> outcome) {
        MetadataImage image = broker.image();
        List<DeleteShareGroupOffsetsResponseTopic> topics = request.topics().stream()
                .map(asked -> {
                    Errors error = outcome.apply(asked.topicName());
                    DeleteShareGroupOffsetsResponseTopic topic = new DeleteShareGroupOffsetsResponseTopic()
                            .setTopicName(asked.topicName())
                            .setErrorCode(error.code())
                            .setErrorMessage(error == Errors.NONE ? null : error.message());
                    image.topic(asked.topicName())
                            .filter(info -> error != Errors.TOPIC_AUTHORIZATION_FAILED)
                            .ifPresent(info -> topic.setTopicId(TopicIds.toKafka(info.id())));
                    return topic;
                })
                .toList();
        return new DeleteShareGroupOffsetsResponseData().setResponses(topics);
    }
}
