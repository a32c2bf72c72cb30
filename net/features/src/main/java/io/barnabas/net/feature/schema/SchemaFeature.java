package io.barnabas.net.feature.schema;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.RegistryRoute;
import io.barnabas.net.broker.security.access.AccessControl;

/** The HTTP routes and the health findings of the schema registry. */
public record SchemaFeature(Broker broker, SchemaRegistry schemas, AccessControl control) implements Feature {

    @Override
    public void register(Extensions node) {
        node.addPage(RegistryRoute.PATH, new RegistryPage(broker, schemas, control, broker.events()));
        node.addPage(SchemaChangesPage.PATH, new SchemaChangesPage(schemas, control));
        node.addFindings(_ -> SchemaFindings.of(broker.image()));
        node.findings().add(_ -> SchemaFindings.ofRecords(broker.image(), schemas));
    }
}
