package io.barnabas.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedValueTest {

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, 604800000",
        "retention.ms, 1h30m, 5400000",
        "retention.ms, -1, -1",
        "retention.ms, 1.5h, 5400000",
        "retention.ms, 2 weeks, 1209600000",
        "retention.ms, 1_000, 1000",
        "segment.bytes, 1GB, 1073741824",
        "local.retention.ms, 1d, 86400000",
        "local.retention.bytes, -2, -2",
        "storage.backup.interval.ms, 5m, 300000",
        "storage.max.backlog.bytes, 10GB, 10737418240",
        "storage.url, s3://bucket/1d?region=eu, s3://bucket/1d?region=eu",
        "max.message.bytes, ' 3000000 ', 3000000",
        "cleanup.policy, 'compact,delete', 'compact,delete'",
        "preallocate, TRUE, true",
        "compression.type, zstd, zstd"
    })
    void valuesThatKafkaStoresAsNumbersAreSentAsNumbers(String key, String typed, String stored) {
        assertThat(TypedValue.of(key, typed)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, soon, not a valid duration such as 30s",
        "segment.bytes, much, not a valid amount; expected a value such as 1000000",
        "segment.bytes, 0.3, not a whole number"
    })
    void theMessageNamesSpellingsThatWork(String key, String typed, String message) {
        assertThatThrownBy(() -> TypedValue.of(key, typed))
                .hasMessageContaining(key)
                .hasMessageContaining(message);
    }
}
