package io.barnabas.cli.node;

import io.barnabas.cli.aside.LeavingNodes;
import io.barnabas.cli.balance.BalanceText;
import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Goal;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.BalanceRequest.Action;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes nodes from the cluster for good. */
@Command(
        name = "decommission",
        description = {
            "Remove a node from the cluster after moving its replicas and its voter role to other nodes.",
            "The node may be live or lost. It is unregistered once it has stopped. If you interrupt the"
                    + " command, the cluster continues the decommission; run the command again to wait for it."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas node decommission 3", "  barnabas node decommission 4 5 --dry-run"})
public final class NodeDecommissionCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(index = "0", paramLabel = "N", description = "The node's id.")
    private int first;

    @Parameters(
            index = "1..*",
            paramLabel = "MORE",
            description = "The ids of more nodes to decommission at the same time.")
    private List<Integer> more = new ArrayList<>();

    private List<Integer> nodes = List.of();

    @Option(
            names = "--keep-running",
            description = "Return as soon as the nodes have no replicas and are not voters. Each node is"
                    + " unregistered when it stops.")
    private boolean keepsRunning;

    @Option(
            names = "--undo",
            description = "Cancel the decommission, or allow nodes that were already removed to join again.")
    private boolean undo;

    /**
     * The result for {@code --output json}.
     *
     * @param outcome planned, emptied, removed or kept
     * @param moveCount the number of moves that were planned
     * @param bytes the bytes that they copy
     * @param moves the first of them
     */
    record Result(List<Integer> nodes, String outcome, int moveCount, long bytes, List<Move> moves) {}

    record Move(String partition, List<Integer> target) {}

    @Override
    public void run() {
        nodes = Stream.concat(Stream.of(first), more.stream()).distinct().toList();
        PrintWriter out = output.messages();
        try (Admin admin = cluster.admin()) {
            BalancerClient balancer = new BalancerClient(cluster, admin);
            Result result;
            if (undo) {
                undo(admin, balancer, out);
                result = new Result(nodes, outcome(), 0, 0L, List.of());
            } else {
                BalanceReport.Moves planned = decommission(admin, balancer, out).planned();
                List<Move> moves = planned.first().stream()
                        .map(move -> new Move(move.partition(), move.to()))
                        .toList();
                result = new Result(nodes, outcome(), planned.count(), planned.bytes(), moves);
            }
            if (output.isJson()) {
                Output.json(spec.commandLine().getOut(), result);
            }
        }
    }

    private String outcome() {
        if (confirmation.isDryRun()) {
            return "planned";
        }
        return undo ? "kept" : keepsRunning ? "emptied" : "removed";
    }

    private void undo(Admin admin, BalancerClient balancer, PrintWriter out) {
        boolean dryRun = confirmation.isDryRun();
        balancer.ask(BalanceRequest.forNodes(Action.UNDO_DECOMMISSION, nodes, dryRun));
        List<Integer> registered = new ClusterReplicas(cluster, admin)
                .nodes().stream().map(Node::id).toList();
        for (int node : nodes) {
            if (registered.contains(node)) {
                out.println("node " + node + (dryRun ? " would stay" : " stays") + " in the cluster");
            } else {
                out.println("node " + node + " is not part of the cluster, and " + (dryRun ? "could" : "can")
                        + " join it as a new node");
            }
        }
    }

    /** Returns the balancer's plan at the beginning. */
    private BalanceReport decommission(Admin admin, BalancerClient balancer, PrintWriter out) {
        ClusterReplicas replicas = new ClusterReplicas(cluster, admin);
        nodes.forEach(replicas::node);
        new Permissions(cluster, admin).requireAlterCluster();
        Map<TopicPartition, TopicPartitionInfo> partitions = replicas.partitions();
        LeavingNodes.requireLeaders(
                cluster,
                admin,
                nodes,
                id -> partitions.containsKey(id)
                        && partitions.get(id).replicas().stream().map(Node::id).anyMatch(nodes::contains));
        confirmation.ask(() -> losses(balancer));
        BalanceReport plan = balancer.ask(BalanceRequest.forNodes(Action.DECOMMISSION, nodes, confirmation.isDryRun()));
        describe(plan, out);
        if (confirmation.isDryRun()) {
            return plan;
        }
        out.println("The decommission continues if you interrupt this command");
        try {
            warnOfTwoVoters(balancer.await(new Progress(spec.commandLine()), this::areEmpty), out);
            LeavingNodes.requireNoSetAsideLogs(cluster, nodes, out);
            nodes.forEach(node -> out.println("node " + node + " has no replicas"));
            if (!keepsRunning) {
                awaitGone(replicas, balancer, out);
            }
            return plan;
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.getMessage() + ". Run the same command to wait again, or 'barnabas node decommission "
                            + nodes.stream().map(String::valueOf).collect(Collectors.joining(" "))
                            + " --undo' to keep the node in the cluster",
                    e);
        }
    }

    /** Returns no sentence for a node that is decommissioned already, since the command then only waits. */
    private List<String> losses(BalancerClient balancer) {
        BalanceReport plan = balancer.ask(BalanceRequest.forNodes(Action.DECOMMISSION, nodes, true));
        List<String> losses = new ArrayList<>();
        for (BalanceReport.Node node : own(balancer.ask(BalanceRequest.of(Action.STATUS)))) {
            if (node.state() != NodeState.DECOMMISSIONED) {
                losses.add("This moves the " + Counts.of(node.replicas(), "replica")
                        + (node.voter() ? " and the voter role" : "") + " of node " + node.id()
                        + " to other nodes, deletes its local replicas, and unregisters the node when it is"
                        + " stopped.");
            }
        }
        if (!losses.isEmpty()) {
            plan.planned().first().stream()
                    .filter(move -> move.to().size() < move.from().size())
                    .forEach(move -> losses.add(move.partition() + " keeps only "
                            + Counts.of(move.to().size(), "replica") + "."));
            losses.add("Planned: " + BalanceText.summary(plan.planned()));
        }
        return losses;
    }

    private void describe(BalanceReport plan, PrintWriter out) {
        plan.planned().first().stream()
                .filter(move -> move.from().stream()
                        .anyMatch(node -> nodes.contains(node) && !move.to().contains(node)))
                .forEach(move -> out.println(move.partition() + " moves to nodes " + move.to()));
        for (BalanceReport.Node node : own(plan)) {
            if (node.replicas() == 0) {
                out.println("node " + node.id() + " has no replicas to move");
            }
            if (node.voter()) {
                out.println("node " + node.id()
                        + " stops being a voter in the metadata quorum; another node replaces it if one is"
                        + " available");
            }
        }
        if (plan.planned().count() > 0) {
            out.println("Planned: " + BalanceText.summary(plan.planned()));
        }
        plan.obstacles().stream()
                .filter(obstacle -> obstacle.goal() == Goal.DECOMMISSION && !obstacle.isNote())
                .forEach(obstacle -> out.println(obstacle.text()));
        out.flush();
    }

    private static void warnOfTwoVoters(BalanceReport report, PrintWriter out) {
        List<Integer> voters = report.nodes().stream()
                .filter(BalanceReport.Node::voter)
                .map(BalanceReport.Node::id)
                .toList();
        if (voters.size() == 2) {
            out.println("warning: the metadata quorum now has two voters, " + voters
                    + ", and stops if either fails. Add a node, or continue with one voter: 'barnabas quorum"
                    + " remove-voter " + voters.getLast() + "'");
        }
    }

    /** Returns those of the named nodes that are still registered. */
    private List<BalanceReport.Node> own(BalanceReport report) {
        return report.nodes().stream().filter(node -> nodes.contains(node.id())).toList();
    }

    private boolean areEmpty(BalanceReport report) {
        requireStillWanted(report);
        if (report.moving().count() == 0 && report.planned().count() == 0) {
            report.obstacles().stream()
                    .filter(obstacle -> obstacle.blocks(Goal.DECOMMISSION))
                    .findFirst()
                    .ifPresent(block -> {
                        throw new CommandFailedException(
                                block.text() + ". The decommission continues automatically when this is resolved");
                    });
        }
        return own(report).stream().allMatch(node -> node.replicas() == 0 && !node.voter());
    }

    private void requireStillWanted(BalanceReport report) {
        for (BalanceReport.Node node : own(report)) {
            if (node.state() != NodeState.DECOMMISSIONED) {
                throw new CommandFailedException("node " + node.id()
                        + " is no longer being decommissioned: the decommission was undone, or a new node"
                        + " has the same id");
            }
        }
    }

    private void awaitGone(ClusterReplicas replicas, BalancerClient balancer, PrintWriter out) {
        replicas.nodes().stream()
                .filter(node -> nodes.contains(node.id()) && !node.isFenced())
                .forEach(node -> out.println("stop node " + node.id() + " now; waiting until it has stopped"));
        out.flush();
        balancer.await(new Progress(spec.commandLine()), report -> {
            requireStillWanted(report);
            return own(report).isEmpty();
        });
        nodes.forEach(node -> out.println("node " + node + " is no longer part of the cluster"));
    }
}
