package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeHost;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.tasks.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is in sync when the last of its replicas is. */
class CaughtUpReportTest {

    private static final UUID INCARNATION = new UUID(1, 1);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration SEVERAL_LOOKS = Duration.ofMillis(700);

    @TempDir
    private Path directory;

    private final FakeQuorum quorum = new FakeQuorum();
    private final ScheduledExecutorService control = Executors.newSingleThreadScheduledExecutor();
    private FakeHost host;

    @BeforeEach
    void start() {
        host = new FakeHost(1, directory);
        quorum.apply(new MetadataCommand.InitClusterAtLevel("cluster", FeatureLevels.PREVIOUS));
        quorum.apply(new MetadataCommand.RegisterNode(
                "cluster",
                1,
                INCARNATION,
                List.of(new Endpoint("PLAINTEXT", "127.0.0.1", 9092)),
                "127.0.0.1:9093",
                "127.0.0.1:9094",
                Optional.empty(),
                new UUID(0, 0)));
        quorum.apply(new MetadataCommand.CreateTopic(
                new UUID(2, 2), "orders", 2, 1, List.of(List.of(1), List.of(1)), Map.of()));
    }

    @AfterEach
    void stop() {
        control.shutdownNow();
    }

    private NodeInfo node() {
        return quorum.image().node(1).orElseThrow();
    }

    private void watch() {
        new TaskRunner().start(new CaughtUpReport(1, INCARNATION, quorum, host, control).task(), control);
    }

    /** The reconciler makes a replica of each of the topic's partitions. */
    private FakeReplica open(int partition) {
        TopicInfo topic = quorum.image().topic("orders").orElseThrow();
        UUID group = PartitionIds.of(topic.id(), partition);
        host.add(new PartitionSpec(
                group,
                "orders",
                partition,
                List.of(),
                Members.of(1, new ReplicaId(1, 1)),
                OptionalInt.of(1),
                0,
                LogConfig.DEFAULT));
        return host.fakes().stream()
                .filter(replica -> replica.partitionId().equals(group))
                .findFirst()
                .orElseThrow();
    }

    private void staysBehind() {
        await().during(SEVERAL_LOOKS).atMost(TIMEOUT).until(() -> !node().caughtUp());
    }

    @Test
    void waitsForTheLastReplica() {
        open(0);
        watch();
        staysBehind();

        FakeReplica late = open(1);
        late.caughtUp(false);
        staysBehind();

        late.caughtUp(true);
        await().atMost(TIMEOUT).until(() -> node().caughtUp());
    }

    @Test
    void saysItAgainAfterItWasFenced() {
        open(0);
        open(1);
        watch();
        await().atMost(TIMEOUT).until(() -> node().caughtUp());

        quorum.apply(new MetadataCommand.FenceNode(1, node().epoch()));
        staysBehind();
        quorum.apply(new MetadataCommand.UnfenceNode(1, node().epoch()));

        await().atMost(TIMEOUT).until(() -> node().caughtUp());
    }

    @Test
    void doesNotSpeakForAnotherProcessOfTheNode() {
        open(0);
        open(1);
        new TaskRunner().start(new CaughtUpReport(1, new UUID(1, 2), quorum, host, control).task(), control);

        staysBehind();
        assertThat(node().incarnation()).isEqualTo(INCARNATION);
    }
}
