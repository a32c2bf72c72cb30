package io.barnabas.net.feature.production;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.NodeSetup;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.tls.Certificates;
import java.util.List;
import java.util.Optional;

/** The request and the page of the {@link ProductionCheck}. */
public record ProductionFeature(
        Broker broker, AccessControl control, HealthCheck health, Certificates certificates, Site site)
        implements Feature {

    private static final String PATH = "/api/v1/production";

    /** The parts of a {@link NodeSetup} that are known when the node starts. */
    public record Site(Optional<String> fileLimit, List<String> openListeners) {}

    @Override
    public void register(Extensions node) {
        ProductionCheck check = new ProductionCheck(broker, broker.quorum(), health, certificates, site);
        node.admin().serve(AdminApis.NODE_SETUP, AdminHandler.blocking(_ -> check.ownSetup()));
        node.admin().serve(AdminApis.PRODUCTION_CHECK, AdminHandler.blocking(_ -> check.run()));
        node.addPage(PATH, request -> {
            if (!request.access(control).allowsCluster(Operation.DESCRIBE)) {
                throw new RefusedException(403, request.principal() + " may not describe the cluster");
            }
            return Reply.json(ReportJson.write(check.run()));
        });
    }
}
