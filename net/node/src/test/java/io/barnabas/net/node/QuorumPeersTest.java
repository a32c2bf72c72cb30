package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.raft.AddressBook;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens no port: the addresses are only texts here. */
class QuorumPeersTest {

    @TempDir
    Path directory;

    private final List<String> stops = new ArrayList<>();

    private QuorumPeers open(String host, boolean established) throws Exception {
        NodeConfig config = NodeConfig.of(
                directory,
                Map.of(
                        "node.id", "1",
                        "log.dirs", ".",
                        "listeners", "PLAINTEXT://127.0.0.1:9092",
                        "insecure.listeners", "true",
                        "quorum.voters", "1@" + host + ":9192"));
        return new QuorumPeers(
                config, NodeIdentity.formatted(1, false), UUID.randomUUID(), () -> established, stops::add);
    }

    @Test
    void aNewNodeOnTheLoopbackAddressFoundsAtOnceUnlessAnotherClusterExpectsIt() throws Exception {
        try (QuorumPeers peers = open("127.0.0.1", false)) {
            assertThat(peers.obstacleToFounding()).isEmpty();
            peers.calledByOtherCluster("2", "old");
            assertThat(peers.obstacleToFounding().orElseThrow()).contains("node 2 of cluster old", "--join");
        }
    }

    @Test
    void aNodeThatOtherMachinesReachListensFirst() throws Exception {
        try (QuorumPeers peers = open("node1.invalid", false)) {
            assertThat(peers.obstacleToFounding().orElseThrow()).contains("is listening");
        }
    }

    @Test
    void anEstablishedNodeDoesNotStopForARefusal() throws Exception {
        try (QuorumPeers peers = open("127.0.0.1", true)) {
            peers.duplicate("another process runs");
        }
        assertThat(stops).isEmpty();
        assertThat(directory.resolve("metadata-duplicate")).doesNotExist();
    }

    @Test
    void damagedLinesOfTheFileAreLeftOut() throws Exception {
        AddressBook book = new AddressBook(Map.of("1", "[::1]:9192"), Map.of("2", "two:1"), Set.of("2@old:1"));
        PeersFile file = new PeersFile(directory);
        file.write(book);
        Files.write(
                directory.resolve("metadata-peers"),
                "member x@three:1\nmember 3@three\nlater 3@three:1\n\u00ff\0".getBytes(StandardCharsets.ISO_8859_1),
                StandardOpenOption.APPEND);
        file.create();
        assertThat(file.read()).isEqualTo(book);
    }
}
