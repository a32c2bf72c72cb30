package io.barnabas.cli.apply.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class InheritedSettingsTest {

    @Test
    void onlyValuesThatTheOldNodesHadAreInheritedInTheUnitsOfTopics() {
        Map<String, String> nodes =
                Map.of("log.retention.hours", "2", "log.cleanup.policy", "compact", "storage.url", "x");

        assertThat(InheritedSettings.of(Map.of("cleanup.policy", "delete"), nodes))
                .isEqualTo(Map.of("retention.ms", "7200000"));
    }

    @Test
    void aValueIsSetForTheTopicOnlyIfTheNewNodesWouldGiveAnother() {
        Map<String, String> inherited = Map.of("retention.ms", "7200000", "cleanup.policy", "compact");

        assertThat(InheritedSettings.differingFrom(inherited, Map.of("log.retention.minutes", "120")))
                .isEqualTo(Map.of("cleanup.policy", "compact"));
    }

    @Test
    void aRestoredDefaultDoesNotHoldAgainstAMorePreciseOneInTheFile() {
        Map<String, String> backup = Map.of("log.retention.hours", "-1");
        Map<String, String> after =
                InheritedSettings.afterRestore(Map.of("log.retention.ms", "1000"), Map.of(), backup);

        assertThat(InheritedSettings.differingFrom(InheritedSettings.of(Map.of(), backup), after))
                .isEqualTo(Map.of("retention.ms", "-1"));
    }
}
