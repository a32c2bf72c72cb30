package io.barnabas.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One node of a cluster: its files, its ports and its process. The cluster's lock guards it. */
final class Node {

    static final Set<String> OWN_SETTINGS = Set.of(
            "node.id",
            "broker.id",
            "listeners",
            "advertised.listeners",
            "quorum.voters",
            "raft.listener",
            "partition.raft.listener",
            "http.listener",
            "schema.registry.listener",
            "log.dir",
            "log.dirs",
            "metadata.log.dir");

    /**
     * Becomes the node, after it has started a watchdog. The watchdog's input is a pipe from this JVM, which the system closes
     * however the JVM ends. The node cannot watch the pipe itself, because it may be frozen.
     */
    private static final String WITH_WATCHDOG = """
            exec 3<&0 </dev/null
            (trap '' HUP INT TERM; read -r line <&3; kill -9 $$) >/dev/null 2>&1 &
            exec "$@" 3<&-
            """;

    private static final int STOP_SECONDS = 60;
    private static final int TAIL_BYTES = 16_384;
    private static final int TAIL_LINES = 10;

    private final int id;
    private final Path home;
    private final List<String> launcher;
    private final String clusterId;
    private final int clientPort;
    private final int consolePort;
    private final int registryPort;
    private final int metadataPort;
    /** Where the kit's own requests go. In a cluster with users, that is a second listener without logins. */
    private final int adminPort;

    private @Nullable Process process;
    private boolean isFrozen;

    private Node(
            int id, Path home, List<String> launcher, String clusterId, int firstPort, Ports ports, boolean hasUsers) {
        this.id = id;
        this.home = home;
        this.launcher = launcher;
        this.clusterId = clusterId;
        List<Integer> distances = portDistances(id);
        this.clientPort = firstPort + distances.get(0);
        this.consolePort = firstPort + distances.get(1);
        this.registryPort = firstPort + distances.get(2);
        this.metadataPort = ports.reserve();
        this.adminPort = hasUsers ? ports.reserve() : clientPort;
    }

    /**
     * Returns the distances of a node's ports for clients, console and registry from the first client port. They are those
     * of 9092, 9090 and 8081, as in {@code barnabas start}.
     */
    private static List<Integer> portDistances(int id) {
        return List.of(id - 1, -1 - id, id - 1 + 8081 - 9092);
    }

    /** Writes the settings of a new cluster's nodes, and starts none. */
    static List<Node> createAll(Definition definition, List<String> launcher, Path directory, Ports ports) {
        // In Kafka's form: 16 bytes in Base64. These are hexadecimal digits, so the id does not begin with a hyphen.
        byte[] random =
                UUID.randomUUID().toString().replace("-", "").substring(16).getBytes(StandardCharsets.US_ASCII);
        String clusterId = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        int firstPort = ports.reserve(IntStream.rangeClosed(1, definition.nodes())
                .boxed()
                .flatMap(id -> portDistances(id).stream())
                .toList());
        List<Node> nodes = new ArrayList<>();
        for (int id = 1; id <= definition.nodes(); id++) {
            nodes.add(new Node(
                    id,
                    directory.resolve("node-" + id),
                    launcher,
                    clusterId,
                    firstPort,
                    ports,
                    !definition.users().isEmpty()));
        }
        Properties common = new Properties();
        // A test should not wait three seconds for further members of its group.
        common.put("group.initial.rebalance.delay.ms", "0");
        common.put("group.streams.initial.rebalance.delay.ms", "0");
        common.putAll(definition.settings());
        if (!definition.users().isEmpty()) {
            common.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            common.merge("super.users", "User:admin;User:ANONYMOUS", (own, kit) -> own + ";" + kit);
        }
        common.put(
                "quorum.voters",
                nodes.stream()
                        .map(node -> node.id + "@" + address(node.metadataPort))
                        .collect(Collectors.joining(",")));
        nodes.forEach(node -> node.writeSettings(common, ports));
        return nodes;
    }

    private void writeSettings(Properties common, Ports ports) {
        Properties settings = new Properties();
        settings.putAll(common);
        settings.put("node.id", Integer.toString(id));
        settings.put(
                "listeners",
                (adminPort == clientPort ? "" : "SASL_PLAINTEXT://" + clientAddress() + ",") + "PLAINTEXT://"
                        + address(adminPort));
        settings.put("raft.listener", address(metadataPort));
        settings.put("partition.raft.listener", address(ports.reserve()));
        settings.put("http.listener", address(consolePort));
        settings.put("schema.registry.listener", registryAddress());
        settings.put("log.dirs", "data");
        try {
            Files.createDirectory(home);
            try (OutputStream file = Files.newOutputStream(settingsFile())) {
                settings.store(file, "A node of the Barnabas test kit");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + settingsFile(), e);
        }
    }

