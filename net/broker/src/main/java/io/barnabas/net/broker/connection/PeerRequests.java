package io.barnabas.net.broker.connection;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.net.proto.ClientQuestion;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.barnabas.net.proto.PeerQuery;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * Carries Kafka requests between nodes: sends them to other nodes, and lets this node's handlers answer those of other
 * nodes.
 */
public final class PeerRequests implements Peers {

    private static final Login OF_A_NODE = Login.known(() -> "User:another-node");

    private final int nodeId;
    private final PeerRpc nodes;
    private final CompletableFuture<Answers> here;

    /** @param here answers requests on this node; completes once the node serves clients */
    public PeerRequests(int nodeId, PeerRpc nodes, CompletableFuture<Answers> here) {
        this.nodeId = nodeId;
        this.here = here;
        this.nodes = nodes;
    }

    /** Whether a request came from another node. That node must not be asked in turn. */
    public static boolean isFromPeer(RequestContext context) {
        // Not by the principal, which a user could have too.
        return context.login().equals(OF_A_NODE);
    }

    @Override
    public CompletableFuture<ApiMessage> ask(NodeInfo node, short version, ApiMessage request, Duration timeout) {
        return ask(node, ClientQuestion.newBuilder(), version, request, timeout);
    }

    @Override
    public CompletableFuture<ApiMessage> ask(
            NodeInfo node, ForwardedUser user, short version, ApiMessage request, Duration timeout) {
        ClientQuestion.Builder question = ClientQuestion.newBuilder()
                .setPrincipal(user.identity().principal())
                .addAllGroups(user.identity().groups())
                .setAddress(user.address().getHostAddress());
        return ask(node, question, version, request, timeout);
    }

    @Override
    public CompletableFuture<PageAnswer> ask(NodeInfo node, PageQuestion page, Duration timeout) {
        return ask(node, PeerQuery.newBuilder().setPage(page), timeout).thenApply(answer -> {
            try {
                return PageAnswer.parseFrom(answer);
            } catch (InvalidProtocolBufferException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private CompletableFuture<ByteBuffer> ask(NodeInfo node, PeerQuery.Builder question, Duration timeout) {

        return nodes.ask(
                node.id(),
                node.partitionAddress(),
                question.build().toByteString().asReadOnlyByteBuffer(),
                timeout);
    }

    private CompletableFuture<ApiMessage> ask(
            NodeInfo node, ClientQuestion.Builder begun, short version, ApiMessage request, Duration timeout) {
        ByteBuffer bytes = MessageUtil.toByteBufferAccessor(request, version).buffer();
        ClientQuestion question = begun.setApi(request.apiKey())
                .setVersion(version)
                .setRequest(ByteString.copyFrom(bytes))
                .build();
        CompletableFuture<ByteBuffer> asked = node.id() == nodeId
                ? here.thenCompose(answers -> answers.answer(question))
                : ask(node, PeerQuery.newBuilder().setClient(question), timeout);
        return asked.thenApply(answer -> {
            ApiMessage response = ApiKeys.forId(request.apiKey()).messageType.newResponse();
            response.read(new ByteBufferAccessor(answer), version);
            return response;
        });
    }

    /** Answers the requests of other nodes with this node's handlers. */
    public static final class Answers {
        private final ApiTable apis;
        private final KafkaEventLoops loops;
        private final FrameMemory memory;
        private final AccessControl control;
        private final ClientQuotas quotas;

        /**
         * @param control the permissions of users
         * @param quotas the quotas of users
         */
        public Answers(
                ApiTable apis, KafkaEventLoops loops, FrameMemory memory, AccessControl control, ClientQuotas quotas) {
            this.quotas = quotas;
            this.control = control;
            this.apis = apis;
            this.loops = loops;
            this.memory = memory;
        }

        /** Returns the response to a request, as bytes of the Kafka protocol. */
        @SuppressWarnings("unchecked") // the table pairs each handler with the messages of its API
        public CompletableFuture<ByteBuffer> answer(ClientQuestion question) {
            short version = (short) question.getVersion();
            Api<?, ?> api = apis.find((short) question.getApi())
                    .filter(served -> served.serves(version))
                    .orElseThrow(() -> new IllegalArgumentException(
                            "API " + question.getApi() + " is not served in version " + version));
            ApiMessage request = api.key().messageType.newRequest();
            request.read(new ByteBufferAccessor(question.getRequest().asReadOnlyByteBuffer()), version);
            String user = question.getPrincipal();
            Identity identity = new Identity(user, Set.copyOf(question.getGroupsList()));
            InetSocketAddress remote = new InetSocketAddress(address(question.getAddress()), 0);
            Access access = user.isEmpty() ? Access.OPEN : control.of(identity, remote);
            Errors refusal = api.refusal(access, request);
            RequestContext context = new RequestContext(
                    version,
                    0,
                    null,
                    ClientInformation.EMPTY,
                    false,
                    NodeEndpoints.NO_LISTENER,
                    remote,
                    user.isEmpty() ? OF_A_NODE : Login.known(identity),
                    access,
                    new MutationQuota(user.isEmpty() ? ClientQuotas.NONE : quotas),
                    loops.group().next(),
                    new Departure(),
                    new HeldMemory(memory.lanes().getFirst(), 0),
                    ClientActivity.NONE);
            if (refusal != Errors.NONE) {
                ChangeLog.denied(context, api.key(), refusal, apis.events());
                return CompletableFuture.completedFuture(MessageUtil.toByteBufferAccessor(
                                ErrorResponses.of(api.key(), version, request, refusal), version)
                        .buffer());
            }
            ApiHandler<ApiMessage, ApiMessage> handler = (ApiHandler<ApiMessage, ApiMessage>) api.handler();
            Supplier<CompletionStage<ApiMessage>> handling =
                    () -> CompletableFuture.supplyAsync(() -> handler.handle(context, request), loops.longWork())
                            .thenCompose(CompletionStage::toCompletableFuture);
            // The response may complete on an event loop, which must not wait for records to be read from a disk.
            return ChangeLog.follow(handler, context, request, handling, apis.events(), new OffsetResets())
                    .toCompletableFuture()
                    .thenApplyAsync(
                            done -> {
                                SliceRecords.load(done);
                                return MessageUtil.toByteBufferAccessor(done, version)
                                        .buffer();
                            },
                            loops.longWork());
        }

        /** Parses an address; a name is never looked up. */
        private static InetAddress address(String text) {
            return text.isEmpty() ? InetAddress.getLoopbackAddress() : InetAddress.ofLiteral(text);
        }
    }
}
