package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.cluster.SmallDisk;
import io.barnabas.chaos.manual.Machines.Port;
import io.barnabas.chaos.manual.Operator.Result;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.FileTree;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.EligibleLeadersNotAvailableException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each recovery procedure of the manual, and the commands that messages advise, in the situation that they are for.
 * All tests share one cluster, and each leaves it healthy.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class RecoveryProceduresTest {

    private static final String TROUBLESHOOTING = "troubleshooting.md";
    private static final String OPERATIONS = "operations.md";
    private static final List<String> STATUS = List.of("barnabas status");
    private static final int COUNT = 20;

    @TempDir
    static Path directory;

    private static Machines machines;
    private static Operator operator;
    private static Optional<SmallDisk> smallDisk = Optional.empty();

    @BeforeAll
    static void start() throws Exception {
        smallDisk = SmallDisk.mount(directory.resolve("node-2/data"), 128);
        machines = new Machines(directory, 3, Map.of("replica.lag.time.max.ms", "4000"));
        operator = new Operator(machines);
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            machines.stopAll();
        } finally {
            smallDisk.ifPresent(SmallDisk::close);
        }
    }

    @BeforeEach
    void beginHealthy() throws Exception {
        Records.deleteAll(machines);
        operator.repeat(STATUS);
        // A node that has lost its disk gets its vote back after it has begun to serve.
        await().atMost(Operator.TIMEOUT)
                .until(() -> operator.run("barnabas quorum status").text().split("voter|\\bleader\\b", -1).length == 5);
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private static void emptyDisk(Path disk) throws Exception {
        try (var entries = Files.list(disk)) {
            entries.forEach(FileTree::delete);
        }
    }

    private static void startAll(int... nodes) throws Exception {
        IntStream.of(nodes).forEach(machines::start);
        machines.awaitServing();
    }

    private static void replaceDisk(int node) throws Exception {
        Procedure steps = Procedure.of(TROUBLESHOOTING, "A disk was replaced");
        steps.byHand("Stop the node, and mount the new disk");
        machines.stop(node);
        emptyDisk(machines.data(node));
        operator.on(node, steps.commands("Format the disk"));
        operator.on(node, steps.commands("Start the node"));
        machines.awaitServing();
        assertThat(steps.commands("Repeat this until")).isEqualTo(STATUS);
        steps.end();
    }

    /** Returns the output of {@code recover}. */
    private static Result recoverOfflinePartition() throws Exception {
        Procedure steps = Procedure.of(TROUBLESHOOTING, "A partition is offline");
        operator.awaitFailure(steps.commands("Find the cause"), "orders:0", "partition recover");
        steps.byHand("Bring back what can be brought back");
        Result recovered = operator.run(steps.commands("Recover the partition"));
        steps.byHand("Run the commands that `recover` has printed");
        for (String move : recovered.commands()) {
            operator.run(move);
        }
        operator.repeat(steps.commands("Repeat this until"));
        steps.end();
        return recovered;
    }

    @Test
    void aReplacedDiskGetsItsReplicasBackAndAnOnlyReplicaIsRecovered() throws Exception {
        Records replicated = Records.create(machines, "payments", COUNT, 3, 1, 2);
        Records single = Records.create(machines, "orders", COUNT, 3);

        replaceDisk(3);

        Result status = operator.awaitFailure(STATUS, "partition recover");
        Result repair = operator.refused("barnabas partition repair orders:0 --node 3");
        assertThat(repair.advice("partition recover"))
                .isEqualTo(status.advice("partition recover"))
                .isEqualTo("barnabas partition recover orders:0");
        assertThat(recoverOfflinePartition().text()).contains("all records of the partition will be permanently LOST");
        single.write(100, 101, 0);
        assertThat(single.read()).containsExactly(100);
        assertThat(replicated.isr()).containsExactly(1, 2, 3);
        assertThat(replicated.segmentText(3)).contains("record 0.", "record 19.");
    }

    private static void moveToDirectory(Path disk) throws Exception {
        operator.run("barnabas partition move-dir orders:0 --node 2 --to " + disk);
        Records orders = new Records(machines, "orders", 0);
        await().atMost(Operator.TIMEOUT)
                .ignoreExceptions()
                .until(() -> operator.run("barnabas node log-dirs 2 --replicas")
                                .text()
                                .lines()
                                .filter(line -> line.contains("orders"))
                                .allMatch(line -> line.contains(disk.toString()))
                        && orders.segment(2).startsWith(disk));
    }

    @Test
    void aReplacedDiskOfSeveralIsFilledByRepair() throws Exception {
        Path second = machines.home(2).resolve("second");
        machines.stop(2);
        machines.edit(2, "log.dirs=data", "log.dirs=data,second");
        startAll(2);
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        moveToDirectory(second);

        Procedure steps = Procedure.of(TROUBLESHOOTING, "One of several disks was replaced");
        steps.byHand("Stop the node, and mount the new disk");
        machines.stop(2);
        emptyDisk(second);
        operator.on(2, steps.commands("Format the disk"));
        operator.on(2, steps.commands("Start the node"));
        machines.awaitServing();
        operator.awaitFailure(steps.commands("List the replicas"), "partition repair orders:0 --node 2");
        operator.run(steps.commands("Copy each of them"));
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        assertThat(orders.segmentText(2)).contains("record 0.", "record 19.");

        // A broken disk may also be taken out of log.dirs, with the only replica of a partition on it.
        Records.deleteAll(machines);
        Records single = Records.create(machines, "orders", COUNT, 2);
        moveToDirectory(second);
        machines.stop(2);
        FileTree.delete(second);
        machines.edit(2, "log.dirs=data,second", "log.dirs=data");
        startAll(2);
        recoverOfflinePartition();
        single.write(100, 101, 0);
        assertThat(single.read()).containsExactly(100);
    }

    @Test
    void aDamagedReplicaIsRepaired() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        machines.stop(2);
        Files.delete(orders.segment(2));
        startAll(2);

        Procedure steps = Procedure.of(TROUBLESHOOTING, "A replica is damaged");
        Result status = operator.awaitFailure(steps.commands("Find the replica"), "partition repair");
        assertThat(operator.refused("barnabas partition recover orders:0 --yes").text())
                .contains("has a leader and can commit");
        List<String> repair = steps.commands("Replace it by a copy");
        assertThat(repair).containsExactly(status.advice("partition repair"));
        operator.run(repair);
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        assertThat(orders.segmentText(2)).contains("record 0.", "record 19.");

        // A topic's name has its replicas read, which finds damage that the node has not noticed.
        operator.run("barnabas topic add-partitions orders --total 2");
        operator.repeat(STATUS);
        orders.overwrite(2, 7);
        assertThat(operator.json("barnabas partition repair orders --node 2", 0).findValuesAsText("outcome"))
                .containsExactly("repaired", "well");
        assertThat(orders.segmentText(2)).contains("record 7.");
    }

    @Test
    void allStoppedReplicasOfANodeAreRepairedByOneCommand() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        operator.run("barnabas topic create wide --partitions 12 --replication-factor 3");
        operator.repeat(STATUS);
        machines.stop(2);
        // Like the loss of a journal, this stops every replica of the log directory, and it needs no crash.
        FileTree.delete(machines.data(2).resolve("replicas"));
        startAll(2);

        Procedure steps = Procedure.of(TROUBLESHOOTING, "A journal is damaged or lost");
        Result status = operator.awaitFailure(steps.commands("Find the node"), "partition repair --all");
        List<String> repair = steps.commands("Replace all its stopped replicas");
        assertThat(repair).containsExactly(status.advice("partition repair"));
        assertThat(operator.json("barnabas partition repair orders --node 2 --dry-run", 0)
                        .findValuesAsText("outcome"))
                .containsExactly("planned");
        assertThat(operator.run(repair).text()).contains("Node 2 has copied 13 replicas");
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        assertThat(orders.segmentText(2)).contains("record 0.", "record 19.");
    }

    @Test
    void whenAllReplicasAreDamagedTheOneWithTheMostRecordsContinues() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        machines.stopAll();
        Files.delete(orders.segment(1));
        orders.damage(2, 7);
        orders.damage(3, 3, 4, 5);
        startAll(1, 2, 3);

        assertThat(operator.refused("barnabas partition repair orders:0 --node 2")
                        .text())
                .contains("nothing was changed");
        assertThat(operator.refused("barnabas partition move-dir orders:0 --node 2 --to " + machines.data(2))
                        .text())
                .contains("nothing was changed");
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            Map<TopicPartitionReplica, String> repair = Map.of(
                    new TopicPartitionReplica("orders", 0, 2), machines.data(2).toString());
            assertThatThrownBy(() -> admin.alterReplicaLogDirs(repair).all().get())
                    .as("the node refuses other clients too")
                    .hasCauseInstanceOf(EligibleLeadersNotAvailableException.class);
        }
        assertThat(operator.refused("barnabas partition recover orders:0 --node 3")
                        .text())
                .contains("node 2 has more records");
        assertThat(operator.json("barnabas partition repair orders --node 2", 1)
                        .at("/0/error")
                        .asText())
                .contains("no leader to copy from");
        JsonNode planned =
                operator.json("barnabas partition recover orders --dry-run", 0).get(0);
        assertThat(planned.get("outcome").asText()).isEqualTo("planned");
        assertThat(planned.get("node").intValue()).isEqualTo(2);
        assertThat(planned.at("/replicas/1/lostOffsets").intValue()).isOne();
        assertThat(recoverOfflinePartition().text()).contains("orders:0 is led by node 2");

        assertThat(orders.read()).hasSize(COUNT - 1).doesNotContain(7);
        assertThat(orders.isr()).containsExactly(1, 2, 3);
    }

    @Test
    void aLostMetadataQuorumAndItsPartitionsComeBackFromOneDisk() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 3, 2, 1);
        Records damaged = Records.create(machines, "damaged", COUNT, 1, 2, 3);
        Records gone = Records.create(machines, "gone", COUNT, 2, 3);
        operator.run(
                "barnabas topic create wide --partitions 12 --replication-factor 3 --config min.insync.replicas=2");
        // The other partitions are never written, and have no files.
        new Records(machines, "wide", 11).write(0, 1, 0);
        await().atMost(Operator.TIMEOUT)
                .ignoreExceptions()
                .until(() -> Files.exists(new Records(machines, "wide", 11).segment(1)));

        Procedure steps = Procedure.of(OPERATIONS, "Recovering the metadata quorum by hand");
        steps.byHand("Stop all nodes");
        machines.stopAll();
        emptyDisk(machines.data(2));
        emptyDisk(machines.data(3));
        damaged.damage(1, 7);
        assertThat(operator.on(1, steps.commands("If several voters are left")).text())
                .contains("log_");
        String clusterId = operator.on(1, steps.commands("On the chosen voter"))
                .text()
                .strip()
                .replace("cluster.id=", "");
        List<String> prepare = steps.commands("On each voter that has lost its files").stream()
                .map(line -> line.replace("CLUSTER_ID", clusterId))
                .toList();
        operator.on(2, prepare);
        operator.on(3, prepare);
        List<String> start = steps.commands("Start all nodes");
        for (int node = 1; node <= 3; node++) {
            operator.on(node, start);
        }
        machines.awaitServing();
        Result status = operator.awaitFailure(STATUS, "partition recover");
        assertThat(operator.run("barnabas partition recover gone").commands())
                .as("the name of a topic selects only its partitions")
                .containsExactly("  barnabas topic alter gone --replication-factor 2");
        List<String> recover = steps.commands("When all nodes serve");
        assertThat(status.text()).contains("'" + recover.getFirst() + "'");
        Result recovered = operator.run(recover);
        orders.write(COUNT, COUNT + 1, 0);
        new Records(machines, "wide", 11).write(0, 1, 0);
        steps.byHand("Run the commands that `recover` has printed");
        assertThat(recovered.commands())
                .containsExactlyInAnyOrder(
                        "  barnabas topic alter damaged --replication-factor 3",
                        "  barnabas topic alter orders --replication-factor 3",
                        "  barnabas topic alter wide --replication-factor 3");
        operator.run(recovered.commands());
        operator.repeat(steps.commands("Repeat this until"));
        steps.end();

        assertThat(orders.read()).isEqualTo(numbers(0, COUNT + 1));
        assertThat(orders.isr()).containsExactly(1, 2, 3);
        assertThat(damaged.read()).as("not given up for an empty replica").hasSize(COUNT - 1);
        assertThat(gone.read()).isEmpty();
    }

    /** Writes 30 MB to the topic, most of them with old timestamps, fills the rest of node 2's disk, and writes more. */
    private static Records fillDisk(Integer... nodes) throws Exception {
        assumeThat(smallDisk).as("this user may mount a file system").isPresent();
        Records orders = Records.create(machines, "orders", 1, nodes);
        operator.run("barnabas config set topic:orders segment.bytes=2000000 retention.ms=-1");
        operator.run("barnabas partition trim orders --before end");
        orders.write(0, 30, 900_000, Instant.parse("2020-01-01T00:00:00Z").toEpochMilli());
        orders.write(30, 40, 300_000, Instant.parse("2026-11-02T00:00:00Z").toEpochMilli());
        smallDisk.orElseThrow().fill();
        orders.write(40, 50, 300_000, Instant.parse("2026-11-02T00:00:00Z").toEpochMilli());
        operator.awaitFailure(STATUS, "node 2");
        return orders;
    }

    private static void makeRoom(boolean byTrim) throws Exception {
        try {
            Procedure steps = Procedure.of(TROUBLESHOOTING, "A disk is full");
            assertThat(operator.run(steps.commands("Find the largest replicas")).text())
                    .contains("orders");
            List<String> move = steps.commands("Make room");
            operator.run(byTrim ? steps.otherCommands() : move);
            machines.stop(2);
            operator.on(2, steps.commands("Restart the node"));
            machines.awaitServing();
            operator.repeat(steps.commands("Repeat this until"));
            steps.end();
        } finally {
            smallDisk.orElseThrow().free();
        }
    }

    @Test
    void aFullDiskIsRelievedByAMoveWithoutLosingRecords() throws Exception {
        Records orders = fillDisk(2, 1);
        makeRoom(false);
        assertThat(orders.read()).isEqualTo(numbers(0, 50));
        assertThat(orders.isr()).containsExactly(1, 3);
    }

    @Test
    void aFullDiskIsRelievedByDeletingOldRecords() throws Exception {
        Records orders = fillDisk(1, 2, 3);
        makeRoom(true);
        assertThat(orders.read()).isEqualTo(numbers(30, 50));
        assertThat(orders.isr()).containsExactly(1, 2, 3);
    }

    @Test
    void aVoterChangesItsAddress() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        String before = machines.address(3, Port.METADATA);
        String after = machines.address(3, Port.OTHER_METADATA);

        Procedure steps = Procedure.of(OPERATIONS, "Changing the address of a node");
        steps.byHand("Stop the node");
        machines.stop(3);
        steps.byHand("Put the new address");
        machines.edit(3, before, after);
        operator.on(3, steps.commands("Start the node"));
        machines.awaitServing();
        steps.end();

        // The steps that earlier releases need still work.
        assertThat(steps.otherCommands())
                .containsExactly("barnabas quorum remove-voter 3", "barnabas quorum add-voter 3");
        operator.run(steps.otherCommands());
        machines.stop(2);
        operator.run("barnabas topic create needs-the-vote-of-node-3 --replication-factor 2");
        orders.write(COUNT, COUNT + 1, 0);
        startAll(2);
    }

    @Test
    void theRegistryWorksOnEveryNodeAfterItsOnlyReplicaWasLost() throws Exception {
        register("lost");
        operator.run("barnabas partition move _schemas:0 --to 3");
        assertThat(http(1, "/schema-registry/subjects", "").text()).contains("lost");
        replaceDisk(3);

        Result recovered =
                operator.run(operator.awaitFailure(STATUS, "partition recover").advice("partition recover _schemas"));
        assertThat(recovered.text()).contains("The ids of lost schemas will be reused for new schemas");
        register("new");
        for (int node = 1; node <= 3; node++) {
            assertThat(http(node, "/schema-registry/subjects", "").text()).isEqualTo("[\"new\"]");
        }
        operator.repeat(STATUS);
        operator.run(operator.run(STATUS).advice("topic alter"));
        assertThat(new Records(machines, "_schemas", 0).isr()).containsExactly(1, 2, 3);
    }

    private static void register(String subject) {
        await().atMost(Operator.TIMEOUT)
                .until(
                        () -> http(
                                3,
                                "/schema-registry/subjects/" + subject + "/versions",
                                "{\"schema\": \"\\\"int\\\"\"}"),
                        result -> result.exit() == 200);
    }

    /** Returns the status and the body of the response to a GET, or to a POST when there is a body to send. */
    private static Result http(int node, String path, String body) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + machines.address(node, Port.HTTP) + path));
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Result(response.statusCode(), response.body().strip());
        }
    }

    /** The last test, since node 3 leaves the cluster. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeThatIsGoneIsReplacedAndItsOnlyReplicaIsGivenUp() throws Exception {
        Records replicated = Records.create(machines, "payments", COUNT, 3, 1, 2);
        Records single = Records.create(machines, "orders", COUNT, 3);
        machines.stop(3);

        Procedure steps = Procedure.of(OPERATIONS, "Replacing a voter");
        steps.byHand("On the new machine");
        machines.writeSettings(4);
        operator.on(4, steps.commands("Format its directories and start it"));
        machines.awaitServing();
        await().atMost(Operator.TIMEOUT)
                .until(() -> operator.run("barnabas quorum status").text().contains("listener"));
        List<String> decommission = steps.commands("When the new node serves");
        for (String line : decommission) {
            assertThat(operator.refused(line).text()).contains("orders:0 cannot commit");
        }
        giveUpOnlyReplica();
        operator.run(decommission);
        steps.end();

        operator.repeat(STATUS);
        assertThat(operator.run("barnabas quorum status").text()).doesNotContain("listener");
        assertThat(replicated.isr()).containsExactly(1, 2, 4);
        assertThat(replicated.read()).hasSize(COUNT);
        single.write(100, 101, 0);
        assertThat(single.read()).containsExactly(100);
    }

    private static void giveUpOnlyReplica() throws Exception {
        Result all = operator.refused("barnabas partition recover --all --yes");
        assertThat(all.text()).contains("orders:0 is waiting for node 3");
        Result lost = operator.refused(all.advice("partition recover --all"));

        Procedure steps = Procedure.of(TROUBLESHOOTING, "The only replica was on a node that is gone");
        List<String> move = steps.commands("Give the partition a new, empty replica");
        assertThat(move).containsExactly(lost.advice("partition move"));
        operator.run(move);
        List<String> recover = steps.commands("Give up the lost replica");
        assertThat(recover).containsExactly(lost.advice("partition recover"));
        operator.repeat(recover);
        steps.end();
    }
}
