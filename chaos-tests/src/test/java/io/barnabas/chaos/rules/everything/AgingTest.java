package io.barnabas.chaos.rules.everything;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.config.ClientMetricsConfigs;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.SettingTable;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgingTest {

    private static final String UNSCALED = """
            # Failure detection and leases depend on the speed of machines and networks.
            metadata.election.timeout.min.ms metadata.election.timeout.max.ms replica.lag.time.max.ms
            partition.node.timeout.ms broker.heartbeat.interval.ms broker.session.timeout.ms link.lag.max.ms
            log.flush.interval.ms
            # Clients keep their own pace in sessions, transactions and retries.
            connections.max.idle.ms connections.max.reauth.ms connection.failed.authentication.delay.ms
            http.session.timeout.ms controller.quota.window.size.seconds transaction.max.timeout.ms interval.ms
            share.retry.backoff.ms share.retry.backoff.max.ms group.min.session.timeout.ms group.max.session.timeout.ms
            group.initial.rebalance.delay.ms group.consumer.session.timeout.ms group.consumer.heartbeat.interval.ms
            group.consumer.assignment.interval.ms group.consumer.regex.refresh.interval.ms
            group.consumer.min.heartbeat.interval.ms group.consumer.max.heartbeat.interval.ms
            group.consumer.min.session.timeout.ms group.consumer.max.session.timeout.ms
            group.consumer.min.assignment.interval.ms group.consumer.max.assignment.interval.ms
            group.streams.session.timeout.ms group.streams.heartbeat.interval.ms
            group.streams.initial.rebalance.delay.ms group.streams.assignment.interval.ms
            group.streams.task.offset.interval.ms group.streams.min.heartbeat.interval.ms
            group.streams.max.heartbeat.interval.ms group.streams.min.session.timeout.ms
            group.streams.max.session.timeout.ms group.streams.min.assignment.interval.ms
            group.streams.max.assignment.interval.ms group.streams.min.task.offset.interval.ms
            group.share.session.timeout.ms group.share.heartbeat.interval.ms group.share.record.lock.duration.ms
            group.share.min.session.timeout.ms group.share.max.session.timeout.ms
            group.share.min.heartbeat.interval.ms group.share.max.heartbeat.interval.ms
            group.share.min.record.lock.duration.ms group.share.max.record.lock.duration.ms
            # These are compared with the clocks of clients.
            sasl.oauthbearer.clock.skew.seconds log.message.timestamp.before.max.ms log.message.timestamp.after.max.ms
            delay.max.ms
            # Every plan shortens retention for the topics that have the feature. The others keep all records for the checks.
            log.retention.ms log.retention.minutes log.retention.hours local.retention.ms table.retention.ms
            # These are zero, unlimited, overridden by a scaled setting, or without effect.
            log.cleaner.min.compaction.lag.ms log.cleaner.max.compaction.lag.ms log.roll.hours log.roll.jitter.ms
            log.segment.delete.delay.ms file.delete.delay.ms flush.ms remote.copy.lag.ms segment.jitter.ms
            share.assignment.interval.ms
            """;

    /** Returns all settings, except those of topics and groups that take their defaults from the node. */
    private static Stream<Setting<?>> settings() {
        return Stream.concat(
                        NodeKeys.tables().stream().map(SettingTable::settings),
                        Stream.of(
                                DynamicKeys.onlyDynamic(),
                                TopicConfigs.all(),
                                GroupConfigs.all(),
                                ClientMetricsConfigs.all()))
                .flatMap(table -> table.values().stream())
                .filter(setting -> setting.nodeSettings().isEmpty());
    }

    @Test
    void everyDurationIsEitherScaledOrUnscaled() {
        List<String> classified = Stream.concat(
                        Stream.of(Aging.Scaled.values()).map(Aging.Scaled::key),
                        Stream.of(UNSCALED.replaceAll("#.*", "").strip().split("\\s+")))
                .toList();

        assertThat(settings()
                        .map(Setting::name)
                        .filter(name -> name.matches(".*\\.(ms|secs|seconds|minutes|hours|days)\\b.*")))
                .as(
                        "a retention, an expiry or a period of maintenance belongs in Aging.Scaled, any other duration in UNSCALED")
                .containsExactlyInAnyOrderElementsOf(classified);
    }

    @Test
    void aSettingIsScaledFromItsDefault() {
        Aging doubleSpeed = new Aging(43_200);
        Map<String, String> halves = new HashMap<>(doubleSpeed.nodeSettings());
        halves.putAll(doubleSpeed.storageSettings());

        assertThat(settings()
                        .filter(setting -> halves.containsKey(setting.name())
                                && setting.defaultValue().isPresent()))
                .isNotEmpty()
                .allSatisfy(setting -> assertThat(setting.defaultValue())
                        .contains(Long.toString(2 * Long.parseLong(halves.get(setting.name())))));
    }

    @Test
    void noExpiryFallsBelowTheRetriesOfClients() {
        assertThat(new Aging(1).nodeSettings())
                .containsEntry("producer.id.expiration.ms", "60000")
                .containsEntry("transactional.id.expiration.ms", "60000")
                .containsEntry("offsets.retention.minutes", "1");
        assertThat(Aging.NONE.nodeSettings()).isEmpty();
    }
}
