package io.barnabas.cli.quorum;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Program;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.recovery.Rejoin;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Brings a rival or excluded node back into its cluster, and keeps its records. */
@Command(
        name = "rejoin",
        description = {
            "Bring back a node that a recovery has excluded or left in a rival history.",
            "Stop the node and run this command on its machine, while the side that continues is running. The"
                    + " command shows its plan and asks for confirmation. It then sets all replicas of the node aside,"
                    + " and keeps its metadata under another name. The node joins the other side at its next start,"
                    + " and 'barnabas set-aside restore' copies its records into new topics.",
            "The command may be interrupted and repeated. If the other side uses the node's id, first set"
                    + " another node.id."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum rejoin --config node.properties --to 1@node1:9192 --dry-run",
            "  barnabas quorum rejoin --config node.properties --to 1@node1:9192"
        })
final class QuorumRejoinCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The node's settings file, node.properties.")
    private Path config;

    @Option(
            names = "--to",
            paramLabel = "ID@HOST:PORT",
            required = true,
            description = "The id and the Raft address of a running node of the side that continues.")
    private String to;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Override
    public void run() {
        Voter other = Voter.parse(to)
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "--to: '" + to + "' is not valid; expected ID@HOST:PORT, as in quorum.voters"));
        PrintWriter out = output.messages();
        try {
            NodeConfig node = NodeConfig.read(config, spec.commandLine().getErr()::println);
            QuorumRecoverCommand.requireNodeUser(node);
            try (Rejoin rejoin = Rejoin.open(node, other)) {
                Rejoin.Plan plan = rejoin.plan();
                show(plan, out);
                if (confirmation.isDryRun()) {
                    out.println("This was a dry run: nothing was changed");
                    printJson(Map.of("outcome", "planned", "plan", plan));
                    return;
                }
                confirmation.requireWord("rejoin");
                Rejoin.Kept kept = rejoin.apply(
                        plan, warning -> spec.commandLine().getErr().println("warning: " + warning));
                printJson(Map.of("outcome", "prepared", "plan", plan, "kept", kept));
                out.println("Node " + plan.node() + " has " + Counts.of(kept.logs(), "set-aside log")
                        + ", and its previous metadata is in " + String.join(", ", kept.directories()));
                out.println("Start the node now, with its service manager or with this command:");
                out.println("  " + Program.line("barnabas node start --config " + Program.quoted(config)));
                out.println("Then restore the records that '" + Program.line("barnabas set-aside list") + "' shows.");
            }
        } catch (InvalidNodeConfigException | DataDirectoryException | IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }

    private static void show(Rejoin.Plan plan, PrintWriter out) {
        out.println("Node " + plan.formerNode() + " leaves its history (" + plan.from() + ") and joins that of "
                + (plan.members().size() == 1 ? "node " : "nodes ")
                + Words.some(plan.members().stream().map(String::valueOf).toList()) + " (" + plan.to() + ")"
                + (plan.node() == plan.formerNode() ? "." : " as node " + plan.node() + "."));
        out.println("All its replicas are set aside, and clients cannot read their records until you restore them"
                + (plan.replicas().isEmpty() ? "." : ": " + Words.some(plan.replicas())));
        out.println("Its topics, settings, users, ACLs and committed offsets are NOT carried over.");
        if (plan.members().contains(plan.node())) {
            out.println("The other side still lists node " + plan.node()
                    + ". Its partitions that depend on this node's replicas stay offline until you recover them.");
        }
        if (plan.unreachable() > 0) {
            out.println("NOT set aside: " + Counts.of(plan.unreachable(), "replica")
                    + " on a disk that is no longer in log.dirs. If the disk still works, add it first; it must not"
                    + " be added with its files afterwards.");
        }
    }

    private void printJson(Map<String, Object> fields) {
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), new TreeMap<>(fields));
        }
    }
}
