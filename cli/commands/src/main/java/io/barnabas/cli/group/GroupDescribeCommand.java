package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.UnknownNames;
import io.barnabas.net.common.config.GroupConfigs;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows one group: its state, coordinator, members and their partitions. */
@Command(
        name = "describe",
        description = {
            "Show a group's state, coordinator, members and assigned partitions.",
            "For a Streams group, the output also shows the active and standby tasks, and the topics of"
                    + " each subtopology.",
            "For a share group, the output also shows the progress: the first unfinished record and its"
                    + " timestamp, and the number of records left. For records in flight, it shows the delivery"
                    + " count and the member that holds them."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas group describe billing"})
final class GroupDescribeCommand extends ClientCommand implements Runnable {

    private static final String CONSUMER = "consumer";

    @Mixin
    private Output output;

    @Parameters(paramLabel = "GROUP", description = "The group's id.")
    private String group;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            GroupListing listing = cluster.get(admin.listGroups().all()).stream()
                    .filter(listed -> listed.groupId().equals(group))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailedException(UnknownNames.group(cluster, admin, group)));
            if (listing.type().equals(Optional.of(GroupType.SHARE))) {
                describeShare(admin);
                return;
            }
            if (listing.type().equals(Optional.of(GroupType.STREAMS))) {
                describeStreams(admin);
                return;
            }
            String protocol = listing.protocol();
            Map<String, Object> fields;
            Collection<MemberDescription> members;
            if (protocol.isEmpty() || protocol.equals(CONSUMER)) {
                ConsumerGroupDescription description = cluster.consumerGroup(admin, group);
                fields = fields(description);
                members = description.members();
            } else {
                ClassicGroupDescription description = cluster.classicGroup(admin, group);
                fields = fields(description);
                members = description.members();
            }
            show(fields, Map.of("members", rows(members)));
        }
    }

    private void describeStreams(Admin admin) {
        StreamsGroupDescription description = cluster.streamsGroup(admin, group);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("group", group);
        fields.put("type", "Streams");
        fields.put("state", description.groupState().toString());
        putCoordinator(fields, description.coordinator());
        fields.put("epoch", description.groupEpoch());
        fields.put("assignmentEpoch", description.targetAssignmentEpoch());
        StreamsTasks tasks = new StreamsTasks(description);
        Map<String, List<Map<String, Object>>> tables = new LinkedHashMap<>();
        tables.put("members", tasks.members());
        tables.put("subtopologies", tasks.subtopologies());
        show(fields, tables);
    }

    private void describeShare(Admin admin) {
        ShareGroupDescription description = cluster.shareGroup(admin, group);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("group", group);
        fields.put("type", "Share");
        fields.put("state", description.groupState().toString());
        putCoordinator(fields, description.coordinator());
        fields.put("epoch", description.groupEpoch());
        Map<String, List<Map<String, Object>>> tables = new LinkedHashMap<>();
        tables.put(
                "members",
                description.members().stream()
                        .sorted(Comparator.comparing(ShareMemberDescription::consumerId))
                        .map(GroupDescribeCommand::row)
                        .toList());
        ShareProgress progress = new ShareProgress(cluster, admin, description);
        tables.put("partitions", progress.partitions());
        // Programs may know the older text.
        String noMember = output.isJson() ? "- (waits for one)" : "- (waits for a retry or a dead letter)";
        tables.put("underWay", progress.underWay(noMember));
        // The leaders' reports also tell a user who may not read the group's settings.
        if (progress.isOrdered()
                || cluster.groupSetting(admin, group, GroupConfigs.ORDER.name()).equals(Optional.of("key"))) {
            fields.put("order", "key");
            fields.put("waitingRecords", progress.waitingRecords());
        }
        if (!progress.waitingKeys().isEmpty()) {
            tables.put("waitingKeys", progress.waitingKeys());
        }
        if (!progress.blocked().isEmpty()) {
            tables.put("blocked", progress.blocked());
        }
        show(fields, tables);
    }

    private static Map<String, Object> row(ShareMemberDescription member) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("member", member.consumerId());
        row.put("client", member.clientId());
        row.put("host", member.host());
        row.put("partitions", partitions(member.assignment().topicPartitions()));
        return row;
    }

    private void show(Map<String, Object> fields, Map<String, List<Map<String, Object>>> tables) {
        PrintWriter out = spec.commandLine().getOut();
        if (output.format() == Output.Format.JSON) {
            fields.putAll(tables);
            output.one(out, fields);
        } else {
            output.one(out, fields);
            tables.values().forEach(rows -> {
                out.println();
                output.rows(out, rows);
            });
        }
    }

    private Map<String, Object> fields(ConsumerGroupDescription description) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("group", group);
        fields.put("type", description.type().toString());
        fields.put("state", description.groupState().toString());
        fields.put("assignor", orNull(description.partitionAssignor()));
        putCoordinator(fields, description.coordinator());
        description.groupEpoch().ifPresent(epoch -> fields.put("epoch", epoch));
        description.targetAssignmentEpoch().ifPresent(epoch -> fields.put("assignmentEpoch", epoch));
        return fields;
    }

    private Map<String, Object> fields(ClassicGroupDescription description) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("group", group);
        fields.put("type", "Classic");
        fields.put("state", description.state().toString());
        fields.put("protocol", orNull(description.protocol()));
        putCoordinator(fields, description.coordinator());
        return fields;
    }

    private static List<Map<String, Object>> rows(Collection<MemberDescription> members) {
        List<Map<String, Object>> rows = new ArrayList<>();
        members.stream()
                .sorted(Comparator.comparing(MemberDescription::consumerId))
                .forEach(member -> {
                    Map<String, Object> row = new LinkedHashMap<>();
                    row.put("member", member.consumerId());
                    row.put("instance", member.groupInstanceId().orElse(null));
                    row.put("client", member.clientId());
                    row.put("host", member.host());
                    row.put("partitions", partitions(member.assignment().topicPartitions()));
                    rows.add(row);
                });
        return rows;
    }

    /** Returns partitions as {@code orders:0,1,2 flights:5}. */
    private static @Nullable String partitions(Collection<TopicPartition> partitions) {
        Map<String, TreeSet<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                .add(partition.partition()));
        List<String> texts = new ArrayList<>();
        byTopic.forEach((topic, numbers) -> texts.add(topic + ":"
                + String.join(",", numbers.stream().map(String::valueOf).toList())));
        return texts.isEmpty() ? null : String.join(" ", texts);
    }

    private void putCoordinator(Map<String, Object> fields, @Nullable Node coordinator) {
        Optional<Node> known = Optional.ofNullable(coordinator).filter(node -> !node.isEmpty());
        fields.put(
                "coordinator",
                known.map(node -> node.id() + " (" + node.host() + ":" + node.port() + ")")
                        .orElse("none"));
        if (output.isJson()) {
            fields.put("coordinatorId", known.map(Node::id).orElse(null));
        }
    }

    private static @Nullable String orNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
