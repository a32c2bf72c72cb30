package io.barnabas.net.node;

import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/**
 * A cluster whose nodes run in the test's JVM, where they start much faster than processes. Nodes are numbered from 1. Each
 * reads {@code node-<id>/node.properties} below the cluster's directory whenever it starts.
 */
public final class TestCluster implements AutoCloseable {

    /** Stands for the number of each node in the value of a setting. */
    static final String ID = "{id}";

    /** Stands for a free port in the value of a setting, another one each time. */
    static final String PORT = "{port}";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final int count;
    private final Map<Integer, Started> started = new ConcurrentHashMap<>();
    private String clusterId;
    private Admin admin;

    private record Started(Thread starter, FutureTask<Node> node) {

        void stop() {
            starter.interrupt();
            try {
                node.get().stopWithin(Duration.ofMinutes(1));
            } catch (ExecutionException e) {
                // A node whose start has failed leaves nothing running.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Formats nodes with free ports of the loopback address and short heartbeat intervals. Starts none. */
    public TestCluster(Path directory, int count) throws Exception {
        this(directory, count, Map.of());
    }

    /** With settings of all nodes besides the usual ones, or instead of them. */
    public TestCluster(Path directory, int count, Map<String, String> more) throws Exception {
        this(directory, count, count, more);
    }

    /** The first {@code voterCount} nodes vote in the metadata quorum, the others follow. */
    public TestCluster(Path directory, int count, int voterCount, Map<String, String> more) throws Exception {
        this(count, directory);
        List<Integer> ports = OwnPorts.take(3 * count);
        String voters = IntStream.rangeClosed(1, voterCount)
                .mapToObj(id -> id + "@127.0.0.1:" + ports.get(3 * id - 2))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= count; id++) {
            String own = Integer.toString(id);
            Map<String, String> settings = new HashMap<>();
            settings.put("node.id", own);
            settings.put("log.dirs", "data");
            settings.put("listeners", "PLAINTEXT://127.0.0.1:" + ports.get(3 * id - 3));
            settings.put("quorum.voters", voters);
            settings.put("partition.raft.listener", "127.0.0.1:" + ports.get(3 * id - 1));
            settings.put("broker.heartbeat.interval.ms", "200");
            settings.put("broker.session.timeout.ms", "3000");
            settings.put("group.initial.rebalance.delay.ms", "300");
            settings.put("default.replication.factor", Integer.toString(count));
            if (id > voterCount) {
                settings.put("raft.listener", "127.0.0.1:" + ports.get(3 * id - 2));
            }
            more.forEach((key, value) -> settings.put(
                    key,
                    value.contains(PORT)
                            ? value.replace(PORT, OwnPorts.take(1).getFirst().toString())
                            : value.replace(ID, own)));
            change(id, settings);
        }
        format();
    }

    private TestCluster(int count, Path directory) {
        this.directory = directory;
        this.count = count;
    }

    /** Returns a cluster whose settings and ports the caller provides, such as one that {@code LocalCluster} has created. */
    public static TestCluster in(Path directory, int count) {
        return new TestCluster(count, directory);
    }

    /** Formats the data directories of all nodes with a new cluster id. */
    public void format() throws Exception {
        clusterId = ClusterId.random();
        for (int id = 1; id <= count; id++) {
            DataDirectories.format(config(id), clusterId);
        }
    }

    /** The id that {@link #format} has chosen. */
    public String clusterId() {
        return clusterId;
    }

    /** The directory of a node, where the relative paths of its settings begin. */
    public Path home(int id) {
        return directory.resolve("node-" + id);
    }

    public Path settings(int id) {
        return home(id).resolve("node.properties");
    }

    public NodeConfig config(int id) {
        try {
            return NodeConfig.read(settings(id));
        } catch (InvalidNodeConfigException | IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Adds or overrides settings of a node, from its next start on. */
    public void change(int id, Map<String, String> changed) throws IOException {
        List<String> lines = changed.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + PropertiesText.escaped(setting.getValue()))
                .toList();
        Files.createDirectories(home(id));
        Files.write(settings(id), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Removes a setting of a node, from its next start on. */
    public void remove(int id, String key) throws IOException {
        Files.write(
                settings(id),
                Files.readAllLines(settings(id)).stream()
                        .filter(line -> !line.startsWith(key + "="))
                        .toList());
    }

    public void changeAll(Map<String, String> changed) throws IOException {
        for (int id = 1; id <= count; id++) {
            change(id, changed);
        }
    }

    /** The addresses of the first listeners of all nodes. */
    public String bootstrap() {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> config(id).listeners().getFirst().address().toString())
                .collect(Collectors.joining(","));
    }

    /** Returns a shared client without a login, which {@link #close} closes. */
    public synchronized Admin admin() {
        if (admin == null) {
            admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        }
        return admin;
    }

    /** Starts the nodes that are stopped, and waits until they serve. */
    public void startAll() {
        start(IntStream.rangeClosed(1, count)
                .filter(id -> !started.containsKey(id))
                .toArray());
    }

    /** Starts nodes at the same time, since each needs a majority to serve, and waits until they do. */
    public void start(int... ids) {
        IntStream.of(ids).forEach(this::launch);
        IntStream.of(ids).forEach(this::node);
    }

    /** Starts a node without waiting. */
    public void launch(int id) {
        if (started.containsKey(id)) {
            throw new IllegalStateException("node " + id + " is already started");
        }
        FutureTask<Node> node = new FutureTask<>(() -> Node.start(config(id)));
        started.put(id, new Started(Thread.ofPlatform().daemon().start(node), node));
    }

    /** Waits until all nodes that were started serve. */
    public void awaitServing() {
        started.keySet().forEach(this::node);
    }

    /** Returns a started node as soon as it serves. */
    public Node node(int id) {
        try {
            return started.get(id).node().get(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("node " + id + " did not start: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while node " + id + " was starting", e);
        }
    }

    /** Stops those of the nodes that serve or are starting, at the same time. */
    public void stop(int... ids) {
        CompletableFuture.allOf(IntStream.of(ids)
                        .filter(started::containsKey)
                        .mapToObj(started::remove)
                        .map(node -> CompletableFuture.runAsync(node::stop, Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    public void stopAll() {
        stop(started.keySet().stream().mapToInt(id -> id).toArray());
    }

    /** Stops a node, and starts it with the data that it had. */
    public void restart(int id) {
        stop(id);
        start(id);
    }

    /** Closes the client and stops all nodes. The files stay, so the nodes can be started again. */
    @Override
    public synchronized void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
        stopAll();
    }
}
