package io.barnabas.cli.top;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.cli.shared.TrailingMarkers;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the state of a cluster, updated every two seconds. */
@Command(
        name = "top",
        description =
                "Show the nodes, the busiest topics and the groups with the most lag, refreshed every two seconds.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas top", "  barnabas top --once --output json"})
public final class TopCommand extends ClientCommand implements Runnable {

    private static final long PAUSE_MS = 2_000;
    private static final int SHOWN = 10;

    @Mixin
    private Output output;

    @Option(names = "--once", description = "Measure for two seconds, print the result once, and exit.")
    private boolean once;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        try (Admin admin = cluster.admin();
                TrailingMarkers markers = new TrailingMarkers(cluster)) {
            ClusterSnapshot before = ClusterSnapshot.at(cluster, admin, markers);
            do {
                Pause.ofMillis(PAUSE_MS);
                ClusterSnapshot now = ClusterSnapshot.at(cluster, admin, markers);
                if (output.isJson()) {
                    Output.jsonLine(out, TopJson.of(Instant.now(), now, now.rates(before)));
                } else {
                    if (!once) {
                        StandardOutput.clearScreen(out);
                    }
                    show(out, now, now.rates(before));
                }
                out.flush();
                before = now;
            } while (!once);
        }
    }

    private static void show(PrintWriter out, ClusterSnapshot now, Map<String, Double> rates) {
        out.printf(
                Locale.ROOT,
                "%d of %d nodes live, %d partitions, %d without a leader that can commit, %d under-replicated%n%n",
                now.verdict().nodes().live(),
                now.verdict().nodes().total(),
                now.verdict().partitions().total(),
                now.verdict().unavailable().size(),
                now.verdict().partitions().underReplicated());
        out.printf("%-6s %-28s %8s%n", "NODE", "ADDRESS", "LEADS");
        now.nodes().stream()
                .sorted(Comparator.comparingInt(Node::id))
                .forEach(node -> out.printf(
                        Locale.ROOT,
                        "%-6d %-28s %8s%n",
                        node.id(),
                        node.host() + ":" + node.port(),
                        node.isFenced() ? "fenced" : Long.toString(now.leads(node))));
        out.printf("%n%-35s %8s%n", "TOPIC", "WRITES/S");
        rates.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SHOWN)
                .forEach(topic -> out.printf(Locale.ROOT, "%-35s %8.0f%n", topic.getKey(), topic.getValue()));
        rates.entrySet().stream()
                .filter(topic -> topic.getValue() > 0)
                .max(Map.Entry.comparingByValue())
                .ifPresent(topic ->
                        out.println("The producers and their busiest partitions: 'barnabas client list --topic "
                                + topic.getKey() + "'"));
        out.printf("%n%-35s %8s%n", "GROUP", "TO READ");
        now.lags().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(SHOWN)
                .forEach(group -> out.printf(Locale.ROOT, "%-35s %8d%n", group.getKey(), group.getValue()));
    }
}
