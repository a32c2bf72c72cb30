package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.manual.Operator.Result;
import io.barnabas.chaos.manual.Procedure.Step;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual after three of five voters are lost, with survivors that know and hold different things. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class QuorumRecoveryTest {

    private static final String PAGE = "operate/recover/majority-lost.md";
    private static final String RECOVER = "barnabas quorum recover --config node.properties";
    private static final TopicPartition WIDE = new TopicPartition("wide", 0);
    private static final TopicPartition PAIR = new TopicPartition("pair", 0);
    private static final int COUNT = 5;

    @TempDir
    Path directory;

    private Machines machines;
    private Operator operator;

    @AfterEach
    void stop() throws Exception {
        machines.nodes().stopAll();
    }

    @Test
    @TestsPage(PAGE)
    void twoOfFiveVotersBringTheClusterBack() throws Exception {
        machines = new Machines(
                directory,
                5,
                Map.of("balance.mode", "off", "balance.interval.ms", "500", "log.retention.check.interval.ms", "100"));
        operator = new Operator(machines);
        Records wide = Records.create(machines, "wide", COUNT, 3, 4, 5, 1, 2);
        Records pair = Records.create(machines, "pair", COUNT, 3, 1, 2);
        Records gone = Records.create(machines, "gone", COUNT, 3, 4, 5);
        Records damaged = Records.create(machines, "damaged", COUNT, 4, 5, 2);
        commit(Map.of(WIDE, new OffsetAndMetadata(1_000), PAIR, new OffsetAndMetadata(3)));
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            admin.createTopics(List.of(new NewTopic("aged", Map.of(0, List.of(2)))))
                    .all()
                    .get();
        }
        loseMajority(wide);

        restoreOldMetadataOfNode2();
        damaged.damage(2, 3);
        machines.nodes().launch(1);
        Result older = await().atMost(Operator.TIMEOUT)
                .pollInSameThread()
                .until(() -> operator.type(2, RECOVER + " --dry-run"), result -> result.exit() == 1);
        assertThat(older.text()).contains("node 1 has newer metadata");

        Procedure steps = Procedure.of(PAGE + "#steps");
        // The lost machines are only switched off, since they are to come back later.
        steps.byHand("Switch off the lost machines");
        steps.byHand("On every surviving machine, mount all disks and start the node");
        machines.nodes().launch(2);
        steps.byHand("On node1, stop the node");
        machines.nodes().stop(1);
        // The plan differs from the page's, which is for three nodes and which ClusterRecoveryPagesIT compares.
        List<String> dryRun = steps.step("On node1, see what survives").commands();
        await().atMost(Operator.TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(operator.run(dryRun).text())
                        .contains("the replicas on nodes 1, 2", "all acknowledged records of 2 partitions")
                        .containsSubsequence("the newest", "wide:0", "ALL records", "gone:0", "node 3:", "node 5:")
                        .contains("readers in pair:0 from offset 3 to 0", "readers in wide:0 from offset 1000 to 0"));
        assertThat(named(1, "metadata-")).noneMatch(path -> path.toString().contains("recover"));

        assertThat(operator.refused(RECOVER + " --wait 1ms").text()).contains("or repeat the command");
        Result recovered = operator.refused(
                steps.step("On node1, recover the cluster").commands().getFirst());
        assertThat(recovered.text())
                .contains("did not finish and will be repeated")
                .contains("wide:0 continues with the replica on node 2, which ends at offset 10")
                .contains("not in the plan: damaged:0 continues with the replica on node 2")
                .containsOnlyOnce("not in the plan")
                .contains("its unreadable records are lost", "late:0 on node 2 is not in the metadata")
                .contains("reset-offsets GROUP --to-earliest", "These groups may be affected: readers");
        assertThat(operator.refused(RECOVER).text()).contains("needs no recovery");
        operator.followStart(steps.step("On node1, start the node"), 1);

        assertThat(wide.read()).isEqualTo(numbers(2 * COUNT));
        assertThat(pair.read()).isEqualTo(numbers(COUNT));
        assertThat(gone.read()).isEmpty();
        assertThat(damaged.read()).containsExactly(0, 1, 2, 4);
        assertThat(committed()).containsOnly(Map.entry(WIDE, 0L), Map.entry(PAIR, 0L));
        assertThat(named(1, "metadata-before-recovery-")).hasSize(2);
        SetAsideStore kept = new SetAsideStore();
        kept.load(machines.data(2).resolve("partitions"));
        assertThat(kept.list())
                .filteredOn(log -> log.topic().equals("late"))
                .singleElement()
                .satisfies(log -> assertThat(operator.run("barnabas log dump --deep " + log.path())
                                .text())
                        .contains("late", "record 4."));

        NodeConfig old = machines.nodes().config(3);
        assertThatThrownBy(() -> Node.start(old)).hasMessageContaining("node 3 was excluded from its cluster");
        assertThat(operator.type(4, RECOVER + " --yes").text()).contains("node 4 was excluded from its cluster");

        oldRecordsExpireOnlyAfter(steps.step("On node1, check the settings"));
        FileTree.delete(machines.data(3));
        operator.on(3, steps.step("On each replacement machine").commands());
        machines.nodes().awaitServing();
        await().atMost(Operator.TIMEOUT).untilAsserted(() -> {
            assertThat(pair.isr()).containsExactly(1, 2, 3);
            assertThat(gone.isr()).containsExactly(1, 2, 3);
        });
        operator.followUntilShown(steps.step("On node1, repeat this command"));
        steps.end();
    }

    /** The records are from 1970, and the recovery has lost their topic's unlimited retention. */
    private void oldRecordsExpireOnlyAfter(Step confirmation) throws IOException {
        Records aged = new Records(machines, "aged", 0);
        String advice = operator.type(1, "barnabas status").advice("quorum confirm-settings");
        assertThat(operator.run(advice + " --dry-run").text()).contains("This deletes the records");
        assertThat(aged.read()).isEqualTo(numbers(COUNT));

        operator.follow(1, confirmation);

        await().atMost(Operator.TIMEOUT)
                .pollInSameThread()
                .ignoreExceptions()
                .until(() -> aged.read().isEmpty());
        await().atMost(Operator.TIMEOUT).pollInSameThread().untilAsserted(() -> {
            assertThat(operator.type(1, "barnabas status").text()).doesNotContain(advice);
            assertThat(operator.run(advice).text()).contains("need no confirmation");
        });
    }

    /** Leaves node 1 with the newer metadata once that of node 2 is restored, and node 2 with the longer log. */
    private void loseMajority(Records wide) throws Exception {
        machines.nodes().stop(2);
        copy(machines.data(2).resolve("metadata"), directory.resolve("old-metadata"));
        machines.nodes().launch(2);
        machines.nodes().awaitServing();
        operator.repeat(List.of("barnabas status"));

        machines.nodes().stop(1);
        machines.useNode(2);
        new Records(machines, "wide", 0).write(COUNT, 2 * COUNT, 0);
        wide.awaitInSegment(2, 9);
        operator.run("barnabas config set topic:aged retention.ms=-1");
        Records.create(machines, "late", COUNT, 2);
        // Node 2 has applied the retention, since it has created a later topic.
        new Records(machines, "aged", 0).write(0, COUNT, 0, 1);
        machines.useNode(1);
        machines.nodes().stopAll();
    }

    private void restoreOldMetadataOfNode2() throws IOException {
        FileTree.delete(machines.data(2).resolve("metadata"));
        copy(directory.resolve("old-metadata"), machines.data(2).resolve("metadata"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private List<Path> named(int node, String prefix) throws IOException {
        try (Stream<Path> entries = Files.list(machines.data(node))) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) throws Exception {
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            admin.alterConsumerGroupOffsets("readers", offsets).all().get();
        }
    }

    private Map<TopicPartition, Long> committed() throws Exception {
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            return admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata().get().entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, offset -> offset.getValue().offset()));
        }
    }
}
