package io.barnabas.net.feature.copy.mirror.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopySettingsTest {

    private static final String MAX = Long.toString(Long.MAX_VALUE);

    private final Map<String, Value> copy = new HashMap<>();

    CopySettingsTest() {
        TopicConfigs.all().forEach((key, setting) -> copy.put(key, inherited(setting.text(Map.of(), Map.of()))));
        copy.put("follows", own("old"));
    }

    private static Value inherited(String text) {
        return new Value(text, false);
    }

    private static Value own(String text) {
        return new Value(text, true);
    }

    private Map<String, Optional<String>> changes(Map<String, Value> original) {
        return CopySettings.of(original, copy).changes(copy);
    }

    @Test
    void eachClusterDecidesItselfWhetherItsSchemasCanBeDeleted() {
        assertThat(changes(Map.of("schemas.delete.enable", own("true")))).isEmpty();

        copy.put("schemas.delete.enable", own("true"));
        assertThat(changes(Map.of("schemas.delete.enable", inherited("false")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, -1",
        "retention.bytes, 1000000",
        "cleanup.policy, compact",
        "delete.retention.ms, 999",
        "min.compaction.lag.ms, 60000",
        "max.compaction.lag.ms, 60000",
        "max.message.bytes, 8000000",
        "message.timestamp.type, LogAppendTime",
        "message.timestamp.after.max.ms, 9223372036854775807",
        "compression.type, zstd",
        "segment.ms, 1000",
        "min.insync.replicas, 3"
    })
    void aDefaultOfTheOtherBrokersIsSetForTheCopy(String key, String value) {
        assertThat(changes(Map.of(key, inherited(value)))).isEqualTo(Map.of(key, Optional.of(value)));

        copy.put(key, own(value));
        assertThat(changes(Map.of(key, inherited(value)))).isEmpty();
    }

    @Test
    void anEqualValueIsSetOnlyIfTheOriginalHasSetIt() {
        assertThat(changes(Map.of("min.cleanable.dirty.ratio", inherited("0.50"))))
                .isEmpty();
        assertThat(changes(Map.of("cleanup.policy", own("delete")))).containsOnlyKeys("cleanup.policy");
    }

    @Test
    void aRemovedSettingGivesWayToTheDefaultOfTheOtherBrokers() {
        copy.put("retention.ms", own("1000"));
        copy.put("flush.ms", own("1"));

        assertThat(changes(Map.of("retention.ms", inherited("-1"), "flush.ms", inherited("5"))))
                .isEqualTo(Map.of("retention.ms", Optional.of("-1"), "flush.ms", Optional.empty()));
    }

    @Test
    void theOldLimitOfTimestampsHoldsInBothDirections() {
        assertThat(changes(Map.of(
                        "message.timestamp.difference.max.ms", inherited("500"),
                        "message.timestamp.before.max.ms", own("9"),
                        "message.timestamp.after.max.ms", inherited(MAX))))
                .isEqualTo(Map.of(
                        "message.timestamp.before.max.ms", Optional.of("9"),
                        "message.timestamp.after.max.ms", Optional.of("500")));
    }

    @Test
    void inapplicableSettingsAreIgnoredWithAReason() {
        CopySettings settings = CopySettings.of(
                Map.of(
                        "follows", own("a third cluster"),
                        "message.format.version", own("2.8"),
                        "message.downconversion.enable", inherited("true"),
                        "leader.replication.throttled.replicas", own("0:7")),
                copy);

        assertThat(settings.changes(copy)).isEmpty();
        assertThat(settings.ignored())
                .containsOnlyKeys("message.format.version", "leader.replication.throttled.replicas");
    }

    @Test
    void aDefaultDoesNotWeakenThisClustersMinimumOfReplicas() {
        copy.put("min.insync.replicas", inherited("2"));

        assertThat(changes(Map.of("min.insync.replicas", inherited("1")))).isEmpty();
        assertThat(CopySettings.of(Map.of("min.insync.replicas", inherited("1")), copy)
                        .ignored())
                .isEmpty();
        assertThat(changes(Map.of("min.insync.replicas", own("1")))).hasSize(1);
    }

    @Test
    void aCopyStaysTiered() {
        copy.put("remote.storage.enable", own("true"));
        for (Value disabled : List.of(own("false"), inherited("false"))) {
            assertThat(changes(Map.of("remote.storage.enable", disabled, "remote.log.delete.on.disable", own("true"))))
                    .doesNotContainKey("remote.storage.enable");
        }
    }
}
