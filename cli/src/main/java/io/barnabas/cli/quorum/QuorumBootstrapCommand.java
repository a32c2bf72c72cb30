package io.barnabas.cli.quorum;

import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.local.OrphanedNodes;
import io.barnabas.cli.local.Site;
import io.barnabas.cli.local.StartableNodes;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.ProgressWait;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Creates and starts a cluster on this machine. */
@Command(
        name = "bootstrap",
        description = {
            "Create a local cluster, start its nodes in the background, and wait until they are ready.",
            "The nodes listen on the loopback address. If the directory contains a stopped cluster, that"
                    + " cluster is started again."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum bootstrap --local 3 --dir my-cluster",
            "  barnabas quorum bootstrap --local 3 --dir my-cluster --secure",
            "  barnabas quorum stop --dir my-cluster"
        })
final class QuorumBootstrapCommand implements Runnable {

    private static final int MAX_NODES = LocalCluster.MOST_NODES;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Option(names = "--local", paramLabel = "N", required = true, description = "The number of nodes, 1 to 9.")
    private int count;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "The directory for the data, settings and logs of the nodes.")
    private Path directory;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The client port of the first node; the other nodes use the following ports (default:"
                    + " 9092, or the port that the cluster in DIR used before). The console uses PORT minus"
                    + " 2. Each node also uses two internal ports, starting 10,000 above or below PORT. All"
                    + " ports are printed when the cluster is ready.")
    private @Nullable Integer port;

    @Option(names = "--secure", description = "Enable TLS, authentication and ACLs, and create the user admin.")
    private boolean secure;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Durations.Converter.class,
            defaultValue = "10m",
            description = "How long to wait until all nodes are ready (default: ${DEFAULT-VALUE}). After a"
                    + " timeout, the nodes are left running.")
    private Duration timeout;

    @Override
    public void run() {
        if (count < 1 || count > MAX_NODES) {
            throw new ParameterException(
                    spec.commandLine(), "--local must be between 1 and " + MAX_NODES + ", not " + count);
        }
        if (port != null && (port < 1 || port + count > 55_000)) {
            throw new ParameterException(
                    spec.commandLine(), "--port must be between 1 and " + (55_000 - count) + ", not " + port);
        }
        long start = System.nanoTime();
        Optional<LocalCluster> present = LocalCluster.find(directory);
        StartableNodes startable = StartableNodes.of(present.map(this::reopen).orElseGet(this::create));
        LocalCluster cluster = startable.cluster();
        startable.warnings().forEach(this::warn);
        try {
            cluster.start(new ProgressWait(timeout, spec.commandLine().getErr()::println));
        } catch (CommandFailedException e) {
            throw new CommandFailedException(e.getMessage() + (cluster.isRunning() ? leftRunning() : ""), e);
        }
        PrintWriter out = output.messages();
        out.printf(
                Locale.ROOT,
                "%s after %.1f s%n",
                cluster.nodes().size() == 1 ? "1 node serves" : cluster.nodes().size() + " nodes serve",
                (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1));
        out.println("bootstrap servers: " + cluster.bootstrap());
        out.println("console:           " + cluster.console());
        out.println("schema registry:   " + cluster.schemaRegistry());
        if (cluster.isSecure()) {
            out.println("user admin:        " + cluster.clientSettings()
                    + (KnownClusters.find(cluster.bootstrap()).isPresent()
                            ? ", which your commands use automatically for these bootstrap servers"
                            : "; pass this file with --client-config"));
        }
        out.println("ports:             " + cluster.ports());
        cluster.portWarnings().forEach(warning -> out.println("warning: " + warning));
        out.println("stop it with:      " + stopLine());
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), fields(cluster));
        }
    }

    private static Map<String, Object> fields(LocalCluster cluster) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("nodes", cluster.nodes().size());
        fields.put("bootstrapServers", cluster.bootstrap());
        fields.put("console", url(cluster.console()));
        fields.put("schemaRegistry", url(cluster.schemaRegistry()));
        fields.put("clientConfig", cluster.isSecure() ? cluster.clientSettings().toString() : null);
        return fields;
    }

    private static @Nullable String url(String shown) {
        return shown.equals("none") ? null : shown;
    }

    private void warn(String warning) {
        spec.commandLine().getErr().println("warning: " + warning);
    }

    private String stopLine() {
        return Program.line("barnabas quorum stop --dir " + Program.quoted(directory));
    }

    private String leftRunning() {
        return "\nThe nodes that started are left running. Run the same command to wait for them again, or '"
                + stopLine() + "' to stop them";
    }

    private LocalCluster reopen(LocalCluster cluster) {
        if (cluster.nodes().stream()
                .allMatch(node -> node.process().filter(NodeProcess::serves).isPresent())) {
            throw new CommandFailedException(
                    "the cluster in " + directory + " is already running at " + cluster.bootstrap());
        }
        if (cluster.nodes().size() != count) {
            throw new CommandFailedException(
                    directory + " contains a cluster of " + cluster.nodes().size() + " nodes; use --local "
                            + cluster.nodes().size() + " or another --dir");
        }
        if (secure && !cluster.isSecure()) {
            throw new CommandFailedException(
                    "the cluster in " + directory + " is not secure. To secure it and keep its data, see"
                            + " docs/operate/security.md#secure-an-existing-cluster. Otherwise choose another --dir");
        }
        return port == null || port == cluster.nodes().getFirst().port() ? cluster : cluster.at(port);
    }

    private LocalCluster create() {
        int first = port == null ? LocalCluster.USUAL_PORT : port;
        if (!FreePorts.all(first, count)) {
            throw new CommandFailedException(
                    "ports " + first + " to " + (first + count - 1) + " are not all free; choose others with --port");
        }
        OrphanedNodes.check(directory, Site.LOOPBACK, first, count, this::warn);
        return LocalCluster.create(directory, count, first, secure);
    }
}
