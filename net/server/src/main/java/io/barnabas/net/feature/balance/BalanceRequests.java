package io.barnabas.net.feature.balance;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.Causes;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.feature.balance.rules.BalanceRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Takes the requests for the balancer out of Kafka requests, and brings them to the leader of the metadata quorum. */
public final class BalanceRequests {

    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final Broker broker;
    private final Balancer balancer;

    public BalanceRequests(Broker broker, Balancer balancer) {
        this.broker = broker;
        this.balancer = balancer;
    }

    public static boolean isIn(ApiMessage request) {
        return BalanceMessages.textIn(request).isPresent();
    }

    /** Adds the balancer's answer to an empty response. */
    public <T extends ApiMessage> CompletableFuture<T> answer(RequestContext context, ApiMessage request, T response) {
        return answer(context, request).thenApply(answer -> BalanceMessages.with(response, answer));
    }

    private CompletableFuture<BalanceAnswer> answer(RequestContext context, ApiMessage message) {
        BalanceRequest request;
        try {
            request = BalanceMessages.parse(BalanceMessages.textIn(message).orElseThrow());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(BalanceAnswer.refused(String.valueOf(e.getMessage())));
        }
        if (request.action().isOrder() && !(message instanceof AlterPartitionReassignmentsRequestData)) {
            return CompletableFuture.completedFuture(
                    BalanceAnswer.refused("a balancer command must be sent in an AlterPartitionReassignments request"));
        }
        return send(request, !PeerRequests.isFromPeer(context));
    }

    /** Asks the balancer for a request of another kind, whose permissions the caller has checked; never fails. */
    public CompletableFuture<BalanceAnswer> ask(BalanceRequest request) {
        return send(request, true);
    }

    private CompletableFuture<BalanceAnswer> send(BalanceRequest request, boolean mayForward) {
        int leaderId = broker.quorum().status().leader();
        if (leaderId == broker.nodeId()) {
            return balancer.answer(request);
        }
        Optional<NodeInfo> leader = broker.quorum().image().node(leaderId);
        if (leader.isEmpty() || !mayForward) {
            return CompletableFuture.completedFuture(
                    BalanceAnswer.unavailable("the metadata quorum currently has no leader"));
        }
        return broker.peers()
                .ask(leader.get(), BalanceMessages.VERSION, BalanceMessages.request(request), TIMEOUT)
                .thenApplyAsync(response -> read(response, leaderId), Thread::startVirtualThread)
                .exceptionally(error -> BalanceAnswer.unavailable("node " + leaderId
                        + ", which leads the metadata quorum, does not respond: " + Causes.message(error)));
    }

    private static BalanceAnswer read(ApiMessage response, int leader) {
        try {
            return BalanceMessages.answerIn(response)
                    .orElseGet(() -> BalanceAnswer.refused(
                            "node " + leader + " leads the metadata quorum, and its release has no balancer"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
