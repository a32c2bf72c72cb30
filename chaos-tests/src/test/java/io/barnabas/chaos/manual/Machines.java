package io.barnabas.chaos.manual;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.data.ClusterId;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The machines of the manual's examples: up to five, each a directory, with their nodes in this process. */
final class Machines {

    /** The data directory in the manual's examples. */
    static final String DATA = "/var/lib/barnabas";

    private static final int COUNT = 5;

    /** The listeners of a machine, which has one port of each kind. */
    enum Port {
        CLIENTS,
        METADATA,
        PARTITIONS,
        HTTP,
        /** For a change of address. */
        OTHER_METADATA
    }

    private final Path directory;
    private final int voters;
    private final Map<String, String> more;
    private final ReservedPorts ports = ReservedPorts.successive(COUNT * Port.values().length);
    private final Map<Integer, Started> started = new TreeMap<>();
    private int bootstrapNode = 1;

    private record Started(Thread starter, FutureTask<Node> node) {}

    /**
     * Formats the voters, and starts them.
     *
     * @param more settings of all nodes besides the usual ones
     */
    Machines(Path directory, int voters, Map<String, String> more) throws Exception {
        this.directory = directory;
        this.voters = voters;
        this.more = more;
        String clusterId = ClusterId.random();
        for (int id = 1; id <= voters; id++) {
            writeSettings(id);
            DataDirectories.format(NodeConfig.read(settings(id)), clusterId);
            start(id);
        }
        awaitServing();
    }

    void writeSettings(int id) throws IOException {
        String quorum = IntStream.rangeClosed(1, voters)
                .mapToObj(voter -> voter + "@" + address(voter, Port.METADATA))
                .collect(Collectors.joining(","));
        Files.createDirectories(home(id));
        Files.writeString(
                settings(id),
                LocalCluster.settings(
                        id,
                        voters,
                        quorum,
                        address(id, Port.CLIENTS),
                        address(id, Port.METADATA),
                        address(id, Port.PARTITIONS)));
        Files.writeString(
                settings(id),
                "http.listener=" + address(id, Port.HTTP) + "\n" + LocalCluster.lines(more),
                StandardOpenOption.APPEND);
    }

    /** Replaces a text in a machine's settings. */
    void edit(int id, String before, String after) throws IOException {
        Files.writeString(settings(id), Files.readString(settings(id)).replace(before, after));
    }

    String address(int id, Port port) {
        return LocalCluster.HOST + ":" + (ports.first() + (id - 1) * Port.values().length + port.ordinal());
    }

    /** The node that commands ask first; node 1 unless {@link #useNode} has named another. */
    String bootstrap() {
        return address(bootstrapNode, Port.CLIENTS);
    }

    void useNode(int id) {
        bootstrapNode = id;
    }

    Path home(int id) {
        return directory.resolve("node-" + id);
    }

    Path settings(int id) {
        return home(id).resolve("node.properties");
    }

    Path data(int id) {
        return home(id).resolve("data");
    }

    /** Replaces the paths and addresses of these machines in a text with those of the manual's examples. */
    String asInManual(String text) {
        String replaced = text;
        for (int id = 1; id <= COUNT; id++) {
            replaced = replaced.replace(settings(id).toString(), Machine.SETTINGS)
                    .replace(data(id).toString(), DATA)
                    .replace(home(id).resolve("disk").toString(), "/mnt/disk")
                    .replace(address(id, Port.CLIENTS), "node" + id + ":9092")
                    .replace(address(id, Port.METADATA), "node" + id + ":9192");
        }
        return replaced;
    }

    /** Starts a node without waiting. It serves only after it has joined the metadata quorum. */
    void start(int id) {
        FutureTask<Node> node = new FutureTask<>(() -> Node.start(NodeConfig.read(settings(id))));
        if (started.containsKey(id)) {
            throw new IllegalStateException("node " + id + " runs");
        }
        started.put(id, new Started(Thread.ofPlatform().daemon().start(node), node));
    }

    /** Waits until all nodes that were started serve. */
    void awaitServing() throws Exception {
        for (Started one : started.values()) {
            one.node().get(3, TimeUnit.MINUTES);
        }
    }

    /** Stops the given nodes concurrently, if they are running. */
    void stop(int... ids) throws InterruptedException {
        List<Thread> stoppers = IntStream.of(ids)
                .filter(started::containsKey)
                .mapToObj(started::remove)
                .map(one -> Thread.startVirtualThread(() -> stop(one)))
                .toList();
        for (Thread stopper : stoppers) {
            stopper.join();
        }
    }

    private static void stop(Started one) {
        one.starter().interrupt();
        try {
            one.node().get().close();
        } catch (ExecutionException e) {
            // A node whose start has failed leaves nothing running.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void stopAll() throws InterruptedException {
        stop(IntStream.rangeClosed(1, COUNT).toArray());
    }
}
