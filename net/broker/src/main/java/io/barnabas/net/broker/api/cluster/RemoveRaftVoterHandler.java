package io.barnabas.net.broker.api.cluster;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;

/**
 * RemoveRaftVoter (KIP-853): makes a voter of the metadata quorum an observer, which only follows it. Directory ids are
 * neither checked nor stored.
 */
public final class RemoveRaftVoterHandler
        implements ApiHandler<RemoveRaftVoterRequestData, RemoveRaftVoterResponseData> {

    private final Broker broker;

    public RemoveRaftVoterHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<RemoveRaftVoterResponseData> handle(
            RequestContext context, RemoveRaftVoterRequestData request) {
        return Proposals.otherCluster(broker, request.clusterId())
                .<CompletionStage<RemoveRaftVoterResponseData>>map(
                        failed -> CompletableFuture.completedFuture(response(failed)))
                .orElseGet(() -> Proposals.answer(
                                "removing voter " + request.voterId(),
                                new ManualVotes(broker).remove(request.voterId()))
                        .thenApply(RemoveRaftVoterHandler::response));
    }

    private static RemoveRaftVoterResponseData response(Proposals.Answer answer) {
        return switch (answer) {
            case Proposals.Answer.Done done -> new RemoveRaftVoterResponseData();
            case Proposals.Answer.Failed failed ->
                new RemoveRaftVoterResponseData()
                        .setErrorCode(failed.error().code())
                        .setErrorMessage(failed.message());
        };
    }
}
