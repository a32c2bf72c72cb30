package io.barnabas.metadata.rules;

import static io.barnabas.metadata.rules.DeletionProtection.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionProtectionTest {

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void startAtTheEarlierLevel() {
        apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.Feature.DELETION_PROTECTION.level() - 1));
        UUID id = new UUID(1, 1);
        apply(new MetadataCommand.RegisterNode("c", 1, id, List.of(), "m", "p", Optional.empty(), id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "TRUE", " true "})
    void aTopicIsDeletedOnlyAfterItsProtectionHasEnded(String value) {
        upgrade();
        create("orders", Map.of(KEY, value));

        assertProtected("orders", "orders");

        alter("orders", Map.of(KEY, "false"));
        apply(delete("orders"));
        assertThat(image.topics()).isEmpty();
    }

    @Test
    void theWaitingRecordsOfAProtectedTopicCannotBeDeletedAlone() {
        upgrade();
        create("orders", Map.of(KEY, "true", ScheduleTopics.ENABLE, "true"));
        alter("orders", Map.of(ScheduleTopics.ENABLE, "false"));

        assertProtected("later.orders", "orders");
    }

    @Test
    void aProtectedCopyOfAScheduleTopicIsNotDeletedWithItsTarget() {
        upgrade();
        create("orders", Map.of());
        create("later.orders", Map.of(KEY, "true", ScheduleTopics.MARK, "true", Link.FOLLOWS, "other"));

        assertProtected("orders", "later.orders");
    }

    @Test
    void theEarlierLevelRefusesTheSettingAndItsCommandsKeepTheirMeaning() {
        assertThat(DeletionProtection.validationError(image, Map.of(KEY, "true")))
                .hasValueSatisfying(error -> assertThat(error).contains("upgrade finish"));
        assertThat(DeletionProtection.validationError(image, Map.of(KEY, "false")))
                .isEmpty();
        create("orders", Map.of(KEY, "true"));
        apply(delete("orders"));

        upgrade();
        assertThat(DeletionProtection.validationError(image, Map.of(KEY, "true")))
                .isEmpty();
    }

    private void assertProtected(String topic, String by) {
        assertThat(MetadataRules.apply(image, delete(topic), image.index() + 1))
                .isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
                    assertThat(refused.reason()).isEqualTo(Refusal.POLICY_VIOLATION);
                    assertThat(refused.message()).contains("config unset topic:" + by + " " + KEY);
                });
    }

    private void upgrade() {
        apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
    }

    private void create(String topic, Map<String, String> settings) {
        apply(new MetadataCommand.CreateTopic(new UUID(image.index(), 0), topic, 1, 1, List.of(), settings));
    }

    private void alter(String topic, Map<String, String> set) {
        apply(new MetadataCommand.AlterConfigs(new ConfigResource.Topic(topic), set, List.of()));
    }

    private MetadataCommand delete(String topic) {
        return new MetadataCommand.DeleteTopic(image.topic(topic).orElseThrow().id());
    }

    private void apply(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }
}
