package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * TxnOffsetCommit: adds a group's offsets to a transaction, with which they are committed or dropped. This node, the group's
 * coordinator, checks whether the client may commit; the transaction coordinator keeps the offsets and decides them together
 * with the transaction.
 */
public final class TxnOffsetCommitHandler
        implements ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {

    /** The first version whose request also adds the group to the transaction (KIP-890). */
    private static final int FIRST_VERSION_THAT_ADDS_GROUPS = 5;

    /** The first version that names topics by id, and whose clients know the error codes of KIP-848 (KIP-1319). */
    private static final int FIRST_VERSION_BY_ID = 6;

    private final Broker broker;
    private final Coordination coordination;

    public TxnOffsetCommitHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<TxnOffsetCommitResponseData> handle(
            RequestContext context, TxnOffsetCommitRequestData request) {
        boolean byId = context.apiVersion() >= FIRST_VERSION_BY_ID;
        List<CommittedOffset> offsets = offsets(context.access(), request, byId);
        GroupRequest.CommitInTransaction allowed = new GroupRequest.CommitInTransaction(
                request.groupId(),
                request.memberId(),
                Coordination.present(request.groupInstanceId()),
                request.generationIdOrMemberEpoch(),
                offsets.stream().map(TxnOffsetCommitHandler::toCommit).toList());
        long epoch = broker.image().coordinator(request.groupId()).epoch();
        return coordination
                .<Errors>ask(
                        allowed,
                        response -> response instanceof GroupResponse.Failed failed
                                ? ofGroup(failed.error(), byId)
                                : Errors.NONE)
                .thenCompose(error -> error == Errors.NONE && !offsets.isEmpty()
                        ? commit(context, request, offsets)
                        : CompletableFuture.completedFuture(error))
                // The group's next coordinator may not have the pending offsets yet, so the client repeats them there.
                .thenApply(error -> error == Errors.NONE
                                && broker.image().coordinator(request.groupId()).epoch() != epoch
                        ? Errors.NOT_COORDINATOR
                        : error)
                .thenApply(error -> answer(context.access().quietly(), request, byId, error));
    }

    private static GroupRequest.OffsetToCommit toCommit(CommittedOffset offset) {
        return new GroupRequest.OffsetToCommit(
                offset.topicId(),
                offset.topic(),
                offset.partition(),
                offset.offset(),
                offset.leaderEpoch(),
                offset.metadata());
    }

    private CompletableFuture<Errors> commit(
            RequestContext context, TxnOffsetCommitRequestData request, List<CommittedOffset> offsets) {
        return broker.transactions()
                .ask(
                        new TransactionRequest.CommitOffsets(
                                request.transactionalId(),
                                new Producer(request.producerId(), request.producerEpoch()),
                                request.groupId(),
                                offsets,
                                context.apiVersion() >= FIRST_VERSION_THAT_ADDS_GROUPS),
                        context.eventLoop())
                .thenApply(response -> response instanceof TransactionResponse.Failed failed
                        ? ofTransaction(failed.error())
                        : Errors.NONE);
    }

    /**
     * Returns the error code for a refusal by the group coordinator. Clients that do not know the codes of KIP-848 get
     * ILLEGAL_GENERATION, and begin the transaction anew.
     */
    private static Errors ofGroup(GroupError error, boolean knowsEpochs) {
        boolean isOfEpochs = error == GroupError.GROUP_ID_NOT_FOUND || error == GroupError.STALE_MEMBER_EPOCH;
        return isOfEpochs && !knowsEpochs ? Errors.ILLEGAL_GENERATION : KafkaErrors.of(error);
    }

    /**
     * Returns the error code for a refusal by the transaction coordinator. A client would take an error about a coordinator
     * for one about the group's coordinator, which is this node.
     */
    private static Errors ofTransaction(GroupError error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, CONCURRENT_TRANSACTIONS ->
                Errors.COORDINATOR_LOAD_IN_PROGRESS;
            // Clients before 2.7 do not know PRODUCER_FENCED in this response, and Kafka never sends it.
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            default -> KafkaErrors.of(error);
        };
    }

    private List<CommittedOffset> offsets(Access access, TxnOffsetCommitRequestData request, boolean byId) {
        MetadataImage image = broker.image();
        List<CommittedOffset> offsets = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            Optional<TopicInfo> known = Coordination.topic(image, byId, topic.name(), topic.topicId());
            boolean forbidden = isForbidden(access, topic, known);
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                if (isKnown(known, partition.partitionIndex()) && !forbidden) {
                    offsets.add(new CommittedOffset(
                            request.groupId(),
                            known.get().id(),
                            known.get().name(),
                            partition.partitionIndex(),
                            partition.committedOffset(),
                            partition.committedLeaderEpoch(),
                            partition.committedMetadata() == null ? "" : partition.committedMetadata(),
                            broker.nowMs(),
                            Optional.empty()));
                }
            }
        }
        return offsets;
    }

    private static boolean isKnown(Optional<TopicInfo> topic, int partition) {
        return topic.isPresent()
                && partition >= 0
                && partition < topic.get().partitions().size();
    }

    private TxnOffsetCommitResponseData answer(
            Access access, TxnOffsetCommitRequestData request, boolean byId, Errors error) {
        MetadataImage image = broker.image();
        return new TxnOffsetCommitResponseData()
                .setTopics(request.topics().stream()
                        .map(topic -> {
                            Optional<TopicInfo> known = Coordination.topic(image, byId, topic.name(), topic.topicId());
                            return isForbidden(access, topic, known)
                                    ? answer(topic, partition -> Errors.TOPIC_AUTHORIZATION_FAILED)
                                    : answer(
                                            topic,
                                            partition -> isKnown(known, partition) ? error : unknown(byId, known));
                        })
                        .toList());
    }

    private static boolean isForbidden(Access access, TxnOffsetCommitRequestTopic topic, Optional<TopicInfo> known) {
        String name = known.map(TopicInfo::name).orElse(topic.name());
        return name != null && !name.isEmpty() && !access.allowsTopic(Operation.READ, name);
    }

    private static Errors unknown(boolean byId, Optional<TopicInfo> topic) {
        return byId && topic.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static TxnOffsetCommitResponseTopic answer(TxnOffsetCommitRequestTopic topic, IntFunction<Errors> outcome) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(TxnOffsetCommitRequestPartition::partitionIndex)
                        .map(partition -> new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition)
                                .setErrorCode(outcome.apply(partition).code()))
                        .toList());
    }
}
