package io.barnabas.cli.node;

import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the nodes, fenced ones too. */
@Command(
        name = "list",
        description = "List the nodes of the cluster, including fenced nodes, with their leader and replica counts.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas node list"})
public final class NodeListCommand extends ClientCommand implements Runnable {

    private static final Duration BALANCER_TIMEOUT = Duration.ofSeconds(2);

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            ClusterReplicas replicas = new ClusterReplicas(cluster, admin);
            Collection<TopicPartitionInfo> partitions = replicas.partitions().values();
            Optional<BalanceReport> report = new BalancerClient(cluster, admin).statusIfAny(BALANCER_TIMEOUT);
            List<Map<String, Object>> rows = new ArrayList<>();
            replicas.nodes().stream()
                    .sorted(Comparator.comparingInt(Node::id))
                    .forEach(node -> rows.add(row(node, partitions, report)));
            output.rows(spec.commandLine().getOut(), rows);
            cluster.doubt(admin).ifPresent(spec.commandLine().getErr()::println);
        }
    }

    /** Returns the first columns of a node's row. */
    static Map<String, Object> address(Node node) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", node.id());
        row.put("host", node.host());
        row.put("port", node.port());
        row.put("rack", node.rack());
        row.put("state", node.isFenced() ? "fenced" : "live");
        return row;
    }

    private static Map<String, Object> row(
            Node node, Collection<TopicPartitionInfo> partitions, Optional<BalanceReport> report) {
        Map<String, Object> row = address(node);
        row.put(
                "leads",
                partitions.stream()
                        .filter(partition ->
                                partition.leader() != null && partition.leader().id() == node.id())
                        .count());
        row.put(
                "replicas",
                partitions.stream()
                        .filter(partition ->
                                partition.replicas().stream().anyMatch(replica -> replica.id() == node.id()))
                        .count());
        row.put(
                "decommissioned",
                report.map(known -> isDecommissioned(node, known)).orElse(null));
        return row;
    }

    private static boolean isDecommissioned(Node node, BalanceReport report) {
        return report.nodes().stream()
                .anyMatch(known -> known.id() == node.id() && known.state() == NodeState.DECOMMISSIONED);
    }
}
