package io.barnabas.net.broker.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.api.ControlledCluster;
import io.barnabas.net.broker.connection.testing.StandaloneBroker;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.balance.BalanceFeature;
import io.barnabas.net.feature.telemetry.GetTelemetrySubscriptionsHandler;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DescribeConfigs, AlterConfigs, IncrementalAlterConfigs and ListConfigResources. */
class ConfigHandlersTest {

    private static final int NEWEST_DESCRIBE = ApiKeys.DESCRIBE_CONFIGS.latestVersion();

    private final ControlledCluster cluster =
            new ControlledCluster(2, Map.of("log.segment.bytes", "2097152", "log.roll.ms", "604800000"));
    private final DescribeConfigsHandler description = new DescribeConfigsHandler(cluster);
    private final NodeChecks checks =
            new NodeChecks(new BalanceFeature(cluster).decommissioner(), StandaloneBroker.WITHOUT_TLS);
    private final AlterConfigsHandler replacement = new AlterConfigsHandler(cluster, checks);
    private final IncrementalAlterConfigsHandler change = new IncrementalAlterConfigsHandler(cluster, checks);
    private final Caller caller = new Caller();

    @BeforeEach
    void create() {
        cluster.ledTopic("orders", 1, 1);
    }

    @AfterEach
    void close() {
        caller.close();
    }

    static IntStream describeVersions() {
        return Caller.versions(ApiKeys.DESCRIBE_CONFIGS);
    }

    static IntStream alterVersions() {
        return Caller.versions(ApiKeys.ALTER_CONFIGS);
    }

    static IntStream incrementalVersions() {
        return Caller.versions(ApiKeys.INCREMENTAL_ALTER_CONFIGS);
    }

    @ParameterizedTest
    @MethodSource("describeVersions")
    void everyVersionDescribesATopicWithItsSources(int version) throws Exception {
        assertThat(alter(1, set("segment.bytes", "1048576")).errorCode()).isEqualTo(Errors.NONE.code());

        DescribeConfigsResult result = describe(version, Type.TOPIC, "orders", null);

        assertThat(result.configs())
                .extracting(DescribeConfigsResourceResult::name)
                .containsExactlyElementsOf(TopicConfigs.shownFor(Map.of()).keySet());
        DescribeConfigsResourceResult segment = config(result, "segment.bytes");
        assertThat(segment.value()).isEqualTo("1048576");
        assertThat(segment.readOnly()).isFalse();
        assertThat(segment.configSource()).isEqualTo(ConfigSource.TOPIC_CONFIG.id());
        assertThat(segment.synonyms())
                .extracting(DescribeConfigsSynonym::name, DescribeConfigsSynonym::value, DescribeConfigsSynonym::source)
                .containsExactly(
                        tuple("segment.bytes", "1048576", ConfigSource.TOPIC_CONFIG.id()),
                        tuple("log.segment.bytes", "2097152", ConfigSource.STATIC_BROKER_CONFIG.id()),
                        tuple("log.segment.bytes", "1073741824", ConfigSource.DEFAULT_CONFIG.id()));
        assertThat(segment.configType()).isEqualTo(version >= 3 ? ConfigType.INT.id() : 0);
        if (version >= 3) {
            assertThat(segment.documentation()).isNotBlank();
        }
    }

    @Test
    void theInternalSegmentSizeIsShownOnlyWhileItIsSet() throws Exception {
        String name = "internal.segment.bytes";
        assertThat(alter(1, set(name, "0")).errorCode()).isEqualTo(Errors.INVALID_CONFIG.code());
        assertThat(alter(1, set(name, "1000")).errorCode()).isZero();
        assertThat(config(describe(NEWEST_DESCRIBE, Type.TOPIC, "orders", null), name)
                        .value())
                .isEqualTo("1000");

        assertThat(alter(1, op(name, OpType.DELETE, null)).errorCode()).isZero();
        assertThat(describe(NEWEST_DESCRIBE, Type.TOPIC, "orders", null).configs())
                .extracting(DescribeConfigsResourceResult::name)
                .contains("segment.bytes")
                .doesNotContain(name);
    }

