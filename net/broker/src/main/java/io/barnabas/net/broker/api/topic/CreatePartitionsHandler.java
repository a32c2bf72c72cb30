package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** CreatePartitions: adds partitions to topics, and answers once the new partitions have leaders. */
public final class CreatePartitionsHandler
        implements ApiHandler<CreatePartitionsRequestData, CreatePartitionsResponseData> {

    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 3;

    private final Proposals proposals;
    private final TopicMutations mutations;
    private final TopicReadiness readiness;

    public CreatePartitionsHandler(Broker broker) {
        this.proposals = new Proposals(broker);
        this.mutations = new TopicMutations(broker, FIRST_VERSION_WITH_QUOTA_ERROR);
        this.readiness = new TopicReadiness(broker);
    }

    @Override
    public CompletionStage<CreatePartitionsResponseData> handle(
            RequestContext context, CreatePartitionsRequestData request) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        List<CompletableFuture<?>> growths = new ArrayList<>();
        Map<String, Integer> mentions = new HashMap<>();
        request.topics().forEach(topic -> mentions.merge(topic.name(), 1, Integer::sum));
        Set<String> seen = new HashSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!seen.add(topic.name())) {
                continue;
            }
            CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().setName(topic.name());
            response.results().add(result);
            if (Objects.requireNonNull(mentions.get(topic.name())) > 1) {
                result.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("topic '" + topic.name() + "' appears twice in the request");
            } else if (!context.access().allowsTopic(Operation.ALTER, topic.name())) {
                result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage("you may not alter topic '" + topic.name() + "'");
            } else if (OffsetsTopic.NAME.equals(topic.name())) {
                result.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code()).setErrorMessage(OffsetsTopic.READ_ONLY);
            } else {
                growths.add(grow(context, request, topic, result));
            }
        }
        return CompletableFuture.allOf(growths.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private CompletableFuture<?> grow(
            RequestContext context,
            CreatePartitionsRequestData request,
            CreatePartitionsTopic topic,
            CreatePartitionsTopicResult result) {
        List<List<Integer>> assignments = topic.assignments() == null
                ? List.of()
                : topic.assignments().stream()
                        .map(CreatePartitionsAssignment::brokerIds)
                        .toList();
        MetadataCommand command = new MetadataCommand.CreatePartitions(topic.name(), topic.count(), assignments);
        if (request.validateOnly()) {
            grown(result, proposals.rehearse(command));
            return CompletableFuture.completedFuture(null);
        }
        return mutations
                .propose(context, command)
                .thenComposeAsync(
                        answer -> grown(result, answer)
                                ? readiness.await(topic.name(), context.eventLoop(), request.timeoutMs())
                                : CompletableFuture.completedFuture(null),
                        context.eventLoop());
    }

    private static boolean grown(CreatePartitionsTopicResult result, Proposals.Answer answer) {
        if (answer instanceof Proposals.Answer.Failed failed) {
            result.setErrorCode(failed.error().code()).setErrorMessage(failed.message());
            return false;
        }
        return true;
    }
}
