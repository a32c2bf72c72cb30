package io.barnabas.net.node.settings;

import static io.barnabas.net.node.settings.KafkaBroker.items;

import io.barnabas.net.common.config.NodeKeys;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The treatment of each key of a Kafka 4.4 broker that is not one of the {@link NodeKeys}. A key is ignored only if no value of it
 * forbids or restricts anything, or changes who a user is. The exceptions are Kafka's switches that turn a feature on, which a
 * node does not need. {@code KafkaKeysTest} compares the table with Kafka's definitions.
 */
public final class KafkaKeys {

    /** What a node does with a key. */
    public sealed interface Treatment {}

    /** The key is obeyed under another name. */
    public record Translated() implements Treatment {}

    /** The key tunes a part that a node does not have. */
    public record Ignored() implements Treatment {}

    /**
     * The key stops the start, unless it is empty or asks for what a node does anyway, as Kafka's default does.
     *
     * @param accepted the values that do not stop the start, in words; empty if there are none
     */
    public record Refused(Predicate<String> isAccepted, String accepted, String advice) implements Treatment {}

    static final String INLINE_TRUST = "ssl.truststore.certificates";

    private static final Map<String, Treatment> TABLE = new TreeMap<>();

    static {
        add(new Translated(), """
                broker.id config.providers controller.listener.names controller.quorum.bootstrap.servers
                controller.quorum.voters inter.broker.listener.name process.roles""");
    }

    static {
        refuse(
                "alter.config.policy.class.name create.topic.policy.class.name",
                "nodes load no policies; limit topics with 'barnabas space create'");
        refuse("client.quota.callback.class", "nodes load no quota plugins; set quotas with 'barnabas quota set'");
        refuse(
                "principal.builder.class",
                "nodes load no principal builders; map names with ssl.principal.mapping.rules or"
                        + " sasl.oauthbearer.sub.claim.name",
                "DefaultKafkaPrincipalBuilder");
        String logins = "nodes load no plugins for logins; use their own users, or sasl.oauthbearer.jwks.endpoint.url";
        refuse(
                "sasl.server.callback.handler.class",
                logins,
                "OAuthBearerValidatorCallbackHandler",
                "PlainServerCallbackHandler",
                "SaslServerCallbackHandler",
                "ScramServerCallbackHandler");
        refuse("sasl.oauthbearer.jwt.validator.class", logins, "BrokerJwtValidator", "DefaultJwtValidator");
        String tls = "nodes use their own TLS library; restrict it with ssl.enabled.protocols and ssl.cipher.suites";
        refuse("security.providers", tls);
        refuse("ssl.provider", tls, "SunJSSE");
        refuse("ssl.engine.factory.class", tls, "DefaultSslEngineFactory");
        refuse("ssl.keymanager.algorithm ssl.trustmanager.algorithm", tls, "NewSunX509", "PKIX", "SunX509", "X509");
        refuse(
                "ssl.keystore.certificate.chain ssl.keystore.key",
                "put the key and its certificates into a file, and set its path in ssl.keystore.location");
        refuse(INLINE_TRUST, "put the certificates into a file, and set its path in ssl.truststore.location");
        refuse(
                "cordoned.log.dirs",
                "nodes place replicas in all of log.dirs; move them away, and remove the directory");
        refuse(
                "log.local.retention.bytes log.local.retention.ms",
                "set local.retention.bytes and local.retention.ms on each tiered topic",
                "-2",
                "-1");
        refuse("errors.deadletterqueue.topic.name.prefix", "the names of dead-letter topics begin with dlq.", "dlq.");
        refuse("transaction.two.phase.commit.enable", "nodes do not support two-phase commit", "false");
        String assignors = "nodes offer Kafka's own assignors, and only those";
        refuse("group.share.assignors", assignors, "simple", "SimpleAssignor");
        refuse("group.streams.assignors", assignors, "sticky", "StickyTaskAssignor");
        add(
                new Refused(KafkaKeys::areBuiltInAssignors, "`uniform` and `range`", assignors),
                "group.consumer.assignors");
        add(
                new Refused(
                        value -> items(value.toLowerCase(Locale.ROOT)).contains("consumer"),
                        "A list with `consumer`",
                        "nodes serve all group protocols; to keep existing groups on theirs, set"
                                + " group.consumer.migration.policy=disabled"),
                "group.coordinator.rebalance.protocols");
        refuseBelow("sasl.server.max.receive.size", 524_288, "the limit is fixed");
        refuseBelow("telemetry.max.bytes", 1_048_576, "the limit is fixed");
        refuseBelow(
                "remote.log.manager.fetch.max.bytes.per.second",
                Long.MAX_VALUE,
                "limit consumers with the quota consumer_byte_rate");
    }

