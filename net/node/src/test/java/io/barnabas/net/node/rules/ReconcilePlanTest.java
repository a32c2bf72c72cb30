package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.node.rules.ReconcilePlan.Action;
import io.barnabas.net.node.rules.ReconcilePlan.Local;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReconcilePlanTest {

    private static final String CLUSTER = "tcOIcZVMSYCXMLVqFAqtSA";
    private static final UUID TOPIC = UUID.fromString("01234567-89ab-4def-8123-456789abcdef");
    private static final UUID FIRST = PartitionIds.of(TOPIC, 0);
    private static final UUID SECOND = PartitionIds.of(TOPIC, 1);
    private static final UUID STRAY = UUID.fromString("ffffffff-ffff-4fff-8fff-ffff00000000");
    private static final Local NOTHING = local(Set.of(), Map.of());

    private MetadataImage image = MetadataImage.EMPTY;
    private long index;
    /** The Raft index of the command that created the topic. */
    private long created;

    @Test
    void nothingIsDoneBeforeTheImageShowsThisProcess() {
        cluster(3);
        createTopic();
        Local local = local(Set.of(STRAY), Map.of());
        assertThat(ReconcilePlan.of(image, 1, UUID.randomUUID(), local, topic -> LogConfig.DEFAULT)
                        .actions())
                .as("an earlier run of the same node is registered")
                .isEmpty();
        assertThat(ReconcilePlan.of(MetadataImage.EMPTY, 1, incarnation(1), local, topic -> LogConfig.DEFAULT)
                        .actions())
                .isEmpty();
        assertThat(plan(1, local)).contains(new Action.Remove(STRAY));
    }

    @Test
    void aNewTopicsReplicasAreAddedWithAllPeersInPlacementOrder() {
        cluster(3);
        createTopic();
        assertThat(plan(1, NOTHING))
                .containsExactlyInAnyOrder(new Action.Add(spec(0, 1, 2)), new Action.Add(spec(1, 3, 1)));
        assertThat(plan(2, NOTHING)).containsExactly(new Action.Add(spec(0, 1, 2)));
        assertThat(plan(3, NOTHING)).containsExactly(new Action.Add(spec(1, 3, 1)));
    }

    @Test
    void aReplicaOpenedFromDiskIsToldItsSettingsOnce() {
        cluster(3);
        createTopic();
        Local opened = local(Set.of(FIRST), Map.of());
        assertThat(plan(2, opened)).containsExactly(new Action.Add(spec(0, 1, 2)));
        assertThat(plan(2, local(Set.of(FIRST), Map.of(FIRST, spec(0, 1, 2))))).isEmpty();
    }

    @Test
    void onlyAReplicaOpenedFromDiskIsToldOfEarlierElections() {
        cluster(3);
        createTopic();
        image = image.withPartition(
                TOPIC, image.partitionOf(FIRST).orElseThrow().withLeader(1, 7));

        Action.Add told = (Action.Add) plan(2, local(Set.of(FIRST), Map.of())).getFirst();
        assertThat(told.spec().epoch()).isEqualTo(7);
        assertThat(plan(2, local(Set.of(FIRST), Map.of(FIRST, spec(0, 1, 2))))).isEmpty();
    }

    @Test
    void aReplicaThatStoppedRunningIsAddedAgain() {
        cluster(3);
        createTopic();
        assertThat(plan(2, local(Set.of(), Map.of(FIRST, spec(0, 1, 2)))))
                .containsExactly(new Action.Add(spec(0, 1, 2)));
    }

    @Test
    void changedSettingsConfigureARunningReplica() {
        cluster(3);
        createTopic();
        LogConfig larger = LogConfig.DEFAULT.withMaxMessageBytes(2_000_000);
        Local local = local(Set.of(FIRST), Map.of(FIRST, spec(0, 1, 2)));
        List<Action> actions = ReconcilePlan.of(image, 2, incarnation(2), local, topic -> larger)
                .actions();
        assertThat(actions).containsExactly(new Action.Add(spec(larger, 0, 1, 2)));
    }

    @Test
    void aDeletedTopicsReplicasAreRemovedAndOthersStay() {
        cluster(3);
        createTopic();
        MetadataImage before = image;
        apply(new MetadataCommand.DeleteTopic(TOPIC));
        Local local = local(Set.of(FIRST, SECOND), Map.of(FIRST, spec(0, 1, 2)));
        assertThat(plan(1, local)).containsExactlyInAnyOrder(new Action.Remove(FIRST), new Action.Remove(SECOND));
        image = before;
        assertThat(plan(1, local)).containsExactly(new Action.Add(spec(1, 3, 1)));
    }

    @Test
    void aReplicaHearsOfOtherMembersAndOneThatIsGivenUpIsRemoved() {
        cluster(3);
        createTopic();
        apply(new MetadataCommand.FenceNode(1, image.node(1).orElseThrow().epoch()));
        apply(new MetadataCommand.RecoverPartition(TOPIC, 0, 2, Map.of(), true));
        Local before = local(Set.of(FIRST), Map.of(FIRST, spec(0, 1, 2)));
        PartitionSpec alone = ((Action.Add) plan(2, before).getFirst()).spec();
        assertThat(alone.members().current()).containsExactly(new ReplicaId(2, created));
        assertThat(alone.members().generation()).isGreaterThan(created);
        assertThat(alone.firstLeader()).isEmpty();
        assertThat(alone.peers()).hasSize(1);
        assertThat(plan(1, before)).contains(new Action.Remove(FIRST));
    }

    @Test
    void aReplicaThatJoinsIsALearnerAtFirst() {
        cluster(4);
        createTopic();
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, List.of(4, 2), false));
        PartitionSpec joining = ((Action.Add) plan(4, NOTHING).getFirst()).spec();
        assertThat(joining.peers()).extracting(PartitionSpec.Peer::nodeId).containsExactly(4, 2, 1);
        assertThat(joining.members().learners()).extracting(ReplicaId::node).containsExactly(4);
        assertThat(joining.members().current()).extracting(ReplicaId::node).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void settingsAreResolvedOnlyForTopicsThatHaveAReplicaHere() {
        cluster(4);
        createTopic();
        List<Action> actions = ReconcilePlan.of(image, 4, incarnation(4), NOTHING, topic -> {
                    throw new IllegalStateException("not asked for");
                })
                .actions();
        assertThat(actions).isEmpty();
    }

    private static Local local(Set<UUID> running, Map<UUID, PartitionSpec> configured) {
        return new Local(running, configured, Map.of());
    }

    private List<Action> plan(int nodeId, Local local) {
        return ReconcilePlan.of(image, nodeId, incarnation(nodeId), local, ReconcilePlanTest::config)
                .actions();
    }

    private static LogConfig config(TopicInfo topic) {
        return topic.name().equals("orders") ? LogConfig.DEFAULT : LogConfig.DEFAULT.withMaxMessageBytes(1);
    }

    private PartitionSpec spec(int partition, int... replicas) {
        return spec(LogConfig.DEFAULT, partition, replicas);
    }

    private PartitionSpec spec(LogConfig config, int partition, int... replicas) {
        ReplicaId[] members = Arrays.stream(replicas)
                .mapToObj(id -> new ReplicaId(id, created))
                .toArray(ReplicaId[]::new);
        return new PartitionSpec(
                PartitionIds.of(TOPIC, partition),
                "orders",
                partition,
                Arrays.stream(replicas)
                        .mapToObj(id -> new PartitionSpec.Peer(id, "node" + id + ":9193"))
                        .toList(),
                Members.of(created, members),
                OptionalInt.of(replicas[0]),
                0,
                config);
    }

    private void cluster(int nodes) {
        apply(new MetadataCommand.InitCluster(CLUSTER));
        for (int id = 1; id <= nodes; id++) {
            apply(new MetadataCommand.RegisterNode(
                    CLUSTER,
                    id,
                    incarnation(id),
                    List.of(new Endpoint("PLAINTEXT", "node" + id, 9092)),
                    "node" + id + ":9192",
                    "node" + id + ":9193",
                    Optional.empty(),
                    new UUID(0, 0)));
        }
    }

    private void createTopic() {
        created = index;
        apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 2, 2, List.of(List.of(1, 2), List.of(3, 1)), Map.of()));
    }

    private void apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, index++);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }

    private static UUID incarnation(int nodeId) {
        return new UUID(0x4000, nodeId);
    }
}
