package io.barnabas.cli.topic;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.LogStarts;
import io.barnabas.cli.shared.Outcomes;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.internals.Topic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes topics with all their records. */
@Command(
        name = "delete",
        description = "Delete topics with all their records.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas topic delete orders --dry-run", "  barnabas topic delete orders --yes"})
final class TopicDeleteCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The topics' names.")
    private List<String> names;

    @Override
    public void run() {
        report.run(confirmation, this::deleteTopics);
    }

    private void deleteTopics() {
        try (Admin admin = cluster.admin()) {
            confirmation.watchTopics(cluster, admin, names);
            if (!confirmation.proceedWithEach(names, name -> preview(admin, name), "topics cannot be deleted")) {
                return;
            }
            new Outcomes(cluster, spec.commandLine().getErr())
                    .await(
                            admin.deleteTopics(names).topicNameValues(),
                            done -> report.messages().println("Deleted " + String.join(", ", done)),
                            "topics were not deleted");
        }
    }

    private String preview(Admin admin, String name) {
        List<TopicPartition> partitions = new PartitionRef(name, OptionalInt.empty()).partitions(cluster, admin);
        new Permissions(cluster, admin).requireDelete(name);
        if (name.equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            throw new CommandFailedException(name + " is a read-only view of the groups, and cannot be deleted");
        }
        if (name.equals("_schemas") && isProtected(admin, name)) {
            throw new CommandFailedException(
                    name + " cannot be deleted; to give up all schemas, run 'barnabas config set topic:" + name + " "
                            + TopicConfigs.SCHEMAS_DELETE_ENABLE.name() + "=true' first");
        }
        Schedules schedules = new Schedules(cluster, admin);
        Optional<String> target = schedules.targetOf(name);
        if (target.flatMap(schedules::isEnabled).orElse(false) && !isCopy(admin, name)) {
            throw new CommandFailedException(name + " stores the delayed records of topic " + target.orElseThrow()
                    + "; it can be deleted when that topic has delay.enable=false");
        }
        boolean hasSchedule = schedules.targetOf(ScheduleNames.nameFor(name)).isPresent();
        return "This deletes topic " + name + " with " + Counts.of(partitions.size(), "partition") + " and "
                + records(admin, partitions) + ", and the offsets that groups have committed for it."
                + (hasSchedule || target.isPresent() ? " " + ScheduleNames.WAITING_RECORDS_LOST : "")
                + (mayHaveTable(admin, name)
                        ? " The rows in its table stay until 'barnabas table delete " + name + "'."
                        : "");
    }

    private boolean mayHaveTable(Admin admin, String name) {
        return visibleSetting(admin, name, TopicConfigs.TABLE_MODE.name())
                .filter(mode -> mode.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .isPresent();
    }

    private boolean isProtected(Admin admin, String name) {
        return visibleSetting(admin, name, TopicConfigs.SCHEMAS_DELETE_ENABLE.name())
                .filter(enable -> !Boolean.parseBoolean(enable.value()))
                .isPresent();
    }

    /** The permission to delete a topic does not include that to see its settings. */
    private Optional<ConfigEntry> visibleSetting(Admin admin, String name, String key) {
        try {
            return Optional.ofNullable(cluster.config(admin, new ConfigResource(ConfigResource.Type.TOPIC, name))
                    .get(key));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private boolean isCopy(Admin admin, String name) {
        return !cluster.config(admin, new ConfigResource(ConfigResource.Type.TOPIC, name))
                .get(TopicConfigs.FOLLOWS.name())
                .value()
                .isEmpty();
    }

    /** Offsets give an upper bound, since compaction leaves gaps. A topic can be deleted while it has no leaders to ask. */
    private String records(Admin admin, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = LogStarts.known(cluster, admin, Set.copyOf(partitions));
        Map<TopicPartition, ListOffsetsResultInfo> ends =
                cluster.offsetsOfLed(admin, starts.keySet(), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        if (ends.size() < partitions.size()) {
            return "all its records";
        }
        long records =
                ends.values().stream().mapToLong(ListOffsetsResultInfo::offset).sum()
                        - starts.values().stream().mapToLong(Long::longValue).sum();
        return records == 0 ? "no records" : "up to " + Counts.of(records, "record");
    }
}
