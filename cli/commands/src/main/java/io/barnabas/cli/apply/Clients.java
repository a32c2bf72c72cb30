package io.barnabas.cli.apply;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.apply.rules.Resource;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.space.SpaceClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** The clients with which a command reaches one cluster and its schema registry. */
record Clients(ClusterClient cluster, Admin admin, RegistryClient registry) implements AutoCloseable {

    /** The number of resources in one request, so that it is answered in time. */
    private static final int PAGE = 250;

    private static final Map<Section, ConfigResource.Type> TYPES = Map.of(
            Section.NODES, ConfigResource.Type.BROKER,
            Section.TOPICS, ConfigResource.Type.TOPIC,
            Section.GROUPS, ConfigResource.Type.GROUP,
            Section.CLIENT_METRICS, ConfigResource.Type.CLIENT_METRICS);

    static Clients open(ClusterClient cluster, RegistryOptions options) {
        RegistryClient registry = options.open(cluster);
        return new Clients(cluster, cluster.admin(), registry);
    }

    SpaceClient spaces() {
        return new SpaceClient(new AdminApiClient(cluster, admin));
    }

    static ConfigResource inKafka(Resource resource) {
        return new ConfigResource(requireNonNull(TYPES.get(resource.section())), resource.name());
    }

    static <T> List<List<T>> pages(Collection<T> things) {
        return things.stream().gather(Gatherers.windowFixed(PAGE)).toList();
    }

    @Override
    public void close() {
        registry.close();
        admin.close(Duration.ZERO);
    }
}
