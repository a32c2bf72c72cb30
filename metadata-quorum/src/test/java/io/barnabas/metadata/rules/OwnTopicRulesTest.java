package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.image.SchemasTopic.DELETE_ENABLE;
import static io.barnabas.metadata.rules.image.SchemasTopic.POLICY;
import static io.barnabas.metadata.rules.image.TopicNames.SCHEMAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.SchemasTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnTopicRulesTest {

    private static final Map<String, String> FIT = Map.of(POLICY, "compact");

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void startAtTheEarlierLevel() {
        apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.Feature.PROTECTED_SCHEMAS.level() - 1));
        UUID id = new UUID(1, 1);
        apply(new MetadataCommand.RegisterNode("c", 1, id, List.of(), "m", "p", Optional.empty(), id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact,delete", ""})
    void theRegistryGetsNoOtherPolicy(String policy) {
        upgrade();
        assertThat(refusal(create(1, Map.of(POLICY, policy)))).contains("cleanup.policy=compact");
        apply(create(1, FIT));
        assertThat(refusal(alter(Map.of(POLICY, policy)))).contains("cleanup.policy=compact");
    }

    @Test
    void theRegistryKeepsItsOwnPolicyAndOnePartition() {
        upgrade();
        assertThat(refusal(create(1, Map.of()))).contains("cleanup.policy=compact");
        assertThat(refusal(create(3, FIT))).contains("one partition");
        apply(create(1, FIT));

        assertThat(refusal(alter(Map.of("max.message.bytes", "2097152"), POLICY)))
                .contains("replaces all");
        assertThat(refusal(new MetadataCommand.CreatePartitions(SCHEMAS, 2, List.of())))
                .contains("one partition");
        apply(alter(Map.of("max.message.bytes", "2097152")));
    }

    @Test
    void commandsOfTheEarlierLevelKeepTheirMeaning() {
        apply(create(1, FIT));
        apply(alter(Map.of(), POLICY));
        apply(new MetadataCommand.CreatePartitions(SCHEMAS, 2, List.of()));
        apply(delete());

        assertThat(image.history().registryId()).isZero();
    }

    @Test
    void anUnfitRegistryCannotBeTrimmedAndCanBeRepaired() {
        apply(create(2, Map.of()));
        upgrade();
        assertThat(OwnTopicRules.forbidsTrim(schemas())).isTrue();

        apply(alter(Map.of("segment.ms", "1000")));
        apply(alter(FIT));
        assertThat(SchemasTopic.isCompacted(schemas())).isTrue();
    }

    @Test
    void aCopyFollowsAnUnfitOriginalAndCanBeOpenedButNotDeleted() {
        upgrade();
        apply(create(1, Map.of(Link.FOLLOWS, "other")));
        apply(alter(Map.of(POLICY, "delete")));
        assertThat(OwnTopicRules.forbidsTrim(schemas())).isFalse();
        assertThat(refusal(delete())).contains(DELETE_ENABLE);

        apply(alter(Map.of(), Link.FOLLOWS));
        assertThat(OwnTopicRules.forbidsTrim(schemas())).isTrue();
    }

    @Test
    void aScheduleTopicCannotBeTrimmedButItsTargetCan() {
        apply(new MetadataCommand.CreateTopic(
                new UUID(7, 7), "orders", 1, 1, List.of(), Map.of(ScheduleTopics.ENABLE, "true")));

        assertThat(image.topics().values())
                .filteredOn(OwnTopicRules::forbidsTrim)
                .extracting(TopicInfo::name)
                .containsExactly("later.orders");
    }

    @Test
    void eachLossOfSchemasBeginsAnotherHistoryOfTheRegistry() {
        upgrade();
        apply(create(1, FIT));
        assertThat(SchemasTopic.history(image, 0)).isZero();

        List<Long> histories = new ArrayList<>(List.of(0L));
        for (int deletion = 0; deletion < 2; deletion++) {
            histories.add(SchemasTopic.history(image, 5));
            histories.add(SchemasTopic.history(image, 6));
            for (int epoch = -1; epoch < 1; epoch++) {
                histories.add(SchemasTopic.history(recovered(epoch), 0));
            }
            assertThat(refusal(delete())).contains("config set topic:_schemas " + DELETE_ENABLE + "=true");
            apply(alter(Map.of(DELETE_ENABLE, "true")));
            apply(delete());
            apply(create(1, FIT));
            histories.add(SchemasTopic.history(image, 0));
        }
        assertThat(histories).doesNotHaveDuplicates();
    }

    private MetadataImage recovered(int epoch) {
        PartitionInfo old = schemas().partitions().getFirst();
        Optional<PartitionInfo.Recovery> recovery = Optional.of(new PartitionInfo.Recovery(1, epoch, List.of()));
        return image.withPartition(
                schemas().id(),
                new PartitionInfo(0, old.replicas(), 1, epoch + 1, old.members(), Optional.empty(), recovery));
    }

    private void upgrade() {
        apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
    }

    private TopicInfo schemas() {
        return image.topic(SCHEMAS).orElseThrow();
    }

    private MetadataCommand create(int partitions, Map<String, String> settings) {
        return new MetadataCommand.CreateTopic(new UUID(image.index(), 0), SCHEMAS, partitions, 1, List.of(), settings);
    }

    private static MetadataCommand alter(Map<String, String> set, String... unset) {
        return new MetadataCommand.AlterConfigs(new ConfigResource.Topic(SCHEMAS), set, List.of(unset));
    }

    private MetadataCommand delete() {
        return new MetadataCommand.DeleteTopic(schemas().id());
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
