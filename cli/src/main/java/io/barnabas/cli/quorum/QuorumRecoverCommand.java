package io.barnabas.cli.quorum;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.recovery.QuorumRecovery;
import io.barnabas.net.node.recovery.RecoveryPlan;
import io.barnabas.net.node.recovery.RecoveryProgress;
import io.barnabas.net.node.recovery.rules.Loss;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Brings a cluster back from one of its survivors, after a majority of the voters is lost. */
@Command(
        name = "recover",
        description = {
            "Recover a cluster after a majority of its voters is permanently lost.",
            "Stop one surviving node and run this command on its machine, while all other surviving nodes"
                    + " are running. The command shows what survives, what may be LOST and which nodes will be"
                    + " excluded, and asks for confirmation. It then makes this node the only voter, runs the node"
                    + " until all partitions are recovered, and stops it again. New nodes receive the missing"
                    + " replicas when they join.",
            "The exit code is 0 only when every partition can commit, serves what the survivors held, and has lost"
                    + " nothing that the plan did not announce. The command may be interrupted and repeated."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quorum recover --config node.properties --dry-run",
            "  barnabas quorum recover --config node.properties"
        })
final class QuorumRecoverCommand implements Runnable {

    private static final String UNFINISHED =
            ". The metadata is recovered. Recovery of the partitions continues when you start this node or"
                    + " repeat the command";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The node's settings file, node.properties.")
    private Path config;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Option(
            names = "--lost",
            paramLabel = "ID",
            split = ",",
            description = "Nodes to treat as lost even though their address accepts connections, for example"
                    + " through a proxy.")
    private Set<Integer> lost = new HashSet<>();

