package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Program;
import io.barnabas.net.common.config.GroupConfigs;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Explains the start of a new share group, which surprises people who take records from it for the first time. */
final class NewQueue {

    private static final String WHERE = "share.auto.offset.reset";
    private static final int LIST_TIMEOUT_MS = 5_000;

    private final ClusterClient cluster;
    private final String topic;
    private final String group;

    NewQueue(ClusterClient cluster, String topic, String group) {
        this.cluster = cluster;
        this.topic = topic;
        this.group = group;
    }

    /** @throws CommandFailedException when the topic does not exist */
    void requireTopic() {
        try (Admin admin = cluster.admin()) {
            if (isMissing(admin)) {
                throw new CommandFailedException("topic '" + topic + "' does not exist");
            }
        }
    }

    /**
     * Returns a note for the user, before the first member joins; empty when there is nothing unexpected.
     *
     * @throws CommandFailedException when the group exists and is not a share group
     */
    Optional<String> note() {
        try (Admin admin = cluster.admin()) {
            boolean isNew = isNew(admin);
            if (isNew) {
                refuseOtherType(admin);
            }
            if (isMissing(admin)) {
                return Optional.of("topic '" + topic + "' does not exist; waiting for it");
            }
            return isNew ? start(cluster.groupSetting(admin, group, WHERE)) : Optional.empty();
        }
    }

    /** @param reset the group's {@code share.auto.offset.reset}; empty when the user may not see it */
    private Optional<String> start(Optional<String> reset) {
        if (reset.equals(Optional.of("earliest"))) {
            return Optional.empty();
        }
        String start = reset.map(value -> value.startsWith(GroupConfigs.BY_DURATION)
                        ? "with the records of the last " + value.substring(GroupConfigs.BY_DURATION.length())
                                + ", as set by its " + WHERE
                        : "at the end of the topic")
                .orElse("at the position set by its " + WHERE + ", by default at the end of the topic");
        return Optional.of("group " + group + " is new, and starts " + start
                + "; to read the existing records, stop this command and run 'barnabas group reset-offsets "
                + Program.quoted(group)
                + " --topic " + topic + " --to-earliest'");
    }

    /** A group of another type is described as a share group that does not exist. */
    private void refuseOtherType(Admin admin) {
        Collection<GroupListing> groups;
        try {
            groups = cluster.get(admin.listGroups(new ListGroupsOptions().timeoutMs(LIST_TIMEOUT_MS))
                    .valid());
        } catch (CommandFailedException e) {
            // The coordinator still refuses the member if the group has another type.
            return;
        }
        if (groups.stream()
                .anyMatch(listed ->
                        listed.groupId().equals(group) && !listed.type().equals(Optional.of(GroupType.SHARE)))) {
            throw new CommandFailedException("group " + group
                    + " is not a share group: a consumer, or 'group reset-offsets' without --share, has"
                    + " created it as a consumer group. Choose another --group. Or, if its offsets are not"
                    + " needed, run 'barnabas group delete " + Program.quoted(group)
                    + "' and then 'barnabas group reset-offsets "
                    + Program.quoted(group) + " --share --topic " + topic + " --to-earliest'");
        }
    }

    private boolean isMissing(Admin admin) {
        try {
            cluster.get(admin.describeTopics(List.of(topic)).allTopicNames());
            return false;
        } catch (CommandFailedException e) {
            return e.isCausedBy(UnknownTopicOrPartitionException.class);
        }
    }

    private boolean isNew(Admin admin) {
        try {
            return cluster.shareGroup(admin, group).groupState() == GroupState.DEAD;
        } catch (CommandFailedException e) {
            return e.isCausedBy(GroupIdNotFoundException.class);
        }
    }

    /** Whether the group keeps the order of each key, as far as the user may see that. */
    boolean isOrdered() {
        try (Admin admin = cluster.admin()) {
            return cluster.groupSetting(admin, group, GroupConfigs.ORDER.name()).equals(Optional.of("key"));
        }
    }
}
