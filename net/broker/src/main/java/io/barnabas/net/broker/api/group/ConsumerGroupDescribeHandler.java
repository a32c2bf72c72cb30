package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse.ConsumerDescription;
import io.barnabas.metadata.rules.group.GroupResponse.ConsumerMember;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.AuthorizedOperations;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** ConsumerGroupDescribe: describes consumer groups whose coordinator assigns the partitions (KIP-848). */
public final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final Broker broker;
    private final Coordination coordination;

    public ConsumerGroupDescribeHandler(Broker broker) {
        this.broker = broker;
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<ConsumerGroupDescribeResponseData> handle(
            RequestContext context, ConsumerGroupDescribeRequestData request) {
        List<CompletableFuture<DescribedGroup>> groups = request.groupIds().stream()
                .distinct()
                .map(group -> context.access().allowsGroup(Operation.DESCRIBE, group)
                        ? describe(context, request, group)
                        : CompletableFuture.completedFuture(
                                refused(group, Errors.GROUP_AUTHORIZATION_FAILED, "you may not describe the group")))
                .toList();
        return Coordination.all(groups).thenApply(done -> new ConsumerGroupDescribeResponseData().setGroups(done));
    }

    private CompletableFuture<DescribedGroup> describe(
            RequestContext context, ConsumerGroupDescribeRequestData request, String group) {
        return coordination
                .ask(
                        new GroupRequest.DescribeConsumer(group),
                        ConsumerDescription.class,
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
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment())
                        .flatMap(assignment ->
                                assignment.topicPartitions().stream().map(TopicPartitions::topicName)))
                .distinct()
                .allMatch(topic -> access.allowsTopic(Operation.DESCRIBE, topic));
    }

    private static DescribedGroup refused(String group, Errors error, String message) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code()).setErrorMessage(message);
    }

    private DescribedGroup described(ConsumerDescription group) {
        MetadataImage image = broker.image();
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(group.state())
                .setGroupEpoch(group.groupEpoch())
                .setAssignmentEpoch(group.assignmentEpoch())
                .setAssignorName(group.assignor())
                .setMembers(group.members().stream()
                        .map(member -> member(image, member))
                        .toList());
    }

    private static Member member(MetadataImage image, ConsumerMember member) {
        return new Member()
                .setMemberId(member.memberId())
                .setInstanceId(member.groupInstanceId().orElse(null))
                .setRackId(member.rack().orElse(null))
                .setMemberEpoch(member.memberEpoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(
                        member.subscribedTopics().stream().sorted().toList())
                .setSubscribedTopicRegex(member.subscribedRegex().orElse(""))
                .setAssignment(assignment(image, member.assignment()))
                .setTargetAssignment(assignment(image, member.targetAssignment()))
                .setMemberType(member.classic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    /** Returns an assignment in Kafka's form. Deleted topics are left out: they have no name to show. */
    private static Assignment assignment(MetadataImage image, Map<UUID, Set<Integer>> partitions) {
        List<TopicPartitions> topics = new ArrayList<>();
        partitions.forEach((id, indexes) -> {
            Optional<TopicInfo> topic = image.readableTopic(id);
            topic.ifPresent(known -> topics.add(new TopicPartitions()
                    .setTopicId(TopicIds.toKafka(id))
                    .setTopicName(known.name())
                    .setPartitions(indexes.stream().sorted().toList())));
        });
        return new Assignment().setTopicPartitions(topics);
    }
}
