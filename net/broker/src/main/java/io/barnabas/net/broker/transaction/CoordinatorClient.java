package io.barnabas.net.broker.transaction;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.proto.TransactionAnswer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests about a transaction to the coordinator of its transactional id, on this node or another. A response is
 * passed on once this node has applied the metadata that the response rests on: the current coordinator, and the offsets
 * that are pending in a transaction.
 */
public final class CoordinatorClient {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorClient.class);

    /** Longer than the coordinator keeps a request waiting for the end of the producer's previous transaction. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** A node that is cut off from the metadata leader applies nothing, and its client must be able to try another. */
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(3);

    private final int nodeId;
    private final MetadataQuorum quorum;
    private final GroupCoordinator here;
    private final PeerRpc nodes;

    public CoordinatorClient(int nodeId, MetadataQuorum quorum, GroupCoordinator here, PeerRpc nodes) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.here = here;
        this.nodes = nodes;
    }

    /**
     * Sends a request.
     *
     * @param executor completes the result, which fails only when the executor has stopped. Work that follows, such as the
     *     append of waiting batches, must not hold up the thread of the group coordinator
     */
    public CompletableFuture<TransactionResponse> ask(TransactionRequest request, Executor executor) {
        return send(request).thenApplyAsync(Function.identity(), executor);
    }

    private CompletableFuture<TransactionResponse> send(TransactionRequest request) {
        int coordinator = quorum.image().coordinator(request.transactionalId()).nodeId();
        if (coordinator == nodeId) {
            return here.submit(request);
        }
        Optional<NodeInfo> node = quorum.image().node(coordinator);
        if (node.isEmpty()) {
            return CompletableFuture.completedFuture(new TransactionResponse.Failed(
                    GroupError.COORDINATOR_NOT_AVAILABLE, "no live node coordinates the transaction yet"));
        }
        ByteBuffer question = PeerQuery.newBuilder()
                .setTransaction(PeerRpcCodec.encode(request))
                .build()
                .toByteString()
                .asReadOnlyByteBuffer();
        return nodes.ask(coordinator, node.get().partitionAddress(), question, TIMEOUT)
                .thenCompose(answer -> settled(request, answer))
                .exceptionally(error -> {
                    LOG.debug("node {} did not respond to a transaction request", coordinator, error);
                    return new TransactionResponse.Failed(
                            GroupError.COORDINATOR_NOT_AVAILABLE,
                            "node " + coordinator + ", which coordinates the transaction, does not respond");
                });
    }

    private CompletableFuture<TransactionResponse> settled(TransactionRequest request, ByteBuffer bytes) {
        try {
            TransactionAnswer answer = TransactionAnswer.parseFrom(bytes);
            return quorum.reached(answer.getIndex())
                    .thenApply(applied -> PeerRpcCodec.decode(request, answer))
                    .orTimeout(APPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }
}
