package io.barnabas.net.node.settings;

import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.Setting;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reads the settings of the group coordinator out of a node's. */
public record GroupSettingsReader(Map<String, String> settings) {
    public GroupSettings read() {
        return new GroupSettings(
                new GroupSettings.Classic(
                        get(GroupConfigs.MIN_SESSION_TIMEOUT_MS),
                        get(GroupConfigs.MAX_SESSION_TIMEOUT_MS),
                        get(GroupConfigs.INITIAL_REBALANCE_DELAY_MS),
                        get(GroupConfigs.MAX_SIZE)),
                new GroupSettings.Consumer(
                        get(GroupConfigs.CONSUMER_SESSION_TIMEOUT_MS),
                        get(GroupConfigs.CONSUMER_HEARTBEAT_INTERVAL_MS),
                        get(GroupConfigs.CONSUMER_MAX_SIZE),
                        get(GroupConfigs.CONSUMER_REGEX_REFRESH_INTERVAL_MS),
                        GroupSettings.Migration.named(get(GroupConfigs.CONSUMER_MIGRATION_POLICY)),
                        get(GroupConfigs.CONSUMER_ASSIGNMENT_INTERVAL_MS)),
                new GroupSettings.Share(
                        get(GroupConfigs.SHARE_SESSION_TIMEOUT_MS),
                        get(GroupConfigs.SHARE_HEARTBEAT_INTERVAL_MS),
                        get(GroupConfigs.SHARE_MAX_SIZE)),
                new GroupSettings.Offsets(
                        get(GroupConfigs.OFFSET_METADATA_MAX_BYTES),
                        TimeUnit.MINUTES.toMillis(get(GroupConfigs.OFFSETS_RETENTION_MINUTES)),
                        get(GroupConfigs.OFFSETS_RETENTION_CHECK_INTERVAL_MS)),
                new GroupSettings.Streams(
                        get(GroupConfigs.STREAMS_SESSION_TIMEOUT_MS),
                        get(GroupConfigs.STREAMS_HEARTBEAT_INTERVAL_MS),
                        get(GroupConfigs.STREAMS_MAX_SIZE),
                        get(GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY_MS),
                        get(GroupConfigs.STREAMS_ASSIGNMENT_INTERVAL_MS),
                        new GroupSettings.Standbys(
                                get(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS),
                                get(GroupConfigs.STREAMS_RACK_AWARE_ASSIGNMENT_TAGS),
                                get(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL_MS),
                                get(GroupConfigs.STREAMS_ACCEPTABLE_RECOVERY_LAG))));
    }

    private <T> T get(Setting<T> key) {
        return key.in(settings);
    }
}
