package io.barnabas.net.feature.telemetry;

import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;

/** GetTelemetrySubscriptions (KIP-714): returns the metrics that clients should report, and how often. */
public final class GetTelemetrySubscriptionsHandler
        implements ApiHandler<GetTelemetrySubscriptionsRequestData, GetTelemetrySubscriptionsResponseData> {

    private final BrokerView broker;

    public GetTelemetrySubscriptionsHandler(BrokerView broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<GetTelemetrySubscriptionsResponseData> handle(
            RequestContext context, GetTelemetrySubscriptionsRequestData request) {
        boolean isNew = Uuid.ZERO_UUID.equals(request.clientInstanceId());
        Uuid instance = isNew ? Uuid.randomUuid() : request.clientInstanceId();
        MetricsSubscription subscription = MetricsSubscription.of(broker.image(), context, instance);
        return CompletableFuture.completedFuture(new GetTelemetrySubscriptionsResponseData()
                .setClientInstanceId(instance)
                .setSubscriptionId(subscription.id())
                .setAcceptedCompressionTypes(List.of())
                .setPushIntervalMs(subscription.intervalMs())
                .setTelemetryMaxBytes(ClientReports.MOST_BYTES)
                .setDeltaTemporality(false)
                .setRequestedMetrics(subscription.metrics()));
    }
}
