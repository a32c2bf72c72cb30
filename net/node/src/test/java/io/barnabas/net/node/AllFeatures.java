package io.barnabas.net.node;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.connection.testing.StandaloneBroker;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.HttpSignIn;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.clients.SafeguardSurvey;
import io.barnabas.net.feature.production.ProductionFeature;
import io.barnabas.net.node.NodeServices.Monitoring;
import io.barnabas.net.node.NodeServices.Options;
import io.barnabas.net.tls.Certificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Joins a fake broker with all features, which are registered but never started. */
public final class AllFeatures {

    private AllFeatures() {}

    /** Returns the options of a node without security and files. */
    public static Options options() {
        return new Options(
                new AccessControl(AccessControl.Settings.NONE, () -> AccessRules.NONE),
                ClientQuotas.NONE,
                Optional.empty(),
                new HttpSignIn(Duration.ofHours(8), Optional.empty(), Optional.empty()),
                StandaloneBroker.WITHOUT_TLS,
                new ClusterStorage(),
                Path.of("metadata"),
                new Monitoring(
                        Map.of(),
                        new Certificates(),
                        new RequestLatencies(),
                        true,
                        new ProductionFeature.Site(Optional.empty(), List.of()),
                        Optional.empty(),
                        Map::of,
                        new SafeguardSurvey.Settings(false, Set.of(), List.of(), Set.of())));
    }

    public static NodeServices services(Broker broker) {
        return new NodeServices(broker, options());
    }

    public static ApiTable apis(Broker broker) {
        return services(broker).apis(Runnable::run);
    }

    public static ServedBroker serve(FakeBroker broker, ListenerSecurity security) throws IOException {
        return new ServedBroker(broker, security, services(broker)::apis);
    }
}
