package io.barnabas.net.feature.telemetry;

import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.shaded.com.google.protobuf.InvalidProtocolBufferException;

/** PushTelemetry (KIP-714): receives the metrics that a client reports. */
final class PushTelemetryHandler implements ApiHandler<PushTelemetryRequestData, PushTelemetryResponseData> {

    private final BrokerView broker;
    private final ClientReports reports;

    PushTelemetryHandler(BrokerView broker, ClientReports reports) {
        this.broker = broker;
        this.reports = reports;
    }

    @Override
    public CompletionStage<PushTelemetryResponseData> handle(RequestContext context, PushTelemetryRequestData request) {
        return CompletableFuture.completedFuture(new PushTelemetryResponseData()
                .setErrorCode(take(context, request).code()));
    }

    private Errors take(RequestContext context, PushTelemetryRequestData request) {
        if (request.terminating()) {
            reports.forget(request.clientInstanceId());
            // The client waits for this response before it closes, and a fetch may be waiting before it on the same
            // connection.
            context.departure().leaving();
            return Errors.NONE;
        }
        MetricsSubscription subscription = MetricsSubscription.of(broker.image(), context, request.clientInstanceId());
        if (request.subscriptionId() != subscription.id()) {
            return Errors.UNKNOWN_SUBSCRIPTION_ID;
        }
        if (request.compressionType() != 0) {
            return Errors.UNSUPPORTED_COMPRESSION_TYPE;
        }
        if (request.metrics().remaining() > ClientReports.MOST_BYTES) {
            return Errors.TELEMETRY_TOO_LARGE;
        }
        try {
            reports.take(
                    request.clientInstanceId(),
                    context.clientId(),
                    context.login().principal(),
                    context.remote().getAddress().getHostAddress(),
                    Utils.toArray(request.metrics()),
                    subscription.intervalMs());
            return Errors.NONE;
        } catch (InvalidProtocolBufferException e) {
            return Errors.INVALID_RECORD;
        }
    }
}
