package io.barnabas.cli.node;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Profile;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows which cluster a command line reaches. */
@Command(
        name = "info",
        description = {
            "Show the cluster's id, its metadata leader, the number of its topics, and its nodes.",
            "To check its health, use 'barnabas status'."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas cluster info"})
final class ClusterInfoCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin()) {
            DescribeClusterResult described =
                    admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
            Node leader = cluster.get(described.controller());
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("id", cluster.get(described.clusterId()));
            fields.put("profile", cluster.profile().map(Profile::name).orElse(null));
            fields.put("leader", leader == null ? null : leader.id());
            fields.put("topics", cluster.get(admin.listTopics().names()).size());
            List<Map<String, Object>> nodes = cluster.get(described.nodes()).stream()
                    .sorted(Comparator.comparingInt(Node::id))
                    .map(NodeListCommand::address)
                    .toList();
            if (output.isJson()) {
                fields.put("nodes", nodes);
                output.one(out, fields);
            } else {
                output.one(out, fields);
                out.println();
                output.rows(out, nodes);
            }
            cluster.doubt(admin).ifPresent(spec.commandLine().getErr()::println);
        }
    }
}
