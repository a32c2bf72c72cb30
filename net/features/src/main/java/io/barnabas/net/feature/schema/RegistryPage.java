package io.barnabas.net.feature.schema;

import com.google.protobuf.UnsafeByteOperations;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.connection.ChangeLog;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.http.OtherNodes;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.RegistryRoute;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.schema.rules.RegistryApi;
import io.barnabas.net.schema.rules.RegistryError;
import io.barnabas.net.schema.rules.RegistryException;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Serves the schema registry's API, forwards changes to the node that leads {@code _schemas}, and tries again while that topic
 * elects a leader.
 */
final class RegistryPage implements Page {
    /** The registry's place on {@code http.listener}; at {@code schema.registry.listener} it has no prefix. */
    private static final String TYPE = RegistryRoute.TYPE;

    private static final String PLAIN_TYPE = "application/json";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The status by which a node says that it has changed nothing, and does not lead. */
    private static final int MISDIRECTED = 421;

    /** The status by which a node says that its change may or may not be committed. */
    private static final int UNCERTAIN = 504;

    private final PeerAccess broker;
    private final EventLog events;
    private final SchemaRegistry registry;
    private final AccessControl control;

    RegistryPage(PeerAccess broker, SchemaRegistry registry, AccessControl control, EventLog events) {
        this.events = events;
        this.broker = broker;
        this.registry = registry;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, InterruptedException {
        // Some clients take only the type that they have asked for.
        String type = request.accept().contains(PLAIN_TYPE) && !request.accept().contains(TYPE) ? PLAIN_TYPE : TYPE;
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            // A node that was paused past the deadline still asks the leader once more.
            boolean isLast = System.nanoTime() - deadline > 0;
            try {
                return switch (attempt(request, isLast)) {
                    case SchemaRegistry.Outcome.Answered(RegistryApi.Response done) ->
                        reply(done.status(), type, done.body());
                    case SchemaRegistry.Outcome.Elsewhere(NodeInfo leader) -> forward(request, leader, type);
                };
            } catch (RegistryException e) {
                if (!isToRepeat(request, e.error()) || isLast) {
                    return reply(e.error().status(), type, e.json().toString());
                }
            }
            Thread.sleep(PAUSE);
            request.grants().require();
        }
    }

    /** A deletion that may have happened is not repeated: that of the latest version would take the next one. */
    private static boolean isToRepeat(PageRequest request, RegistryError error) {
        return switch (error) {
            case NO_LEADER -> true;
            case TIMED_OUT, FORWARDING_FAILED -> !request.method().equals(HttpMethod.DELETE);
            default -> false;
        };
    }

    private Reply forward(PageRequest request, NodeInfo leader, String type) throws InterruptedException {
        PageAnswer answer;
        try {
            answer = broker.peers()
                    .ask(leader, OtherNodes.whole(request), FORWARD_TIMEOUT)
                    .get();
        } catch (ExecutionException e) {
            throw RegistryError.FORWARDING_FAILED.because(
                    "Node " + leader.id() + ", which leads _schemas, did not respond: " + Causes.message(e));
        }
        if (!answer.getType().equals(TYPE)) {
            throw RegistryError.STORE_FAILED.because(
                    "Node " + leader.id() + " leads _schemas, and its release has no registry.");
        }
        return switch (answer.getStatus()) {
            case MISDIRECTED ->
                throw RegistryError.NO_LEADER.because(answer.getBody().toStringUtf8());
            case UNCERTAIN ->
                throw RegistryError.TIMED_OUT.because(answer.getBody().toStringUtf8());
            default ->
                new Reply.Whole(answer.getStatus(), type, answer.getBody().toByteArray());
        };
    }

    /** Answers a request that another node forwards; that node tries again if need be. */
    @Override
    public Reply answerForwarded(PageRequest request) throws InterruptedException {
        try {
            return attempt(request, false) instanceof SchemaRegistry.Outcome.Answered(RegistryApi.Response done)
                    ? reply(done.status(), TYPE, done.body())
                    : reply(MISDIRECTED, TYPE, "Node " + broker.nodeId() + " no longer leads _schemas.");
        } catch (RegistryException e) {
            return switch (e.error()) {
                case NO_LEADER -> reply(MISDIRECTED, TYPE, Causes.message(e));
                case TIMED_OUT -> reply(UNCERTAIN, TYPE, Causes.message(e));
                default -> reply(e.error().status(), TYPE, e.json().toString());
            };
        }
    }

    private SchemaRegistry.Outcome attempt(PageRequest request, boolean isLast) throws InterruptedException {
        // Subjects may have slashes, so the path is split before it is decoded.
        List<String> path = Stream.of(
                        new QueryStringDecoder(request.uri()).rawPath().split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .skip(1)
                .map(segment -> new QueryStringDecoder(segment).path())
                .toList();
        SchemaRegistry.Outcome outcome = registry.attempt(
                new RegistryApi.Request(
                        request.method().name(),
                        path,
                        request.query(),
                        UnsafeByteOperations.unsafeWrap(request.body()),
                        SchemaRegistry.rights(request.access(control))),
                isLast);
        if (outcome instanceof SchemaRegistry.Outcome.Answered(RegistryApi.Response done)
                && !done.changes().isEmpty()) {
            ChangeLog.changed(request.principal(), request.remote(), request.method() + " " + request.uri(), events);
        }
        return outcome;
    }

    private static Reply reply(int status, String type, String body) {
        return new Reply.Whole(status, type, body.getBytes(StandardCharsets.UTF_8));
    }
}
