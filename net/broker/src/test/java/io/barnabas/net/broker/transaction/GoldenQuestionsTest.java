package io.barnabas.net.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.proto.ClientQuestion;
import io.barnabas.net.proto.EndedTransactionMessage;
import io.barnabas.net.proto.JoinAnswer;
import io.barnabas.net.proto.JoinQuestion;
import io.barnabas.net.proto.MarkersAnswer;
import io.barnabas.net.proto.MarkersQuestion;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.proto.Probe;
import io.barnabas.net.proto.RelayQuestion;
import io.barnabas.net.proto.RouteMessage;
import io.barnabas.net.proto.TransactionAnswer;
import io.barnabas.net.proto.UntoldMessage;
import io.barnabas.seeds.GoldenBytes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Nodes of neighbouring releases ask each other, so questions and answers stay as they were released. */
class GoldenQuestionsTest {

    private static final UUID ID = new UUID(0x0102030405060708L, 0x090A0B0C0D0E0F10L);
    private static final Set<TransactionPartition> PARTITIONS = Set.of(new TransactionPartition(ID, 1));
    private static final TransactionRequest ADD =
            new TransactionRequest.AddPartitions("t", new Producer(5, (short) 6), PARTITIONS, true);
    private static final TransactionRequest COMMIT = new TransactionRequest.CommitOffsets(
            "t",
            new Producer(5, (short) 6),
            "g",
            List.of(new CommittedOffset("g", ID, "orders", 1, 99, 5, "note", 1_234, Optional.empty())),
            true);

    private final List<GoldenBytes.Sample> samples = new ArrayList<>();

    private void add(String name, MessageLite message) {
        samples.add(new GoldenBytes.Sample(
                name,
                message,
                message.toByteArray(),
                bytes -> message.getParserForType().parseFrom(bytes)));
    }

    private void addQuestion(String name, TransactionRequest request) {
        samples.add(new GoldenBytes.Sample(
                name,
                request,
                PeerQuery.newBuilder()
                        .setTransaction(PeerRpcCodec.encode(request))
                        .build()
                        .toByteArray(),
                bytes -> PeerRpcCodec.decode(PeerQuery.parseFrom(bytes).getTransaction())));
    }

    private void addAnswer(String name, TransactionRequest asked, TransactionResponse response) {
        samples.add(new GoldenBytes.Sample(
                name,
                response,
                PeerRpcCodec.encode(response, 77).toByteArray(),
                bytes -> PeerRpcCodec.decode(asked, TransactionAnswer.parseFrom(bytes))));
    }

    @Test
    void questionsAndAnswersAreAsReleased() throws Exception {
        addQuestion("Transaction.AddPartitions", ADD);
        addQuestion("Transaction.CommitOffsets", COMMIT);
        addAnswer("Transaction.Answer.Partitions", ADD, new TransactionResponse.Partitions(PARTITIONS));
        addAnswer("Transaction.Answer.Done", COMMIT, new TransactionResponse.Done());
        // Earlier releases do not know POLICY_VIOLATION. It answers only a new transactional id, which no node
        // forwards.
        for (GroupError error : EnumSet.complementOf(EnumSet.of(GroupError.POLICY_VIOLATION))) {
            addAnswer("Transaction.Answer." + error, ADD, new TransactionResponse.Failed(error, "why"));
        }
        add(
                "Markers",
                PeerQuery.newBuilder()
                        .setMarkers(MarkersQuestion.newBuilder()
                                .addTransactions(EndedTransactionMessage.newBuilder()
                                        .setShard(5)
                                        .setCoordinatorEpoch(7)
                                        .setProducerId(5)
                                        .setProducerEpoch(6)
                                        .setEpochIsNew(true)
                                        .setCommitted(true)
                                        .addAllTopics(PeerRpcCodec.partitions(PARTITIONS))
                                        .setNumber(8)))
                        .build());
        add(
                "Markers.Answer",
                MarkersAnswer.newBuilder()
                        .addTransactions(UntoldMessage.newBuilder().addAllTopics(PeerRpcCodec.partitions(PARTITIONS)))
                        .build());
        add(
                "Client",
                PeerQuery.newBuilder()
                        .setClient(ClientQuestion.newBuilder()
                                .setApi(3)
                                .setVersion(12)
                                .setRequest(ByteString.copyFromUtf8("request"))
                                .setPrincipal("User:anna")
                                .setAddress("10.0.0.1"))
                        .build());
        add(
                "Page",
                PeerQuery.newBuilder()
                        .setPage(PageQuestion.newBuilder()
                                .setPath("/topics")
                                .putQuery("a", "b")
                                .setPrincipal("User:anna")
                                .setAddress("10.0.0.1"))
                        .build());
        add(
                "Page.Answer",
                PageAnswer.newBuilder()
                        .setStatus(200)
                        .setType("text/html")
                        .setBody(ByteString.copyFromUtf8("page"))
                        .build());
        add(
                "Join",
                PeerQuery.newBuilder()
                        .setJoin(JoinQuestion.getDefaultInstance())
                        .build());
        add(
                "Join.Answer",
                JoinAnswer.newBuilder()
                        .setRefusal("why")
                        .setNodeId(4)
                        .setVoters("1@a:1")
                        .addAddresses("a:2")
                        .putSettings("b", "c")
                        .addWithheld("d")
                        .build());
        add(
                "Relay",
                PeerQuery.newBuilder()
                        .setRelay(RelayQuestion.newBuilder()
                                .setNode(2)
                                .setQuery(ByteString.copyFromUtf8("q"))
                                .setTimeoutMs(9))
                        .build());
        add(
                "Probe",
                Probe.newBuilder()
                        .addRoutes(RouteMessage.newBuilder()
                                .setNode(2)
                                .setMetadata(RouteState.DOUBTFUL.ordinal())
                                .setReplication(RouteState.BAD.ordinal())
                                .setLargePackets(RouteState.BAD.ordinal()))
                        .setClockMs(7)
                        .setFencedEpoch(0)
                        .setPadding(ByteString.copyFromUtf8("p"))
                        .build());
        GoldenBytes.hold(getClass(), "questions.txt", samples);
        assertThat(PeerQuery.getDescriptor().getFields())
                .as("questions that nodes ask; each has a golden one")
                .hasSize(6);
    }
}
