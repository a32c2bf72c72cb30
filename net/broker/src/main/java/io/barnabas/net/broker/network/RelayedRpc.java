package io.barnabas.net.broker.network;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.RouteTable;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.proto.RelayQuestion;
import io.barnabas.tasks.Callbacks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Sends requests to other nodes, through a third node while the direct route has failed. Any coordinator may need any partition
 * leader, so transactions would otherwise stop for one failed route.
 */
public final class RelayedRpc implements PeerRpc {

    private final PeerRpc direct;
    private final Supplier<MetadataImage> image;
    private final Supplier<NetworkState> network;

    /** The direct requests that have no answer yet, each with its node. */
    @SuppressWarnings("UndefinedEquals") // The same instance is meant.
    private final Map<CompletableFuture<ByteBuffer>, Integer> unanswered = new ConcurrentHashMap<>();

    public RelayedRpc(PeerRpc direct, Supplier<MetadataImage> image, Supplier<NetworkState> network) {
        this.direct = direct;
        this.image = image;
        this.network = network;
    }

    @Override
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are equal by identity.
    public CompletableFuture<ByteBuffer> ask(int node, String address, ByteBuffer question, Duration timeout) {
        Optional<NodeInfo> relay = network.get().routes().relayTo(node).flatMap(image.get()::node);
        if (relay.isEmpty()) {
            CompletableFuture<ByteBuffer> answer = direct.ask(node, address, question, timeout);
            unanswered.put(answer, node);
            Callbacks.whenComplete(answer, (_, _) -> unanswered.remove(answer));
            return answer;
        }
        PeerQuery wrapped = PeerQuery.newBuilder()
                .setRelay(RelayQuestion.newBuilder()
                        .setNode(node)
                        .setQuery(ByteString.copyFrom(question.duplicate()))
                        .setTimeoutMs(timeout.toMillis()))
                .build();
        return direct.ask(
                relay.get().id(),
                relay.get().partitionAddress(),
                wrapped.toByteString().asReadOnlyByteBuffer(),
                timeout);
    }

    /**
     * Fails the requests whose route has failed since they were sent, so that their senders repeat them through a third node. A
     * congested route keeps its connection open, and they would wait for their timeouts. As after a timeout, they may still arrive.
     */
    public void failRequestsOnFailedRoutes() {
        RouteTable routes = network.get().routes();
        unanswered.forEach((answer, node) -> {
            if (routes.isSevered(node) && routes.relayTo(node).isPresent()) {
                answer.completeExceptionally(new IOException("the route to node " + node + " has failed"));
            }
        });
    }

    /** Passes on another node's request, always directly, so that none travels in a circle. */
    public CompletableFuture<ByteBuffer> relay(RelayQuestion question) {
        return image.get()
                .node(question.getNode())
                .map(node -> direct.ask(
                        node.id(),
                        node.partitionAddress(),
                        question.getQuery().asReadOnlyByteBuffer(),
                        Duration.ofMillis(question.getTimeoutMs())))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IOException("node " + question.getNode() + " is not registered")));
    }

    @Override
    public void answer(Answerer answers) {
        direct.answer(answers);
    }
}
