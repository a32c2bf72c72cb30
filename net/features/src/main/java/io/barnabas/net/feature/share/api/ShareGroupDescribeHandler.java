package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse.ShareDescription;
import io.barnabas.metadata.rules.group.GroupResponse.ShareMember;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.AuthorizedOperations;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupDescribe: describes share groups (KIP-932). */
public final class ShareGroupDescribeHandler
        implements ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {

    /** Kafka's name for its only assignor of share groups. */
    private static final String ASSIGNOR = "simple";

    private final BrokerView broker;
    private final Coordination coordination;

    public ShareGroupDescribeHandler(BrokerView broker, Coordination coordination) {
        this.broker = broker;
        this.coordination = coordination;
    }

    @Override
    public CompletionStage<ShareGroupDescribeResponseData> handle(
            RequestContext context, ShareGroupDescribeRequestData request) {
        List<CompletableFuture<DescribedGroup>> groups = request.groupIds().stream()
                .distinct()
                .map(group -> context.access().allowsGroup(Operation.DESCRIBE, group)
                        ? describe(context, request, group)
                        : CompletableFuture.completedFuture(
                                refused(group, Errors.GROUP_AUTHORIZATION_FAILED, "you may not describe the group")))
                .toList();
        return Coordination.all(groups).thenApply(done -> new ShareGroupDescribeResponseData().setGroups(done));
    }

    private CompletableFuture<DescribedGroup> describe(
            RequestContext context, ShareGroupDescribeRequestData request, String group) {
        if (group.isEmpty()) {
            return CompletableFuture.completedFuture(refused(group, Errors.INVALID_GROUP_ID, "the group id is empty"));
        }
        return coordination
                .ask(
                        new GroupRequest.DescribeShare(group),
                        ShareDescription.class,
                        this::described,
                        failed -> refused(group, KafkaErrors.of(failed.error()), failed.message()))
                .thenApply(described -> readsOnlyWhatIsOpen(context.access().quietly(), described)
                        ? described
                        : refused(
                                group,
                                Errors.TOPIC_AUTHORIZATION_FAILED,
                                "the group reads topics that you may not describe"))
                .thenApply(described -> request.includeAuthorizedOperations()
                        ? described.setAuthorizedOperations(
                                AuthorizedOperations.of(context.access(), ResourceKind.GROUP, group))
                        : described);
    }

    private static boolean readsOnlyWhatIsOpen(Access access, DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(TopicPartitions::topicName)
                .distinct()
                .allMatch(topic -> access.allowsTopic(Operation.DESCRIBE, topic));
    }

    private static DescribedGroup refused(String group, Errors error, String message) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(message);
    }

    private DescribedGroup described(ShareDescription group) {
        MetadataImage image = broker.image();
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.groupEpoch())
                .setAssignorName(ASSIGNOR)
                .setMembers(group.members().stream()
                        .map(member -> member(image, member))
                        .toList());
    }

    private static Member member(MetadataImage image, ShareMember member) {
        List<TopicPartitions> assigned = new ArrayList<>();
        // Deleted topics are left out: they have no name to show.
        member.assignment()
                .forEach((id, partitions) -> image.topic(id)
                        .ifPresent(topic -> assigned.add(new TopicPartitions()
                                .setTopicId(TopicIds.toKafka(id))
                                .setTopicName(topic.name())
                                .setPartitions(partitions.stream().sorted().toList()))));
        return new Member()
                .setMemberId(member.said().memberId())
                .setRackId(member.said().rack().orElse(null))
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.said().clientId())
                .setClientHost(member.said().clientHost())
                .setSubscribedTopicNames(
                        member.said().subscribedTopics().stream().sorted().toList())
                .setAssignment(new Assignment().setTopicPartitions(assigned));
    }
}
