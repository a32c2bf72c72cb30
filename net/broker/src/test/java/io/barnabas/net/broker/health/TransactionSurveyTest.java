package io.barnabas.net.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.NodeReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Node 1 leads the partition, and node 2 coordinates the transactional id of its producer. */
class TransactionSurveyTest {

    private static final IdleTransaction IDLE = new IdleTransaction("paid", 0, 4711, 7);

    private List<Coordinator> coordinators = List.of(new Coordinator(1, 1), new Coordinator(2, 1));
    private List<IdleTransaction> open = List.of(IDLE);
    private int partitionAtCoordinator = 1;
    private Errors listError = Errors.NONE;
    private Errors describeError = Errors.NONE;
    private Runnable meanwhile = () -> {};

    @Test
    void aTransactionHangsUnlessItsCoordinatorHasItsPartition() {
        assertThat(hanging()).containsExactly(IDLE);

        partitionAtCoordinator = IDLE.partition();
        assertThat(hanging()).isEmpty();
    }

    @Test
    void aTransactionThatEndsDuringTheSurveyDoesNotHang() {
        meanwhile = () -> open = List.of();

        assertThat(hanging()).isEmpty();
    }

    @Test
    void nothingHangsWhileACoordinatorLoadsOrMoves() {
        listError = Errors.COORDINATOR_LOAD_IN_PROGRESS;
        assertThat(hanging()).isEmpty();

        listError = Errors.NONE;
        describeError = Errors.NOT_COORDINATOR;
        assertThat(hanging()).isEmpty();

        describeError = Errors.NONE;
        meanwhile = () -> coordinators = List.of(new Coordinator(1, 1), new Coordinator(1, 2));
        assertThat(hanging()).isEmpty();
    }

    @Test
    void nothingHangsWhileACoordinatorDoesNotAnswer() {
        coordinators = List.of(new Coordinator(1, 1), new Coordinator(3, 1));

        assertThat(hanging()).isEmpty();
    }

    private List<IdleTransaction> hanging() {
        NodeReport report = NodeReports.read(logDirs());
        return new TransactionSurvey(() -> coordinators, this::ask).hanging(Map.of(1, report));
    }

    private DescribeLogDirsResponseData logDirs() {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        NodeReports.addIdleTransactions(response, open);
        return response;
    }

    private CompletableFuture<ApiMessage> ask(int node, short version, ApiMessage request) {
        if (node == 3) {
            return CompletableFuture.failedFuture(new IOException("no answer"));
        }
        meanwhile.run();
        return CompletableFuture.completedFuture(
                switch (request) {
                    case ListTransactionsRequestData _ -> listed(node);
                    case DescribeTransactionsRequestData ids -> described(ids);
                    default -> logDirs();
                });
    }

    private ListTransactionsResponseData listed(int node) {
        ListTransactionsResponseData listed = new ListTransactionsResponseData();
        return node == 1
                ? listed
                : listed.setErrorCode(listError.code())
                        .setTransactionStates(List.of(
                                new ListTransactionsResponseData.TransactionState().setTransactionalId("payer")));
    }

    private DescribeTransactionsResponseData described(DescribeTransactionsRequestData request) {
        var state = new DescribeTransactionsResponseData.TransactionState()
                .setErrorCode(describeError.code())
                .setProducerId(IDLE.producer());
        state.topics().add(new TopicData().setTopic(IDLE.topic()).setPartitions(List.of(partitionAtCoordinator)));
        return new DescribeTransactionsResponseData()
                .setTransactionStates(request.transactionalIds().isEmpty() ? List.of() : List.of(state));
    }
}
