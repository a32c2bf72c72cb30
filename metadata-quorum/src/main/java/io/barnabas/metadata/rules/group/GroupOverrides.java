package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of one group, which override those of its node; callers that set them have to check them. */
public final class GroupOverrides {

    public static final String SHARE_SESSION_TIMEOUT_MS = "share.session.timeout.ms";
    public static final String SHARE_HEARTBEAT_INTERVAL_MS = "share.heartbeat.interval.ms";

    private GroupOverrides() {}

    /** Returns all settings of a group. */
    public static Map<String, String> of(MetadataImage image, String group) {
        return image.configs().getOrDefault(new ConfigResource.Group(group), Map.of());
    }

    static int number(MetadataImage image, String group, String key, int otherwise) {
        String set = of(image, group).get(key);
        return set == null ? otherwise : Integer.parseInt(set.strip());
    }

    static GroupSettings.Consumer applied(MetadataImage image, String group, GroupSettings.Consumer node) {
        return new GroupSettings.Consumer(
                number(image, group, "consumer.session.timeout.ms", node.sessionTimeoutMs()),
                number(image, group, "consumer.heartbeat.interval.ms", node.heartbeatIntervalMs()),
                node.maxSize(),
                node.regexRefreshIntervalMs(),
                node.migration(),
                number(image, group, "consumer.assignment.interval.ms", node.assignmentIntervalMs()));
    }

    static GroupSettings.Streams applied(MetadataImage image, String group, GroupSettings.Streams node) {
        return new GroupSettings.Streams(
                number(image, group, "streams.session.timeout.ms", node.sessionTimeoutMs()),
                number(image, group, "streams.heartbeat.interval.ms", node.heartbeatIntervalMs()),
                node.maxSize(),
                number(image, group, "streams.initial.rebalance.delay.ms", node.initialRebalanceDelayMs()),
                number(image, group, "streams.assignment.interval.ms", node.assignmentIntervalMs()),
                applied(image, group, node.standbys()));
    }

    private static GroupSettings.Standbys applied(MetadataImage image, String group, GroupSettings.Standbys node) {
        String tags = of(image, group).get("streams.rack.aware.assignment.tags");
        String lag = of(image, group).get("streams.acceptable.recovery.lag");
        return new GroupSettings.Standbys(
                number(image, group, "streams.num.standby.replicas", node.replicas()),
                tags == null
                        ? node.tags()
                        : Stream.of(tags.split(","))
                                .map(String::strip)
                                .filter(tag -> !tag.isEmpty())
                                .toList(),
                number(image, group, "streams.task.offset.interval.ms", node.taskOffsetIntervalMs()),
                lag == null ? node.acceptableRecoveryLag() : Long.parseLong(lag.strip()));
    }
}
