package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.LogConfig;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicConfigsTest {

    @Test
    void defaultsAreKafkasExceptForTheSecondCopy() {
        assertThat(TopicConfigs.all().values())
                .extracting(
                        setting -> setting.name() + "=" + setting.defaultValue().orElseThrow())
                .containsExactly(
                        "max.message.bytes=1048588",
                        "max.decompressed.message.bytes=2147483639",
                        "min.insync.replicas=2",
                        "segment.bytes=1073741824",
                        "internal.segment.bytes=-1",
                        "segment.ms=604800000",
                        "index.interval.bytes=4096",
                        "cleanup.policy=delete",
                        "retention.ms=604800000",
                        "retention.bytes=-1",
                        "delete.retention.ms=86400000",
                        "min.compaction.lag.ms=0",
                        "max.compaction.lag.ms=9223372036854775807",
                        "min.cleanable.dirty.ratio=0.5",
                        "message.timestamp.type=CreateTime",
                        "message.timestamp.before.max.ms=9223372036854775807",
                        "message.timestamp.after.max.ms=3600000",
                        "compression.type=producer",
                        "compression.gzip.level=-1",
                        "compression.lz4.level=9",
                        "compression.zstd.level=3",
                        "follows=",
                        "delay.enable=false",
                        "delay.max.ms=31622400000",
                        "delay.schedule=false",
                        "deletion.protection=false",
                        "schemas.delete.enable=false",
                        "confluent.key.schema.validation=false",
                        "confluent.key.subject.name.strategy=io.confluent.kafka.serializers.subject.TopicNameStrategy",
                        "confluent.value.schema.validation=false",
                        "confluent.value.subject.name.strategy=io.confluent.kafka.serializers.subject.TopicNameStrategy",
                        "confluent.schema.validation.context.name=default",
                        "leader.replication.throttled.replicas=",
                        "follower.replication.throttled.replicas=",
                        "remote.storage.enable=false",
                        "local.retention.ms=-2",
                        "local.retention.bytes=-2",
                        "remote.log.copy.disable=false",
                        "remote.log.delete.on.disable=false",
                        "key.filter.enable=false",
                        "table.mode=off",
                        "table.retention.ms=-1",
                        "table.columns=",
                        "table.value.subject=",
                        "flush.messages=9223372036854775807",
                        "flush.ms=9223372036854775807",
                        "unclean.leader.election.enable=false",
                        "segment.jitter.ms=0",
                        "segment.index.bytes=10485760",
                        "file.delete.delay.ms=60000",
                        "preallocate=false",
                        "errors.deadletterqueue.group.enable=false",
                        "remote.copy.lag.ms=0",
                        "remote.copy.lag.bytes=-1");
        assertThat(TopicConfigs.resolve(Map.of(), Map.of())).isEqualTo(LogConfig.DEFAULT.withMinInsyncReplicas(2));
        assertThat(TopicConfigs.all().values())
                .allSatisfy(setting -> assertThat(
                                setting.validationError(setting.defaultValue().orElseThrow()))
                        .isEmpty());
    }

    @Test
    void theInternalSegmentSizeReplacesTheOrdinaryOne() {
        Map<String, String> small = Map.of("segment.bytes", "2000000", "internal.segment.bytes", "1000");
        Map<String, String> unused = Map.of("segment.bytes", "2000000", "internal.segment.bytes", "-1");

        assertThat(TopicConfigs.resolve(small, Map.of()).segments().bytes()).isEqualTo(1000);
        assertThat(TopicConfigs.resolve(unused, Map.of()).segments().bytes()).isEqualTo(2_000_000);
    }

    /** Kafka deprecated the one that is missing; nothing is stored in another format here. */
    @Test
    void everySettingOfKafkasClientsIsThere() throws IllegalAccessException {
        List<String> kafkas = Arrays.stream(TopicConfig.class.getFields())
                .filter(field -> Modifier.isStatic(field.getModifiers())
                        && field.getName().endsWith("_CONFIG"))
                .map(TopicConfigsTest::constant)
                .filter(name -> !name.equals("message.downconversion.enable"))
                .toList();
        assertThat(kafkas).hasSizeGreaterThan(25);
        assertThat(TopicConfigs.all()).containsKeys(kafkas.toArray(String[]::new));
    }

    private static String constant(java.lang.reflect.Field field) {
        try {
            return (String) field.get(null);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aTopicGoesBeforeItsNodeAndTheNodeBeforeTheDefault() {
        LogConfig resolved = TopicConfigs.resolve(
                Map.of("segment.bytes", "1048576", "max.message.bytes", "5000"),
                Map.of("log.segment.bytes", "2097152", "log.roll.ms", "60000", "node.id", "1"));
        assertThat(resolved)
                .isEqualTo(LogConfig.DEFAULT
                        .withMinInsyncReplicas(2)
                        .withMaxMessageBytes(5000)
                        .with(new LogConfig.Segments(1048576, 60000, 4096)));
    }

    @Test
    void everySettingReachesTheLog() {
        Map<String, String> overrides = new HashMap<>(Map.of(
                "max.message.bytes", "1",
                "min.insync.replicas", "2",
                "segment.bytes", "1048577",
                "segment.ms", "3",
                "index.interval.bytes", "4",
                "cleanup.policy", "compact,delete",
                "retention.ms", "5",
                "retention.bytes", "6",
                "delete.retention.ms", "7",
                "min.compaction.lag.ms", "8"));
        overrides.putAll(Map.of(
                "max.compaction.lag.ms", "9",
                "min.cleanable.dirty.ratio", "0.25",
                "message.timestamp.type", "LogAppendTime",
                "message.timestamp.before.max.ms", "10",
                "message.timestamp.after.max.ms", "11",
                "max.decompressed.message.bytes", "12",
                "compression.type", "zstd",
                "compression.gzip.level", "1",
                "compression.lz4.level", "2",
                "compression.zstd.level", "-3"));
        overrides.put("follows", "another-cluster");
        assertThat(TopicConfigs.validationError(overrides, Map.of())).isEmpty();
        assertThat(TopicConfigs.resolve(overrides, Map.of()))
                .isEqualTo(new LogConfig(
                        1,
                        12,
                        2,
                        new LogConfig.Segments(1048577, 3, 4),
                        new LogConfig.Retention(true, 5, 6),
                        new LogConfig.Compaction(true, 7, 8, 9, 0.25),
                        new LogConfig.Timestamps(true, 10, 11),
                        new LogConfig.Compression("zstd", 1, 2, -3),
                        LogConfig.Tiering.OFF,
                        true,
                        false));
    }

    @ParameterizedTest
    @CsvSource({
        "delete, true, false",
        "compact, false, true",
        "'delete, compact', true, true",
        "'compact,delete', true, true",
        "'', false, false"
    })
    void policiesAreAList(String policies, boolean deletes, boolean compacts) {
        assertThat(TopicConfigs.validationError(Map.of("cleanup.policy", policies), Map.of()))
                .isEmpty();
        LogConfig resolved = TopicConfigs.resolve(Map.of("cleanup.policy", policies), Map.of());
        assertThat(resolved.retention().enabled()).isEqualTo(deletes);
        assertThat(resolved.compaction().enabled()).isEqualTo(compacts);
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms=1000 log.retention.minutes=5 log.retention.hours=7, 1000",
        "log.retention.minutes=5 log.retention.hours=7, 300000",
        "log.retention.hours=7, 25200000",
        "log.retention.hours=-1, -1",
        "log.retention.minutes=-1 log.retention.hours=168, -1",
        "node.id=1, 604800000"
    })
    void theFinerUnitOfANodeGoesFirst(String node, long retentionMs) {
        assertThat(TopicConfigs.resolve(Map.of(), settings(node)).retention().ms())
                .isEqualTo(retentionMs);
    }

    private static Map<String, String> settings(String text) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : text.split(" ")) {
            settings.put(setting.split("=")[0], setting.split("=")[1]);
        }
        return settings;
    }

    @ParameterizedTest
    @CsvSource({
        "max.message.bytes, 0",
        "max.message.bytes, 99999999999",
        "segment.bytes, 1048575",
        "segment.ms, 0",
        "segment.ms, soon",
        "min.insync.replicas, 0",
        "compression.type, brotli",
        "compression.gzip.level, 0",
        "compression.gzip.level, 10",
        "compression.lz4.level, 18",
        "compression.zstd.level, 23",
        "cleanup.policy, shred",
        "cleanup.policy, 'delete,delete'",
        "message.timestamp.type, NoTime",
        "message.timestamp.after.max.ms, -1",
        "retention.ms, -2",
        "retention.bytes, -2",
        "max.compaction.lag.ms, 0",
        "min.cleanable.dirty.ratio, 1.1",
        "min.cleanable.dirty.ratio, NaN",
        "preallocate, maybe",
        "remote.storage.enable, perhaps",
        "leader.replication.throttled.replicas, all",
    })
    void refusesTheRestAndNamesTheKey(String key, String value) {
        assertThat(TopicConfigs.validationError(Map.of(key, value), Map.of()))
                .hasValueSatisfying(
                        validationError -> assertThat(validationError).contains(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"flux.capacity", "log.segment.bytes", "message.format.version", ""})
    void refusesKeysThatAreNone(String key) {
        assertThat(TopicConfigs.validationError(Map.of(key, "1"), Map.of()))
                .hasValueSatisfying(
                        validationError -> assertThat(validationError).contains("unknown topic config '" + key + "'"));
    }

    @Test
    void aMisspeltKeyIsAnsweredWithTheRightOne() {
        assertThat(TopicConfigs.unknown("flux.capacity")).doesNotContain("did you mean");
        assertThat(TopicConfigs.unknown("retention.mss")).endsWith("did you mean retention.ms?");
        assertThat(TopicConfigs.unknown("log.segment.bytes")).endsWith("did you mean segment.bytes?");
    }

    /** What Kafka Streams, Connect, Schema Registry and Debezium give to topics of their own. */
    static Stream<Map<String, String>> topicsOfFrameworks() {
        return Stream.of(
                Map.of("cleanup.policy", "compact", "message.timestamp.type", "CreateTime"),
                Map.of(
                        "cleanup.policy", "compact,delete",
                        "retention.ms", "172800000",
                        "segment.bytes", "52428800"),
                Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "90000000", "segment.bytes", "52428800"),
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "segment.bytes", "52428800"),
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "min.insync.replicas",
                        "1",
                        "unclean.leader.election.enable",
                        "false"),
                Map.of("cleanup.policy", "compact"),
                Map.of("cleanup.policy", "delete", "retention.ms", "9223372036854775807", "retention.bytes", "-1"),
                Map.of(
                        "cleanup.policy", "compact",
                        "compression.type", "lz4",
                        "delete.retention.ms", "2592000000",
                        "file.delete.delay.ms", "60000",
                        "max.compaction.lag.ms", "9223372036854775807",
                        "flush.ms", "1000",
                        "preallocate", "true"));
    }

    @ParameterizedTest
    @MethodSource("topicsOfFrameworks")
    void takesWhatFrameworksAskFor(Map<String, String> configs) {
        assertThat(TopicConfigs.validationError(configs, Map.of("message.max.bytes", "1048588")))
                .isEmpty();
    }

    @Test
    void aTopicMayAllowLargerBatchesUpToWhatAnyNodeTakes() {
        Map<String, String> node = Map.of("message.max.bytes", "5000");
        assertThat(TopicConfigs.validationError(Map.of("max.message.bytes", "16777216"), node))
                .isEmpty();
        assertThat(TopicConfigs.validationError(Map.of("max.message.bytes", "16777217"), node))
                .hasValueSatisfying(validationError ->
                        assertThat(validationError).contains("message.max.bytes", "node.properties"));
        assertThat(TopicConfigs.validationError(
                        Map.of("max.message.bytes", "30000000"), Map.of("message.max.bytes", "30000000")))
                .isEmpty();
    }

    @Test
    void lagsOfCompactionMustGoTogether() {
        Map<String, String> low = Map.of("max.compaction.lag.ms", "10");
        Map<String, String> high = Map.of("min.compaction.lag.ms", "11");
        assertThat(TopicConfigs.validationError(low, high, Map.of()))
                .hasValueSatisfying(validationError ->
                        assertThat(validationError).contains("min.compaction.lag.ms=11", "max.compaction.lag.ms=10"));
        assertThat(TopicConfigs.validationError(low, Map.of("log.cleaner.min.compaction.lag.ms", "11")))
                .isPresent();
        assertThat(TopicConfigs.validationError(low, Map.of("min.compaction.lag.ms", "10"), Map.of()))
                .isEmpty();
    }

    @Test
    void aValueIsShownWithAllThatItHides() {
        Setting<?> retention = TopicConfigs.all().get("retention.ms");
        Map<String, String> node = Map.of("log.retention.hours", "48", "log.retention.minutes", "90");
        assertThat(retention.sources(
                        Map.of("retention.ms", " 7"),
                        ConfigSource.TOPIC_CONFIG,
                        new NodeSettings(Map.of(), Map.of(), node)))
                .containsExactly(
                        new Setting.Source("retention.ms", "7", ConfigSource.TOPIC_CONFIG),
                        new Setting.Source("log.retention.minutes", "90", ConfigSource.STATIC_BROKER_CONFIG),
                        new Setting.Source("log.retention.hours", "48", ConfigSource.STATIC_BROKER_CONFIG),
                        new Setting.Source("log.retention.hours", "168", ConfigSource.DEFAULT_CONFIG));
        assertThat(retention.text(Map.of(), node)).isEqualTo("5400000");
    }

    @Test
    void aValueThatNobodySetIsTheDefault() {
        assertThat(TopicConfigs.all().get("segment.ms").text(Map.of(), Map.of()))
                .isEqualTo("604800000");
        assertThat(TopicConfigs.all()
                        .get("preallocate")
                        .sources(Map.of(), ConfigSource.TOPIC_CONFIG, new NodeSettings(Map.of(), Map.of(), Map.of())))
                .containsExactly(new Setting.Source("preallocate", "false", ConfigSource.DEFAULT_CONFIG));
    }
}
