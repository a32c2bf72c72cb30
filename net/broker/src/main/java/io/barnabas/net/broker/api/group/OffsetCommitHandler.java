package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupRequest.OffsetToCommit;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetCommit: stores a group's offsets. From version 10 on, topics are named by id (KIP-848). */
public final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> {

    private static final int FIRST_VERSION_BY_ID = 10;
    private static final int FIRST_VERSION_WITH_MEMBER_EPOCH = 9;

    private final Broker broker;
    private final Coordination coordination;

    public OffsetCommitHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<List<GroupRecord.CommittedOffset>> offsetsBefore(OffsetCommitRequestData request) {
        return broker.groups().offsetsSoFar(request.groupId());
    }

    @Override
    public CompletionStage<OffsetCommitResponseData> handle(RequestContext context, OffsetCommitRequestData request) {
        List<Asked> asked = resolve(context, request);
        List<OffsetToCommit> known =
                asked.stream().flatMap(one -> one.known().stream()).toList();
        if (known.isEmpty()) {
            return CompletableFuture.completedFuture(answer(asked, offset -> Errors.NONE));
        }
        Optional<String> linkId = Tags.COMMIT_LINK_ID.text(request);
        if (linkId.isPresent() && PeerRequests.isFromPeer(context)) {
            boolean isShare = Tags.COMMIT_IS_SHARE.text(request).isPresent();
            return coordination.ask(
                    new GroupRequest.MirrorOffsets(request.groupId(), UUID.fromString(linkId.get()), isShare, known),
                    GroupResponse.Done.class,
                    done -> answer(asked, offset -> Errors.NONE),
                    failed -> answer(asked, offset -> KafkaErrors.of(failed.error())));
        }
        GroupRequest.CommitOffsets commit = new GroupRequest.CommitOffsets(
                request.groupId(),
                request.memberId(),
                Coordination.present(request.groupInstanceId()),
                request.generationIdOrMemberEpoch(),
                request.retentionTimeMs() < 0 ? Optional.empty() : Optional.of(request.retentionTimeMs()),
                known,
                context.apiVersion() >= FIRST_VERSION_WITH_MEMBER_EPOCH);
        return coordination.ask(
                commit,
                GroupResponse.OffsetsChanged.class,
                changed -> answer(
                        asked,
                        offset -> Optional.ofNullable(
                                        changed.errors().get(new TopicPartition(offset.topic(), offset.partition())))
                                .map(KafkaErrors::of)
                                .orElse(Errors.NONE)),
                failed -> {
                    Errors error = error(context, failed.error());
                    return answer(asked, offset -> error);
                });
    }

    /** Returns the error code for a refusal. Clients from before KIP-848 do not know the codes that came with it. */
    private static Errors error(RequestContext context, GroupError error) {
        if (context.apiVersion() >= FIRST_VERSION_WITH_MEMBER_EPOCH) {
            return KafkaErrors.of(error);
        }
        return switch (error) {
            case GROUP_ID_NOT_FOUND -> Errors.ILLEGAL_GENERATION;

            default -> KafkaErrors.of(error);
        };
    }

    /** A requested partition with the offset to commit; the offset is empty when {@code error} says why. */
    private record Asked(OffsetCommitRequestTopic topic, int partition, Errors error, Optional<OffsetToCommit> known) {}

    private List<Asked> resolve(RequestContext context, OffsetCommitRequestData request) {
        MetadataImage image = broker.image();
        boolean byId = context.apiVersion() >= FIRST_VERSION_BY_ID;
        List<Asked> asked = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            Optional<TopicInfo> found = Coordination.topic(image, byId, topic.name(), topic.topicId());
            Errors unknownTopic = byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            String name = found.map(TopicInfo::name).orElse(topic.name());
            boolean forbidden =
                    (found.isPresent() || !byId) && !context.access().allowsTopic(Operation.READ, name);
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                int index = partition.partitionIndex();
                Errors error = forbidden
                        ? Errors.TOPIC_AUTHORIZATION_FAILED
                        : found.map(info ->
                                        index >= 0 && index < info.partitions().size()
                                                ? Errors.NONE
                                                : Errors.UNKNOWN_TOPIC_OR_PARTITION)
                                .orElse(unknownTopic);
                asked.add(new Asked(
                        topic,
                        index,
                        error,
                        error == Errors.NONE ? found.map(info -> offset(info, partition)) : Optional.empty()));
            }
        }
        return asked;
    }

    private static OffsetToCommit offset(TopicInfo topic, OffsetCommitRequestPartition partition) {
        return new OffsetToCommit(
                topic.id(),
                topic.name(),
                partition.partitionIndex(),
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata() == null ? "" : partition.committedMetadata());
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private static OffsetCommitResponseData answer(List<Asked> asked, Function<OffsetToCommit, Errors> outcome) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        OffsetCommitRequestTopic last = null;
        for (Asked one : asked) {
            if (one.topic() != last) {
                last = one.topic();
                response.topics()
                        .add(new OffsetCommitResponseTopic()
                                // The audit log reads the name, also in versions that do not send it.
                                .setName(one.known().map(OffsetToCommit::topic).orElse(last.name()))
                                .setTopicId(last.topicId()));
            }
            response.topics()
                    .getLast()
                    .partitions()
                    .add(new OffsetCommitResponsePartition()
                            .setPartitionIndex(one.partition())
                            .setErrorCode(
                                    one.known().map(outcome).orElse(one.error()).code()));
        }
        return response;
    }
}
