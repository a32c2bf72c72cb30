package io.barnabas.net.broker.api.group;

import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupTopologyDescriptionUpdate: refuses the graph of a topology (KIP-1331), with the error code of a Kafka broker that
 * has no plugin to store it. Heartbeats never ask members for the graph.
 */
public final class StreamsGroupTopologyDescriptionUpdateHandler
        implements ApiHandler<
                StreamsGroupTopologyDescriptionUpdateRequestData, StreamsGroupTopologyDescriptionUpdateResponseData> {

    @Override
    public CompletionStage<StreamsGroupTopologyDescriptionUpdateResponseData> handle(
            RequestContext context, StreamsGroupTopologyDescriptionUpdateRequestData request) {
        return CompletableFuture.completedFuture(new StreamsGroupTopologyDescriptionUpdateResponseData()
                .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                .setErrorMessage("this cluster does not store descriptions of topologies"));
    }
}
