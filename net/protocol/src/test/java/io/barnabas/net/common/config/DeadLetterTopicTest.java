package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DeadLetterTopicTest {

    @Test
    void aCreatedTopicTakesAndKeepsEveryRecordWhateverTheDefaults() {
        Map<String, String> node = Map.of(
                "message.max.bytes", "50000000", "log.cleanup.policy", "compact,delete", "log.retention.bytes", "1");

        assertThat(DeadLetterTopic.lacking(Map.of(), Map.of(), node)).hasSize(5);
        assertThat(DeadLetterTopic.lacking(DeadLetterTopic.SETTINGS, Map.of(), node))
                .isEmpty();
        assertThat(TopicConfigs.resolve(DeadLetterTopic.SETTINGS, node).maxMessageBytes())
                .isGreaterThan(50_000_000);
        assertThat(TopicConfigs.validationError(DeadLetterTopic.SETTINGS, Map.of()))
                .isEmpty();
    }

    @Test
    void aSourceOnlyRaisesTheDurability() {
        Map<String, String> safe = Map.of("remote.storage.enable", "true", "min.insync.replicas", "3");

        assertThat(DeadLetterTopic.inherited(Map.of(), 3, safe, Map.of())).isEqualTo(safe);
        assertThat(DeadLetterTopic.inherited(safe, 3, Map.of("min.insync.replicas", "2"), Map.of()))
                .isEmpty();
        assertThat(DeadLetterTopic.inherited(Map.of("remote.storage.enable", "false"), 1, safe, Map.of()))
                .isEmpty();
    }

    @Test
    void theAdviceForACompactedTopicDoesNotLetItsLettersExpire() {
        assertThat(DeadLetterTopic.lacking(
                        Map.of("cleanup.policy", "compact", "retention.bytes", "1"), Map.of(), Map.of()))
                .contains("cleanup.policy=delete", "retention.ms=-1", "retention.bytes=-1");
    }
}