    private static String address(int port) {
        return Ports.HOST + ":" + port;
    }

    private Path settingsFile() {
        return home.resolve("node.properties");
    }

    int id() {
        return id;
    }

    int adminPort() {
        return adminPort;
    }

    int registryPort() {
        return registryPort;
    }

    String clientAddress() {
        return address(clientPort);
    }

    String registryAddress() {
        return address(registryPort);
    }

    Path log() {
        return home.resolve("node.log");
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    boolean isActive() {
        return isRunning() && !isFrozen;
    }

    /** Starts or resumes the node, and does not wait. */
    void activate() {
        if (!isRunning()) {
            process = launch();
        } else if (isFrozen) {
            signal("CONT");
        }
        isFrozen = false;
    }

    private Process launch() {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", WITH_WATCHDOG, "barnabas-testkit"));
        command.addAll(launcher);
        command.addAll(
                List.of("node", "start", "--config", settingsFile().toString(), "--format", "--cluster-id", clusterId));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        Map<String, String> environment = environmentOf(builder);
        // The node ends before the optimizing compiler would repay the time that it takes.
        environment.merge("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1", (users, ours) -> ours + " " + users);

        environment.put("BARNABAS_LOG_FILE", log().toString());
        // Where RocksDB unpacks its library if it must. A killed node would leave it in the temporary directory.
        environment.putIfAbsent("ROCKSDB_SHAREDLIB_DIR", home.toString());
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start node " + id, e);
        }
    }

    private static Map<String, String> environmentOf(ProcessBuilder builder) {
        Map<String, String> environment = builder.environment();
        // These are meant for the tests' JVM, such as a debugger's port or an agent for another Java.
        environment.keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        if (Runtime.version().feature() >= Distribution.JAVA_OF_NODES) {
            environment.put("JAVA_HOME", System.getProperty("java.home"));
        }
        // The launcher may train an AOT cache in the background. That too must end with this JVM.
        environment.putIfAbsent(
                "BARNABAS_AOT_TRAINING", Long.toString(ProcessHandle.current().pid()));
        return environment;
    }

    /** Runs a command of {@code barnabas} against this node, with all permissions. */
    void run(List<String> arguments, String input) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(arguments);
        command.addAll(List.of("--bootstrap-server", address(adminPort)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Map<String, String> environment = environmentOf(builder);
        // The developer's profiles and logins are for other clusters.

        environment.put("XDG_CONFIG_HOME", home.toString());
        try {
            Process running = builder.start();
            try (OutputStream in = running.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (Processes.awaitEnd(running) != 0) {
                throw new IllegalStateException("'" + String.join(" ", arguments) + "' failed: " + output.strip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run '" + String.join(" ", arguments) + "'", e);
        }
    }

    void freeze() {
        signal("STOP");
        isFrozen = true;
    }

    private void signal(String name) {
        if (process == null) {
            return;
        }
        try {
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -s " + name + " " + process.pid()).start();
            if (Processes.awaitEnd(kill) != 0) {
                throw new IllegalStateException("node " + id + " is not running");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send SIG" + name + " to node " + id, e);
        }
    }

    void stop() {
        if (process == null) {
            return;
        }
        if (isFrozen) {
            signal("CONT");
            isFrozen = false;
        }
        // Process.destroy would also close the watchdog's pipe.
        process.toHandle().destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("node " + id + " did not stop within " + STOP_SECONDS
                        + " s, and was killed; " + log() + " ends with:\n" + endOfLog());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for node " + id, e);
        } finally {
            kill();
        }
    }

    /** Kills the node if it runs; it is gone on return. */
    void kill() {
        if (process != null) {
            Processes.awaitEnd(process.destroyForcibly());
        }
    }

    /** Returns the last lines of the log, without stack frames. */
    String endOfLog() {
        try (RandomAccessFile file = new RandomAccessFile(log().toFile(), "r")) {
            long length = file.length();
            byte[] end = new byte[(int) Math.min(TAIL_BYTES, length)];
            file.seek(length - end.length);
            file.readFully(end);
            List<String> lines = new String(end, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.matches("\\s+(at |\\.\\.\\. \\d+ ).*"))
                    .toList();
            return lines.isEmpty()
                    ? "nothing yet"
                    : String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e + ")";
        }
    }
}
