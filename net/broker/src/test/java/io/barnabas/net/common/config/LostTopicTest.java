package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LostTopicTest {

    private static TopicInfo topic(String name, Map<String, String> settings) {
        return new TopicInfo(UUID.randomUUID(), name, List.of(new PartitionInfo(0, List.of(1), 1, 0)), settings);
    }

    private static MetadataImage withLost(MetadataImage image, String original) {
        return image.withTopic(
                topic(LostTopic.name(image, original), LostTopic.settings(topic(original, Map.of()), Map.of())));
    }

    @Test
    void aForeignTopicKeepsItsNameAndTheLostTopicIsFoundAfterItIsGone() {
        TopicInfo foreign = topic("lost.orders", Map.of());
        MetadataImage image = withLost(MetadataImage.EMPTY.withTopic(foreign), "orders");

        assertThat(LostTopic.name(image, "orders")).isEqualTo("lost.orders.2");
        assertThat(LostTopic.name(image.withoutTopic(foreign), "orders")).isEqualTo("lost.orders.2");
        assertThat(LostTopic.name(image, "orders.2")).isEqualTo("lost.orders.2.2");
        assertThat(LostTopic.originalOf(image, "lost.orders")).isEmpty();
        assertThat(LostTopic.name(MetadataImage.EMPTY.withTopic(topic("lost_orders", Map.of())), "orders"))
                .isEqualTo("lost.orders.2");
    }

    @Test
    void longNamesThatDifferOnlyAtTheEndGetValidNamesOfTheirOwn() {
        String one = "x".repeat(248) + "1";
        String other = "x".repeat(248) + "2";
        MetadataImage image = withLost(withLost(MetadataImage.EMPTY, one), other);

        assertThat(image.topics().keySet())
                .hasSize(2)
                .allMatch(name -> TopicNames.validationError(name).isEmpty());
        assertThat(LostTopic.originalOf(image, LostTopic.name(image, other))).contains(other);
    }

    @Test
    void itKeepsEveryRecordWhateverTheDefaultsOfTheNodes() {
        Map<String, String> node =
                Map.of("log.cleanup.policy", "compact", "log.retention.bytes", "1", "message.max.bytes", "50000000");
        LogConfig config = TopicConfigs.resolve(LostTopic.settings(topic("orders", Map.of()), node), node);

        assertThat(config.compaction().enabled()).isFalse();
        assertThat(config.retention()).isEqualTo(new LogConfig.Retention(true, -1, -1));
        assertThat(config.maxMessageBytes()).isGreaterThan(50_000_000);
        assertThat(config.isCopy()).isTrue();
    }

    @Test
    void onlyReadersOfTheOriginalCanReadIt() {
        MetadataImage image =
                withLost(withLost(MetadataImage.EMPTY, "salaries"), "orders").withTopic(topic("lost.keys", Map.of()));
        AccessRules rules = AccessRules.NONE.with(
                List.of(read("*", true), read("salaries", false), read("keys", false)), List.of());
        Access anna = new AccessControl(
                        new AccessControl.Settings(true, Set.of(), false),
                        () -> rules,
                        name -> LostTopic.originalOf(image, name),
                        name -> name)
                .of(Identity.of("User:anna"), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

        assertThat(anna.allowsTopic(Operation.READ, "lost.salaries")).isFalse();
        assertThat(anna.allowsTopic(Operation.READ, "lost.orders")).isTrue();
        assertThat(anna.allowsTopic(Operation.READ, "lost.keys")).isTrue();
    }

    private static AccessRule read(String topic, boolean allows) {
        return new AccessRule(
                new ResourcePattern(ResourceKind.TOPIC, false, topic), "User:anna", "*", Operation.READ, allows);
    }
}
