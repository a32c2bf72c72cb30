package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.barnabas.log.FlushMode;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class NodeConfigTest {

    private static final Path HOME = Path.of("/srv/barnabas");
    private static final Map<String, String> LEAST = Map.of(
            "node.id", "1",
            "log.dirs", "data",
            "quorum.voters", "1@10.0.0.1:9192,2@10.0.0.2:9192",
            "insecure.listeners", "true");

    @Test
    void everyDefaultIsAsListed() {
        Map<String, String> defaults = new TreeMap<>();
        NodeKeys.all()
                .values()
                .forEach(key -> defaults.put(
                        key.name(),
                        key.required() ? "(required)" : key.defaultValue().orElse("(none)")));
        // The defaults of topics are listed in TopicConfigsTest.
        TopicConfigs.all().values().stream()
                .flatMap(topic -> topic.nodeSettings().stream())
                .forEach(key -> defaults.remove(key.name()));
        // Without the type arguments, javac needs 15 s to infer them.
        assertThat(defaults)
                .isEqualTo(new TreeMap<>(Map.<String, String>ofEntries(
                        Map.entry("node.id", "(required)"),
                        Map.entry("broker.rack", "(none)"),
                        Map.entry("sasl.oauthbearer.groups.claim.name", "(none)"),
                        Map.entry("http.session.timeout.ms", "28800000"),
                        Map.entry("http.oidc.client.id", "(none)"),
                        Map.entry("http.oidc.client.secret", "(none)"),
                        Map.entry("http.oidc.scopes", "openid,profile,email"),
                        Map.entry("replica.selector.class", ""),
                        Map.entry("listeners", "PLAINTEXT://127.0.0.1:9092"),
                        Map.entry("advertised.listeners", "(none)"),
                        Map.entry(
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL"),
                        Map.entry("log.dirs", "(none)"),
                        Map.entry("log.dir", "(none)"),
                        Map.entry("metadata.log.dir", "(none)"),
                        Map.entry("replica.catchup.bytes.per.second", "104857600"),
                        Map.entry("replica.alter.log.dirs.io.max.bytes.per.second", "9223372036854775807"),
                        Map.entry("num.partitions", "1"),
                        Map.entry("default.replication.factor", "1"),
                        Map.entry("default.replication.factor.auto", "true"),
                        Map.entry("auto.create.topics.enable", "true"),
                        Map.entry("delete.topic.enable", "true"),
                        Map.entry("remote.log.manager.copy.max.bytes.per.second", "9223372036854775807"),
                        Map.entry("create.topics", ""),
                        Map.entry("log.retention.check.interval.ms", "300000"),
                        Map.entry("log.scrub.bytes.per.second", "8388608"),
                        Map.entry("log.scrub.interval.hours", "168"),
                        Map.entry("log.cleaner.enable", "true"),
                        Map.entry("log.cleaner.backoff.ms", "15000"),
                        Map.entry("log.cleaner.dedupe.buffer.size", "134217728"),
                        Map.entry("log.cleaner.io.max.bytes.per.second", "1.7976931348623157E308"),
                        Map.entry("log.index.cache.bytes", "33554432"),
                        Map.entry("log.index.write.buffer.bytes", "8388608"),
                        Map.entry("log.index.rebuild.bytes.per.second", "67108864"),
                        Map.entry("auto.leader.rebalance.enable", "true"),
                        Map.entry("balance.mode", "(none)"),
                        Map.entry("balance.voters", "(none)"),
                        Map.entry("balance.heal.after.ms", "900000"),
                        Map.entry("balance.interval.ms", "30000"),
                        Map.entry("balance.budget.bytes", "1073741824"),
                        Map.entry("balance.disk.max.percent", "80"),
                        Map.entry("balance.manual.hold.ms", "86400000"),
                        Map.entry("balance.traffic.window.ms", "3600000"),
                        Map.entry("link.lag.max.ms", "60000"),
                        Map.entry("leader.imbalance.check.interval.seconds", "300"),
                        Map.entry("log.flush", "sync"),
                        Map.entry("log.flush.interval.ms", "1000"),
                        Map.entry("log.follower.cache.evict", "true"),
                        Map.entry("log.disk.reserve.bytes", "-1"),
                        Map.entry("log.journal.bytes", "134217728"),
                        Map.entry("producer.id.expiration.ms", "86400000"),
                        Map.entry("transaction.max.timeout.ms", "900000"),
                        Map.entry("transactional.id.expiration.ms", "604800000"),
                        Map.entry("group.min.session.timeout.ms", "6000"),
                        Map.entry("group.max.session.timeout.ms", "1800000"),
                        Map.entry("group.initial.rebalance.delay.ms", "3000"),
                        Map.entry("group.max.size", "2147483647"),
                        Map.entry("group.consumer.session.timeout.ms", "45000"),
                        Map.entry("group.consumer.heartbeat.interval.ms", "5000"),
                        Map.entry("group.consumer.max.size", "2147483647"),
                        Map.entry("group.consumer.regex.refresh.interval.ms", "600000"),
                        Map.entry("group.consumer.migration.policy", "bidirectional"),
                        Map.entry("group.consumer.assignment.interval.ms", "0"),
                        Map.entry("group.consumer.max.assignment.interval.ms", "15000"),
                        Map.entry("group.consumer.max.heartbeat.interval.ms", "15000"),
                        Map.entry("group.consumer.max.session.timeout.ms", "60000"),
                        Map.entry("group.consumer.min.assignment.interval.ms", "0"),
                        Map.entry("group.consumer.min.heartbeat.interval.ms", "5000"),
                        Map.entry("group.consumer.min.session.timeout.ms", "45000"),
                        Map.entry("group.streams.acceptable.recovery.lag", "10000"),
                        Map.entry("group.streams.assignment.interval.ms", "0"),
                        Map.entry("group.streams.heartbeat.interval.ms", "5000"),
                        Map.entry("group.streams.initial.rebalance.delay.ms", "3000"),
                        Map.entry("group.streams.max.assignment.interval.ms", "15000"),
                        Map.entry("group.streams.max.heartbeat.interval.ms", "15000"),
                        Map.entry("group.streams.max.session.timeout.ms", "60000"),
                        Map.entry("group.streams.max.size", "2147483647"),
                        Map.entry("group.streams.max.standby.replicas", "2"),
                        Map.entry("group.streams.min.assignment.interval.ms", "0"),
                        Map.entry("group.streams.min.heartbeat.interval.ms", "5000"),
                        Map.entry("group.streams.min.session.timeout.ms", "45000"),
                        Map.entry("group.streams.min.task.offset.interval.ms", "15000"),
                        Map.entry("group.streams.num.standby.replicas", "0"),
                        Map.entry("group.streams.rack.aware.assignment.tags", ""),
                        Map.entry("group.streams.session.timeout.ms", "45000"),
                        Map.entry("group.streams.task.offset.interval.ms", "60000"),
                        Map.entry("group.share.session.timeout.ms", "45000"),
                        Map.entry("group.share.heartbeat.interval.ms", "5000"),
                        Map.entry("group.share.max.size", "200"),
                        Map.entry("group.share.min.session.timeout.ms", "1"),
                        Map.entry("group.share.max.session.timeout.ms", "2147483647"),
                        Map.entry("group.share.min.heartbeat.interval.ms", "1"),
                        Map.entry("group.share.max.heartbeat.interval.ms", "2147483647"),
                        Map.entry("group.share.min.record.lock.duration.ms", "1000"),
                        Map.entry("group.share.max.record.lock.duration.ms", "3600000"),
                        Map.entry("group.share.min.delivery.count.limit", "2"),
                        Map.entry("group.share.max.delivery.count.limit", "25"),
                        Map.entry("group.share.min.partition.max.record.locks", "100"),
                        Map.entry("group.share.max.partition.max.record.locks", "10000"),
                        Map.entry("group.share.max.share.sessions", "2000"),
                        Map.entry("group.share.record.lock.duration.ms", "30000"),
                        Map.entry("group.share.delivery.count.limit", "5"),
                        Map.entry("group.share.partition.max.record.locks", "2000"),
                        Map.entry("offset.metadata.max.bytes", "4096"),
                        Map.entry("offsets.retention.minutes", "10080"),
                        Map.entry("offsets.retention.check.interval.ms", "600000"),
                        Map.entry("offsets.topic.num.partitions", "50"),
                        Map.entry("socket.request.max.bytes", "104857600"),
                        Map.entry("fetch.max.bytes", "57671680"),
                        Map.entry("max.incremental.fetch.session.cache.slots", "1000"),
                        Map.entry("max.connections", "10000"),
                        Map.entry("max.connections.per.ip", "2147483647"),
                        Map.entry("max.connections.per.ip.overrides", ""),
                        Map.entry("max.connection.creation.rate", "2147483647"),
                        Map.entry("http.allowed.hosts", ""),
                        Map.entry("connections.max.idle.ms", "600000"),
                        Map.entry("num.network.threads", "3"),
                        Map.entry("num.lanes", "0"),
                        Map.entry("quorum.voters", "(required)"),
                        Map.entry("raft.listener", "(none)"),
                        Map.entry("partition.raft.listener", "(none)"),
                        Map.entry("http.listener", "127.0.0.1:9090"),
                        Map.entry("schema.registry.listener", "(none)"),
                        Map.entry("metrics.by.partition", "true"),
                        Map.entry("ssl.keystore.location", "(none)"),
                        Map.entry("ssl.keystore.type", "PEM"),
                        Map.entry("ssl.keystore.password", "(none)"),
                        Map.entry("ssl.key.password", "(none)"),
                        Map.entry("ssl.truststore.location", "(none)"),
                        Map.entry("ssl.truststore.type", "PEM"),
                        Map.entry("ssl.truststore.password", "(none)"),
                        Map.entry("ssl.enabled.protocols", "TLSv1.2,TLSv1.3"),
                        Map.entry("ssl.cipher.suites", "(none)"),
                        Map.entry("ssl.client.auth", "none"),
                        Map.entry("ssl.principal.mapping.rules", "DEFAULT"),
                        Map.entry("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512"),
                        Map.entry("connections.max.reauth.ms", "0"),
                        Map.entry("connection.failed.authentication.delay.ms", "100"),
                        Map.entry("sasl.oauthbearer.jwks.endpoint.url", "(none)"),
                        Map.entry("sasl.oauthbearer.expected.issuer", "(none)"),
                        Map.entry("sasl.oauthbearer.expected.audience", "(none)"),
                        Map.entry("sasl.oauthbearer.sub.claim.name", "sub"),
                        Map.entry("sasl.oauthbearer.clock.skew.seconds", "30"),
                        Map.entry("sasl.jaas.config", "(none)"),
                        Map.entry("sasl.kerberos.service.name", "kafka"),
                        Map.entry("sasl.kerberos.principal.to.local.rules", "DEFAULT"),
                        Map.entry("delegation.token.secret.key", "(none)"),
                        Map.entry("delegation.token.max.lifetime.ms", "604800000"),
                        Map.entry("delegation.token.expiry.time.ms", "86400000"),
                        Map.entry("delegation.token.expiry.check.interval.ms", "3600000"),
                        Map.entry("controller.quota.window.num", "11"),
                        Map.entry("controller.quota.window.size.seconds", "1"),
                        Map.entry("authorizer.class.name", ""),
                        Map.entry("super.users", ""),
                        Map.entry("allow.everyone.if.no.acl.found", "false"),
                        Map.entry("insecure.listeners", "false"),
                        Map.entry("security.pending", "(none)"),
                        Map.entry("raft.ssl.certificate.chain.location", "(none)"),
                        Map.entry("raft.ssl.private.key.location", "(none)"),
                        Map.entry("raft.ssl.trust.certificates.location", "(none)"),
                        Map.entry("broker.heartbeat.interval.ms", "500"),
                        Map.entry("broker.session.timeout.ms", "3000"),
                        Map.entry("metadata.election.timeout.min.ms", "500"),
                        Map.entry("metadata.election.timeout.max.ms", "1000"),
                        Map.entry("partition.node.timeout.ms", "1000"),
                        Map.entry("replica.lag.time.max.ms", "10000"))));
    }

    @Test
    void everyDefaultAndExampleIsAllowedAndEveryKeyIsExplained() {
        assertThat(NodeKeys.all().values()).allSatisfy(key -> {
            assertThat(key.description()).endsWith(".");
            assertThat(key.validationError(key.defaultValue().orElse(key.example())))
                    .isEmpty();
        });
    }

    @Test
    void theLeastSettingsMakeAWholeConfiguration() throws Exception {
        NodeConfig config = NodeConfig.of(HOME, LEAST);
        assertThat(config.nodeId()).isEqualTo(1);
        assertThat(config.rack()).isEmpty();
        assertThat(config.isVoter()).isTrue();
        assertThat(config.logDirs()).containsExactly(Path.of("/srv/barnabas/data"));
        assertThat(config.metadataDir()).isEqualTo(Path.of("/srv/barnabas/data"));
        assertThat(config.listeners())
                .containsExactly(new ProtectedListener(
                        "PLAINTEXT", new HostPort("127.0.0.1", 9092), SecurityProtocol.PLAINTEXT));
        assertThat(config.advertised()).containsExactly(new Endpoint("PLAINTEXT", "127.0.0.1", 9092));
        assertThat(config.raft().metadataListener()).isEqualTo(new HostPort("10.0.0.1", 9192));
        assertThat(config.raft().partitionListener()).isEqualTo(new HostPort("10.0.0.1", 9193));
        assertThat(config.raft().partitionAddress()).isEqualTo(new HostPort("10.0.0.1", 9193));
        assertThat(config.raft().nodeTimeout()).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.log().flush()).isEqualTo(FlushMode.SYNC);
        assertThat(config.broker().explicit()).isEqualTo(LEAST);
        assertThat(config.broker().numPartitions()).isEqualTo(1);
    }

    @Test
    void aNodeBehindAWildcardTellsTheNamesItIsKnownBy() throws Exception {
        NodeConfig config = with(Map.of(
                "listeners", "PLAINTEXT://0.0.0.0:9092,INSIDE://[::1]:9093",
                "advertised.listeners", "INSIDE://[2001:db8::1]:9093, plaintext://node1.example:19092",
                "listener.security.protocol.map", "INSIDE:PLAINTEXT",
                "raft.listener", "0.0.0.0:9192"));
        assertThat(config.advertised())
                .containsExactlyInAnyOrder(
                        new Endpoint("INSIDE", "2001:db8::1", 9093), new Endpoint("PLAINTEXT", "node1.example", 19092));
        assertThat(config.raft().metadataListener()).isEqualTo(new HostPort("0.0.0.0", 9192));
        assertThat(config.raft().metadataAddress()).isEqualTo(new HostPort("10.0.0.1", 9192));
        assertThat(config.raft().partitionAddress()).isEqualTo(new HostPort("10.0.0.1", 9193));
    }

    @Test
    void aNodeThatDoesNotVoteFollows() throws Exception {
        NodeConfig config = with(Map.of("node.id", "3", "raft.listener", "10.0.0.3:9192"));
        assertThat(config.isVoter()).isFalse();
        assertThat(config.raft().metadataAddress()).isEqualTo(new HostPort("10.0.0.3", 9192));
    }

    @Test
    void logDirStandsInForLogDirs() throws Exception {
        Map<String, String> settings = new HashMap<>(LEAST);
        settings.remove("log.dirs");
        settings.put("log.dir", "/var/lib/barnabas");
        assertThat(NodeConfig.of(HOME, settings).logDirs()).containsExactly(Path.of("/var/lib/barnabas"));
    }

    @Test
    void theMetadataIsInTheFirstOfSeveralDirectoriesUnlessItIsSaidWhere() throws Exception {
        NodeConfig config = with(Map.of("log.dirs", "/a, b,/c"));
        assertThat(config.logDirs()).containsExactly(Path.of("/a"), HOME.resolve("b"), Path.of("/c"));
        assertThat(config.metadataDir()).isEqualTo(Path.of("/a"));
        assertThat(config.dataDirectories()).isEqualTo(config.logDirs());
        NodeConfig apart = with(Map.of("log.dirs", "/a,/b", "metadata.log.dir", "/m"));
        assertThat(apart.metadataDir()).isEqualTo(Path.of("/m"));
        assertThat(apart.dataDirectories()).containsExactly(Path.of("/m"), Path.of("/a"), Path.of("/b"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node.id | -1 | a whole number from 0
            node.id | one | a whole number from 0
            log.dirs | /a,,/b | a directory
            log.dirs | /a,/b,/c/../a | may be listed only once
            log.dir | /a,/b | one directory
            metadata.log.dir | /a,/b | one directory
            listeners | 127.0.0.1:9092 | NAME://host:port
            listeners | PLAINTEXT://:9092 | NAME://host:port
            listeners | PLAINTEXT://127.0.0.1:0 | NAME://host:port
            listeners | PLAINTEXT://127.0.0.1:70000 | NAME://host:port
            listeners | PLAINTEXT://a:1,PLAINTEXT://b:2 | a unique name
            listeners | INSIDE://127.0.0.1:9092 | listener.security.protocol.map
            listeners | SSL://127.0.0.1:9092 | ssl.keystore.location
            sasl.enabled.mechanisms | NTLM | SCRAM-SHA-256
            super.users | anna | User:name
            listeners | PLAINTEXT://0.0.0.0:9092 | set advertised.listeners
            advertised.listeners | OTHER://host:9092 | the names of the listeners, each at most once: PLAINTEXT
            advertised.listeners | PLAINTEXT://0.0.0.0:9092 | NAME://host:port
            listener.security.protocol.map | INSIDE:TLS | PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL
            num.partitions | 0 | a whole number from 1
            default.replication.factor | 40000 | a whole number from 1 to 32767
            auto.create.topics.enable | yes | true or false
            message.max.bytes | 300000000 | a whole number from 1 to 268435456
            log.segment.bytes | 1000 | a whole number of 1048576 or more
            log.segment.bytes | 3000000000 | at most 2147483647
            log.roll.ms | 0 | a whole number of 1 or more
            log.retention.ms | 0 | -1 for no limit, or a whole number of 1 or more
            log.retention.hours | soon | -1 for no limit
            log.cleanup.policy | delete,shred | delete, compact, both separated by a comma, or an empty value
            log.cleaner.min.cleanable.ratio | 2 | a number from 0 to 1
            log.message.timestamp.type | createtime | CreateTime or LogAppendTime
            compression.type | brotli | gzip, snappy, lz4 or zstd
            compression.gzip.level | 0 | -1 or a whole number from 1 to 9
            log.cleaner.max.compaction.lag.ms | 0 | a whole number of 1 or more
            log.flush | never | sync or async
            connections.max.idle.ms | 10s | a whole number of 1 or more
            quorum.voters | node1:9192 | ID@host:port
            quorum.voters | 1@a:1,1@b:2 | a unique id
            raft.listener | 9192 | host:port
            partition.raft.listener | 10.0.0.1:9192 | a different port from
            partition.raft.listener | 10.0.0.1:0 | ports from 1 to 65535
            raft.ssl.certificate.chain.location | node.crt | all raft.ssl keys or none
            raft.ssl.private.key.location | node.key | all raft.ssl keys or none
            metadata.election.timeout.min.ms | 1000 | less than metadata.election.timeout.max.ms=1000
            partition.node.timeout.ms | 10 | a whole number from 100
            """)
    void aWrongValueIsRefusedWithWhatIsAllowed(String key, String value, String allowed) {
        assertThatThrownBy(() -> with(Map.of(key, value)))
                .isInstanceOf(InvalidNodeConfigException.class)
                .hasMessageContaining(key)
                .hasMessageContaining(value)
                .hasMessageContaining(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listeners | PLAINTEXT://10.0.0.1:9092
            listeners | PLAINTEXT://0.0.0.0:9092
            raft.listener | 10.0.0.1:9192
            partition.raft.listener | 10.0.0.1:9193
            """)
    void listenersForOtherMachinesMustAuthenticate(String key, String value) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "node.id", "1",
                "log.dirs", "data",
                "quorum.voters", "1@127.0.0.1:9192",
                "advertised.listeners", "PLAINTEXT://node1:9092"));
        assertThat(NodeConfig.of(HOME, settings).nodeId()).isEqualTo(1);
        settings.put(key, value);
        assertThatThrownBy(() -> NodeConfig.of(HOME, settings))
                .isInstanceOf(InvalidNodeConfigException.class)
                .hasMessageContaining(value)
                .hasMessageContaining("insecure.listeners=true");
    }

    @Test
    void defaultsOfTopicsMustGoTogether() {
        assertThatThrownBy(() -> with(
                        Map.of("log.cleaner.min.compaction.lag.ms", "10", "log.cleaner.max.compaction.lag.ms", "9")))
                .isInstanceOf(InvalidNodeConfigException.class)
                .hasMessageContaining("min.compaction.lag.ms=10")
                .hasMessageContaining("max.compaction.lag.ms=9");
    }

    /** The first four are of an earlier release; the last is Kafka's. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition.election.timeout.min.ms",
                "partition.election.timeout.max.ms",
                "partition.quiesce.ms",
                "partition.awake.max",
                "log.segment.byte",
                "connections.burst",
                "zookeeper.connect"
            })
    void anUnknownKeyIsLeftOutAndNamedInTheLog(String key) throws Exception {
        assertThat(warningAboutIgnored(key)).contains("unknown key " + key + " is ignored; the closest known key is ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage.url", "storage.backup.interval.ms", "leader.replication.throttled.rate"})
    void aKeyThatIsOnlyDynamicIsLeftOutWithTheCommandThatSetsIt(String key) throws Exception {
        assertThat(warningAboutIgnored(key)).contains("'barnabas config set nodes " + key + "=VALUE'");
    }

    private String warningAboutIgnored(String key) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(NodeConfig.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThat(with(Map.of(key, "1")).broker().explicit()).isEqualTo(LEAST);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list).hasSize(1);
        return log.list.getFirst().getFormattedMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.client.atuh, ssl.client.auth",
        "SSL.Client.Auth, ssl.client.auth",
        "sasl.enabled.mechanism, sasl.enabled.mechanisms",
        "authoriser.class.name, authorizer.class.name",
        "super.user, super.users",
        "listner, listeners",
        "connections.max.reath.ms, connections.max.reauth.ms",
        "raft.ssl.private.key.locations, raft.ssl.private.key.location",
        "listener.name.external.ssl.client.auth, ssl.client.auth"
    })
    void anUnknownKeyThatMayKeepSomebodyOutIsRefused(String key, String nearest) {
        assertThatThrownBy(() -> with(Map.of(key, "none")))
                .isInstanceOf(InvalidNodeConfigException.class)
                .hasMessageContaining("unknown key " + key + "; did you mean " + nearest + "?");
    }

    @Test
    void allProblemsAreToldAtOnce() {
        InvalidNodeConfigException error = catchThrowableOfType(
                InvalidNodeConfigException.class,
                () -> NodeConfig.of(HOME, Map.of("num.partitions", "none", "log.flush", "maybe", "ssl.nonsense", "1")));
        assertThat(error.problems())
                .hasSize(6)
                .anyMatch(problem -> problem.startsWith("node.id is missing"))
                .anyMatch(problem -> problem.startsWith("quorum.voters is missing"))
                .anyMatch(problem -> problem.startsWith("log.dirs is missing"))
                .anyMatch(problem -> problem.startsWith("unknown key ssl.nonsense;"));
    }

    @Test
    void aNodeThatFollowsMustSayWhereItListens() {
        assertThatThrownBy(() -> with(Map.of("node.id", "7"))).hasMessageContaining("raft.listener is missing");
        assertThatThrownBy(() -> with(Map.of("node.id", "7", "raft.listener", "0.0.0.0:9192")))
                .hasMessageContaining("the host that other nodes connect to");
    }

    @Test
    void aFileIsReadWithPathsThatBeginAtItsDirectory(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("node.properties");
        Files.writeString(file, "# a node\nnode.id = 1\nlog.dirs=data\nquorum.voters=1@127.0.0.1:9192\n");
        assertThat(NodeConfig.read(file).logDirs())
                .containsExactly(directory.toAbsolutePath().resolve("data"));
        assertThatThrownBy(() -> NodeConfig.read(directory.resolve("missing")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not exist");
    }

    @Test
    void theExampleThatShipsIsValid() throws Exception {
        assertThat(NodeConfig.read(Checkout.file("conf/node.properties"))
                        .broker()
                        .explicit())
                .containsOnlyKeys("node.id", "log.dirs", "quorum.voters");
    }

    private static NodeConfig with(Map<String, String> changes) throws InvalidNodeConfigException {
        Map<String, String> settings = new HashMap<>(LEAST);
        settings.putAll(changes);
        return NodeConfig.of(HOME, settings);
    }
}
