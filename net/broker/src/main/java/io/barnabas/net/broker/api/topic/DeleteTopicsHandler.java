package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.KeptTopicRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** DeleteTopics: deletes topics, by name or by id. */
public final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequestData, DeleteTopicsResponseData> {

    private static final int FIRST_VERSION_WITH_DISABLED_ERROR = 3;
    private static final int FIRST_VERSION_WITH_IDS = 6;

    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 5;

    private final Proposals proposals;
    private final TopicMutations mutations;
    private final Broker broker;
    private final Function<TopicInfo, CompletableFuture<Void>> beforeDeleting;

    /** @param beforeDeleting backs up what is deleted with a topic */
    public DeleteTopicsHandler(Broker broker, Function<TopicInfo, CompletableFuture<Void>> beforeDeleting) {
        this.beforeDeleting = beforeDeleting;
        this.proposals = new Proposals(broker);
        this.mutations = new TopicMutations(broker, FIRST_VERSION_WITH_QUOTA_ERROR);
        this.broker = broker;
    }

    @Override
    public CompletionStage<DeleteTopicsResponseData> handle(RequestContext context, DeleteTopicsRequestData request) {
        List<DeleteTopicState> wanted = context.apiVersion() >= FIRST_VERSION_WITH_IDS
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
        boolean knowsAll = wanted.stream()
                .filter(DeleteTopicsHandler::isNamedOneWay)
                .allMatch(topic -> find(topic).isPresent());
        return knowsAll
                ? deleteAll(context, wanted, Optional.empty())
                : proposals
                        .catchUp()
                        .thenCompose(answer -> deleteAll(
                                context,
                                wanted,
                                answer instanceof Proposals.Answer.Failed failed
                                        ? Optional.of(failed)
                                        : Optional.empty()));
    }

    /** @param doubt why a topic that is unknown here may exist all the same */
    private CompletableFuture<DeleteTopicsResponseData> deleteAll(
            RequestContext context, List<DeleteTopicState> wanted, Optional<Proposals.Answer.Failed> doubt) {
        List<Optional<TopicInfo>> found = wanted.stream().map(this::find).toList();
        Map<UUID, Integer> mentions = new HashMap<>();
        found.forEach(topic -> topic.ifPresent(known -> mentions.merge(known.id(), 1, Integer::sum)));
        List<CompletableFuture<DeletableTopicResult>> deletions = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            deletions.add(delete(context, wanted.get(i), found.get(i), mentions, doubt));
        }
        return CompletableFuture.allOf(deletions.toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    DeleteTopicsResponseData response = new DeleteTopicsResponseData();
                    deletions.forEach(deletion -> response.responses().add(deletion.join()));
                    return response;
                });
    }

    private Optional<TopicInfo> find(DeleteTopicState wanted) {
        if (!isNamedOneWay(wanted)) {
            return Optional.empty();
        }
        MetadataImage image = broker.image();
        return wanted.name() == null
                ? image.readableTopic(TopicIds.toJava(wanted.topicId()))
                : image.readableTopic(wanted.name());
    }

    private static boolean isNamedOneWay(DeleteTopicState wanted) {
        return (wanted.name() == null) != Uuid.ZERO_UUID.equals(wanted.topicId());
    }

    private CompletableFuture<DeletableTopicResult> delete(
            RequestContext context,
            DeleteTopicState wanted,
            Optional<TopicInfo> found,
            Map<UUID, Integer> mentions,
            Optional<Proposals.Answer.Failed> doubt) {
        DeletableTopicResult result =
                new HashFloodSafe.DeletedTopic().setName(wanted.name()).setTopicId(wanted.topicId());
        if (!isNamedOneWay(wanted)) {
            return fail(result, Errors.INVALID_REQUEST, "specify a topic either by its name or by its id");
        }
        String name = found.map(TopicInfo::name).orElse(wanted.name());
        // Only clients that may describe the topic are told that it does not exist.
        Operation needed = found.isPresent() ? Operation.DELETE : Operation.DESCRIBE;
        if (name != null && !context.access().allowsTopic(needed, name)) {
            return fail(result, Errors.TOPIC_AUTHORIZATION_FAILED, "you may not delete this topic");
        }
        if (!broker.nodeSettings().allowsDeletingTopics()) {
            return fail(
                    result,
                    context.apiVersion() >= FIRST_VERSION_WITH_DISABLED_ERROR
                            ? Errors.TOPIC_DELETION_DISABLED
                            : Errors.INVALID_REQUEST,
                    NodeSettings.DELETION_DISABLED);
        }
        if (found.isEmpty() && doubt.isPresent()) {
            return fail(result, doubt.get().error(), doubt.get().message());
        }
        if (found.isEmpty()) {
            return wanted.name() == null
                    ? fail(result, Errors.UNKNOWN_TOPIC_ID, "no topic has the id " + wanted.topicId())
                    : fail(result, Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic '" + wanted.name() + "' does not exist");
        }
        TopicInfo topic = found.get();
        result.setName(topic.name()).setTopicId(TopicIds.toKafka(topic.id()));
        if (OffsetsTopic.NAME.equals(topic.name())) {
            return fail(result, Errors.INVALID_TOPIC_EXCEPTION, OffsetsTopic.READ_ONLY);
        }
        if (Objects.requireNonNull(mentions.get(topic.id())) > 1) {
            return fail(result, Errors.INVALID_REQUEST, "topic '" + topic.name() + "' appears twice in the request");
        }
        return mutations
                .propose(
                        context,
                        KeptTopicRules.deletion(broker.image(), topic, broker.nowMs()),
                        () -> beforeDeleting.apply(topic))
                .thenCompose(answer -> switch (answer) {
                    case Proposals.Answer.Done done -> CompletableFuture.completedFuture(result);
                    case Proposals.Answer.Failed failed -> fail(result, failed.error(), failed.message());
                });
    }

    private static CompletableFuture<DeletableTopicResult> fail(
            DeletableTopicResult result, Errors error, String message) {
        return CompletableFuture.completedFuture(
                result.setErrorCode(error.code()).setErrorMessage(message));
    }
}
