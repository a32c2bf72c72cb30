package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.rules.group.GroupOverrides;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.feature.share.rules.DeliveryLimits;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;

/**
 * The current settings of a share group.
 *
 * @param limits the limits of its deliveries
 * @param isolation whether members get uncommitted records
 * @param mayRenew whether members may renew the acquisition lock of a record
 * @param deadLetters the dead letter topic for records that are given up; empty when the group has none
 * @param copies whether dead letters are copies of the records, or only name them
 * @param reset where the group begins in a partition that it has never read
 * @param isOrdered whether the records of each key are delivered one after the other
 */
public record ShareSettings(
        DeliveryLimits limits,
        IsolationLevel isolation,
        boolean mayRenew,
        Optional<String> deadLetters,
        boolean copies,
        String reset,
        boolean isOrdered) {

    /** Returns the settings of a group on this node. */
    public static ShareSettings of(BrokerView broker, String group) {
        Map<String, String> overrides = GroupOverrides.of(broker.image(), group);
        Map<String, String> node = broker.settings().explicit();
        return new ShareSettings(
                new DeliveryLimits(
                        GroupConfigs.RECORD_LOCK_DURATION_MS.in(overrides, node),
                        GroupConfigs.DELIVERY_COUNT_LIMIT.in(overrides, node),
                        GroupConfigs.PARTITION_MAX_RECORD_LOCKS.in(overrides, node),
                        GroupConfigs.RETRY_BACKOFF_MS.in(overrides, node),
                        GroupConfigs.RETRY_BACKOFF_MAX_MS.in(overrides, node)),
                GroupConfigs.ISOLATION_LEVEL.in(overrides, node).equals("read_committed")
                        ? IsolationLevel.READ_COMMITTED
                        : IsolationLevel.READ_UNCOMMITTED,
                GroupConfigs.RENEW_ACKNOWLEDGE_ENABLE.in(overrides, node),
                Optional.of(GroupConfigs.DEAD_LETTER_TOPIC.in(overrides, node)).filter(topic -> !topic.isEmpty()),
                GroupConfigs.DEAD_LETTER_COPY.in(overrides, node),
                GroupConfigs.AUTO_OFFSET_RESET.in(overrides, node),
                GroupConfigs.isOrdered(overrides));
    }
}
