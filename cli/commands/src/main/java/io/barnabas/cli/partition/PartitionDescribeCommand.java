package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.StorageReport;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows partitions: leader, offsets, and size and lag of each replica. */
@Command(
        name = "describe",
        description = {
            "Show the leader and offsets of partitions, and the size and lag of each replica.",
            "A replica's lag is the number of records that it has stored but does not yet know to be committed.",
            "'stable' is the last stable offset. An open transaction starts there, so read_committed"
                    + " consumers do not read past it.",
            "For a tiered topic, a second table shows what is on the leader's disk, what has been"
                    + " uploaded, and why uploads or reads are waiting."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas partition describe orders:0"})
final class PartitionDescribeCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "TOPIC[:P]",
            converter = PartitionRef.Converter.class,
            description = "A topic, or a single partition as TOPIC:PARTITION.")
    private PartitionRef wanted;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            List<TopicPartitionInfo> partitions = wanted.describe(cluster, admin);
            Map<Integer, Map<TopicPartition, ReplicaInfo>> replicas = replicas(admin, partitions);
            Map<Integer, DescribeLogDirsResponseData> responses = ask(partitions);
            Map<Integer, Map<Integer, ReplicaCondition>> conditions = conditions(responses);
            Map<TopicPartition, StorageReport.Led> tiered =
                    StorageReport.of(responses).partitions();
            Offsets offsets = offsets(admin, partitions, conditions, tiered);
            List<Map<String, Object>> rows = new ArrayList<>();
            for (TopicPartitionInfo partition : partitions) {
                TopicPartition id = new TopicPartition(wanted.topic(), partition.partition());
                rows.addAll(rows(id, partition, offsets, replicas, conditions));
            }
            print(rows, tiered);
        }
    }

    /** Prints the replicas. The remote parts follow as a table, or are in JSON the field "remote" of their leaders. */
    private void print(List<Map<String, Object>> rows, Map<TopicPartition, StorageReport.Led> tiered) {
        PrintWriter out = spec.commandLine().getOut();
        if (output.format() == Output.Format.JSON) {
            for (Map<String, Object> row : rows) {
                Optional.ofNullable(tiered.get(
                                new TopicPartition(wanted.topic(), (int) Objects.requireNonNull(row.get("partition")))))
                        .filter(led -> Objects.equals(led.leader(), row.get("node")))
                        .ifPresent(led -> row.put("remote", led.condition().fields()));
            }
        }
        output.rows(out, rows);
        if (output.format() == Output.Format.TABLE && !tiered.isEmpty()) {
            List<Map<String, Object>> remote = new ArrayList<>();
            tiered.forEach((id, led) -> {
                Map<String, Object> row = new LinkedHashMap<>(Map.of("partition", id.partition()));
                row.putAll(led.condition().fields());
                remote.add(row);
            });
            out.println();
            output.rows(out, remote);
        }
    }

    private Map<Integer, Map<TopicPartition, ReplicaInfo>> replicas(Admin admin, List<TopicPartitionInfo> partitions) {
        Set<Integer> live = cluster.get(admin.describeCluster().nodes()).stream()
                .map(Node::id)
                .collect(Collectors.toSet());
        live.retainAll(partitions.stream()
                .flatMap(partition -> partition.replicas().stream())
                .map(Node::id)
                .toList());
        Map<Integer, Map<TopicPartition, ReplicaInfo>> replicas = new HashMap<>();
        admin.describeLogDirs(live).descriptions().forEach((node, answer) -> {
            Map<TopicPartition, ReplicaInfo> of = new HashMap<>();
            Collection<LogDirDescription> directories = cluster.get(answer).values();
            directories.stream()
                    .filter(directory -> directory.error() == null)
                    .forEach(directory -> directory.replicaInfos().forEach((partition, info) -> {
                        if (!info.isFuture()) {
                            of.put(partition, info);
                        }
                    }));
            replicas.put(node, of);
        });
        return replicas;
    }

    private Map<Integer, DescribeLogDirsResponseData> ask(List<TopicPartitionInfo> partitions) {
        return ReplicaConditions.ask(
                cluster,
                ReplicaCondition.request(partitions.stream()
                        .map(partition -> new TopicPartition(wanted.topic(), partition.partition()))
                        .toList()),
                partitions.stream()
                        .flatMap(partition -> partition.replicas().stream())
                        .filter(node -> !node.isEmpty())
                        .distinct()
                        .toList());
    }

    /** Returns the conditions by node and partition. */
    private static Map<Integer, Map<Integer, ReplicaCondition>> conditions(
            Map<Integer, DescribeLogDirsResponseData> responses) {
        Map<Integer, Map<Integer, ReplicaCondition>> conditions = new HashMap<>();
        responses.forEach((node, response) -> ReplicaConditions.in(response)
                .forEach((id, condition) -> conditions
                        .computeIfAbsent(node, none -> new HashMap<>())
                        .put(id.partition(), condition)));
        return conditions;
    }

    private static String state(ReplicaCondition condition) {
        if (condition.failure().isPresent()) {
            return "failed";
        }
        return condition.copy().isPresent() ? "copying" : "live";
    }

    private static @Nullable String note(ReplicaCondition condition) {
        return condition
                .failure()
                .or(() -> condition.copy().map(copy -> "offset " + copy.offset() + " of " + copy.targetOffset()))
                .orElse(null);
    }

    /** The offsets of partitions that have a working leader. */
    private record Offsets(
            Map<TopicPartition, ListOffsetsResultInfo> start,
            Map<TopicPartition, ListOffsetsResultInfo> stable,
            Map<TopicPartition, ListOffsetsResultInfo> end) {

        private static Object of(Map<TopicPartition, ListOffsetsResultInfo> offsets, TopicPartition partition) {
            return Optional.ofNullable(offsets.get(partition))
                    .<Object>map(ListOffsetsResultInfo::offset)
                    .orElse("unknown");
        }
    }

    private Offsets offsets(
            Admin admin,
            List<TopicPartitionInfo> partitions,
            Map<Integer, Map<Integer, ReplicaCondition>> conditions,
            Map<TopicPartition, StorageReport.Led> tiered) {
        List<TopicPartition> led = partitions.stream()
                .filter(partition -> isLed(partition, conditions))
                .map(partition -> new TopicPartition(wanted.topic(), partition.partition()))
                .toList();
        Map<TopicPartition, ListOffsetsResultInfo> end =
                cluster.offsetsOfLed(admin, led, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        List<TopicPartition> startKnown = end.keySet().stream()
                .filter(id ->
                        !tiered.containsKey(id) || tiered.get(id).condition().knowsStart())
                .toList();
        return new Offsets(
                cluster.offsetsOfLed(admin, startKnown, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED),
                cluster.offsetsOfLed(admin, end.keySet(), OffsetSpec.latest(), IsolationLevel.READ_COMMITTED),
                end);
    }

    /** Whether the leader's replica works. Until a new leader is elected, the metadata name the last one. */
    private static boolean isLed(
            TopicPartitionInfo partition, Map<Integer, Map<Integer, ReplicaCondition>> conditions) {
        return partition.leader() != null
                && !partition.leader().isEmpty()
                && Optional.ofNullable(conditions
                                .getOrDefault(partition.leader().id(), Map.of())
                                .get(partition.partition()))
                        .flatMap(ReplicaCondition::failure)
                        .isEmpty();
    }

    private static List<Map<String, Object>> rows(
            TopicPartition id,
            TopicPartitionInfo partition,
            Offsets offsets,
            Map<Integer, Map<TopicPartition, ReplicaInfo>> replicas,
            Map<Integer, Map<Integer, ReplicaCondition>> conditions) {
        Optional<ListOffsetsResultInfo> latest =
                Optional.ofNullable(offsets.end().get(id));
        Object epoch = latest.isEmpty()
                ? "unknown"
                : latest.get().leaderEpoch().map(Object.class::cast).orElse(null);
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Node replica : partition.replicas()) {
            ReplicaInfo info = replicas.getOrDefault(replica.id(), Map.of()).get(id);
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("partition", partition.partition());
            row.put("node", replica.id());
            row.put("role", latest.isPresent() && partition.leader().id() == replica.id() ? "leader" : "follower");
            Optional<ReplicaCondition> condition = Optional.ofNullable(
                    conditions.getOrDefault(replica.id(), Map.of()).get(partition.partition()));
            row.put(
                    "state",
                    info == null
                            ? "offline"
                            : condition.map(PartitionDescribeCommand::state).orElse("live"));
            row.put("epoch", epoch);
            row.put("start", Offsets.of(offsets.start(), id));
            row.put("stable", Offsets.of(offsets.stable(), id));
            row.put("end", Offsets.of(offsets.end(), id));
            row.put("bytes", info == null ? null : info.size());
            row.put("lag", info == null ? null : info.offsetLag());
            row.put("note", condition.map(PartitionDescribeCommand::note).orElse(null));
            rows.add(row);
        }
        return rows;
    }
}
