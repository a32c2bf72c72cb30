package io.barnabas.net.feature.find;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.schema.SchemaRegistry;

/** The search for records by key or header. */
public record FindFeature(Broker broker, SchemaRegistry schemas, AccessControl control, ClientQuotas quotas)
        implements Feature {

    @Override
    public void register(Extensions node) {
        node.admin()
                .serve(
                        AdminApis.FIND,
                        new FindRequests(
                                broker,
                                broker.quorum(),
                                broker.partitions(),
                                schemas,
                                broker.recordMemory().decompression(),
                                quotas));
        node.addPage(FindPage.PATH, new FindPage(broker, control, schemas));
        node.addMetrics(() -> KeyFilterMetrics.of(broker.partitions().replicas()));
    }
}
