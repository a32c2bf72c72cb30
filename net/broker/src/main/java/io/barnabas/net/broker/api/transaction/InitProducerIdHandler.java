package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.ProducerIds;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPhase;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.ChangeLog;
import io.barnabas.net.broker.connection.CutOffNode;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.text.Controls;
import io.barnabas.tasks.Callbacks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitProducerId: returns a new producer id for an idempotent producer. For a transactional id, its coordinator returns the
 * id's producer id, with a new epoch that fences the previous producer.
 */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> {

    private static final int FIRST_VERSION_WITH_FENCED = 4;

    /** The client asks again. By then this node has the ids, or knows that it is cut off. */
    private static final long RESERVATION_TIMEOUT_MS = 4_000;

    private final Broker broker;
    private final ProducerIds ids;

    public InitProducerIdHandler(Broker broker) {
        this.broker = broker;
        this.ids = new ProducerIds(broker.quorum(), broker.nodeId());
    }

    @Override
    public CompletionStage<InitProducerIdResponseData> handle(
            RequestContext context, InitProducerIdRequestData request) {
        if (request.transactionalId() != null) {
            return begin(context, request);
        }
        // A producer without a transactional id that asks to bump its epoch (KIP-360) gets a new producer id instead,
        // as in Kafka: no node remembers which producer has which id.
        return ids.next()
                .thenApply(
                        id -> new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0))
                .completeOnTimeout(
                        failed(Errors.COORDINATOR_LOAD_IN_PROGRESS), RESERVATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(error -> failed(Errors.COORDINATOR_LOAD_IN_PROGRESS))
                .thenCompose(response -> response.errorCode() != 0 && broker.isCutOff()
                        ? CompletableFuture.failedFuture(CutOffNode.refusal())
                        : CompletableFuture.completedFuture(response));
    }

    private CompletionStage<InitProducerIdResponseData> begin(
            RequestContext context, InitProducerIdRequestData request) {
        if (request.transactionalId().isEmpty()) {
            return CompletableFuture.completedFuture(failed(Errors.INVALID_REQUEST));
        }
        Optional<Producer> known = request.producerId() < 0
                ? Optional.empty()
                : Optional.of(new Producer(request.producerId(), request.producerEpoch()));
        // A tool that aborts a transaction sends the same request as a producer that has restarted.
        Optional<CompletableFuture<TransactionResponse>> before = known.isPresent()
                ? Optional.empty()
                : Optional.of(broker.groups().submit(new TransactionRequest.Describe(request.transactionalId())));
        CompletableFuture<TransactionResponse> begun = broker.groups()
                .submit(new TransactionRequest.Begin(request.transactionalId(), request.transactionTimeoutMs(), known));
        before.ifPresent(described ->
                Callbacks.watch(described.thenAcceptBoth(begun, (state, answer) -> logAbort(context, state, answer))));
        return begun.thenApply(response -> switch (response) {
            case TransactionResponse.Identity(Producer producer) ->
                new InitProducerIdResponseData().setProducerId(producer.id()).setProducerEpoch(producer.epoch());
            default -> failed(TransactionErrors.of(response, context.apiVersion() >= FIRST_VERSION_WITH_FENCED));
        });
    }

    private void logAbort(RequestContext context, TransactionResponse before, TransactionResponse answer) {
        boolean isRefused = answer instanceof TransactionResponse.Failed failed
                && failed.error() != GroupError.CONCURRENT_TRANSACTIONS;
        if (before instanceof TransactionResponse.Described(TransactionSummary open)
                && open.phase() == TransactionPhase.ONGOING
                && !isRefused) {
            ChangeLog.changed(
                    context.login().principal(),
                    context.remote(),
                    Controls.line("Aborted the open transaction of " + open.transactionalId() + " in "
                            + open.partitions().stream()
                                    .flatMap(one -> broker.image().topic(one.topicId()).stream())
                                    .map(TopicInfo::name)
                                    .distinct()
                                    .sorted()
                                    .toList()
                            + ", and fenced its producer"),
                    broker.events());
        }
    }

    private static InitProducerIdResponseData failed(Errors error) {
        return new InitProducerIdResponseData()
                .setErrorCode(error.code())
                .setProducerId(-1)
                .setProducerEpoch((short) -1);
    }
}
