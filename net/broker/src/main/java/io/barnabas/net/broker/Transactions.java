package io.barnabas.net.broker;

import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Gives access to the coordinators of all transactions, on this node and others. */
@FunctionalInterface
public interface Transactions {

    /**
     * Sends a request to the coordinator of its transactional id.
     *
     * @param executor completes the result, which fails only when the executor has stopped
     */
    CompletableFuture<TransactionResponse> ask(TransactionRequest request, Executor executor);
}