    @Option(
            names = "--from-copy",
            description = "Continue a cluster of one node whose directories were restored from a copy or a snapshot."
                    + " Run this before the node starts, so that it does not reuse producer ids.")
    private boolean isCopy;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Durations.Converter.class,
            defaultValue = "10m",
            description = "How long to wait for the other surviving nodes and the partitions (default:"
                    + " ${DEFAULT-VALUE}).")
    private Duration wait;

    @Override
    public void run() {
        PrintWriter out = output.messages();
        try {
            NodeConfig node = NodeConfig.read(config, spec.commandLine().getErr()::println);
            requireNodeUser(node);
            RecoveryPlan plan;
            try (QuorumRecovery recovery = QuorumRecovery.open(node, lost, isCopy)) {
                plan = recovery.plan();
                RecoveryPlanText.lines(plan, isCopy).forEach(out::println);
                if (confirmation.isDryRun()) {
                    out.println("This was a dry run: nothing was changed");
                    printJson(plan, null, List.of());
                    return;
                }
                confirmation.requireWord("recover");
                out.println("The metadata is recovered; the previous metadata is kept in " + recovery.apply(plan));
                out.flush();
            }
            Progress progress = finish(node, out);
            List<String> unannounced = plan.unannounced(progress.losses);
            printJson(plan, progress.failures, unannounced);
            report(node, progress, unannounced, out);
        } catch (InvalidNodeConfigException | DataDirectoryException | IOException e) {
            throw new CommandFailedException(Failures.line(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /** The command writes as the node does, and the node could not open files that belong to root. */
    static void requireNodeUser(NodeConfig node) throws IOException {
        NodeUser.of(node.metadataDir(), node.metadataDir()).account().ifPresent(account -> {
            String user = account.owner().getName();
            throw new CommandFailedException(node.metadataDir() + " belongs to the user " + user
                    + ", so the command must not run as root; run it with 'sudo -u " + user + "'");
        });
    }

    /** Runs the node in this process: so the command needs no login, and works the same under any service manager. */
    private Progress finish(NodeConfig node, PrintWriter out) throws InterruptedException {
        Progress progress = new Progress(out);
        AtomicReference<@Nullable Node> running = new AtomicReference<>();
        FutureTask<Void> run = new FutureTask<>(() -> {
            Node.start(node, progress, running::set).close();
            return null;
        });
        Thread thread = Thread.ofPlatform().name("recovery-node").start(run);
        try {
            if (!new ProgressWait(wait, progress::did).await(run::isDone, () -> progress.awaited)) {
                throw new CommandFailedException(
                        "timed out after " + Durations.inWords(wait) + " waiting for " + progress.awaited + UNFINISHED);
            }
            run.get();
        } catch (ExecutionException e) {
            throw new CommandFailedException(
                    "node " + node.nodeId() + " stopped: " + Causes.message(e) + UNFINISHED, e);
        } finally {
            while (!thread.join(Duration.ofMillis(20))) {
                Optional.ofNullable(running.getAndSet(null)).ifPresent(Node::close);
            }
        }
        return progress;
    }

    /** @param failures a sentence for each partition that cannot commit in the end; null in a dry run */
    private void printJson(RecoveryPlan plan, @Nullable List<String> failures, List<String> unannounced) {
        if (output.isJson()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("outcome", failures == null ? "planned" : "recovered");
            fields.put("plan", plan);
            fields.put("failures", failures);
            fields.put("unannounced", unannounced);
            Output.json(spec.commandLine().getOut(), fields);
        }
    }

    private void report(NodeConfig node, Progress progress, List<String> unannounced, PrintWriter out) {
        out.println("The settings may be outdated, so retention and compaction are suspended. When the cluster is"
                + " running, check the settings and run '" + Program.line("barnabas quorum confirm-settings") + "'.");
        out.println("Some transactions may still be open. When the cluster is running, restart their producers"
                + " and run '" + Program.line("barnabas transaction hanging")
                + "'. Abort each transaction that no coordinator knows with '"
                + Program.line("barnabas transaction abort --partition TOPIC:P --producer ID")
                + "'. Until then, it blocks read_committed consumers.");
        out.flush();
        progress.failures.forEach(failure -> spec.commandLine().getErr().println("barnabas: " + failure));
        unannounced.forEach(loss -> spec.commandLine().getErr().println("barnabas: not in the plan: " + loss));
        String start = Program.line("barnabas node start --config " + Program.quoted(config));
        if (!progress.failures.isEmpty()) {
            throw new CommandFailedException("the metadata quorum is recovered, but " + progress.failures.size()
                    + " of " + Counts.of(progress.partitions, "partition") + " cannot commit. Start node "
                    + node.nodeId()
                    + ", then run 'barnabas status' to see what to do. Groups may have read beyond the ends of"
                    + " these partitions, and would skip new records. Keep their producers and consumers stopped"
                    + " until the partitions are back, and reset each offset that 'barnabas group describe' shows"
                    + " beyond the end");
        }
        if (!unannounced.isEmpty()) {
            throw new CommandFailedException("the recovery is finished, but the partitions listed above may lack more"
                    + " records than the plan announced. Do not repeat the command; start node " + node.nodeId()
                    + ", and keep the disks of the excluded nodes");
        }
        out.println("The cluster is recovered: " + Counts.of(progress.partitions, "partition")
                + " checked, each has a leader and can commit. Start node " + node.nodeId()
                + " now, with its service manager or with this command:");
        out.println("  " + start);
        if (isCopy) {
            return;
        }
        out.println("Then add new nodes, or bring excluded ones back with '" + Program.line("barnabas quorum rejoin")
                + "', which keeps their records. The replication factor of each topic is restored"
                + " automatically. Until then, records are acknowledged by fewer replicas, regardless of"
                + " min.insync.replicas.");
    }

    /** Prints what the node does, and remembers the outcome. */
    private static final class Progress implements RecoveryProgress {

        private final PrintWriter out;
        private volatile String awaited = "this node to read its logs";
        private volatile int partitions;
        private volatile List<Loss> losses = List.of();
        private volatile List<String> failures = List.of("the node has not checked its partitions");

        Progress(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void waitsFor(String what) {
            awaited = what;
        }

        @Override
        public void did(String what) {
            out.println(what);
            out.flush();
        }

        @Override
        public void finished(int checked, List<String> offline, List<Loss> lost) {
            losses = lost;
            partitions = checked;
            failures = offline;
        }
    }
}