    static {
        // Kafka's controllers and their log
        ignore("""
                controlled.shutdown.enable controller.performance.always.log.threshold.ms
                controller.performance.sample.period.ms controller.quorum.append.linger.ms
                controller.quorum.auto.join.enable controller.quorum.election.backoff.max.ms
                controller.quorum.election.timeout.ms controller.quorum.fetch.max.bytes
                controller.quorum.fetch.snapshot.max.bytes controller.quorum.fetch.timeout.ms
                controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms controller.socket.timeout.ms
                early.start.listeners initial.broker.registration.timeout.ms internal.metadata.delete.delay.millis
                internal.metadata.log.segment.bytes internal.metadata.max.batch.size.in.bytes
                metadata.log.max.record.bytes.between.snapshots metadata.log.max.snapshot.interval.ms
                metadata.log.segment.bytes metadata.log.segment.ms metadata.max.idle.interval.ms
                metadata.max.retention.bytes metadata.max.retention.ms server.max.startup.time.ms
                unclean.leader.election.enable unclean.leader.election.interval.ms unstable.api.versions.enable
                unstable.feature.versions.enable""");
        // Logins and TLS of a broker as a client of other brokers, and checks that a node always makes
        ignore("""
                sasl.client.callback.handler.class sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin
                sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor
                sasl.login.callback.handler.class sasl.login.class sasl.login.connect.timeout.ms
                sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds sasl.login.refresh.min.period.seconds
                sasl.login.refresh.window.factor sasl.login.refresh.window.jitter sasl.login.retry.backoff.max.ms
                sasl.login.retry.backoff.ms sasl.mechanism.controller.protocol sasl.mechanism.inter.broker.protocol
                sasl.oauthbearer.allow.unverified.audience sasl.oauthbearer.allow.unverified.issuer
                sasl.oauthbearer.assertion.algorithm sasl.oauthbearer.assertion.claim.aud
                sasl.oauthbearer.assertion.claim.exp.seconds sasl.oauthbearer.assertion.claim.iss
                sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.assertion.claim.nbf.seconds
                sasl.oauthbearer.assertion.claim.sub sasl.oauthbearer.assertion.file
                sasl.oauthbearer.assertion.private.key.file sasl.oauthbearer.assertion.private.key.passphrase
                sasl.oauthbearer.assertion.template.file sasl.oauthbearer.client.credentials.client.id
                sasl.oauthbearer.client.credentials.client.secret sasl.oauthbearer.jwks.endpoint.refresh.ms
                sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.ms
                sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.scope sasl.oauthbearer.scope.claim.name
                sasl.oauthbearer.token.endpoint.url security.inter.broker.protocol ssl.allow.dn.changes
                ssl.allow.san.changes ssl.endpoint.identification.algorithm ssl.protocol
                ssl.secure.random.implementation""");
        // Kafka's coordinators and their topics, and features that need no switch here
        ignore("""
                add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms
                errors.deadletterqueue.auto.create.topics.enable group.consumer.assignor.offload.enable
                group.coordinator.append.linger.ms group.coordinator.background.threads
                group.coordinator.cached.buffer.max.bytes group.coordinator.threads group.share.assignment.interval.ms
                group.share.assignor.offload.enable group.share.dlq.manager.class.name
                group.share.initialize.retry.interval.ms group.share.max.assignment.interval.ms
                group.share.min.assignment.interval.ms group.share.persister.class.name
                group.streams.assignor.offload.enable group.streams.max.warmup.replicas
                group.streams.num.warmup.replicas group.streams.topology.description.plugin.class
                offsets.commit.timeout.ms offsets.load.buffer.size offsets.topic.compression.codec
                offsets.topic.replication.factor offsets.topic.segment.bytes producer.id.expiration.check.interval.ms
                share.coordinator.append.linger.ms share.coordinator.cached.buffer.max.bytes
                share.coordinator.cold.partition.snapshot.interval.ms share.coordinator.load.buffer.size
                share.coordinator.snapshot.update.records.per.snapshot share.coordinator.state.topic.compression.codec
                share.coordinator.state.topic.min.isr share.coordinator.state.topic.num.partitions
                share.coordinator.state.topic.prune.interval.ms share.coordinator.state.topic.replication.factor
                share.coordinator.state.topic.segment.bytes share.coordinator.threads share.coordinator.write.timeout.ms
                share.fetch.purgatory.purge.interval.requests
                transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.partition.verification.enable
                transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.load.buffer.size
                transaction.state.log.min.isr transaction.state.log.num.partitions
                transaction.state.log.replication.factor transaction.state.log.segment.bytes""");
        // Plugins and threads of tiered storage
        ignore("""
                follower.fetch.last.tiered.offset.enable log.remote.copy.lag.bytes log.remote.copy.lag.ms
                remote.fetch.max.wait.ms remote.list.offsets.request.timeout.ms
                remote.log.index.file.cache.total.size.bytes remote.log.index.file.cache.ttl.ms
                remote.log.manager.copier.thread.pool.size remote.log.manager.copy.quota.window.num
                remote.log.manager.copy.quota.window.size.seconds remote.log.manager.expiration.thread.pool.size
                remote.log.manager.fetch.quota.window.num remote.log.manager.fetch.quota.window.size.seconds
                remote.log.manager.follower.thread.pool.size remote.log.manager.task.interval.ms
                remote.log.manager.task.retry.backoff.max.ms remote.log.manager.task.retry.backoff.ms
                remote.log.manager.task.retry.jitter remote.log.manager.thread.pool.size
                remote.log.metadata.custom.metadata.max.bytes remote.log.metadata.manager.class.name
                remote.log.metadata.manager.class.path remote.log.metadata.manager.impl.prefix
                remote.log.metadata.manager.listener.name remote.log.reader.max.pending.tasks remote.log.reader.threads
                remote.log.storage.manager.class.name remote.log.storage.manager.class.path
                remote.log.storage.manager.impl.prefix remote.log.storage.system.enable""");
        // Kafka's files and replica fetchers
        ignore("""
                alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
                log.cleaner.io.buffer.load.factor log.cleaner.io.buffer.size log.cleaner.threads
                log.dir.failure.timeout.ms log.flush.interval.messages log.flush.offset.checkpoint.interval.ms
                log.flush.scheduler.interval.ms log.flush.start.offset.checkpoint.interval.ms log.index.size.max.bytes
                log.initial.task.delay.ms log.preallocate log.roll.jitter.hours log.roll.jitter.ms
                log.segment.delete.delay.ms num.recovery.threads.per.data.dir num.replica.alter.log.dirs.threads
                num.replica.fetchers replica.fetch.backoff.ms replica.fetch.max.bytes replica.fetch.min.bytes
                replica.fetch.response.max.bytes replica.fetch.wait.max.ms replica.high.watermark.checkpoint.interval.ms
                replica.socket.receive.buffer.bytes replica.socket.timeout.ms replication.quota.window.num
                replication.quota.window.size.seconds""");
        // Threads, queues, sockets and metrics
        ignore("""
                background.threads delete.records.purgatory.purge.interval.requests
                fetch.purgatory.purge.interval.requests kafka.metrics.polling.interval.secs kafka.metrics.reporters
                max.request.partition.size.limit metric.reporters metrics.num.samples metrics.recording.level
                metrics.sample.window.ms num.io.threads producer.purgatory.purge.interval.requests
                queued.max.request.bytes queued.max.requests quota.window.num quota.window.size.seconds
                request.timeout.ms socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms
                socket.listen.backlog.size socket.receive.buffer.bytes socket.send.buffer.bytes""");
    }

