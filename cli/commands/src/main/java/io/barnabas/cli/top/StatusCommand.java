package io.barnabas.cli.top;

import io.barnabas.cli.balance.BalanceText;
import io.barnabas.cli.balance.BalancerClient;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Verdicts;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.HealthRule;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.ProductionReport;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.common.config.HostPort;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Shows the nodes' verdict on the health of the cluster, and the problems that only a client can see. */
@Command(
        name = "status",
        description = {
            "Check the health of the cluster, and show how to fix each problem.",
            "The exit code is 0 when every node responds, every partition can commit with all its replicas"
                    + " in sync, and the disks and the remote storage work. Otherwise it is 1. A warning about the"
                    + " setup, such as a single voter, does not change the exit code."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas status",
            "  barnabas status --production",
            "  barnabas status --output json"
        })
public final class StatusCommand extends ClientCommand implements Callable<Integer> {

    private static final Duration BALANCER_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    private Output output;

    @Option(
            names = "--production",
            description =
                    "Check instead whether the cluster is set up for production: replicas, racks, backups, queues, listeners, certificates, heap, file limits and clocks. The exit code is 1 if there is an objection.")
    private boolean production;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            split = ",",
            description =
                    "The http.listener of nodes to ask what they wait for, if the cluster does not answer or has no quorum (default: port 9090 of each bootstrap server with port 9092).")
    private List<String> http = new ArrayList<>();

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        if (production) {
            return checkProduction(out);
        }
        List<HostPort> named = http.stream()
                .map(address -> HostPort.parse(address)
                        .orElseThrow(() -> new ParameterException(
                                spec.commandLine(), "'" + address + "' is not valid for --http; expected HOST:PORT")))
                .toList();
        Verdict verdict;
        Optional<BalanceReport> balance;
        try (Admin admin = cluster.admin()) {
            verdict = verdict(admin);
            // The JSON is that of /api/v1/health, and nothing else.
            balance = verdict.hasQuorum() && output.format() != Output.Format.JSON
                    ? new BalancerClient(cluster, admin).statusIfAny(BALANCER_TIMEOUT)
                    : Optional.empty();
        } catch (CommandFailedException e) {
            // Refused connections have no cause.
            boolean isUnanswered = e.isTransient() || e.getCause() == null;
            if (isUnanswered && !showStartingNodes(named) && named.isEmpty()) {
                throw new CommandFailedException(
                        e.getMessage() + ". To see what starting nodes wait for, add --http with their http.listener",
                        e);
            }
            throw e;
        }
        if (!verdict.hasQuorum()) {
            showStartingNodes(named);
        }
        if (output.format() == Output.Format.JSON) {
            output.one(out, ReportJson.fields(verdict));
        } else {
            lines(verdict, Instant.now()).forEach(out::println);
            balance.map(BalanceText::statusLines).orElse(List.of()).forEach(out::println);
        }
        return verdict.status().isWorking() ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    /** Prints why nodes are still starting, such as an outdated voter, and returns whether any is. */
    private boolean showStartingNodes(List<HostPort> named) {
        List<StartingNodes.Answer> answers = StartingNodes.ask(
                named.isEmpty() ? StartingNodes.usualAddresses(cluster.bootstrap()) : named, cluster.settings());
        answers.stream()
                .filter(answer -> answer.isStarting() || !named.isEmpty())
                .forEach(answer -> spec.commandLine().getErr().println(answer.address() + ": " + answer.text()));
        return answers.stream().anyMatch(StartingNodes.Answer::isStarting);
    }

    private int checkProduction(PrintWriter out) {
        ProductionReport report = AdminApiClient.ask(cluster, AdminApis.PRODUCTION_CHECK, Nothing.INSTANCE);
        if (output.isJson()) {
            output.one(out, ReportJson.fields(report));
        } else {
            for (ProductionReport.Check check : report.checks()) {
                out.println((check.objections().isEmpty() ? "ok    " : "FAIL  ") + check.title());
                check.objections().forEach(objection -> {
                    out.println("        " + objection.text());
                    out.println("        Fix: " + objection.fix());
                });
            }
            long failed = report.checks().stream()
                    .filter(check -> !check.objections().isEmpty())
                    .count();
            out.println(
                    report.ready()
                            ? "The cluster is ready for production"
                            : "The cluster is not ready for production: " + failed + " of "
                                    + report.checks().size() + " checks failed");
        }
        return report.ready() ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private Verdict verdict(Admin admin) {
        Collection<Node> nodes = Verdicts.nodes(cluster, admin);
        List<Node> unreachable = cluster.unreachable(nodes);
        List<Node> unexpected =
                unreachable.stream().filter(node -> !node.isFenced()).toList();
        if (!unexpected.isEmpty() && 2 * unreachable.size() >= nodes.size()) {
            List<Node> reachable =
                    nodes.stream().filter(node -> !unreachable.contains(node)).toList();
            return withoutMajority(nodes, unreachable).with(Verdicts.outdatedVoters(cluster, reachable));
        }
        List<Finding> ofClient = new ArrayList<>();
        if (!unexpected.isEmpty()) {
            ofClient.add(cannotConnect(
                    Finding.Kind.OTHER,
                    unexpected,
                    "Check that the node is running, and that clients can reach this address (advertised.listeners)"));
        }
        return Verdicts.ask(cluster, admin).with(ofClient);
    }

    /**
     * When half of all nodes or more are down, the others cannot agree that they are. The verdict then has this one finding,
     * since all others follow from it, and no partition counts as known.
     */
    private static Verdict withoutMajority(Collection<Node> nodes, List<Node> unreachable) {
        Finding finding = cannotConnect(
                Finding.Kind.NO_QUORUM,
                unreachable,
                "Start the nodes that are down. Without a majority of its nodes, the cluster cannot report"
                        + " its health. " + HealthRule.LOST_QUORUM_ADVICE);
        return new Verdict(
                Severity.ERROR,
                new Verdict.Nodes(nodes.size(), nodes.size() - unreachable.size(), 0, unreachable.size()),
                Verdict.Partitions.NOT_COUNTED,
                List.of(finding),
                List.of(),
                null);
    }

    private static Finding cannotConnect(Finding.Kind kind, List<Node> nodes, String advice) {
        return new Finding(
                Severity.ERROR,
                kind,
                "Cannot connect to " + ClusterClient.places(nodes) + ".",
                advice,
                nodes.stream().map(Node::id).toList(),
                List.of());
    }

    /** Returns the verdict as text: a summary if everything works, the findings, and the figures of the remote storage. */
    static List<String> lines(Verdict verdict, Instant now) {
        List<String> lines = new ArrayList<>();
        if (verdict.status().isWorking()) {
            lines.add((verdict.status() == Severity.OK ? "All is well: " : "The cluster works, with warnings: ")
                    + Counts.of(verdict.nodes().total(), "node") + ", "
                    + Counts.of(verdict.partitions().total(), "partition")
                    + ", each with a leader and all replicas in sync");
        }
        verdict.findings()
                .forEach(finding ->
                        lines.add((finding.severity() == Severity.WARNING ? "Warning: " : "") + finding.line()));
        Optional.ofNullable(verdict.storage()).ifPresent(storage -> lines.add(StorageSummary.of(storage, now)));
        return lines;
    }
}
