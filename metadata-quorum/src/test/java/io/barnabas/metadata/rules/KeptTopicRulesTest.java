package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.KeptTopics;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeptTopicRulesTest {

    private final AppliedCommands cluster = new AppliedCommands();

    private TopicInfo createAndDelete(String name, int partitions, int replicas, Map<String, String> settings) {
        cluster.accept(cluster.creation(name, partitions, replicas, settings));
        TopicInfo topic = cluster.topic(name);
        cluster.accept(KeptTopicRules.deletion(cluster.image(), topic, 1_000));
        return topic;
    }

    private Optional<String> obstacle(TopicInfo topic, Set<Integer> intact) {
        return KeptTopicRules.obstacle(
                cluster.image(),
                cluster.image().keptTopics().topic(topic.id()).orElseThrow(),
                (_, name) -> intact.contains(name.node()));
    }

    private List<String> kept() {
        return cluster.image().keptTopics().byId().values().stream()
                .map(kept -> kept.topic().name())
                .toList();
    }

    @Test
    void aTopicComesBackAsItWasWithItsScheduleOnceItsNameIsFree() {
        TopicInfo topic = createAndDelete("orders", 2, 3, Map.of(ScheduleTopics.ENABLE, "true"));
        assertThat(cluster.image().topics()).isEmpty();
        cluster.accept(cluster.creation("orders", 1, 1, Map.of()));
        assertThat(cluster.refuse(new KeptTopicCommand.Undelete(topic.id()))).contains("the name is taken");

        cluster.accept(KeptTopicRules.deletion(cluster.image(), cluster.topic("orders"), 2_000));
        cluster.accept(new KeptTopicCommand.Undelete(topic.id()));
        cluster.accept(new KeptTopicCommand.Undelete(topic.id()));

        assertThat(cluster.topic("orders")).isEqualTo(topic);
        assertThat(cluster.image().topics()).containsOnlyKeys("orders", "later.orders");
        assertThat(cluster.image().deletedTopics().contains(topic.id()))
                .as("its files may be erased")
                .isFalse();
        assertThat(kept()).containsExactly("orders");
    }

    @Test
    void anErasedTopicStaysDeletedAndALateOrderErasesNoLivingTopic() {
        TopicInfo erased = createAndDelete("a", 1, 3, Map.of(ScheduleTopics.ENABLE, "true"));
        TopicInfo back = createAndDelete("b", 1, 3, Map.of());
        cluster.accept(new KeptTopicCommand.Undelete(back.id()));

        cluster.accept(new KeptTopicCommand.Erase(List.of(erased.id(), back.id())));
        cluster.accept(new KeptTopicCommand.GiveUpReplicas(1, List.of(PartitionIds.of(back.id(), 0))));

        assertThat(kept()).isEmpty();
        assertThat(cluster.refuse(new KeptTopicCommand.Undelete(erased.id()))).contains("erased");
        assertThat(cluster.image().deletedTopics().contains(erased.id())).isTrue();
        assertThat(cluster.topic("b")).isEqualTo(back);
    }

    @Test
    void oneOfThreeReplicasIsNotKnownToBeComplete() {
        TopicInfo topic = createAndDelete("orders", 1, 3, Map.of());

        assertThat(obstacle(topic, Set.of(1, 3))).isEmpty();
        assertThat(obstacle(topic, Set.of(2)).orElseThrow()).contains("orders:0", "only [2]");
        cluster.accept(new MetadataCommand.FenceNode(
                3, cluster.image().node(3).orElseThrow().epoch()));
        assertThat(obstacle(topic, Set.of(1, 3))).isPresent();
    }

    @Test
    void aReplicaThatWasGivenUpDoesNotCountEvenIfItsFilesAreStillThere() {
        TopicInfo topic = createAndDelete("orders", 1, 3, Map.of());
        List<UUID> partitions = List.of(PartitionIds.of(topic.id(), 0));
        Optional<ReplicaName> before = cluster.image().keptTopics().replicaOn(1, partitions.getFirst());

        cluster.accept(new KeptTopicCommand.GiveUpReplicas(1, partitions));
        assertThat(cluster.image().keptTopics().replicaOn(1, partitions.getFirst()))
                .isNotEqualTo(before);
        assertThat(obstacle(topic, Set.of(1, 2, 3))).isEmpty();
        assertThat(obstacle(topic, Set.of(1, 2))).isPresent();

        cluster.accept(new KeptTopicCommand.GiveUpReplicas(2, partitions));
        cluster.refuse(new KeptTopicCommand.Undelete(topic.id()));
    }

    @Test
    void aMarkerStaysUntilALeaderHasWrittenIt() {
        TopicInfo topic = createAndDelete("orders", 1, 3, Map.of());
        UUID partition = PartitionIds.of(topic.id(), 0);
        KeptTopics.Marker first = new KeptTopics.Marker(1, (short) 1, true, 0, true);
        KeptTopics.Marker second = new KeptTopics.Marker(2, (short) 1, true, 0, false);
        cluster.accept(new KeptTopicCommand.KeepMarker(first, List.of(partition)));
        cluster.accept(new KeptTopicCommand.KeepMarker(second, List.of(partition)));
        cluster.accept(new KeptTopicCommand.Undelete(topic.id()));

        cluster.refuse(new KeptTopicCommand.KeepMarker(first, List.of(partition)));
        cluster.accept(new KeptTopicCommand.MarkersWritten(Map.of(partition, List.of(first))));
        assertThat(cluster.image().keptTopics().markers().get(partition)).containsExactly(first, second);
        cluster.accept(new KeptTopicCommand.MarkersWritten(Map.of(partition, List.of(first, second))));
        assertThat(cluster.image().keptTopics().markers()).isEmpty();
    }

    @Test
    void aTeamThatDeletesMuchDisplacesItsOwnTopics() {
        cluster.accept(new MetadataCommand.ReplaceSpace(
                "ci.", Optional.empty(), Optional.of(new Space("ci.", List.of(), Map.of(), Map.of(), Map.of()))));
        createAndDelete("orders", 10, 1, Map.of());
        for (int run = 1; run <= 4; run++) {
            createAndDelete("ci." + run, KeptTopicRules.MAX_PARTITIONS / 3, 1, Map.of());
        }

        assertThat(kept()).containsExactlyInAnyOrder("orders", "ci.3", "ci.4");
    }
}
