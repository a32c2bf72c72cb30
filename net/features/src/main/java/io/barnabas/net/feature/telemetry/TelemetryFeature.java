package io.barnabas.net.feature.telemetry;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.Gate;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.security.access.AccessControl;
import org.apache.kafka.common.protocol.ApiKeys;

/** The metrics that clients report about themselves (KIP-714). */
public record TelemetryFeature(Broker broker, AccessControl control) implements Feature {

    @Override
    public void register(Extensions node) {
        ClientReports reports = new ClientReports(Runtime.getRuntime().maxMemory() / 16);
        node.apis()
                .add(Api.api(
                        ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                        0,
                        0,
                        Gate.open(),
                        new GetTelemetrySubscriptionsHandler(broker)));
        node.apis().add(Api.api(ApiKeys.PUSH_TELEMETRY, 0, 0, Gate.open(), new PushTelemetryHandler(broker, reports)));
        node.addPage(ClientsPage.PATH, new ClientsPage(reports, control));
    }
}
