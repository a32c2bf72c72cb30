package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.image.ScheduleTopics.ENABLE;
import static io.barnabas.metadata.rules.image.ScheduleTopics.MARK;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.StorageGenerations;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of a schedule topic. */
class ScheduleTopicRulesTest {

    private static final Map<String, String> ON = Map.of(ENABLE, "true");
    private static final String MIN_ISR = "min.insync.replicas";

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void startThreeNodes() {
        apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.NEWEST));
        for (int node = 1; node <= 3; node++) {
            UUID id = new UUID(node, node);
            apply(new MetadataCommand.RegisterNode("c", node, id, List.of(), "m", "p", Optional.empty(), id));
        }
    }

    @Test
    void itIsCreatedWithItsTargetAndFollowsItsDurability() {
        apply(create("orders", 6, Map.of(ENABLE, "true", MIN_ISR, "2", "cleanup.policy", "compact")));

        assertThat(schedule().partitions())
                .singleElement()
                .satisfies(one -> assertThat(one.replicas()).hasSize(2));
        assertThat(schedule().configs())
                .containsEntry(MIN_ISR, "2")
                .containsAllEntriesOf(ScheduleTopics.FIXED_SETTINGS);

        apply(unset("orders", MIN_ISR));
        assertThat(schedule().configs()).doesNotContainKey(MIN_ISR);

        apply(new MetadataCommand.SetReplicationFactors(Map.of(topic("orders").id(), 3)));
        assertThat(image.balance().replicationFactors())
                .containsEntry(schedule().id(), 3);
    }

    @Test
    void itGetsAReplicationFactorThatItsTargetHasNotReachedYet() {
        apply(create("orders", 1, Map.of()));
        apply(new MetadataCommand.SetReplicationFactors(Map.of(topic("orders").id(), 3)));

        apply(set("orders", ON));

        assertThat(image.balance().replicationFactors())
                .containsEntry(schedule().id(), 3);
    }

    @Test
    void itIsCreatedWhileANodeOfItsTargetIsDown() {
        apply(create("orders", 1, Map.of()));
        List<Integer> replicas = topic("orders").partitions().getFirst().replicas();
        int down = replicas.getFirst();
        apply(new MetadataCommand.FenceNode(down, image.node(down).orElseThrow().epoch()));

        apply(set("orders", ON));

        assertThat(schedule().partitions().getFirst().replicas()).isEqualTo(replicas);
    }

    @Test
    void itGetsANewDirectoryInTheBucketWhenTieringIsSwitchedOff() {
        apply(create("orders", 1, Map.of(ENABLE, "true", "remote.storage.enable", "true")));
        assertThat(schedule().configs()).containsEntry("remote.storage.enable", "true");

        apply(unset("orders", "remote.storage.enable"));

        assertThat(schedule().configs())
                .doesNotContainKey("remote.storage.enable")
                .containsKey(StorageGenerations.KEY);
    }

    @Test
    void anOrdinaryTopicIsNeverTakenForIt() {
        apply(create("later.orders", 1, Map.of()));
        apply(create("later_bills", 1, Map.of()));

        assertThat(refusal(create("orders", 1, ON))).contains("ordinary topic 'later.orders'");
        assertThat(refusal(create("bills", 1, ON))).contains("'later_bills'");
        assertThat(refusal(create("x".repeat(244), 1, ON))).contains("at most 249");
        assertThat(refusal(set("later.orders", Map.of(MARK, "true")))).contains("manually");
        assertThat(refusal(create("later.more", 1, Map.of(MARK, "true")))).contains("manually");

        apply(create("orders", 1, Map.of()));
        assertThat(refusal(set("orders", ON))).contains("ordinary topic 'later.orders'");
        apply(delete("orders"));
        assertThat(image.topic("later.orders")).isPresent();
    }

    @Test
    void clientsCannotMakeItLoseRecords() {
        apply(create("orders", 1, ON));

        assertThat(refusal(set("later.orders", Map.of("retention.ms", "1")))).contains("retention.ms cannot");
        assertThat(refusal(set("later.orders", Map.of("cleanup.policy", "compact"))))
                .contains("cleanup.policy cannot");
        assertThat(refusal(set("later.orders", Map.of(MIN_ISR, "1"))))
                .contains("the value is inherited from topic 'orders'");
        assertThat(refusal(set("later.orders", ON))).contains(ENABLE + " cannot");
        assertThat(refusal(unset("later.orders", MARK))).contains(MARK + " cannot");
        assertThat(refusal(new MetadataCommand.CreatePartitions("later.orders", 2, List.of())))
                .contains("one partition");
        assertThat(refusal(delete("later.orders"))).contains(ENABLE + "=false");
    }

    @Test
    void switchingOffKeepsItUntilItIsDeleted() {
        apply(create("orders", 1, ON));
        UUID first = schedule().id();

        apply(unset("orders", ENABLE));
        apply(set("orders", ON));
        assertThat(schedule().id()).isEqualTo(first);

        apply(unset("orders", ENABLE));
        apply(delete("later.orders"));
        apply(set("orders", ON));
        assertThat(schedule().id()).isNotEqualTo(first);

        apply(delete("orders"));
        assertThat(image.topics()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copiesAreOpenedInAnyOrder(boolean targetFirst) {
        apply(create("orders", 1, Map.of(ENABLE, "true", MIN_ISR, "2", Link.FOLLOWS, "other")));
        assertThat(image.topic("later.orders")).isEmpty();
        apply(create("later.orders", 1, Map.of(Link.FOLLOWS, "other")));
        apply(set("later.orders", Map.of(MARK, "true")));
        UUID copy = schedule().id();

        apply(unset(targetFirst ? "orders" : "later.orders", Link.FOLLOWS));
        apply(unset(targetFirst ? "later.orders" : "orders", Link.FOLLOWS));

        assertThat(schedule().id()).isEqualTo(copy);
        assertThat(schedule().configs())
                .containsEntry(MIN_ISR, "2")
                .containsAllEntriesOf(ScheduleTopics.FIXED_SETTINGS);
    }

    @Test
    void aCopyThatIsOpenedAloneGetsANewOne() {
        apply(create("orders", 1, Map.of(ENABLE, "true", Link.FOLLOWS, "other")));
        apply(unset("orders", Link.FOLLOWS));

        assertThat(schedule().configs()).doesNotContainKey(Link.FOLLOWS);
    }

    @Test
    void aNewTopicDoesNotInheritOneThatWasLeftOver() {
        apply(create("later.orders", 1, Map.of(MARK, "true", Link.FOLLOWS, "other")));

        assertThat(refusal(create("orders", 1, Map.of()))).contains("an earlier topic 'orders'");
        apply(delete("later.orders"));
        apply(create("orders", 1, Map.of()));
    }

    @Test
    void itsNameIsReservedOnlyFromTheFeatureLevelOn() {
        apply(create("orders", 1, Map.of()));
        MetadataImage earlier = image.withFeatureLevel(FeatureLevels.Feature.DELAYED_DELIVERY.level() - 1);

        assertThat(ScheduleTopics.isReserved(image, "later.orders")).isTrue();
        assertThat(ScheduleTopics.isReserved(image, "later.bills")).isTrue();
        assertThat(ScheduleTopics.isReserved(image, "bills")).isFalse();
        assertThat(ScheduleTopics.isReserved(earlier, "later.orders")).isFalse();
    }

    private TopicInfo topic(String name) {
        return image.topic(name).orElseThrow();
    }

    private TopicInfo schedule() {
        return ScheduleTopics.scheduleOf(image, "orders").orElseThrow();
    }

    private MetadataCommand create(String name, int partitions, Map<String, String> settings) {
        return new MetadataCommand.CreateTopic(new UUID(image.index(), 0), name, partitions, 2, List.of(), settings);
    }

    private static MetadataCommand set(String name, Map<String, String> settings) {
        return new MetadataCommand.AlterConfigs(new ConfigResource.Topic(name), settings, List.of());
    }

    private static MetadataCommand unset(String name, String key) {
        return new MetadataCommand.AlterConfigs(new ConfigResource.Topic(name), Map.of(), List.of(key));
    }

    private MetadataCommand delete(String name) {
        return new MetadataCommand.DeleteTopic(topic(name).id());
    }

    private void apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }

    private String refusal(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused) outcome).message();
    }
}