    @Test
    void describesEveryKeyOfTheNode() throws Exception {
        DescribeConfigsResult result = describe(NEWEST_DESCRIBE, Type.BROKER, "1", null);
        assertThat(result.configs())
                .extracting(DescribeConfigsResourceResult::name)
                .containsExactlyInAnyOrderElementsOf(NodeKeys.all().keySet());
        assertThat(result.configs())
                .allSatisfy(config -> assertThat(config.documentation()).isNotBlank());
        assertThat(config(result, "num.partitions").value()).isEqualTo("1");
        assertThat(config(result, "num.partitions").configSource()).isEqualTo(ConfigSource.DEFAULT_CONFIG.id());
        assertThat(config(result, "log.segment.bytes").configSource())
                .isEqualTo(ConfigSource.STATIC_BROKER_CONFIG.id());
        assertThat(config(result, "num.partitions").readOnly()).isTrue();
        assertThat(config(result, "log.segment.bytes").readOnly()).isFalse();
        assertThat(config(result, "broker.rack").value()).isNull();
        assertThat(config(result, "auto.create.topics.enable").configType()).isEqualTo(ConfigType.BOOLEAN.id());
    }

    @Test
    void describesOnlyTheKeysAskedFor() throws Exception {
        assertThat(describe(NEWEST_DESCRIBE, Type.TOPIC, "orders", List.of("segment.ms"))
                        .configs())
                .hasSize(1);
        assertThat(describe(NEWEST_DESCRIBE, Type.BROKER, "1", List.of("num.partitions", "nonsense"))
                        .configs())
                .hasSize(1);
    }

