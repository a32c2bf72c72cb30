package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Heartbeat: keeps a member in a classic group, and tells it whether the group rebalances. */
public final class HeartbeatHandler implements ApiHandler<HeartbeatRequestData, HeartbeatResponseData> {

    private final Coordination coordination;

    public HeartbeatHandler(Broker broker) {
        this.coordination = new Coordination(broker.groups());
    }

    @Override
    public CompletionStage<HeartbeatResponseData> handle(RequestContext context, HeartbeatRequestData request) {
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(answer(Errors.INVALID_GROUP_ID));
        }
        return coordination.ask(
                new GroupRequest.Heartbeat(
                        request.groupId(),
                        request.memberId(),
                        Coordination.present(request.groupInstanceId()),
                        request.generationId()),
                GroupResponse.Done.class,
                done -> answer(Errors.NONE),
                failed -> answer(KafkaErrors.of(failed.error())));
    }

    private static HeartbeatResponseData answer(Errors error) {
        return new HeartbeatResponseData().setErrorCode(error.code());
    }
}
