package io.barnabas.cli.node;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the log directories of nodes. */
@Command(
        name = "log-dirs",
        description = {
            "Show the state, disk space and replicas of each log directory.",
            "A replica that is being moved is also listed in its new directory as 'moving', with the bytes"
                    + " copied so far."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas node log-dirs", "  barnabas node log-dirs 1 --replicas"})
public final class NodeLogDirsCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "ID", arity = "0..*", description = "Node ids (default: every live node).")
    private List<Integer> ids = List.of();

    @Option(names = "--replicas", description = "List the replicas in each directory.")
    private boolean replicas;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            Map<Boolean, List<Integer>> byFence = cluster
                    .get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes())
                    .stream()
                    .collect(Collectors.partitioningBy(
                            Node::isFenced, Collectors.mapping(Node::id, Collectors.toList())));
            List<Map<String, Object>> rows = new ArrayList<>();
            new TreeMap<>(admin.describeLogDirs(ids.isEmpty() ? byFence.get(false) : ids)
                            .descriptions())
                    .forEach((node, answer) -> cluster.get(answer).forEach((path, directory) -> {
                        if (replicas) {
                            rows.addAll(replicas(node, path, directory));
                        } else {
                            rows.add(row(node, path, directory));
                        }
                    }));
            output.rows(spec.commandLine().getOut(), rows);
            if (ids.isEmpty() && !requireNonNull(byFence.get(true)).isEmpty()) {
                spec.commandLine().getErr().println("skipped fenced nodes " + byFence.get(true));
            }
        }
    }

    private static Map<String, Object> row(int node, String path, LogDirDescription directory) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", node);
        row.put("directory", path);
        row.put("state", directory.error() == null ? "online" : "offline");
        row.put("replicas", directory.replicaInfos().size());
        row.put(
                "bytes",
                directory.replicaInfos().values().stream()
                        .mapToLong(ReplicaInfo::size)
                        .sum());
        row.put("usable", shown(directory.usableBytes()));
        row.put("total", shown(directory.totalBytes()));
        return row;
    }

    private static @Nullable Object shown(OptionalLong bytes) {
        return bytes.isPresent() ? bytes.getAsLong() : null;
    }

    private static List<Map<String, Object>> replicas(int node, String path, LogDirDescription directory) {
        List<Map<String, Object>> rows = new ArrayList<>();
        directory.replicaInfos().forEach((partition, info) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("node", node);
            row.put("directory", path);
            row.put("partition", PartitionRef.name(partition));
            row.put("state", directory.error() != null ? "offline" : info.isFuture() ? "moving" : "here");
            row.put("bytes", info.size());
            row.put("lag", info.offsetLag());
            rows.add(row);
        });
        rows.sort((a, b) -> requireNonNull(a.get("partition"))
                .toString()
                .compareTo(requireNonNull(b.get("partition")).toString()));
        return rows;
    }
}
