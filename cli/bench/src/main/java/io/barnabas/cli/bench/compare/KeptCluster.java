package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.WarmUpLoad;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Shape;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** A cluster that runs between its turns, and what those turns have in common. */
final class KeptCluster {

    private static final double NANOS = 1e9;
    private static final ProgressWait SETTING_TIMEOUT = new ProgressWait(Duration.ofMinutes(1), _ -> {});

    private final Shape shape;
    private final ComparedCluster nodes;
    private final Hosts hosts;
    private final Path directory;
    private final Duration formatting;
    /** By the name of the workload. */
    private final Map<String, WorkloadRun> runs = new HashMap<>();

    private Duration starting = Duration.ZERO;
    private boolean hadFirstWarmUp;

    KeptCluster(Shape shape, ComparedCluster nodes, Hosts hosts, Path directory, Duration formatting) {
        this.shape = shape;
        this.nodes = nodes;
        this.hosts = hosts;
        this.directory = directory;
        this.formatting = formatting;
    }

    static Path bucketIn(Path directory) {
        return directory.resolve("bucket").toAbsolutePath();
    }

    Shape shape() {
        return shape;
    }

    ComparedCluster nodes() {
        return nodes;
    }

    Hosts hosts() {
        return hosts;
    }

    Path directory() {
        return directory;
    }

    void start() {
        long begun = System.nanoTime();
        nodes.start();
        starting = Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Returns the cost of the start, if nothing has run since. */
    Measurement startUp() {
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.low(
                "from nothing to serving", "s", formatting.plus(starting).toNanos() / NANOS));
        figures.add(Figure.low("formatting", "s", formatting.toNanos() / NANOS));
        figures.add(Figure.low("starting", "s", starting.toNanos() / NANOS));
        figures.addAll(nodes.nodes().usage().since(NodeUsage.NONE));
        return new Measurement(
                "start", Map.of("nodes", Integer.toString(shape.nodes())), figures, List.of(), List.of());
    }

    /** Warms the nodes up, unless an earlier call has done so. */
    Optional<Measurement> warmUpOnce(WarmUp warmUp) {
        if (hadFirstWarmUp || warmUp.isNone()) {
            return Optional.empty();
        }
        hadFirstWarmUp = true;
        return Optional.of(
                cleanly(() -> WarmUpLoad.run(nodes.client(), nodes.nodes(), shape.replicationFactor(), warmUp)));
    }

    /** Returns the rounds of a workload, and prepares them at the first call. */
    WorkloadRun runOf(ComparedSystem system, Workload workload) {
        return runs.computeIfAbsent(workload.name(), _ -> new WorkloadRun(system.owner(), this, workload));
    }

    /** Ends the rounds of a workload, and returns the nodes' memory; nothing if it has not run here. */
    List<Figure> finish(Workload workload) {
        WorkloadRun run = runs.remove(workload.name());
        if (run == null) {
            return List.of();
        }
        run.finish();
        return nodes.nodes().memory();
    }

    /** Runs a measurement, and waits until the nodes have deleted its topics. */
    Measurement cleanly(Supplier<Measurement> measurement) {
        DataDirectory data = new DataDirectory(directory);
        DataDirectory.Size before = data.size();
        Measurement result = measurement.get();
        data.awaitDeletion(before);
        return result;
    }

    /** Runs a measurement while all nodes have these dynamic settings. After a failure, they may still have them. */
    Measurement with(Map<String, String> settings, Supplier<Measurement> measurement) {
        settings.forEach(this::set);
        Measurement result = measurement.get();
        settings.forEach((key, value) -> alter(new ConfigEntry(key, value), AlterConfigOp.OpType.DELETE));
        return result;
    }

    /** Gives all nodes a dynamic setting, and waits until they have it. */
    void set(String key, String value) {
        alter(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    private void alter(ConfigEntry setting, AlterConfigOp.OpType change) {
        ClusterClient client = nodes.client();
        try (Admin admin = client.admin()) {
            client.get(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(setting, change))))
                    .all());
            List<ConfigResource> all = client.get(admin.describeCluster().nodes()).stream()
                    .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                    .toList();
            SETTING_TIMEOUT.require(
                    "all nodes to apply the change of " + setting.name(),
                    () -> client.get(admin.describeConfigs(all).all()).values().stream()
                            .map(config -> config.get(setting.name()).source())
                            .allMatch(source -> (source == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                                    == (change == AlterConfigOp.OpType.SET)));
        }
    }
}
