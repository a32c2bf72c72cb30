package io.barnabas.cli.balance;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.BalanceRequest.Action;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Shows the balancer's plan, and has it carried out. */
@Command(
        name = "balance",
        description = {
            "Show or apply the plan that balances replicas and leaders across the nodes.",
            "Without an option, the command changes nothing. Once a plan is applied, the cluster performs"
                    + " the moves even after this command exits. 'barnabas config set nodes"
                    + " balance.mode=off|leaders|heal|all' controls what the cluster balances automatically."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas balance", "  barnabas balance --apply", "  barnabas balance --history"})
public final class BalanceCommand extends ClientCommand implements Runnable {

    private static final int MOST_SHOWN = 20;

    @Mixin
    private Output output;

    @ArgGroup
    private Choice choice = new Choice();

    @Option(names = "--no-wait", description = "With --apply: return as soon as the cluster has accepted the request.")
    private boolean noWait;

    /** The options that exclude each other. */
    static final class Choice {
        @Option(
                names = "--apply",
                description = "Apply the plan regardless of balance.mode, and wait until it is complete.")
        private boolean apply;

        @Option(
                names = "--stop",
                description = "Cancel an earlier --apply. Moves that have already started run to completion.")
        private boolean stop;

        @Option(names = "--history", description = "Show the last 100 moves, newest first.")
        private boolean history;
    }

    @Override
    public void run() {
        if (noWait && !choice.apply) {
            throw new ParameterException(spec.commandLine(), "--no-wait needs --apply");
        }
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin()) {
            BalancerClient balancer = new BalancerClient(cluster, admin);
            if (choice.apply) {
                apply(balancer, out);
            } else if (choice.stop) {
                stop(balancer, out);
            } else if (choice.history) {
                history(balancer.ask(BalanceRequest.of(Action.STATUS)), out);
            } else {
                show(balancer.ask(BalanceRequest.of(Action.PLAN)), out);
            }
        }
    }

    private void apply(BalancerClient balancer, PrintWriter out) {
        PrintWriter notes = output.messages();
        BalanceReport planned = balancer.ask(BalanceRequest.of(Action.APPLY));
        notes.println("Planned: " + BalanceText.summary(planned.planned()));
        if (noWait) {
            notes.println("'barnabas balance' shows the progress");
            if (output.isJson()) {
                show(planned, out);
            }
            return;
        }
        notes.flush();
        balancer.await(
                new Progress(spec.commandLine()),
                report -> report.progress() == null || !report.progress().requested());
        BalanceReport after = balancer.ask(BalanceRequest.of(Action.PLAN));
        show(after, out);
        out.flush();
        List<String> waits = BalanceText.waits(after);
        if (after.planned().count() > 0 || !waits.isEmpty()) {
            throw new CommandFailedException("the cluster is not balanced: "
                    + (waits.isEmpty()
                            ? "the request was cancelled, or the cluster has changed in the"
                                    + " meantime; run the command again"
                            : waits.getFirst()));
        }
    }

    private void stop(BalancerClient balancer, PrintWriter out) {
        BalanceReport report = balancer.ask(BalanceRequest.of(Action.STOP));
        if (output.isJson()) {
            show(report, out);
            return;
        }
        out.println("The request is cancelled. Still in progress: "
                + Words.count(report.moving().count(), "move"));
        if (report.mode() != Mode.OFF) {
            out.println("The cluster continues to balance automatically with balance.mode="
                    + ReportJson.label(report.mode())
                    + "; to stop that, run 'barnabas config set nodes balance.mode=off'");
        }
    }

    private void history(BalanceReport report, PrintWriter out) {
        output.rows(
                out,
                report.history().stream()
                        .map(move -> {
                            if (output.isJson()) {
                                return ReportJson.fields(move);
                            }
                            Map<String, Object> row = new LinkedHashMap<>();
                            row.put(
                                    "ended",
                                    Instant.ofEpochMilli(move.endedMs()).truncatedTo(ChronoUnit.SECONDS));
                            row.putAll(row(move));
                            row.put("result", move.cancelled() ? "cancelled" : "done");
                            return row;
                        })
                        .toList());
    }

    private void show(BalanceReport report, PrintWriter out) {
        if (output.isJson()) {
            output.one(out, ReportJson.fields(report));
            return;
        }
        output.rows(out, report.nodes().stream().map(BalanceCommand::row).toList());
        if (report.moving().count() > 0) {
            out.println();
            out.println("In progress: " + BalanceText.summary(report.moving()));
            list(report.moving(), out);
        }
        out.println();
        if (report.planned().count() > 0) {
            out.println("Planned: " + BalanceText.summary(report.planned()));
            list(report.planned(), out);
            out.println();
        }
        BalanceText.progress(report).ifPresent(out::println);
        report.obstacles().forEach(obstacle -> out.println(obstacle.text()));
        report.advice().forEach(out::println);
        out.println(conclusion(report));
    }

    private static String conclusion(BalanceReport report) {
        String mode = "balance.mode=" + ReportJson.label(report.mode());
        if (report.planned().count() == 0) {
            boolean isEven = report.obstacles().isEmpty() && report.moving().count() == 0;
            return (isEven ? "The cluster is balanced" : "No further moves are possible now") + " (" + mode + ")";
        }
        if (report.progress() != null && report.progress().requested()) {
            return "The cluster is applying this plan; 'barnabas balance --stop' cancels it";
        }
        return "'barnabas balance --apply' applies this plan now"
                + (report.mode() == Mode.ALL
                        ? "; with " + mode + ", the cluster also applies it automatically"
                        : " (" + mode + ")");
    }

    private void list(BalanceReport.Moves moves, PrintWriter out) {
        output.rows(
                out,
                moves.first().stream()
                        .limit(MOST_SHOWN)
                        .map(BalanceCommand::row)
                        .toList());
        if (moves.count() > MOST_SHOWN) {
            out.println("and " + (moves.count() - MOST_SHOWN) + " more; --output json lists them");
        }
    }

    private static Map<String, Object> row(BalanceReport.Item move) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", move.partition());
        row.put("move", BalanceText.way(move));
        boolean isCopying = move.endedMs() == 0 && move.copiedBytes() > 0;
        row.put("size", (isCopying ? Words.size(move.copiedBytes()) + " of " : "") + Words.size(move.bytes()));
        row.put("reason", BalanceText.reason(move.reason()));
        return row;
    }

    private static Map<String, Object> row(BalanceReport.Node node) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", node.id());
        row.put("rack", node.rack());
        row.put("state", ReportJson.label(node.state()) + (node.voter() ? ", voter" : ""));
        row.put("replicas", change(node.load().replicas(), node.plannedLoad().replicas(), Long::toString));
        row.put("leaders", change(node.load().leaders(), node.plannedLoad().leaders(), Long::toString));
        row.put("size", change(node.load().bytes(), node.plannedLoad().bytes(), Words::size));
        row.put(
                "traffic",
                change(
                        node.load().bytesPerSecond(),
                        node.plannedLoad().bytesPerSecond(),
                        rate -> Words.size(rate) + "/s"));
        row.put("diskUse", node.diskPercent() < 0 ? null : node.diskPercent() + " %");
        return row;
    }

    private static String change(long before, long after, LongFunction<String> inWords) {
        String first = inWords.apply(before);
        return first.equals(inWords.apply(after)) ? first : first + " -> " + inWords.apply(after);
    }
}
