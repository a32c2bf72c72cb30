package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.Parallel;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs nodes of Apache Kafka, each broker and KRaft controller in one, with default settings but for the replication
 * factors, and for deleting the files of a deleted topic at once instead of during the next workload.
 */
public final class KafkaSystem implements ComparedSystem {

    private static final int CONTROLLER_DISTANCE = 1_000;
    private static final String LOGGING = "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn";

    private final String version;
    private final Path libraries;
    private final List<String> javaOptions;
    private final Map<String, String> settings;
    private final boolean tls;

    /**
     * Creates a system from jars that have been fetched.
     *
     * @param libraries the directory of the jars
     * @param javaOptions Java options of the nodes
     * @param settings settings of the nodes beside the usual ones
     * @param tls whether clients and nodes speak TLS to nodes
     */
    public KafkaSystem(
            String version, Path libraries, List<String> javaOptions, Map<String, String> settings, boolean tls) {
        this.tls = tls;
        this.version = version;
        this.libraries = libraries;
        this.javaOptions = javaOptions;
        this.settings = settings;
    }

    static String name(String version) {
        return "Apache Kafka " + version;
    }

    @Override
    public String name() {
        return name(version);
    }

    /** Leaves out {@code join}, because a new broker has no offsets to fetch. */
    public static boolean takesPartIn(Workload workload) {
        return workload.kind() != Workload.Kind.JOIN
                && !workload.shape().isSpecial()
                && !workload.text("kafka").equals("none");
    }

    @Override
    public Optional<Workload> adapt(Workload workload) {
        return Optional.of(workload).filter(KafkaSystem::takesPartIn);
    }

    @Override
    public Layout layOut(Path directory, List<Integer> ports, Hosts hosts) {
        int controller = FreePorts.run(ports.getLast() + CONTROLLER_DISTANCE, ports.size())
                .orElseThrow(() -> new CommandFailedException("found no free ports for Kafka's controllers"));
        String id = ClusterId.random();
        String voters = IntStream.rangeClosed(1, ports.size())
                .mapToObj(node -> node + "@" + hosts.host(node) + ":" + (controller + node - 1))
                .collect(Collectors.joining(","));
        List<Callable<Boolean>> formats = new ArrayList<>();
        try {
            String certificates = tls ? certify(directory, ports) : "";
            for (int node = 1; node <= ports.size(); node++) {
                Path home = Files.createDirectories(home(directory, node));
                Files.writeString(
                        config(directory, node),
                        settings(
                                        node,
                                        hosts.host(node),
                                        ports.get(node - 1),
                                        controller + node - 1,
                                        voters,
                                        home.resolve("data"))
                                + certificates);
                Path config = config(directory, node);
                Path log = log(directory, node);
                formats.add(() -> format(config, id, log));
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write Kafka's settings: " + Failures.line(e), e);
        }
        Parallel.run(formats);
        return node -> hosts.start(
                node,
                ports.get(node - 1),
                log(directory, node),
                java(javaOptions, "kafka.Kafka", config(directory, node).toString()));
    }

    /**
     * Creates certificates for TLS, and records the trusted one by the nodes' addresses, where this program's clients find
     * it.
     */
    private static String certify(Path directory, List<Integer> ports) throws IOException {
        Files.createDirectories(directory);
        Authority authority = Authority.create("Kafka");
        Authority.Issued issued = authority.issue("node", List.of(LocalCluster.HOST), Duration.ofDays(1));
        Path store = Files.writeString(directory.resolve("node.pem"), issued.key() + issued.chain());
        Path trusted =
                Files.writeString(directory.resolve("ca.pem"), authority.own().chain());
        String trust = "ssl.truststore.type=PEM\nssl.truststore.location=" + trusted.toAbsolutePath() + "\n";
        KnownClusters.remember(
                ports.stream().map(port -> LocalCluster.HOST + ":" + port).collect(Collectors.joining(",")),
                Files.writeString(directory.resolve("client.properties"), "security.protocol=SSL\n" + trust));
        return trust + "ssl.keystore.type=PEM\nssl.keystore.location=" + store.toAbsolutePath() + "\n";
    }

    private String settings(int node, String host, int port, int controllerPort, String voters, Path data) {
        return """
                process.roles=broker,controller
                node.id=%1$s
                listeners=%2$s://%3$s,CONTROLLER://%4$s
                advertised.listeners=%2$s://%3$s
                inter.broker.listener.name=%2$s
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT
                controller.listener.names=CONTROLLER
                controller.quorum.voters=%5$s
                log.dirs=%6$s
                default.replication.factor=3
                offsets.topic.replication.factor=3
                transaction.state.log.replication.factor=3
                share.coordinator.state.topic.replication.factor=3
                log.initial.task.delay.ms=1000
                log.segment.delete.delay.ms=200
                """.formatted(
                        node, tls ? "SSL" : "PLAINTEXT", host + ":" + port, host + ":" + controllerPort, voters, data)
                + LocalCluster.lines(settings);
    }

    private boolean format(Path config, String id, Path log) throws InterruptedException {
        List<String> line = java(List.of(), "kafka.tools.StorageTool", "format", "-t", id, "-c", config.toString());
        Process process = NodeProcess.launch(line, Map.of(), log);
        if (process.waitFor() != 0) {
            throw new CommandFailedException("Kafka's storage could not be formatted; see " + log);
        }
        return true;
    }

    private List<String> java(List<String> options, String... program) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of(LOGGING, "-cp", libraries.resolve("*").toString()));
        command.addAll(List.of(program));
        return command;
    }

    private static Path home(Path directory, int node) {
        return directory.resolve("node-" + node).toAbsolutePath();
    }

    private static Path config(Path directory, int node) {
        return home(directory, node).resolve("server.properties");
    }

    private static Path log(Path directory, int node) {
        return home(directory, node).resolve("node.log");
    }
}