    private KafkaKeys() {}

    /** Returns the table, by key. */
    public static Map<String, Treatment> all() {
        return Collections.unmodifiableMap(TABLE);
    }

    /**
     * Returns why a value stops the start; empty if it does not. The message does not quote the value, which may be a key.
     *
     * @param written the key as the file has it
     * @param key the same without the prefix of a listener
     */
    static Optional<String> refusal(String written, String key, String value) {
        return TABLE.get(key) instanceof Refused refused
                        && !value.isEmpty()
                        && !refused.isAccepted().test(value)
                ? Optional.of(written + (refused.accepted().isEmpty() ? "" : " with this value") + " is not supported: "
                        + refused.advice() + ". Remove the setting to start without it")
                : Optional.empty();
    }

    private static void ignore(String keys) {
        add(new Ignored(), keys);
    }

    /** @param accepted words, or the simple names of Kafka's own classes */
    private static void refuse(String keys, String advice, String... accepted) {
        add(
                new Refused(
                        value -> List.of(accepted).stream().anyMatch(withoutPackage(value)::equalsIgnoreCase),
                        List.of(accepted).stream().map(word -> "`" + word + "`").collect(Collectors.joining(", ")),
                        advice),
                keys);
    }

    private static void refuseBelow(String key, long least, String advice) {
        add(
                new Refused(
                        value -> value.matches("[0-9]{1,19}")
                                && Long.compareUnsigned(Long.parseUnsignedLong(value), least) >= 0,
                        least == Long.MAX_VALUE ? "No limit" : least + " or more",
                        advice),
                key);
    }

    private static boolean areBuiltInAssignors(String list) {
        return items(list).stream()
                .map(name -> withoutPackage(name).replace("Assignor", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet())
                .equals(Set.of("uniform", "range"));
    }

    private static String withoutPackage(String name) {
        return name.replaceFirst("^org\\.apache\\.kafka\\..*\\.", "");
    }

    private static void add(Treatment treatment, String keys) {
        for (String key : keys.split("\\s+", -1)) {
            TABLE.put(key, treatment);
        }
    }
}
