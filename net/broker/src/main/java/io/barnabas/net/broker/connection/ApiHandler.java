package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.group.GroupRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles the requests of one Kafka API. The versions served are listed with the handler in {@code KafkaApis}.
 *
 * <p>{@code handle} runs on the connection's event loop, or elsewhere when the table says that it takes long, and must not
 * block. Work done before it returns happens in the order of the connection's requests (dispatched); work left to the
 * returned stage may overlap with later requests (produced). Responses always leave in the order of the requests.
 *
 * @param <Q> the request message
 * @param <A> the response message
 */
@FunctionalInterface
public interface ApiHandler<Q extends ApiMessage, A extends ApiMessage> {

    /**
     * Handles one request.
     *
     * @return a stage that completes with the response; null or a stage of null when the protocol has no response (Produce
     *     with acks=0). A stage that fails closes the connection, and is logged as an error unless it is a {@link
     *     DropConnectionException}. The stage is cancelled when the connection ends before it completes.
     */
    CompletionStage<A> handle(RequestContext context, Q request);

    /** Whether the handler writes this request to the audit log, so that {@link ChangeLog} does not. */
    default boolean logsChangeItself(Q request) {
        return false;
    }

    /** Reads the offsets that a request may replace or delete, for the audit trail. Called just before {@link #handle}. */
    default CompletionStage<List<GroupRecord.CommittedOffset>> offsetsBefore(Q request) {
        return CompletableFuture.completedFuture(List.of());
    }
}
