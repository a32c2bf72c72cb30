package io.barnabas.cli.node;

import io.barnabas.cli.shared.ClientCommand;
import java.io.PrintWriter;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves leadership away from a node. */
@Command(
        name = "drain",
        description = {
            "Move partition leadership off a node, and keep it off until you use --undo.",
            "The node keeps its replicas. It gets no replicas of new topics as long as other nodes can"
                    + " take them. It remains the leader of partitions that have no other live replica."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas node drain 2", "  barnabas node drain 2 --undo"})
public final class NodeDrainCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "N", description = "The node's id.")
    private int node;

    @Option(
            names = "--undo",
            description =
                    "Allow the node to lead partitions again. 'partition elect --all' moves leadership back to it.")
    private boolean undo;

    @Option(names = "--no-wait", description = "Do not wait until leadership is transferred.")
    private boolean noWait;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin()) {
            new ClusterReplicas(cluster, admin).node(node);
            Draining draining = new Draining(cluster, admin, node);
            draining.set(!undo);
            if (undo) {
                out.println("node " + node + " can lead partitions again");
            } else if (noWait) {
                out.println("node " + node + " is transferring leadership of its partitions");
            } else {
                draining.await(out);
                out.println("node " + node + " is drained: it leads no partition that another node could lead");
            }
        }
    }
}
