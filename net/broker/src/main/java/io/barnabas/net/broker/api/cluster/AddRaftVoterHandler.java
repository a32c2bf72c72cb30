package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * AddRaftVoter (KIP-853): makes a node a voter of the metadata quorum. The address of its Raft server is known from the
 * node's registration; a request that names only other endpoints is refused. Directory ids are neither checked nor stored.
 */
public final class AddRaftVoterHandler implements ApiHandler<AddRaftVoterRequestData, AddRaftVoterResponseData> {

    private final Broker broker;

    public AddRaftVoterHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<AddRaftVoterResponseData> handle(RequestContext context, AddRaftVoterRequestData request) {
        Optional<Proposals.Answer.Failed> validationError = Proposals.otherCluster(broker, request.clusterId());
        if (validationError.isEmpty()) {
            validationError = otherEndpoint(request);
        }
        return validationError
                .<CompletionStage<AddRaftVoterResponseData>>map(
                        failed -> CompletableFuture.completedFuture(response(failed)))
                .orElseGet(() -> Proposals.answer(
                                "adding voter " + request.voterId(), new ManualVotes(broker).add(request.voterId()))
                        .thenApply(AddRaftVoterHandler::response));
    }

    private Optional<Proposals.Answer.Failed> otherEndpoint(AddRaftVoterRequestData request) {
        Optional<NodeInfo> node = broker.image().node(request.voterId());
        if (node.isEmpty() || request.listeners().isEmpty()) {
            return Optional.empty();
        }
        String address = node.get().metadataAddress();
        return request.listeners().stream()
                        .anyMatch(listener -> (listener.host() + ":" + listener.port()).equals(address))
                ? Optional.empty()
                : Optional.of(new Proposals.Answer.Failed(
                        Errors.INVALID_REQUEST,
                        "the metadata Raft server of node " + request.voterId() + " listens on " + address
                                + ", which is not among the listeners in the request"));
    }

    private static AddRaftVoterResponseData response(Proposals.Answer answer) {
        return switch (answer) {
            case Proposals.Answer.Done done -> new AddRaftVoterResponseData();
            case Proposals.Answer.Failed failed ->
                new AddRaftVoterResponseData()
                        .setErrorCode(failed.error().code())
                        .setErrorMessage(failed.message());
        };
    }
}
