package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.protocol.Errors;

/** DeleteGroups: deletes groups without members, with their offsets. */
public final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequestData, DeleteGroupsResponseData> {

    private final Coordination coordination;

    public DeleteGroupsHandler(Broker broker) {
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<DeleteGroupsResponseData> handle(RequestContext context, DeleteGroupsRequestData request) {
        List<CompletableFuture<DeletableGroupResult>> results = request.groupsNames().stream()
                .distinct()
                .map(group -> context.access().allowsGroup(Operation.DELETE, group)
                        ? coordination.ask(
                                new GroupRequest.DeleteGroup(group),
                                GroupResponse.Done.class,
                                done -> result(group, Errors.NONE),
                                failed -> result(group, KafkaErrors.of(failed.error())))
                        : CompletableFuture.completedFuture(result(group, Errors.GROUP_AUTHORIZATION_FAILED)))
                .toList();
        return Coordination.all(results).thenApply(done -> {
            DeleteGroupsResponseData response = new DeleteGroupsResponseData();
            response.results().addAll(done);
            return response;
        });
    }

    private static DeletableGroupResult result(String group, Errors error) {
        return new HashFloodSafe.DeletedGroup()
                .setGroupId(group)
                .setErrorCode(error.code())
                .setErrorMessage(null);
    }
}
