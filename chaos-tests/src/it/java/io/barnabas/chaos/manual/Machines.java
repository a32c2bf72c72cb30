package io.barnabas.chaos.manual;

import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The machines of the manual's examples: up to five, each a directory, with their nodes in a {@link TestCluster}. */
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

    private final TestCluster nodes;
    private final int voters;
    private final Map<String, String> more;
    private final ReservedPorts ports = ReservedPorts.successive(COUNT * Port.values().length);
    private int bootstrapNode = 1;

    /**
     * Formats the voters, and starts them.
     *
     * @param more settings of all nodes besides the usual ones
     */
    Machines(Path directory, int voters, Map<String, String> more) throws Exception {
        this.nodes = TestCluster.in(directory, voters);
        this.voters = voters;
        this.more = more;
        for (int id = 1; id <= voters; id++) {
            writeSettings(id);
        }
        nodes.format();
        nodes.startAll();
    }

    TestCluster nodes() {
        return nodes;
    }

    void writeSettings(int id) throws IOException {
        String quorum = IntStream.rangeClosed(1, voters)
                .mapToObj(voter -> voter + "@" + address(voter, Port.METADATA))
                .collect(Collectors.joining(","));
        Files.createDirectories(nodes.home(id));
        Files.writeString(
                nodes.settings(id),
                LocalCluster.settings(
                        id,
                        voters,
                        quorum,
                        address(id, Port.CLIENTS),
                        address(id, Port.METADATA),
                        address(id, Port.PARTITIONS)));
        nodes.change(id, Map.of("http.listener", address(id, Port.HTTP)));
        nodes.change(id, more);
    }

    /** Replaces a text in a machine's settings. */
    void edit(int id, String before, String after) throws IOException {
        Files.writeString(
                nodes.settings(id), Files.readString(nodes.settings(id)).replace(before, after));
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

    Path data(int id) {
        return nodes.home(id).resolve("data");
    }

    /** Replaces the paths and addresses of these machines in a text with those of the manual's examples. */
    String asInManual(String text) {
        String replaced = text;
        for (int id = 1; id <= COUNT; id++) {
            replaced = replaced.replace(nodes.settings(id).toString(), Machine.SETTINGS)
                    .replace(data(id).toString(), DATA)
                    .replace(nodes.home(id).resolve("disk").toString(), "/mnt/disk")
                    .replace(address(id, Port.CLIENTS), "node" + id + ":9092")
                    .replace(address(id, Port.METADATA), "node" + id + ":9192");
        }
        return replaced;
    }
}
