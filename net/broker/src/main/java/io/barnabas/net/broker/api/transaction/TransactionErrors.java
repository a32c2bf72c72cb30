package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.broker.KafkaErrors;
import org.apache.kafka.common.protocol.Errors;

/** Maps the refusals of a transaction coordinator to Kafka's error codes. */
final class TransactionErrors {

    private TransactionErrors() {}

    /**
     * Returns the error code of a response; NONE when it is no refusal.
     *
     * @param knowsFenced whether the client knows PRODUCER_FENCED (KIP-588)
     */
    static Errors of(TransactionResponse response, boolean knowsFenced) {
        if (!(response instanceof TransactionResponse.Failed failed)) {
            return Errors.NONE;
        }
        Errors error = KafkaErrors.of(failed.error());
        return error == Errors.PRODUCER_FENCED && !knowsFenced ? Errors.INVALID_PRODUCER_EPOCH : error;
    }
}
