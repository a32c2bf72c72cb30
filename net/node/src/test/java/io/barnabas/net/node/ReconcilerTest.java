package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionSpec;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.QuorumLogStarts;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The reconciler of node 1 works on the partitions that have changed. Each wait is shorter than the time to its sweep. */
class ReconcilerTest {

    private static final UUID TOPIC = new UUID(2, 2);
    private static final UUID FIRST = PartitionIds.of(TOPIC, 0);

    private final FakeQuorum quorum = new FakeQuorum();
    private final CountingHost host = new CountingHost(quorum);
    private final Reconciler reconciler = new Reconciler(
            1,
            CountingHost.INCARNATION,
            host,
            config -> config.host(new ClusterStorage(), new QuorumLogStarts(quorum)),
            image -> new DynamicConfig(image, 1, Map.of()));

    @BeforeEach
    void start() {
        reconciler.start(quorum, new TaskRunner());
    }

    @AfterEach
    void stop() {
        reconciler.close();
    }

    private void create(UUID id, String name, int partitions) {
        quorum.apply(new MetadataCommand.CreateTopic(
                id, name, -1, -1, Collections.nCopies(partitions, List.of(1, 2)), Map.of()));
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    @Test
    void aCopyTakesBatchesAboveItsLimitUntilItIsFinished() {
        quorum.apply(new MetadataCommand.CreateTopic(
                TOPIC, "copy", -1, -1, List.of(List.of(1)), Map.of("max.message.bytes", "1000", "follows", "old")));
        TopicInfo copy = quorum.image().topic(TOPIC).orElseThrow();
        DynamicConfig config = new DynamicConfig(quorum.image(), 1, Map.of());

        assertThat(config.log(copy).maxMessageBytes()).isGreaterThan(1 << 20);
        assertThat(config.log(copy.withConfigs(Map.of(), List.of("follows"))).maxMessageBytes())
                .isEqualTo(1000);
    }

    @Test
    void oneChangeAmongManyPartitionsIsOneStep() {
        create(TOPIC, "orders", 2_500);
        until(() -> host.specs.size() == 2_500);
        host.lookups.set(0);
        host.steps.set(0);

        quorum.apply(new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(TOPIC, 5, 2, 1))));
        quorum.apply(new MetadataCommand.FenceNode(
                2, quorum.image().node(2).orElseThrow().epoch()));
        quorum.apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(1, 3), false));
        until(() -> host.specs.get(FIRST).peers().size() == 3);

        assertThat(host.steps).hasValue(1);
        assertThat(host.lookups).hasValue(1);
    }

    @Test
    void aChangedDefaultReachesAllReplicas() {
        create(TOPIC, "orders", 3);
        until(() -> host.specs.size() == 3);

        quorum.apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.AllNodes(), Map.of("min.insync.replicas", "2"), List.of()));

        until(() -> host.specs.values().stream().allMatch(spec -> spec.config().minInsyncReplicas() == 2));
    }

    @Test
    void theTopicsOfALinkHoldDeletionsWhileItReverses() {
        quorum.apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.Feature.LINKS.level()));
        create(TOPIC, "orders", 1);
        create(new UUID(3, 3), "other", 1);
        until(() -> host.specs.size() == 2);
        Link.Definition source = new Link.Definition(
                new LinkSource("primary", List.of("primary:9092"), Map.of()), List.of(), Optional.empty());

        quorum.apply(new LinkCommand.CreateReversingLink(
                new LinkCommand.CreateLink(new UUID(4, 4), "back", source, 0),
                Map.of(TOPIC, new MirrorTopic("", 0, List.of(0L)))));
        until(() -> heldTopics().equals(List.of("orders")));

        quorum.apply(new LinkCommand.FinishReverse(
                quorum.image().links().named("back").orElseThrow().ref(), 0));
        until(() -> heldTopics().isEmpty());
    }

    private List<String> heldTopics() {
        return host.specs.values().stream()
                .filter(spec -> spec.config().holdsDeletions())
                .map(PartitionSpec::topic)
                .toList();
    }

    @Test
    void aFailedStepIsRepeated() {
        host.adding = _ -> host.steps.get() == 0
                ? CompletableFuture.failedFuture(new IOException("the disk is full"))
                : CompletableFuture.completedFuture(null);

        create(TOPIC, "orders", 1);

        until(() -> host.specs.containsKey(FIRST));
        assertThat(host.steps).hasValue(2);
    }

    @Test
    void aReplicaWhoseTopicIsDeletedDuringItsCreationIsRemovedAfterIt() {
        CompletableFuture<Void> created = new CompletableFuture<>();
        host.adding = spec -> spec.partitionId().equals(FIRST) ? created : CompletableFuture.completedFuture(null);
        create(TOPIC, "orders", 1);
        until(() -> host.steps.get() == 1);
        quorum.apply(new MetadataCommand.DeleteTopic(TOPIC));
        UUID successor = new UUID(3, 3);
        create(successor, "orders", 1);
        until(() -> host.specs.size() == 1);

        created.complete(null);

        until(() -> host.steps.get() == 3 && host.specs.size() == 1);
        assertThat(host.specs).containsOnlyKeys(PartitionIds.of(successor, 0));
    }
}