    @Test
    void refusesToDescribeWhatItDoesNotKnow() throws Exception {
        assertThat(describe(NEWEST_DESCRIBE, Type.TOPIC, "missing", null).errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(describe(NEWEST_DESCRIBE, Type.BROKER, "2", null).errorMessage())
                .contains("send the request to broker '2'");
        assertThat(describe(NEWEST_DESCRIBE, Type.CLIENT_METRICS, "", null).errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(describe(NEWEST_DESCRIBE, Type.BROKER, "", null).errorCode()).isEqualTo(Errors.NONE.code());
    }

    @ParameterizedTest
    @MethodSource("incrementalVersions")
    void everyVersionSetsAndDeletesSingleOverrides(int version) throws Exception {
        alter(version, set("segment.bytes", "1048576"), set("retention.ms", "1000"));
        alter(version, op("segment.bytes", OpType.DELETE, null), set("segment.ms", "5000"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("retention.ms", "1000", "segment.ms", "5000"));
    }

    /** MirrorMaker deletes every setting that its source has a default for, also those that only old versions know. */
    @ParameterizedTest
    @MethodSource("incrementalVersions")
    void deletingAMissingItemSucceeds(int version) throws Exception {
        alter(
                version,
                op("message.downconversion.enable", OpType.DELETE, null),
                op("segment.bytes", OpType.DELETE, null),
                set("retention.ms", "1000"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("retention.ms", "1000"));
    }

    @Test
    void appendsToAndSubtractsFromListsAlone() throws Exception {
        alter(1, op("cleanup.policy", OpType.APPEND, "compact"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("cleanup.policy", "delete,compact"));
        alter(1, op("cleanup.policy", OpType.APPEND, "compact"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("cleanup.policy", "delete,compact"));
        alter(1, op("cleanup.policy", OpType.SUBTRACT, "delete"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("cleanup.policy", "compact"));
        alter(1, op("cleanup.policy", OpType.SUBTRACT, "compact, delete"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("cleanup.policy", ""));
        assertAltersNothing(Errors.INVALID_CONFIG, op("cleanup.policy", OpType.APPEND, "shred"));
        assertAltersNothing(Errors.INVALID_CONFIG, op("segment.ms", OpType.APPEND, "1"));
        assertAltersNothing(Errors.INVALID_CONFIG, op("flux.capacity", OpType.APPEND, "1"));
        assertAltersNothing(Errors.INVALID_REQUEST, op("cleanup.policy", OpType.APPEND, null));
        assertAltersNothing(Errors.INVALID_REQUEST, set("cleanup.policy", null));
    }

    @Test
    void appendsToTheListOfTheNodeWhenTheTopicHasNone() throws Exception {
        ControlledCluster compacting = new ControlledCluster(1, Map.of("log.cleanup.policy", "compact"));
        compacting.ledTopic("orders", 1, 1);
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource(Type.TOPIC, "orders", op("cleanup.policy", OpType.APPEND, "delete")));
        caller.call(new IncrementalAlterConfigsHandler(compacting, checks), 1, request);
        assertThat(compacting.topic("orders").configs()).isEqualTo(Map.of("cleanup.policy", "compact,delete"));
    }

    @Test
    void settingsThatDoNotGoTogetherAreRefusedWhereverTheyWereSet() throws Exception {
        alter(1, set("min.compaction.lag.ms", "5000"));
        assertAltersNothing(Errors.INVALID_CONFIG, set("max.compaction.lag.ms", "4000"));
        alter(1, op("min.compaction.lag.ms", OpType.DELETE, null), set("max.compaction.lag.ms", "4000"));
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("max.compaction.lag.ms", "4000"));
        alter(1, set("min.insync.replicas", "7"));
        assertThat(cluster.topic("orders").configs()).containsEntry("min.insync.replicas", "7");
    }

    @Test
    void aNodesCoarserUnitIsShownInTheTopics() throws Exception {
        ControlledCluster hourly = new ControlledCluster(1, Map.of("log.retention.hours", "2"));
        hourly.ledTopic("orders", 1, 1);
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(Type.TOPIC.id())
                        .setResourceName("orders")
                        .setConfigurationKeys(List.of("retention.ms"))));
        DescribeConfigsResourceResult retention = caller.call(
                        new DescribeConfigsHandler(hourly), NEWEST_DESCRIBE, request)
                .results()
                .getFirst()
                .configs()
                .getFirst();
        assertThat(retention.value()).isEqualTo("7200000");
        assertThat(retention.configSource()).isEqualTo(ConfigSource.STATIC_BROKER_CONFIG.id());
        assertThat(retention.isSensitive()).isFalse();
        assertThat(retention.synonyms())
                .extracting(DescribeConfigsSynonym::name, DescribeConfigsSynonym::value)
                .containsExactly(tuple("log.retention.hours", "2"), tuple("log.retention.hours", "168"));
    }

    @Test
    void refusesAWrongChangeAsAWhole() throws Exception {
        assertAltersNothing(Errors.INVALID_CONFIG, set("segment.ms", "5000"), set("flux.capacity", "1"));
        assertAltersNothing(Errors.INVALID_CONFIG, set("segment.ms", "5000"), set("segment.bytes", "-1"));
        assertAltersNothing(Errors.INVALID_REQUEST, set("segment.ms", "5000"), op("segment.ms", OpType.DELETE, null));
        assertAltersNothing(
                Errors.INVALID_REQUEST,
                new AlterableConfig()
                        .setName("segment.ms")
                        .setConfigOperation((byte) 9)
                        .setValue("1"));
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, 1, num.partitions, 3, INVALID_REQUEST, node.properties",
        "BROKER, '', log.retention.hours, 3, INVALID_REQUEST, set log.retention.ms",
        "BROKER, '', retention.ms, 3, INVALID_REQUEST, did you mean log.retention.ms",
        "BROKER, '', message.max.bytes, 99999999, INVALID_REQUEST, buffers",
        "BROKER, '', node.drained, true, INVALID_REQUEST, specify a node",
        "BROKER, 1, max.connections, many, INVALID_REQUEST, whole number",
        "BROKER, 1, listener.name.a.ssl.client.auth, none, INVALID_REQUEST, node.properties",
        "BROKER, 1, listener.name.A.ssl.keystore.location, other.pem, INVALID_REQUEST, lower case",
        "BROKER, 1, listener.name.a.ssl.keystore.type, DER, INVALID_REQUEST, PKCS12",
        "BROKER, 1, ssl.keystore.location, other.pem, INVALID_REQUEST, listener.name.NAME",
        "BROKER, '', listener.name.a.ssl.keystore.location, other.pem, INVALID_REQUEST, files on one node",
        "BROKER, '', max.connections.per.ip, 0, INVALID_REQUEST, no client could connect",
        "BROKER, '', max.connections.per.ip.overrides, somewhere, INVALID_REQUEST, host:number",
        "BROKER, '', group.consumer.assignment.interval.ms, 15001, INVALID_REQUEST, at most 15000",
        "BROKER, 1, group.streams.assignment.interval.ms, 15001, INVALID_REQUEST, group.streams.max.assignment",
        "BROKER, 9, max.connections, 5, INVALID_REQUEST, not registered",
        "BROKER_LOGGER, 1, kafka.server, INFO, INVALID_CONFIG, does not exist",
        "BROKER_LOGGER, 1, root, LOUD, INVALID_CONFIG, DEBUG",
        "BROKER_LOGGER, 2, root, INFO, INVALID_REQUEST, send the request to broker",
        "CLIENT_METRICS, m, match, colour=red, INVALID_CONFIG, client_id",
        "CLIENT_METRICS, m, match, client_id=(, INVALID_CONFIG, EXPRESSION",
        "CLIENT_METRICS, m, match, client_id=((a{999}){999}){999}, INVALID_CONFIG, EXPRESSION"
    })
    void refusalsNameTheirCause(Type type, String name, String key, String value, Errors error, String cause)
            throws Exception {
        AlterConfigsResourceResponse result = alter(1, type, name, false, set(key, value));
        assertThat(result.errorMessage()).contains(cause);
        assertThat(result.errorCode()).isEqualTo(error.code());
        assertThat(cluster.image().configs()).isEmpty();
    }

    @Test
    void dynamicSettingsAreSourcesOfNodesAndTopics() throws Exception {
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        alter(
                1,
                Type.BROKER,
                "",
                false,
                set("log.segment.bytes", "3000000"),
                op("log.cleanup.policy", OpType.APPEND, "compact"));
        alter(1, Type.BROKER, "1", false, set("log.segment.bytes", "4000000"));

        assertThat(List.of(
                        config(describe(NEWEST_DESCRIBE, Type.BROKER, "1", null), "log.segment.bytes"),
                        config(describe(NEWEST_DESCRIBE, Type.TOPIC, "orders", null), "segment.bytes")))
                .allMatch(config -> config.value().equals("4000000"))
                .allSatisfy(config -> assertThat(config.synonyms())
                        .extracting(DescribeConfigsSynonym::value, DescribeConfigsSynonym::source)
                        .containsExactly(
                                tuple("4000000", ConfigSource.DYNAMIC_BROKER_CONFIG.id()),
                                tuple("3000000", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG.id()),
                                tuple("2097152", ConfigSource.STATIC_BROKER_CONFIG.id()),
                                tuple("1073741824", ConfigSource.DEFAULT_CONFIG.id())));
        assertThat(describe(NEWEST_DESCRIBE, Type.BROKER, "", null).configs())
                .extracting(config -> config.name() + "=" + config.value())
                .containsExactly("log.cleanup.policy=delete,compact", "log.segment.bytes=3000000");
    }

    @Test
    void aLogLevelIsSetAndGivenBack() throws Exception {
        Logger logger = LoggerFactory.getLogger(ConfigHandlersTest.class);
        alter(1, Type.BROKER_LOGGER, "1", true, set(logger.getName(), "trace"));
        assertThat(logger.isTraceEnabled()).isFalse();

        alter(1, Type.BROKER_LOGGER, "1", false, set(logger.getName(), "trace"));
        assertThat(logger.isTraceEnabled()).isTrue();
        assertThat(config(describe(NEWEST_DESCRIBE, Type.BROKER_LOGGER, "1", null), logger.getName())
                        .value())
                .isEqualTo("TRACE");

        alter(1, Type.BROKER_LOGGER, "1", false, op(logger.getName(), OpType.DELETE, null));
        assertThat(logger.isTraceEnabled()).isFalse();
    }

    @Test
    void aClientIsAskedForTheMetricsOfItsSubscriptionsAlone() throws Exception {
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        alter(1, Type.CLIENT_METRICS, "others", false, set("metrics", "*"), set("match", "client_id=tes"));
        GetTelemetrySubscriptionsHandler handler = new GetTelemetrySubscriptionsHandler(cluster);
        var none = caller.call(handler, 0, new GetTelemetrySubscriptionsRequestData());
        assertThat(none.requestedMetrics()).isEmpty();

        alter(1, Type.CLIENT_METRICS, "all", false, set("metrics", "b"), set("interval.ms", "500"));
        alter(1, Type.CLIENT_METRICS, "own", false, set("metrics", "a,b"), set("match", "client_id=te.*"));
        var both = caller.call(handler, 0, new GetTelemetrySubscriptionsRequestData());
        assertThat(both.requestedMetrics()).containsExactly("a", "b");
        assertThat(both.pushIntervalMs()).isEqualTo(500);
        assertThat(both.subscriptionId()).isNotEqualTo(none.subscriptionId());
    }

    @Test
    void altersATopicThatAnotherNodeHasJustMade() throws Exception {
        cluster.quorum()
                .applyElsewhere(
                        new MetadataCommand.CreateTopic(new UUID(3, 9), "elsewhere", 1, 1, List.of(), Map.of()));
        assertThat(cluster.image().topic("elsewhere")).isEmpty();
        assertThat(alter(1, Type.TOPIC, "elsewhere", false, set("segment.ms", "7"))
                        .errorCode())
                .isEqualTo(Errors.NONE.code());
        assertThat(cluster.image().topic("elsewhere").orElseThrow().configs()).containsEntry("segment.ms", "7");
    }

    @Test
    void refusesToAlterAMissingTopicOrOneNamedTwice() throws Exception {
        assertThat(alter(1, Type.TOPIC, "missing", false, set("segment.ms", "1"))
                        .errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        IncrementalAlterConfigsRequestData twice = new IncrementalAlterConfigsRequestData();
        twice.resources().add(resource(Type.TOPIC, "orders", set("segment.ms", "1")));
        twice.resources().add(resource(Type.TOPIC, "orders", set("segment.ms", "2")));
        assertThat(caller.call(change, 1, twice).responses())
                .hasSize(2)
                .allMatch(result -> result.errorCode() == Errors.INVALID_REQUEST.code());
        assertThat(cluster.topic("orders").configs()).isEmpty();
    }

    @Test
    void validateOnlyAltersNothing() throws Exception {
        assertThat(alter(1, Type.TOPIC, "orders", true, set("segment.ms", "5000"))
                        .errorCode())
                .isEqualTo(Errors.NONE.code());
        assertThat(alter(1, Type.TOPIC, "orders", true, set("segment.ms", "x")).errorCode())
                .isEqualTo(Errors.INVALID_CONFIG.code());
        assertThat(cluster.topic("orders").configs()).isEmpty();
    }

    @Test
    void saysWhenTheQuorumIsAway() throws Exception {
        cluster.quorum().available(false);
        assertThat(alter(1, set("segment.ms", "5000")).errorCode()).isEqualTo(Errors.REQUEST_TIMED_OUT.code());
    }

    @ParameterizedTest
    @MethodSource("alterVersions")
    void everyVersionReplacesAllOverrides(int version) throws Exception {
        alter(1, set("segment.bytes", "1048576"), set("retention.ms", "1000"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        AlterConfigsRequestData.AlterConfigsResource resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(Type.TOPIC.id())
                .setResourceName("orders");
        resource.configs()
                .add(new AlterConfigsRequestData.AlterableConfig()
                        .setName("segment.ms")
                        .setValue("5000"));
        request.resources().add(resource);

        AlterConfigsResponseData response = caller.call(replacement, version, request);

        assertThat(response.responses().getFirst().errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(cluster.topic("orders").configs()).isEqualTo(Map.of("segment.ms", "5000"));
    }

    @Test
    void aGroupHasSettingsOfItsOwn() throws Exception {
        assertThat(alter(1, Type.GROUP, "g", false, set("share.auto.offset.reset", "earliest"))
                        .errorCode())
                .isEqualTo(Errors.NONE.code());
        assertThat(describe(NEWEST_DESCRIBE, Type.GROUP, "g", List.of("share.auto.offset.reset"))
                        .configs())
                .extracting(DescribeConfigsResourceResult::value)
                .containsExactly("earliest");
        assertThat(listed(new ListConfigResourcesHandler(cluster), Type.GROUP).configResources())
                .extracting(ConfigResource::resourceName)
                .containsExactly("g");
        for (AlterableConfig wrong : List.of(
                set("share.auto.offset.reset", "by_duration:an hour"),
                set("share.delivery.count.limit", "1"),
                set("retention.ms", "1"))) {
            AlterConfigsResourceResponse refused = alter(1, Type.GROUP, "g", false, wrong);
            assertThat(refused.errorCode()).isEqualTo(Errors.INVALID_CONFIG.code());
            assertThat(refused.errorMessage()).contains(wrong.name());
        }
        assertThat(alter(1, Type.GROUP, "", false, set("share.delivery.count.limit", "3"))
                        .errorMessage())
                .contains("node.properties");
    }

    @Test
    void listsWhatHasConfigs() throws Exception {
        ListConfigResourcesHandler handler = new ListConfigResourcesHandler(cluster);
        assertThat(caller.call(handler, 0, new ListConfigResourcesRequestData()).configResources())
                .isEmpty();
        assertThat(caller.call(handler, 1, new ListConfigResourcesRequestData()).configResources())
                .extracting(ConfigResource::resourceType, ConfigResource::resourceName)
                .containsExactly(
                        tuple(Type.TOPIC.id(), "orders"),
                        tuple(Type.BROKER.id(), "1"),
                        tuple(Type.BROKER.id(), "2"),
                        tuple(Type.BROKER_LOGGER.id(), "1"),
                        tuple(Type.BROKER_LOGGER.id(), "2"));
        assertThat(listed(handler, Type.BROKER).configResources()).hasSize(2);
        assertThat(listed(handler, Type.GROUP).configResources()).isEmpty();
        assertThat(listed(handler, Type.UNKNOWN).errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
    }

    private ListConfigResourcesResponseData listed(ListConfigResourcesHandler handler, Type type) throws Exception {
        return caller.call(handler, 1, new ListConfigResourcesRequestData().setResourceTypes(List.of(type.id())));
    }

    private void assertAltersNothing(Errors error, AlterableConfig... configs) throws Exception {
        Map<String, String> before = cluster.topic("orders").configs();
        AlterConfigsResourceResponse result = alter(1, configs);
        assertThat(Errors.forCode(result.errorCode())).as(result.errorMessage()).isEqualTo(error);
        assertThat(result.errorMessage()).isNotBlank();
        assertThat(cluster.topic("orders").configs()).isEqualTo(before);
    }

    private AlterConfigsResourceResponse alter(int version, AlterableConfig... configs) throws Exception {
        return alter(version, Type.TOPIC, "orders", false, configs);
    }

    private AlterConfigsResourceResponse alter(
            int version, Type type, String name, boolean validateOnly, AlterableConfig... configs) throws Exception {
        IncrementalAlterConfigsRequestData request =
                new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(resource(type, name, configs));
        return caller.call(change, version, request).responses().getFirst();
    }

    private static AlterConfigsResource resource(Type type, String name, AlterableConfig... configs) {
        AlterConfigsResource resource =
                new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        for (AlterableConfig config : configs) {
            resource.configs().add(config);
        }
        return resource;
    }

    private static AlterableConfig set(String name, String value) {
        return op(name, OpType.SET, value);
    }

    private static AlterableConfig op(String name, OpType operation, String value) {
        return new AlterableConfig()
                .setName(name)
                .setConfigOperation(operation.id())
                .setValue(value);
    }

    private DescribeConfigsResult describe(int version, Type type, String name, List<String> keys) throws Exception {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setIncludeDocumentation(version >= 3)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name)
                        .setConfigurationKeys(keys)));
        return caller.call(description, version, request).results().getFirst();
    }

    private static DescribeConfigsResourceResult config(DescribeConfigsResult result, String name) {
        return result.configs().stream()
                .filter(config -> config.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
