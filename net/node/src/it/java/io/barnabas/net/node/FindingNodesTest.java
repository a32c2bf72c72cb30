package io.barnabas.net.node;

import static io.barnabas.net.node.QuorumChecks.admin;
import static io.barnabas.net.node.QuorumChecks.awaitStoredAddresses;
import static io.barnabas.net.node.QuorumChecks.create;
import static io.barnabas.net.node.QuorumChecks.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.RatisMetadataQuorum;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.JoinMark;
import io.barnabas.net.node.data.PeersFile;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes that come back at other addresses, copies that run beside their originals, and an outdated {@code quorum.voters}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class FindingNodesTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<String, String> ANY_HTTP_PORT = Map.of("http.listener", "127.0.0.1:0");

    @TempDir
    Path directory;

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void nodesAreFoundWhereverTheyMove() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 4, 3, ANY_HTTP_PORT)) {
            nodes.startAll();
            createOrders(nodes, 3, 4, 1);
            awaitStoredAddresses(nodes, 1, 2, 3, 4);

            // A voter and a listener move, and only their own files change.
            nodes.stop(3);
            nodes.stop(4);
            String third = newAddress();
            move(nodes, 3, third, voters(raft(nodes, 1), raft(nodes, 2), third));
            move(nodes, 4, newAddress(), voters(raft(nodes, 1), raft(nodes, 2), third));
            nodes.start(3, 4);
            assertReplicates(nodes, 1);
            awaitStoredAddresses(nodes, 1, 2, 3, 4);

            // All move, and the nodes 1 and 2 swap their addresses. Each file knows one other node at most.
            nodes.stopAll();
            String first = raft(nodes, 2);
            String second = raft(nodes, 1);
            String moved = newAddress();
            move(nodes, 1, first, voters(first, first, third));
            move(nodes, 2, second, voters(first, second, third));
            move(nodes, 3, moved, voters(second, second, moved));
            move(nodes, 4, newAddress(), voters(second, first, moved));
            nodes.startAll();
            assertReplicates(nodes, 2);
            awaitStoredAddresses(nodes, 1, 2, 3, 4);
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void copiesDoNotDisturbTheirOriginals() throws Exception {
        try (TestCluster nodes = new TestCluster(directory.resolve("original"), 3, ANY_HTTP_PORT);
                TestCluster copies = new TestCluster(directory.resolve("copy"), 3, ANY_HTTP_PORT)) {
            nodes.startAll();
            createOrders(nodes, 1, 2, 3);
            nodes.stopAll();
            for (int id = 1; id <= 3; id++) {
                copy(nodes.config(id).metadataDir(), copies.config(id).metadataDir());
            }
            nodes.startAll();

            // The copy of one node is refused, and stays away when its original is stopped.
            Map<String, String> ofCopies =
                    Map.of("quorum.voters", voters(raft(copies, 1), raft(copies, 2), raft(copies, 3)));
            copies.change(3, Map.of("quorum.voters", voters(raft(nodes, 1), raft(nodes, 2), raft(copies, 3))));
            NodeConfig single = copies.config(3);
            String duplicate = "another process runs as node 3 at " + raft(nodes, 3);
            assertThatThrownBy(() -> Node.start(single))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining(duplicate);
            assertThatThrownBy(() -> Node.start(single))
                    .hasMessageContainingAll("at an earlier start", duplicate, "metadata-duplicate");

            // As the message advises, all copies together are a cluster of their own.
            Files.delete(single.metadataDir().resolve("metadata-duplicate"));
            copies.change(3, ofCopies);
            copies.startAll();
            TestRecords.produce(copies, ORDERS, 100, 102);
            assertReplicates(nodes, 1);
            assertThat(TestRecords.readAll(copies, ORDERS)).containsExactly("v0", "v100", "v101");
            awaitStoredAddresses(copies, 1, 2, 3);
            awaitStoredAddresses(nodes, 1, 2, 3);
        }
    }

    /** The cluster begins with one voter, and all files name only that one for ever. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theFounderIsANodeLikeAnyOther() throws Exception {
        try (TestCluster nodes = new TestCluster(
                directory, 4, 1, Map.of("default.replication.factor", "1", "http.listener", "127.0.0.1:0"))) {
            nodes.start(1, 2);
            awaitStoredAddresses(nodes, 1, 2);

            // The only voter moves. Its listener is not told, and has lost its metadata.
            nodes.stopAll();
            FileUtils.deleteFully(nodes.config(2).metadataDir().resolve("metadata"));
            nodes.change(
                    1, Map.of("quorum.voters", "1@127.0.0.1:" + OwnPorts.take(1).getFirst()));
            nodes.start(1, 2);
            awaitStoredAddresses(nodes, 1, 2);

            Map<String, String> founder =
                    Map.of("quorum.voters", "1@" + nodes.config(1).raft().metadataAddress());
            nodes.change(3, founder);
            nodes.change(4, founder);
            nodes.start(3);
            try (Admin admin = admin(nodes, 2)) {
                addVoters(admin, 2, 3);
                create(admin, "before", 2);
            }

            // The founder loses all that it knew.
            nodes.stop(1);
            replaceDisk(nodes, 1);
            assertReturnsAsVoter(nodes, 1);

            // Without this file, Ratis would fall back on quorum.voters.
            nodes.stop(1);
            Files.delete(nodes.config(1)
                    .metadataDir()
                    .resolve("metadata/" + RatisMetadataQuorum.GROUP_ID.getUuid() + "/current/raft-meta.conf"));
            assertReturnsAsVoter(nodes, 1);
            assertThat(nodes.config(1).metadataDir().resolve("metadata-damaged"))
                    .isDirectory();

            // A new node joins through it, and takes its vote.
            nodes.start(4);
            nodes.stop(1);
            try (Admin admin = admin(nodes, 2)) {
                addVoters(admin, 4);
                eventually().until(() -> {
                    if (voterIds(admin).contains(1)) {
                        admin.removeRaftVoter(1, Uuid.ZERO_UUID).all().get();
                    }
                    return !voterIds(admin).contains(1);
                });
            }
            awaitStoredAddresses(nodes, 2, 3, 4);

            // All restart, and one has lost its metadata.
            nodes.stopAll();
            FileUtils.deleteFully(nodes.config(3).metadataDir().resolve("metadata"));
            nodes.start(2, 4);
            assertReturnsAsVoter(nodes, 3);

            // The founder is dialed for as long as it is registered, though it has left the Raft configuration.
            replaceDisk(nodes, 1);
            nodes.start(1);
            try (Admin admin = admin(nodes, 1)) {
                assertThat(admin.listTopics().names().get()).contains("before");
            }
            nodes.stop(1);
            try (Admin admin = admin(nodes, 2)) {
                eventually().untilAsserted(() -> admin.unregisterBroker(1).all().get());
            }
            awaitStoredAddresses(nodes, 2, 3, 4);
            eventually()
                    .untilAsserted(
                            () -> assertThat(new PeersFile(nodes.config(2).metadataDir())
                                            .read()
                                            .members())
                                    .containsOnlyKeys("3", "4"));

            // No node dials the founder any more. It finds the cluster by the addresses from 'quorum format --join'.
            replaceDisk(nodes, 1);
            JoinMark.write(nodes.config(1).metadataDir());
            new PeersFile(nodes.config(1).metadataDir()).seed(Map.of("2", raft(nodes, 2)));
            nodes.start(1);
            try (Admin admin = admin(nodes, 1)) {
                assertThat(admin.listTopics().names().get()).contains("before");
            }
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aClusterThatWasFoundedAgainStopsAndDoesNotMixWithTheFirst() throws Exception {
        try (TestCluster nodes = new TestCluster(
                directory, 3, 1, Map.of("default.replication.factor", "1", "http.listener", "127.0.0.1:0"))) {
            nodes.startAll();
            try (Admin admin = admin(nodes, 2)) {
                addVoters(admin, 2, 3);
                create(admin, "before", 2);
            }
            awaitStoredAddresses(nodes, 1, 2, 3);
            nodes.stopAll();

            replaceDisk(nodes, 1);
            try (Node alone = Node.start(nodes.config(1))) {
                nodes.start(2, 3);
                alone.awaitStopped();
            }

            replaceDisk(nodes, 1);
            assertReturnsAsVoter(nodes, 1);
        }
    }

    /** Formats an empty disk as {@code quorum format} does. */
    private static void replaceDisk(TestCluster nodes, int id) throws Exception {
        FileUtils.deleteFully(nodes.config(id).metadataDir());
        DataDirectories.format(nodes.config(id), nodes.clusterId());
        new PeersFile(nodes.config(id).metadataDir()).create();
    }

    private static void assertReturnsAsVoter(TestCluster nodes, int id) throws Exception {
        nodes.start(id);
        Path mark = nodes.config(id).metadataDir().resolve("metadata-membership");
        eventually().until(() -> Files.readString(mark).equals("MEMBER\n"));
        eventually().until(() -> !Files.exists(nodes.config(id).metadataDir().resolve("metadata/incomplete")));
        try (Admin admin = admin(nodes, id)) {
            assertThat(admin.listTopics().names().get()).contains("before");
            eventually()
                    .untilAsserted(() -> assertThat(voterIds(admin)).hasSize(3).contains(id));
        }
    }

    /** Gives nodes a vote, unless the cluster has done so by itself. */
    private static void addVoters(Admin admin, int... ids) {
        for (int id : ids) {
            eventually().until(() -> {
                if (!voterIds(admin).contains(id)) {
                    admin.addRaftVoter(id, Uuid.ZERO_UUID, Set.of()).all().get();
                }
                return voterIds(admin).contains(id);
            });
        }
    }

    private static List<Integer> voterIds(Admin admin) throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get().voters().stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .toList();
    }

    private static void createOrders(TestCluster nodes, Integer... replicas) throws Exception {
        try (Admin admin = admin(nodes, 1)) {
            create(admin, ORDERS.topic(), replicas);
        }
        TestRecords.produce(nodes, ORDERS, 0, 1);
    }

    /** Writes the next record, and checks that all are there and that clients are sent to the present addresses. */
    private static void assertReplicates(TestCluster nodes, int next) throws Exception {
        TestRecords.produce(nodes, ORDERS, next, next + 1);
        assertThat(TestRecords.readAll(nodes, ORDERS))
                .isEqualTo(IntStream.rangeClosed(0, next).mapToObj(i -> "v" + i).toList());
        try (Admin admin = admin(nodes, 1)) {
            eventually()
                    .untilAsserted(() -> assertThat(admin.describeTopics(List.of(ORDERS.topic()))
                                    .allTopicNames()
                                    .get()
                                    .get(ORDERS.topic())
                                    .partitions()
                                    .getFirst()
                                    .isr())
                            .hasSize(3)
                            .allMatch(node -> node.port()
                                    == nodes.config(node.id())
                                            .listeners()
                                            .getFirst()
                                            .address()
                                            .port()));
        }
    }

    /** Gives a node a Raft address, and new ports for clients and partitions. */
    private static void move(TestCluster nodes, int id, String raft, String voters) throws Exception {
        nodes.change(
                id,
                Map.of(
                        "raft.listener",
                        raft,
                        "quorum.voters",
                        voters,
                        "listeners",
                        "PLAINTEXT://" + newAddress(),
                        "partition.raft.listener",
                        newAddress()));
    }

    private static String raft(TestCluster nodes, int id) {
        return nodes.config(id).raft().metadataAddress().toString();
    }

    private static String voters(String... addresses) {
        return IntStream.range(0, addresses.length)
                .mapToObj(i -> i + 1 + "@" + addresses[i])
                .collect(Collectors.joining(","));
    }

    private static String newAddress() {
        return "127.0.0.1:" + OwnPorts.take(1).getFirst();
    }

    private static void copy(Path from, Path to) throws IOException {
        FileUtils.deleteFully(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
