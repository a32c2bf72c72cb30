package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LongestDurationsTest {

    private static final String LONGEST = Long.toString(Long.MAX_VALUE);
    private static final long NOW_MS = Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();

    @Test
    void everyDurationCanBeAddedToATimeInNanosecondsAndIsShownAsItWasSet() {
        assertThat(Stream.of(TopicConfigs.all(), NodeKeys.all(), DynamicKeys.all(), GroupConfigs.all())
                        .flatMap(all -> all.values().stream())
                        .filter(setting -> setting.name().matches(".*\\.(ms|seconds|minutes|hours)"))
                        .filter(setting -> setting.validationError(LONGEST).isEmpty()))
                .hasSizeGreaterThan(20)
                .allSatisfy(setting -> {
                    Map<String, String> set = Map.of(setting.name(), LONGEST);
                    Duration value = Duration.ofMillis((Long) setting.in(set));
                    assertThat(value.toDays()).as(setting.name()).isGreaterThanOrEqualTo(36_500);
                    assertThat(value.plusMillis(NOW_MS))
                            .as(setting.name())
                            .isLessThan(Duration.ofNanos(Long.MAX_VALUE));
                    assertThat(setting.text(set, Map.of())).isEqualTo(LONGEST);
                });
    }

    @Test
    void aTopicInheritsADeleteHorizonInTheFutureAndCanAcceptEveryTimestamp() {
        LogConfig config = TopicConfigs.resolve(
                Map.of("message.timestamp.after.max.ms", LONGEST), Map.of("log.cleaner.delete.retention.ms", LONGEST));

        assertThat(NOW_MS + config.compaction().deleteRetentionMs()).isGreaterThan(NOW_MS);
        assertThat(config.timestamps().afterMaxMs()).isEqualTo(Long.MAX_VALUE);
    }
}
