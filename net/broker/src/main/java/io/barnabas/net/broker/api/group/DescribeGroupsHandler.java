package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.ClassicDescription;
import io.barnabas.metadata.rules.group.GroupResponse.ClassicMember;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.AuthorizedOperations;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeGroups: describes classic groups. Before version 6, an unknown group is returned as Dead without an error
 * (KIP-1043).
 */
public final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {

    private static final String DEAD = "Dead";
    private static final int FIRST_VERSION_WITH_NOT_FOUND = 6;

    private final Coordination coordination;

    public DescribeGroupsHandler(Broker broker) {
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<DescribeGroupsResponseData> handle(
            RequestContext context, DescribeGroupsRequestData request) {
        List<CompletableFuture<DescribedGroup>> groups = request.groups().stream()
                .distinct()
                .map(group -> context.access().allowsGroup(Operation.DESCRIBE, group)
                        ? describe(context, request, group)
                        : CompletableFuture.completedFuture(new DescribedGroup()
                                .setGroupId(group)
                                .setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())))
                .toList();
        return Coordination.all(groups).thenApply(done -> new DescribeGroupsResponseData().setGroups(done));
    }

    private CompletableFuture<DescribedGroup> describe(
            RequestContext context, DescribeGroupsRequestData request, String group) {
        return coordination
                .ask(
                        new GroupRequest.DescribeClassic(group),
                        ClassicDescription.class,
                        DescribeGroupsHandler::described,
                        failed -> refused(context, group, failed))
                .thenApply(described -> request.includeAuthorizedOperations()
                        ? described.setAuthorizedOperations(
                                AuthorizedOperations.of(context.access(), ResourceKind.GROUP, group))
                        : described);
    }

    private static DescribedGroup described(ClassicDescription group) {
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(group.state())
                .setProtocolType(group.protocolType())
                .setProtocolData(group.protocol())
                .setMembers(group.members().stream()
                        .map(DescribeGroupsHandler::member)
                        .toList());
    }

    private static DescribedGroupMember member(ClassicMember member) {
        return new DescribedGroupMember()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.groupInstanceId().orElse(null))
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setMemberMetadata(member.metadata().toByteArray())
                .setMemberAssignment(member.assignment().toByteArray());
    }

    private static DescribedGroup refused(RequestContext context, String group, GroupResponse.Failed failed) {
        DescribedGroup described = new DescribedGroup().setGroupId(group);
        if (failed.error() != GroupError.GROUP_ID_NOT_FOUND) {
            return described.setErrorCode(KafkaErrors.of(failed.error()).code());
        }
        described.setGroupState(DEAD);
        return context.apiVersion() < FIRST_VERSION_WITH_NOT_FOUND
                ? described
                : described.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage(failed.message());
    }
}
