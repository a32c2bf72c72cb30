package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;

/**
 * AddOffsetsToTxn: adds a consumer group to a transaction, for clients from before KIP-890, which announce the group before
 * its offsets.
 */
public final class AddOffsetsToTxnHandler
        implements ApiHandler<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> {

    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private final Broker broker;

    public AddOffsetsToTxnHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<AddOffsetsToTxnResponseData> handle(
            RequestContext context, AddOffsetsToTxnRequestData request) {
        Producer producer = new Producer(request.producerId(), request.producerEpoch());
        return broker.groups()
                .submit(new TransactionRequest.AddGroup(request.transactionalId(), producer, request.groupId()))
                .thenApply(response -> new AddOffsetsToTxnResponseData()
                        .setErrorCode(TransactionErrors.of(response, context.apiVersion() >= FIRST_VERSION_WITH_FENCED)
                                .code()));
    }
}
