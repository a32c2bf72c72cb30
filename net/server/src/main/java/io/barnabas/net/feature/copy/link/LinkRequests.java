package io.barnabas.net.feature.copy.link;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.message.LinkAnswer;
import io.barnabas.net.feature.copy.link.message.LinkException;
import io.barnabas.net.feature.copy.link.message.LinkMessages;
import io.barnabas.net.feature.copy.link.message.LinkRequest;
import io.barnabas.net.feature.copy.mirror.rules.TopicSelection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the requests about links out of Kafka requests, and brings them to the node that answers them. */
public final class LinkRequests {

    private static final Logger LOG = LoggerFactory.getLogger(LinkRequests.class);
    private static final Logger AUDIT = LoggerFactory.getLogger("io.barnabas.audit.changes");

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(55);

    private final Broker broker;
    private final LinkService service;

    public LinkRequests(Broker broker, LinkService service) {
        this.broker = broker;
        this.service = service;
    }

    /** Returns a handler that answers the requests about links, and leaves all others to the handler of their API. */
    public <Q extends ApiMessage, A extends ApiMessage> ApiHandler<Q, A> before(
            ApiHandler<Q, A> handler, Supplier<A> emptyResponse) {
        return (context, request) -> LinkMessages.isIn(request)
                ? CompletableFuture.supplyAsync(
                        () -> LinkMessages.response(emptyResponse.get(), answer(context, request)),
                        Thread::startVirtualThread)
                : handler.handle(context, request);
    }

    private LinkAnswer answer(RequestContext context, ApiMessage message) {
        LinkRequest request;
        try {
            request = LinkMessages.requestIn(message);
        } catch (LinkException e) {
            return LinkAnswer.failed(e);
        }
        boolean isFromPeer = PeerRequests.isFromPeer(context);
        LinkAnswer answer = route(request, !isFromPeer);
        if (request.action().isOrder() && !isFromPeer) {
            AUDIT.info(
                    "{} from {}: {}{}",
                    context.login().principal(),
                    context.remote().getAddress().getHostAddress(),
                    Controls.line(request.toString()),
                    answer.error() != null
                            ? ", rejected"
                            : request.body() != null
                                            && request.body().path("dryRun").asBoolean()
                                    ? ", dry run"
                                    : "");
        }
        return answer;
    }

    private LinkAnswer route(LinkRequest request, boolean mayForward) {
        int leader = broker.quorum().status().leader();
        if (request.action().isLocal() || leader == broker.nodeId()) {
            return answerHere(request);
        }
        return broker.quorum()
                .image()
                .node(leader)
                .filter(_ -> mayForward)
                .map(node ->
                        LinkCalls.send(broker, node, request, LEADER_TIMEOUT).join())
                .orElseGet(() ->
                        LinkAnswer.failed(LinkException.unavailable("the metadata quorum currently has no leader")));
    }

    private LinkAnswer answerHere(LinkRequest request) {
        try {
            return LinkAnswer.of(service.answer(request));
        } catch (LinkException e) {
            return LinkAnswer.failed(e);
        } catch (TopicSelection.TooComplexException e) {
            return LinkAnswer.failed(LinkException.refused(e.getMessage() + "; simplify it"));
        } catch (RuntimeException e) {
            LOG.warn("the request '{}' has failed", request.action(), e);
            return LinkAnswer.failed(
                    LinkException.refused("the request has failed on node " + broker.nodeId() + "; see its log"));
        }
    }
}
