package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;

/** UnregisterBroker: removes a node that is gone for good from the cluster. */
public final class UnregisterBrokerHandler
        implements ApiHandler<UnregisterBrokerRequestData, UnregisterBrokerResponseData> {

    private final Broker broker;
    private final Proposals proposals;

    public UnregisterBrokerHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    @Override
    public CompletionStage<UnregisterBrokerResponseData> handle(
            RequestContext context, UnregisterBrokerRequestData request) {
        List<QuorumStatus.Member> voters = broker.quorum().status().voters();
        if (voters.isEmpty()) {
            return CompletableFuture.completedFuture(new UnregisterBrokerResponseData()
                    .setErrorCode(Errors.REQUEST_TIMED_OUT.code())
                    .setErrorMessage("the voters of the metadata quorum are unknown"));
        }
        if (voters.stream().anyMatch(voter -> voter.nodeId() == request.brokerId())) {
            return CompletableFuture.completedFuture(new UnregisterBrokerResponseData()
                    .setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("node " + request.brokerId()
                            + " is a voter of the metadata quorum; remove it from the voters first"));
        }
        return proposals
                .propose(new MetadataCommand.UnregisterNode(request.brokerId()))
                .thenApply(answer -> switch (answer) {
                    case Proposals.Answer.Done done -> new UnregisterBrokerResponseData();
                    case Proposals.Answer.Failed failed ->
                        new UnregisterBrokerResponseData()
                                .setErrorCode(failed.error().code())
                                .setErrorMessage(failed.message());
                });
    }
}
