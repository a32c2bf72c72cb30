package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;

/** EndTxn: commits or aborts a transaction. From version 5 on, the producer continues with the epoch in the response. */
public final class EndTxnHandler implements ApiHandler<EndTxnRequestData, EndTxnResponseData> {

    private static final int FIRST_VERSION_WITH_FENCED = 2;
    private static final int FIRST_VERSION_WITH_NEW_EPOCHS = 5;

    private final Broker broker;

    public EndTxnHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<EndTxnResponseData> handle(RequestContext context, EndTxnRequestData request) {
        boolean takesNewEpoch = context.apiVersion() >= FIRST_VERSION_WITH_NEW_EPOCHS;
        Producer producer = new Producer(request.producerId(), request.producerEpoch());
        return broker.groups()
                .submit(new TransactionRequest.End(
                        request.transactionalId(), producer, request.committed(), takesNewEpoch))
                .thenApply(response -> {
                    EndTxnResponseData answer = new EndTxnResponseData();
                    if (response instanceof TransactionResponse.Identity(Producer next)) {
                        return takesNewEpoch ? answer.setProducerId(next.id()).setProducerEpoch(next.epoch()) : answer;
                    }
                    return answer.setErrorCode(
                            TransactionErrors.of(response, context.apiVersion() >= FIRST_VERSION_WITH_FENCED)
                                    .code());
                });
    }
}
