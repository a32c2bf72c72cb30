package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.image.StoredDefault.CLEANUP_POLICY;
import static io.barnabas.metadata.rules.image.StoredDefault.MIN_INSYNC_REPLICAS;
import static io.barnabas.metadata.rules.image.StoredDefault.RETENTION_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ClusterDefaults.NodeFile;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultsRulesTest {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    /** From the shortest to the longest. */
    private static final List<String> RETENTIONS = List.of("1000", "604800000", "9223372036854775807", "-1");

    private static final String MIN_ISR = MIN_INSYNC_REPLICAS.key();
    private static final NodeFile UNSET = new NodeFile(Map.of(MIN_INSYNC_REPLICAS, "2"), Set.of());

    private MetadataImage image = MetadataImage.EMPTY;

    @Test
    void theFirstValuesDeleteNothingThatAnyNodeKeeps() throws Exception {
        Seeds.run("first defaults", 200, random -> {
            boolean isUpgrade = random.nextBoolean();
            found(isUpgrade ? 10 : 11);
            if (isUpgrade) {
                VOTERS.forEach(this::register);
                create("orders", 3, Map.of());
                apply(new MetadataCommand.RaiseFeatureLevel(11));
            }
            List<Integer> order = new ArrayList<>(VOTERS);
            Collections.shuffle(order, random);
            int longest = 0;
            for (int node : order) {
                int retention = random.nextInt(RETENTIONS.size());
                longest = Math.max(longest, retention);
                start(node, RETENTIONS.get(retention));
                assertThat(DeletionHold.coversCluster(image)).isEqualTo(node != order.getLast());
            }
            assertThat(stored(RETENTION_MS)).isEqualTo(RETENTIONS.get(longest));
        });
    }

    @Test
    void aValueChangesOnlyByASettingOfAllNodesOrWhenAllRegisteredNodesAgree() throws Exception {
        Seeds.run("changes of defaults", 300, random -> {
            found(11);
            Map<Integer, String> files = new HashMap<>();
            Map<ConfigResource, String> dynamic = new HashMap<>();
            for (int node : VOTERS) {
                files.put(node, "1000");
                start(node, "1000");
            }
            create("orders", 1, Map.of());
            String expected = "1000";
            for (int step = 0; step < 60; step++) {
                Optional<String> forAll = change(random, files, dynamic);
                expected = forAll.filter(value -> !value.isEmpty()).orElse(expected);
                List<String> asked = files.keySet().stream()
                        .map(node -> dynamic.getOrDefault(
                                new ConfigResource.Node(node),
                                dynamic.getOrDefault(new ConfigResource.AllNodes(), files.get(node))))
                        .distinct()
                        .toList();
                if (asked.size() == 1) {
                    expected = asked.getFirst();
                } else if (!asked.contains(expected) || forAll.equals(Optional.of(""))) {
                    expected = Stream.concat(asked.stream(), Stream.of(expected))
                            .max(Comparator.comparing(RETENTIONS::indexOf))
                            .orElseThrow();
                }
                assertThat(stored(RETENTION_MS)).isEqualTo(expected);
                assertThat(image.defaults().files().keySet()).isEqualTo(files.keySet());
            }
        });
    }

    /** Makes a random change to the cluster and to its model. Returns the value if it has set one for all nodes, or "" if it has unset it. */
    private Optional<String> change(
            SplittableRandom random, Map<Integer, String> files, Map<ConfigResource, String> dynamic) {
        int node = random.nextInt(1, 5);
        String value = RETENTIONS.get(random.nextInt(RETENTIONS.size()));
        ConfigResource resource = random.nextBoolean() ? new ConfigResource.AllNodes() : new ConfigResource.Node(node);
        switch (random.nextInt(10)) {
            case 0 -> {
                apply(new MetadataCommand.AlterConfigs(resource, Map.of(RETENTION_MS.key(), " " + value), List.of()));
                dynamic.put(resource, value);
                return Optional.of(value).filter(_ -> resource instanceof ConfigResource.AllNodes);
            }
            case 1, 2, 3 -> {
                apply(new MetadataCommand.AlterConfigs(resource, Map.of(), List.of(RETENTION_MS.key())));
                dynamic.remove(resource);
                return Optional.of("").filter(_ -> resource instanceof ConfigResource.AllNodes);
            }
            case 4 -> image.node(node).ifPresent(known -> apply(new MetadataCommand.FenceNode(node, known.epoch())));
            case 5 -> {
                if (outcome(new MetadataCommand.UnregisterNode(node)) instanceof Outcome.Changed changed) {
                    image = changed.image();
                    files.remove(node);
                    dynamic.remove(new ConfigResource.Node(node));
                }
            }
            default -> {
                start(node, value);
                files.put(node, value);
            }
        }
        return Optional.empty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLEANUP_POLICY     | compact        | delete | ''
            CLEANUP_POLICY     | compact,delete | delete | delete
            RETENTION_BYTES    | -1             | 5      | -1
            FLUSH              | async          | sync   | sync
            TIMESTAMP_TYPE     | CreateTime     | LogAppendTime | LogAppendTime
            FLUSH_INTERVAL_MS  | 1000           | 50     | 50
            REPLICATION_FACTOR | auto           | 2      | auto
            REPLICATION_FACTOR | auto           | 3      | 3
            """)
    void theSaferValueDoesNotDependOnTheOrder(StoredDefault setting, String one, String other, String safer) {
        assertThat(setting.safer(one, other)).isEqualTo(safer);
        assertThat(setting.safer(other, one)).isEqualTo(safer);
    }

    @ParameterizedTest
    @CsvSource({"3000, 3000", "5, 2000"})
    void aShortRetentionEndsWithItsSettingAlthoughTheFilesDiffer(String third, String afterwards) {
        found(11);
        VOTERS.forEach(node -> start(node, "2000"));
        create("orders", 3, Map.of());
        start(3, third);
        ConfigResource nodes = new ConfigResource.AllNodes();
        apply(new MetadataCommand.AlterConfigs(nodes, Map.of(RETENTION_MS.key(), "5"), List.of()));
        assertThat(stored(RETENTION_MS)).isEqualTo("5");

        apply(new MetadataCommand.AlterConfigs(nodes, Map.of(), List.of(RETENTION_MS.key())));

        assertThat(stored(RETENTION_MS)).isEqualTo(afterwards);
    }

    @Test
    void aNodeThatJoinsBeforeTheFirstTopicCountsForTheFirstValues() {
        found(11);
        VOTERS.forEach(node -> start(node, "1000"));
        start(4, "2000");
        assertThat(stored(RETENTION_MS)).isEqualTo("2000");

        create("orders", 3, Map.of());
        start(5, "-1");
        assertThat(stored(RETENTION_MS)).isEqualTo("2000");
    }

    @Test
    void theHoldEndsWhenAnAwaitedNodeIsRemoved() {
        found(11);
        register(4);
        start(1, "1000");
        apply(new MetadataCommand.UnregisterNode(4));
        assertThat(image.defaults().awaited()).containsExactlyInAnyOrder(2, 3);

        apply(new MetadataCommand.ReportDefaults(1, epoch(1), UNSET, List.of(1)));
        assertThat(DeletionHold.coversCluster(image)).isFalse();
    }

    @Test
    void earlyStaleAndMalformedReportsAreRefused() {
        found(10);
        register(1);
        MetadataCommand report = new MetadataCommand.ReportDefaults(1, epoch(1), UNSET, VOTERS);
        assertThat(outcome(report)).isInstanceOf(Outcome.Refused.class);

        apply(new MetadataCommand.RaiseFeatureLevel(11));
        NodeFile unsorted = new NodeFile(Map.of(CLEANUP_POLICY, "delete,compact"), Set.of());
        assertThat(outcome(new MetadataCommand.ReportDefaults(1, epoch(1), unsorted, VOTERS)))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(outcome(report)).isInstanceOf(Outcome.Changed.class);
        register(1);
        assertThat(outcome(report)).isInstanceOf(Outcome.Refused.class);
        assertThat(image.defaults()).isEqualTo(ClusterDefaults.NONE);
    }

    @Test
    void anExistingPairAcceptsWritesOnOneReplicaUntilItHasAThird() {
        foundWithPair();
        create("three", 3, Map.of());
        create("own", 2, Map.of(MIN_ISR, "1"));
        create("adopted", 2, Map.of());
        upgrade(UNSET, UNSET, UNSET);
        create("new", 2, Map.of());
        apply(new MetadataCommand.AlterConfigs(new ConfigResource.Topic("adopted"), Map.of(MIN_ISR, "1"), List.of()));
        assertThat(relaxed()).containsExactly("adopted", "own", "pair");

        for (String name : List.of("adopted", "own", "pair")) {
            apply(new MetadataCommand.ReassignPartition(topic(name).id(), 0, VOTERS, true));
            assertThat(relaxed()).contains(name);
            finishMove(name);
        }
        assertThat(relaxed()).containsExactly("adopted", "own");
        assertThat(image.defaults().relaxedPairs()).isEmpty();
    }

    @Test
    void aScheduleTopicFollowsItsPair() {
        foundWithPair();
        apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.Topic("pair"), Map.of("delay.enable", "true"), List.of()));
        upgrade(UNSET, UNSET, UNSET);
        assertThat(relaxed()).containsExactly("later.pair", "pair");

        apply(new MetadataCommand.ReassignPartition(topic("pair").id(), 0, VOTERS, true));
        finishMove("pair");
        assertThat(relaxed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1, false", "2, , , false", ", , 2, false", "1, , 1, true"})
    void pairsAreRelaxedOnlyIfTheUpgradeRaisesTheirValue(String first, String second, String third, boolean isRelaxed) {
        foundWithPair();
        upgrade(file(first), file(second), file(third));

        assertThat(relaxed()).isEqualTo(isRelaxed ? List.of("pair") : List.of());
    }

    @Test
    void aDeletedPairIsForgotten() {
        foundWithPair();
        upgrade(UNSET, UNSET, UNSET);
        apply(new MetadataCommand.DeleteTopic(topic("pair").id()));

        assertThat(image.defaults().relaxedPairs()).isEmpty();
    }

    private static NodeFile file(String minInsyncReplicas) {
        return minInsyncReplicas == null
                ? UNSET
                : new NodeFile(Map.of(MIN_INSYNC_REPLICAS, minInsyncReplicas), Set.of(MIN_INSYNC_REPLICAS));
    }

    private void finishMove(String name) {
        for (int step = 0; topic(name).partitions().getFirst().reassignment().isPresent(); step++) {
            assertThat(step).isLessThan(2);
            PartitionInfo partition = topic(name).partitions().getFirst();
            MetadataCommand.MembersChange.Kind kind = partition.members().next().isEmpty()
                    ? MetadataCommand.MembersChange.Kind.BEGIN
                    : MetadataCommand.MembersChange.Kind.END;
            apply(new MetadataCommand.ChangeMembers(List.of(new MetadataCommand.MembersChange(
                    topic(name).id(), 0, partition.members().generation(), kind, VOTERS))));
        }
    }

    private List<String> relaxed() {
        return image.topics().values().stream()
                .filter(topic -> "1".equals(topic.configs().get(MIN_ISR)))
                .map(TopicInfo::name)
                .toList();
    }

    private void found(int level) {
        image = MetadataImage.EMPTY;
        apply(new MetadataCommand.InitClusterAtLevel("c", level));
    }

    private void foundWithPair() {
        found(10);
        VOTERS.forEach(this::register);
        create("pair", 2, Map.of());
    }

    private void upgrade(NodeFile... files) {
        apply(new MetadataCommand.RaiseFeatureLevel(11));
        VOTERS.forEach(node -> apply(new MetadataCommand.ReportDefaults(node, epoch(node), files[node - 1], VOTERS)));
    }

    private void start(int node, String retentionMs) {
        register(node);
        NodeFile file = new NodeFile(Map.of(RETENTION_MS, retentionMs), Set.of(RETENTION_MS));
        apply(new MetadataCommand.ReportDefaults(node, epoch(node), file, VOTERS));
    }

    private void register(int node) {
        apply(new MetadataCommand.RegisterNode(
                "c", node, new UUID(node, image.index()), List.of(), "m", "p", Optional.empty(), new UUID(0, node)));
    }

    private void create(String name, int replicas, Map<String, String> configs) {
        apply(new MetadataCommand.CreateTopic(new UUID(image.index(), 0), name, 1, replicas, List.of(), configs));
    }

    private TopicInfo topic(String name) {
        return image.topic(name).orElseThrow();
    }

    private long epoch(int node) {
        return image.node(node).orElseThrow().epoch();
    }

    private String stored(StoredDefault setting) {
        return image.defaults().values().get(setting);
    }

    private Outcome outcome(MetadataCommand command) {
        return MetadataRules.apply(image, command, image.index() + 1);
    }

    private void apply(MetadataCommand command) {
        assertThat(outcome(command)).isInstanceOfSatisfying(Outcome.Changed.class, changed -> image = changed.image());
    }
}
