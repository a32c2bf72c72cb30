package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.cluster.SmallDisk;
import io.barnabas.chaos.manual.Machines.Port;
import io.barnabas.chaos.manual.Operator.Result;
import io.barnabas.chaos.manual.Procedure.Step;
import io.barnabas.chaos.manual.site.Symptom;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.data.DataDirectory;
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
@Tag("manual")
class RecoveryProceduresTest {

    private static final String DISK_FAILED = "operate/recover/disks.md#a-nodes-only-disk-has-failed";
    private static final String ONE_OF_SEVERAL_DISKS_FAILED =
            "operate/recover/disks.md#one-of-several-disks-has-failed";
    private static final String REPLICA_DAMAGED = "operate/recover/disks.md#a-replica-is-damaged";
    private static final String JOURNAL_DAMAGED = "operate/recover/disks.md#a-journal-is-damaged-or-missing";
    private static final String DISK_FULL = "operate/recover/disks.md#a-disk-is-full";
    private static final String PARTITION_OFFLINE = "operate/recover/partition-offline.md";
    private static final String ONLY_REPLICA_LOST =
            "operate/recover/partition-offline.md#the-only-replica-was-on-a-lost-node";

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
            machines.nodes().stopAll();
        } finally {
            smallDisk.ifPresent(SmallDisk::close);
        }
    }

    @BeforeEach
    void beginHealthy() throws Exception {
        Records.deleteAll(machines, operator);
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
        IntStream.of(nodes).forEach(machines.nodes()::launch);
        machines.nodes().awaitServing();
    }

    /** Returns the last step, which succeeds only when no partition is offline. */
    private static Step replaceDisk(int node) throws Exception {
        Procedure steps = Procedure.of(DISK_FAILED);
        steps.byHand("On node3, stop the node, and mount the new");
        machines.nodes().stop(node);
        emptyDisk(machines.data(node));
        Symptom symptom = Symptom.of(DISK_FAILED);
        assertThatThrownBy(() -> Node.start(machines.nodes().config(node)))
                .satisfies(failure -> symptom.assertIn(machines.asInManual(failure.getMessage())));
        operator.follow(node, steps.step("On node3, format the disk"));
        operator.followStart(steps.step("On node3, start the node"), node);
        Step status = steps.step("On node1, repeat this command");
        assertThat(status.commands()).isEqualTo(STATUS);
        steps.end();
        return status;
    }

    /**
     * Returns the output of {@code recover}.
     *
     * @param isAsShown whether the situation is the one whose output the page shows: three damaged replicas
     */
    private static Result recoverOfflinePartition(boolean isAsShown) throws Exception {
        Procedure steps = Procedure.of(PARTITION_OFFLINE + "#steps");
        operator.awaitFailure(STATUS, "orders:0", "partition recover");
        steps.byHand("Bring back every replica");
        Step dryRun = steps.step("On node1, see what each replica holds");
        Step recover = steps.step("On node1, recover the partition");
        Step addReplicas = steps.step("On node1, run the commands that `recover` printed");
        Result recovered;
        if (isAsShown) {
            operator.awaitSymptom(PARTITION_OFFLINE);
            operator.follow(1, dryRun);
            recovered = operator.follow(1, recover);
            assertThat(recovered.commands()).map(String::strip).isEqualTo(addReplicas.commands());
            operator.follow(1, addReplicas);
        } else {
            operator.run(dryRun.commands());
            recovered = operator.run(recover.commands());
            for (String move : recovered.commands()) {
                operator.run(move);
            }
        }
        operator.followUntilShown(steps.step("On node1, repeat this command"));
        steps.end();
        return recovered;
    }

    @Test
    @TestsPage(DISK_FAILED)
    void aReplacedDiskGetsItsReplicasBackAndAnOnlyReplicaIsRecovered() throws Exception {
        Records replicated = Records.create(machines, "payments", COUNT, 3, 1, 2);
        Records single = Records.create(machines, "orders", COUNT, 3);

        Step lastStep = replaceDisk(3);

        Result status = operator.awaitFailure(STATUS, "partition recover");
        Result repair = operator.refused("barnabas partition repair orders:0 --node 3");
        assertThat(repair.advice("partition recover"))
                .isEqualTo(status.advice("partition recover"))
                .isEqualTo("barnabas partition recover orders:0");
        assertThat(recoverOfflinePartition(false).text())
                .contains("all records of the partition will be permanently LOST");
        operator.repeat(STATUS);
        operator.run(operator.run(STATUS).advice("topic alter orders"));
        operator.followUntilShown(lastStep);
        single.write(100, 101, 0);
        assertThat(single.read()).containsExactly(100);
        assertThat(replicated.isr()).containsExactly(1, 2, 3);
        replicated.awaitInSegment(3, 0, COUNT - 1);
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
    @TestsPage(ONE_OF_SEVERAL_DISKS_FAILED)
    void aReplacedDiskOfSeveralIsFilledByRepair() throws Exception {
        Path second = machines.nodes().home(2).resolve("disk2");
        machines.nodes().stop(2);
        machines.edit(2, "log.dirs=data", "log.dirs=data,disk2");
        startAll(2);
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        moveToDirectory(second);

        machines.nodes().stop(2);
        emptyDisk(second);
        startAll(2);
        operator.awaitSymptom(ONE_OF_SEVERAL_DISKS_FAILED);

        Procedure steps = Procedure.of(ONE_OF_SEVERAL_DISKS_FAILED);
        steps.byHand("On node2, stop the node, and mount the new");
        machines.nodes().stop(2);
        operator.follow(2, steps.step("On node2, format the new disk"));
        operator.followStart(steps.step("On node2, start the node"), 2);
        Step list = steps.step("On node1, list the replicas");
        operator.assertShown(list, operator.awaitFailure(list.commands(), "partition repair orders:0 --node 2"));
        operator.follow(1, steps.step("On node1, copy each of these replicas"));
        operator.followUntilShown(steps.step("On node1, check the result"));
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        orders.awaitInSegment(2, 0, COUNT - 1);

        // A broken disk may also be taken out of log.dirs, with the only replica of a partition on it.
        Records.deleteAll(machines, operator);
        Records single = Records.create(machines, "orders", COUNT, 2);
        moveToDirectory(second);
        machines.nodes().stop(2);
        FileTree.delete(second);
        machines.edit(2, "log.dirs=data,disk2", "log.dirs=data");
        startAll(2);
        recoverOfflinePartition(false);
        single.write(100, 101, 0);
        assertThat(single.read()).containsExactly(100);
    }

    @Test
    @TestsPage(REPLICA_DAMAGED)
    void aDamagedReplicaIsRepaired() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        machines.nodes().stop(2);
        Files.delete(orders.segment(2));
        startAll(2);

        Procedure steps = Procedure.of(REPLICA_DAMAGED);
        Result status = operator.awaitSymptom(REPLICA_DAMAGED, "partition repair");
        assertThat(operator.refused("barnabas partition recover orders:0 --yes").text())
                .contains("has a leader and can commit");
        Step repair = steps.step("On node1, run the command that `status` advises");
        assertThat(repair.commands()).containsExactly(status.advice("partition repair"));
        operator.follow(1, repair);
        operator.followUntilShown(steps.step("On node1, check the result"));
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        orders.awaitInSegment(2, 0, COUNT - 1);

        // A topic's name has its replicas read, which finds damage that the node has not noticed.
        operator.run("barnabas topic add-partitions orders --total 2");
        operator.repeat(STATUS);
        orders.overwrite(2, 7);
        assertThat(operator.json("barnabas partition repair orders --node 2", 0).findValuesAsText("outcome"))
                .containsExactly("repaired", "well");
        orders.awaitInSegment(2, 7);
    }

    @Test
    @TestsPage(JOURNAL_DAMAGED)
    void allStoppedReplicasOfANodeAreRepairedByOneCommand() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        operator.run("barnabas topic create wide --partitions 12 --replication-factor 3");
        operator.repeat(STATUS);
        machines.nodes().stop(2);
        // Like the loss of a journal, this stops every replica of the log directory, and it needs no crash.
        FileTree.delete(machines.data(2).resolve("replicas"));
        startAll(2);

        Procedure steps = Procedure.of(JOURNAL_DAMAGED);
        Result status = operator.awaitFailure(STATUS, "partition repair --all");
        Step repair = steps.step("On node1, replace all stopped replicas");
        assertThat(repair.commands()).containsExactly(status.advice("partition repair"));
        assertThat(operator.json("barnabas partition repair orders --node 2 --dry-run", 0)
                        .findValuesAsText("outcome"))
                .containsExactly("planned");
        assertThat(operator.follow(1, repair).text()).contains("Node 2 has copied 13 replicas");
        operator.followUntilShown(steps.step("On node1, check the result"));
        steps.end();

        assertThat(orders.isr()).containsExactly(1, 2, 3);
        orders.awaitInSegment(2, 0, COUNT - 1);
    }

    @Test
    @TestsPage(PARTITION_OFFLINE)
    void whenAllReplicasAreDamagedTheOneWithTheMostRecordsContinues() throws Exception {
        Records orders = Records.create(machines, "orders", COUNT, 1, 2, 3);
        machines.nodes().stopAll();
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
        assertThat(recoverOfflinePartition(true).text()).contains("orders:0 is led by node 2");

        assertThat(orders.read()).hasSize(COUNT - 1).doesNotContain(7);
        assertThat(orders.isr()).containsExactly(1, 2, 3);

        await("node 3 keeps the only copy of record 7")
                .atMost(Operator.TIMEOUT)
                .until(() -> operator.run("barnabas set-aside list --node 3")
                        .text()
                        .contains("recovered without this replica"));
        operator.run("barnabas set-aside delete orders --yes");
    }

    @Test
    void allPartitionsComeBackFromOneDisk() throws Exception {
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

        machines.nodes().stopAll();
        emptyDisk(machines.data(2));
        emptyDisk(machines.data(3));
        damaged.damage(1, 7);
        String clusterId =
                DataDirectory.identityOf(machines.data(1)).orElseThrow().clusterId();
        for (int node : List.of(2, 3)) {
            // Node 1 has missed no change, so a copy of its metadata stands for a quorum that has survived.
            operator.on(
                    node,
                    List.of(
                            "barnabas quorum format --config node.properties --cluster-id " + clusterId,
                            "rsync -a --delete node1:/var/lib/barnabas/metadata /var/lib/barnabas/"));
        }
        List.of(1, 2, 3).forEach(machines.nodes()::launch);
        machines.nodes().awaitServing();
        Result status = operator.awaitFailure(STATUS, "partition recover");
        Result recoveredGone = operator.run("barnabas partition recover gone");
        assertThat(recoveredGone.commands())
                .as("the name of a topic selects only its partitions")
                .containsExactly("  barnabas topic alter gone --replication-factor 2");
        assertThat(status.text()).contains("'barnabas partition recover --all'");
        Result recovered = operator.run("barnabas partition recover --all");
        orders.write(COUNT, COUNT + 1, 0);
        new Records(machines, "wide", 11).write(0, 1, 0);
        assertThat(recovered.commands())
                .containsExactlyInAnyOrder(
                        "  barnabas topic alter damaged --replication-factor 3",
                        "  barnabas topic alter orders --replication-factor 3",
                        "  barnabas topic alter wide --replication-factor 3");
        operator.run(recovered.commands());
        operator.run(recoveredGone.commands());
        operator.repeat(STATUS);
        operator.run(operator.run(STATUS).advice("topic alter gone"));
        await().atMost(Operator.TIMEOUT)
                .pollInSameThread()
                .until(() -> operator.type(1, "barnabas status").text().contains("All is well"));

        assertThat(orders.read()).isEqualTo(numbers(0, COUNT + 1));
        assertThat(orders.isr()).containsExactly(1, 2, 3);
        assertThat(damaged.read()).as("not given up for an empty replica").hasSize(COUNT - 1);
        assertThat(gone.read()).isEmpty();
    }

    /** Writes 30 MB to the topic, most of them with old timestamps, fills the rest of node 2's disk, and writes more. */
    private static Records fillDisk(Integer... nodes) throws Exception {
        assumeTrue(smallDisk.isPresent(), "this user may mount a file system");
        Records orders = Records.create(machines, "orders", 1, nodes);
        // By default, a pair would refuse the last writes.
        operator.run("barnabas config set topic:orders segment.bytes=2000000 retention.ms=-1 min.insync.replicas="
                + (nodes.length - 1));
        operator.run("barnabas partition trim orders --before end");
        orders.write(0, 30, 900_000, Instant.parse("2020-01-01T00:00:00Z").toEpochMilli());
        orders.write(30, 40, 300_000, Instant.parse("2026-11-02T00:00:00Z").toEpochMilli());
        smallDisk.orElseThrow().fill();
        orders.write(40, 50, 300_000, Instant.parse("2026-11-02T00:00:00Z").toEpochMilli());
        operator.awaitSymptom(DISK_FULL, "node 2");
        return orders;
    }

    private static void makeRoom(boolean byTrim) throws Exception {
        try {
            Procedure steps = Procedure.of(DISK_FULL);
            assertThat(operator.follow(1, steps.step("On node1, find the largest replicas"))
                            .text())
                    .contains("orders");
            Step move = steps.step("Free space without losing records");
            if (byTrim) {
                Procedure trim = Procedure.of("operate/recover/disks.md#delete-old-records-instead");
                operator.follow(1, trim.step("On node1, check what would be deleted"));
                operator.follow(1, trim.step("On node1, delete the records"));
                trim.end();
            } else {
                operator.follow(1, move);
            }
            machines.nodes().stop(2);
            operator.followStart(steps.step("On node2, restart the node"), 2);
            operator.followUntilShown(steps.step("On node1, repeat this command"));
            steps.end();
        } finally {
            smallDisk.orElseThrow().free();
        }
    }

    @Test
    @TestsPage(DISK_FULL)
    void aFullDiskIsRelievedByAMoveWithoutLosingRecords() throws Exception {
        Records orders = fillDisk(2, 1);
        makeRoom(false);
        assertThat(orders.read()).isEqualTo(numbers(0, 50));
        assertThat(orders.isr()).containsExactly(1, 3);
    }

    @Test
    @TestsPage(DISK_FULL)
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

        machines.nodes().stop(3);
        machines.edit(3, before, after);
        startAll(3);

        machines.nodes().stop(2);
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
        assertThat(recovered.text()).contains("Records that use a lost schema cannot be decoded");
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
    @TestsPage(ONLY_REPLICA_LOST)
    void aNodeThatIsGoneIsReplacedAndItsOnlyReplicaIsGivenUp() throws Exception {
        Records replicated = Records.create(machines, "payments", COUNT, 3, 1, 2);
        Records single = Records.create(machines, "orders", COUNT, 3);
        machines.nodes().stop(3);

        machines.writeSettings(4);
        operator.on(4, List.of("barnabas quorum format --config node.properties --join node1:9092"));
        startAll(4);
        await().atMost(Operator.TIMEOUT)
                .until(() -> operator.run("barnabas quorum status").text().contains("listener"));
        List<String> decommission = List.of("barnabas node decommission 3 --dry-run", "barnabas node decommission 3");
        for (String line : decommission) {
            assertThat(operator.refused(line).text()).contains("orders:0 cannot commit");
        }
        giveUpOnlyReplica();
        operator.run(decommission);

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

        operator.awaitSymptom(ONLY_REPLICA_LOST);
        Procedure steps = Procedure.of(ONLY_REPLICA_LOST);
        Step move = steps.step("On node1, give the partition a new, empty replica");
        assertThat(move.commands()).containsExactly(lost.advice("partition move"));
        operator.follow(1, move);
        Step recover = steps.step("On node1, discard the lost replica");
        assertThat(recover.commands()).containsExactly(lost.advice("partition recover"));
        operator.assertShown(
                recover,
                await().atMost(Operator.TIMEOUT)
                        .pollInSameThread()
                        .until(() -> operator.type(1, recover.commands().getFirst()), result -> result.exit() == 0));
        operator.followUntilShown(steps.step("On node1, check that the partition has a leader"));
        steps.end();
    }
}
