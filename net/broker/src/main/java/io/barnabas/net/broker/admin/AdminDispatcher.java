package io.barnabas.net.broker.admin;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.ChangeLog;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Controls;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes admin requests out of their carriers, and brings them to their handlers on this node or on the quorum's leader. */
public final class AdminDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(AdminDispatcher.class);

    /** A failover may take almost this long, and its command waits a minute. */
    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(55);

    private final Broker broker;
    private final Map<AdminApi<?, ?>, Served<?, ?>> served = new HashMap<>();

    private record Served<Q, A>(AdminApi<Q, A> api, AdminHandler<Q, A> handler) {}

    /** One request, and the way to get the carrier's ordinary response to it. */
    private record Call(
            RequestContext context, ApiMessage message, Supplier<CompletionStage<? extends ApiMessage>> ordinary) {}

    public AdminDispatcher(Broker broker) {
        this.broker = broker;
    }

    /** Registers the handler of a row, before the node serves. */
    public <Q, A> void serve(AdminApi<Q, A> api, AdminHandler<Q, A> handler) {
        if (served.putIfAbsent(api, new Served<>(api, handler)) != null) {
            throw new IllegalStateException("the admin request '" + api + "' has two handlers");
        }
    }

    /** Returns a Kafka API that also answers the admin requests that it carries. Each of them must have its handler by now. */
    public <Q extends ApiMessage, A extends ApiMessage> Api<Q, A> addTo(Api<Q, A> kafka) {
        List<Served<?, ?>> rows = AdminApis.all().stream()
                .filter(api -> api.carrier().key() == kafka.key())
                .<Served<?, ?>>map(api ->
                        Objects.requireNonNull(served.get(api), () -> "the admin request '" + api + "' has no handler"))
                .toList();
        return rows.isEmpty()
                ? kafka
                : new Api<>(
                        kafka.key(),
                        kafka.minVersion(),
                        kafka.maxVersion(),
                        kafka.gate(),
                        new CarrierHandler<>(rows, kafka.handler()),
                        kafka.longWork());
    }

    /** Passes a Kafka request without an admin request on to its ordinary handler. */
    private final class CarrierHandler<Q extends ApiMessage, A extends ApiMessage> implements ApiHandler<Q, A> {

        private final List<Served<?, ?>> rows;
        private final ApiHandler<Q, A> ordinary;

        CarrierHandler(List<Served<?, ?>> rows, ApiHandler<Q, A> ordinary) {
            this.rows = rows;
            this.ordinary = ordinary;
        }

        private Optional<Served<?, ?>> firstWithTagOf(Q message) {
            return rows.stream()
                    .filter(row -> row.api().carrier().tag().isIn(message))
                    .findFirst();
        }

        @Override
        public boolean logsChangeItself(Q message) {
            return firstWithTagOf(message).isPresent();
        }

        @Override
        @SuppressWarnings("unchecked") // a row's response is that of its carrier
        public CompletionStage<A> handle(RequestContext context, Q message) {
            Optional<Served<?, ?>> first = firstWithTagOf(message);
            if (first.isEmpty()) {
                return ordinary.handle(context, message);
            }
            AdminApi<?, ?> similar = first.get().api();
            Call call = new Call(context, message, () -> ordinary.handle(context, message));
            Served<?, ?> row = null;
            try {
                row = rowOf(similar, message);
                return (CompletionStage<A>) dispatch(row, call);
            } catch (AdminException e) {
                if (isAudited(row == null ? similar : row.api(), context)) {
                    String order = row == null
                            ? "an unknown request about " + similar.carrier().feature()
                            : row.api().toString();
                    ChangeLog.rejected(context, order, order, e, broker.events());
                }
                return (CompletionStage<A>) refuse(similar, e, call);
            }
        }

        /** Only the rows of this carrier are searched, so a request cannot use a carrier that needs fewer permissions. */
        private Served<?, ?> rowOf(AdminApi<?, ?> similar, Q message) {
            String action = similar.actionIn(message);
            return rows.stream()
                    .filter(row -> row.api().carrier().equals(similar.carrier())
                            && row.api().action().equals(action))
                    .findFirst()
                    .orElseThrow(() -> AdminException.invalid("node " + broker.nodeId()
                            + " does not know this request; check that the CLI and all nodes run the same release"));
        }
    }

    private <Q, A> CompletionStage<ApiMessage> dispatch(Served<Q, A> row, Call call) {
        AdminApi<Q, A> api = row.api();
        if (!isAllowed(api.permission(), call.context())) {
            throw AdminException.denied("you may not " + api.operation() + " the cluster");
        }
        Q request = api.requestIn(call.message());
        boolean isHere = api.routing() != AdminApi.Routing.QUORUM_LEADER || broker.leadsQuorum();
        CompletionStage<ApiMessage> response = isHere ? carryOut(row, request, call) : forward(api, call);
        if (isAudited(api, call.context())) {
            Callbacks.watch(response.thenAccept(done -> audit(api, request, call.context(), done)));
        }
        // The connection cancels the stage when the client leaves, and the change must be logged all the same.
        return response.toCompletableFuture().copy();
    }

    /** The node that the client has asked logs an order, and not the one that it forwards it to. */
    private static boolean isAudited(AdminApi<?, ?> api, RequestContext context) {
        return api.permission() == AdminApi.Permission.ALTER_CLUSTER && !PeerRequests.isFromPeer(context);
    }

    private static boolean isAllowed(AdminApi.Permission permission, RequestContext context) {
        Access access = context.access();
        return switch (permission) {
            case DESCRIBE_CLUSTER -> access.allowsCluster(Operation.DESCRIBE);
            case ALTER_CLUSTER -> access.allowsCluster(Operation.ALTER);
            case PER_TOPIC -> true;
            case OTHER_NODE -> PeerRequests.isFromPeer(context);
        };
    }

    private <Q, A> CompletionStage<ApiMessage> carryOut(Served<Q, A> row, Q request, Call call) {
        AdminApi<Q, A> api = row.api();
        return CompletableFuture.completedFuture(request)
                .thenCompose(_ -> row.handler().handle(call.context(), request))
                .handle((answer, failure) -> failure == null
                        ? responseFor(api, call).thenApply(response -> api.withAnswer(response, answer))
                        : refuse(api, refusalFor(api, Causes.of(failure)), call))
                .thenCompose(Function.identity());
    }

    private AdminException refusalFor(AdminApi<?, ?> api, Throwable failure) {
        if (failure instanceof AdminException refusal) {
            return refusal;
        }
        if (!InternalErrors.reportIfUnexpected("the admin request '" + api + "'", failure)) {
            LOG.error("the admin request '{}' failed", api, failure);
        }
        return AdminException.refused("the request has failed on node " + broker.nodeId() + "; see its log");
    }

    private static CompletionStage<ApiMessage> refuse(AdminApi<?, ?> api, AdminException refusal, Call call) {
        return responseFor(api, call).thenApply(response -> api.withRefusal(response, refusal, call.message()));
    }

    private static CompletionStage<ApiMessage> responseFor(AdminApi<?, ?> api, Call call) {
        return api.extendsResponse()
                ? CompletableFuture.supplyAsync(call.ordinary(), call.context().eventLoop())
                        .thenCompose(stage -> stage.thenApply(ApiMessage.class::cast))
                : CompletableFuture.completedFuture(api.emptyResponse());
    }

    /** A request is forwarded at most once, so nodes that disagree about the leader do not pass it around. */
    private CompletionStage<ApiMessage> forward(AdminApi<?, ?> api, Call call) {
        Optional<NodeInfo> leader = broker.quorumLeader().filter(_ -> !PeerRequests.isFromPeer(call.context()));
        if (leader.isEmpty()) {
            return refuse(api, AdminException.unavailable("the metadata quorum currently has no leader"), call);
        }
        return broker.peers()
                .ask(leader.get(), api.carrier().version(), api.forwarded(call.message()), FORWARD_TIMEOUT)
                .handleAsync(
                        (response, failure) -> {
                            String node = "node " + leader.get().id() + ", which leads the metadata quorum, ";
                            if (failure == null && api.carrier().tag().isIn(response)) {
                                return response;
                            }
                            AdminException refusal = failure == null
                                    ? AdminException.refused(node + "runs a release that does not support "
                                            + api.carrier().feature()
                                            + "; upgrade it, and then run 'barnabas upgrade finish'")
                                    : AdminException.unavailable(node + "does not respond: " + Causes.message(failure));
                            return api.withRefusal(api.emptyResponse(), refusal, call.message());
                        },
                        Thread::startVirtualThread);
    }

    private <Q, A> void audit(AdminApi<Q, A> api, Q request, RequestContext context, ApiMessage response) {
        String order = Controls.line(api.describe(request));
        try {
            if (!api.changed(request, api.answerIn(response))) {
                ChangeLog.log(context, order + ", dry run");
                return;
            }
        } catch (AdminException e) {
            ChangeLog.rejected(context, api.toString(), order, e, broker.events());
            return;
        }
        ChangeLog.changed(context.login().principal(), context.remote(), order, broker.events());
        broker.events()
                .record(Event.of(Event.Kind.OPERATION, "Ran " + api.describe(request), List.of(), context.cause())
                        .by(context.login().principal()));
    }
}
