package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.Errors;

/** DescribeTransactions (KIP-664): returns the state of the transactional ids that this node coordinates. */
public final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {

    private final Broker broker;

    public DescribeTransactionsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeTransactionsResponseData> handle(
            RequestContext context, DescribeTransactionsRequestData request) {
        List<CompletableFuture<TransactionState>> states = request.transactionalIds().stream()
                .distinct()
                .map(id -> context.access().allowsTransaction(Operation.DESCRIBE, id)
                        ? broker.groups()
                                .submit(new TransactionRequest.Describe(id))
                                .thenApply(response -> state(context.access().quietly(), id, response))
                        : CompletableFuture.completedFuture(new TransactionState()
                                .setTransactionalId(id)
                                .setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code())))
                .toList();
        return CompletableFuture.allOf(states.toArray(CompletableFuture[]::new))
                .thenApply(done -> new DescribeTransactionsResponseData()
                        .setTransactionStates(
                                states.stream().map(CompletableFuture::join).toList()));
    }

    private TransactionState state(Access access, String id, TransactionResponse response) {
        TransactionState state = new TransactionState().setTransactionalId(id);
        if (!(response instanceof TransactionResponse.Described(TransactionSummary summary))) {
            return state.setErrorCode(TransactionErrors.of(response, true).code());
        }
        state.setTransactionState(summary.phase().kafkaName())
                .setTransactionTimeoutMs(summary.timeoutMs())
                .setTransactionStartTimeMs(summary.startedMs())
                .setProducerId(summary.producer().id())
                .setProducerEpoch(summary.producer().epoch());
        MetadataImage image = broker.image();
        for (TransactionPartition partition : summary.partitions()) {
            Optional<TopicInfo> topic = image.topic(partition.topicId());
            if (topic.isPresent()
                    && access.allowsTopic(Operation.DESCRIBE, topic.get().name())) {
                TopicData named = state.topics().find(topic.get().name());
                if (named == null) {
                    named = new TopicData().setTopic(topic.get().name());
                    state.topics().add(named);
                }
                named.partitions().add(partition.partition());
            }
        }
        return state;
    }
}
