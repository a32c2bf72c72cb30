package io.barnabas.net.broker.transaction;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.proto.JoinAnswer;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.proto.RelayQuestion;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the requests of other nodes: about transactions, for clients, for pages of the console, and to join. */
public final class PeerRpcServer implements PeerRpc.Answerer {

    private final MetadataQuorum quorum;
    private final GroupCoordinator coordinator;
    private final LedPartitions partitions;
    private final CompletableFuture<PeerRequests.Answers> clients;
    private final Function<PageQuestion, CompletableFuture<PageAnswer>> pages;
    private final Supplier<CompletableFuture<JoinAnswer>> joins;
    private final Function<RelayQuestion, CompletableFuture<ByteBuffer>> relays;

    /**
     * @param clients answers requests that another node passes on for a client; completes once this node serves clients
     * @param pages renders pages of this node's console
     * @param joins gives a new node its id and its settings
     * @param relays passes a request on to a node that its sender cannot reach
     */
    public PeerRpcServer(
            MetadataQuorum quorum,
            GroupCoordinator coordinator,
            LedPartitions partitions,
            CompletableFuture<PeerRequests.Answers> clients,
            Function<PageQuestion, CompletableFuture<PageAnswer>> pages,
            Supplier<CompletableFuture<JoinAnswer>> joins,
            Function<RelayQuestion, CompletableFuture<ByteBuffer>> relays) {
        this.relays = relays;
        this.joins = joins;
        this.clients = clients;
        this.pages = pages;
        this.quorum = quorum;
        this.coordinator = coordinator;
        this.partitions = partitions;
    }

    @Override
    public CompletableFuture<ByteBuffer> answer(int from, ByteBuffer question) {
        try {
            PeerQuery asked = PeerQuery.parseFrom(question);
            return switch (asked.getQuestionCase()) {
                case TRANSACTION -> ask(from, PeerRpcCodec.decode(asked.getTransaction()));
                case MARKERS -> partitions.end(asked.getMarkers()).thenApply(PeerRpcServer::bytes);
                case CLIENT -> clients.thenCompose(answers -> answers.answer(asked.getClient()));
                case PAGE -> pages.apply(asked.getPage()).thenApply(PeerRpcServer::bytes);
                case JOIN -> joins.get().thenApply(PeerRpcServer::bytes);
                case RELAY -> relays.apply(asked.getRelay());
                case QUESTION_NOT_SET ->
                    CompletableFuture.failedFuture(
                            new IllegalArgumentException("node " + from + " sent a request of an unknown kind"));
            };
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<ByteBuffer> ask(int from, TransactionRequest request) {
        return coordinator
                .submit(request)
                .thenApply(response -> bytes(PeerRpcCodec.encode(response, appliedBefore(from, request))));
    }

    /**
     * Returns the metadata index that the asking node must have applied. A partition's leader has to know the current
     * coordinator, so that it refuses late requests of a former one. A group's coordinator has to have the offsets that are
     * pending in the transaction, or it would give out the old ones as stable.
     */
    private long appliedBefore(int from, TransactionRequest request) {
        return request instanceof TransactionRequest.CommitOffsets
                ? quorum.announcedIndex(from)
                : quorum.image().coordinator(request.transactionalId()).epoch();
    }

    private static ByteBuffer bytes(MessageLite message) {
        return message.toByteString().asReadOnlyByteBuffer();
    }
}
