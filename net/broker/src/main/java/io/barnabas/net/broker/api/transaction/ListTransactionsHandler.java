package io.barnabas.net.broker.api.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.regex.BoundedRegex;
import io.barnabas.metadata.rules.transaction.TransactionPhase;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListTransactions (KIP-664, 994, 1152): returns the transactional ids that this node coordinates; clients ask every node.
 */
public final class ListTransactionsHandler
        implements ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> {

    /** States that transactions have in Kafka, but never here. */
    private static final Set<String> NEVER = Set.of("PrepareEpochFence", "Dead");

    private final Broker broker;

    public ListTransactionsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<ListTransactionsResponseData> handle(
            RequestContext context, ListTransactionsRequestData request) {
        Predicate<String> ids;
        try {
            ids = ids(request.transactionalIdPattern());
        } catch (PatternSyntaxException e) {
            return CompletableFuture.completedFuture(
                    new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
        }
        Set<TransactionPhase> phases = EnumSet.noneOf(TransactionPhase.class);
        List<String> unknown = request.stateFilters().stream()
                .filter(state -> {
                    Optional<TransactionPhase> phase = TransactionPhase.named(state);
                    phase.ifPresent(phases::add);
                    return phase.isEmpty() && !NEVER.contains(state);
                })
                .toList();
        Set<Long> producers = new HashSet<>(request.producerIdFilters());
        Access access = context.access().quietly();
        long startedBeforeMs = broker.nowMs() - request.durationFilter();
        return broker.groups()
                .transactions()
                .thenApply(all -> all.map(read -> new ListTransactionsResponseData()
                                .setUnknownStateFilters(unknown)
                                .setTransactionStates(read.stream()
                                        .filter(one -> request.stateFilters().isEmpty() || phases.contains(one.phase()))
                                        .filter(one -> producers.isEmpty()
                                                || producers.contains(
                                                        one.producer().id()))
                                        .filter(one -> request.durationFilter() < 0
                                                || one.startedMs() >= 0 && one.startedMs() <= startedBeforeMs)
                                        .filter(one -> ids.test(one.transactionalId()))
                                        .filter(one ->
                                                access.allowsTransaction(Operation.DESCRIBE, one.transactionalId()))
                                        .map(ListTransactionsHandler::state)
                                        .toList()))
                        .orElseGet(() -> new ListTransactionsResponseData()
                                .setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code())));
    }

    private static Predicate<String> ids(String pattern) {
        if (pattern == null || pattern.isEmpty()) {
            return id -> true;
        }
        Pattern compiled = BoundedRegex.compile(pattern);
        return id -> compiled.matcher(id).matches();
    }

    private static TransactionState state(TransactionSummary summary) {
        return new TransactionState()
                .setTransactionalId(summary.transactionalId())
                .setProducerId(summary.producer().id())
                .setTransactionState(summary.phase().kafkaName());
    }
}
