package io.barnabas.cli.aside;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import io.barnabas.net.common.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes set-aside logs. */
@Command(
        name = "delete",
        description = {
            "Permanently delete set-aside logs.",
            "They may hold the last copy of their records. Without a terminal, the command requires --yes."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas set-aside delete orders:0",
            "  barnabas set-aside delete --node 3 --dry-run"
        })
public final class SetAsideDeleteCommand implements Runnable {

    private static final int LOGS_PER_REQUEST = 100;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Selection selection;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Override
    public void run() {
        selection.requireGiven();
        report.run(confirmation, () -> {
            try (SetAsideClient client = new SetAsideClient(cluster)) {
                Map<Integer, List<Log>> byNode = selection.require(client).stream()
                        .collect(Collectors.groupingBy(Log::node, TreeMap::new, Collectors.toList()));
                // A request without ids checks the permission.
                byNode.keySet().forEach(node -> client.ask(node, AdminApis.SET_ASIDE_DELETE, Query.of(List.of())));
                List<String> losses = byNode.values().stream()
                        .map(logs -> "This permanently deletes " + describe(logs)
                                + ", which may hold records that no replica has.")
                        .toList();
                if (confirmation.isDryRun()) {
                    confirmation.proceed(() -> losses);
                } else {
                    confirmation.demand(() -> losses);
                    byNode.forEach((node, logs) -> delete(client, node, logs));
                }
            }
        });
    }

    private void delete(SetAsideClient client, int node, List<Log> logs) {
        Set<String> ids = logs.stream().map(Log::id).collect(Collectors.toSet());
        ids.stream()
                .gather(Gatherers.windowFixed(LOGS_PER_REQUEST))
                .forEach(page -> client.ask(node, AdminApis.SET_ASIDE_DELETE, Query.of(page)));
        List<Log> left = client.list(node).logs().stream()
                .filter(log -> ids.contains(log.id()))
                .toList();
        if (!left.isEmpty()) {
            throw new CommandFailedException("could not delete " + describe(left) + "; check the node's log");
        }
        report.messages().println("deleted " + describe(logs));
    }

    private static String describe(List<Log> logs) {
        return Counts.of(logs.size(), "set-aside log") + " with "
                + Sizes.inWords(logs.stream().mapToLong(Log::bytes).sum()) + " on node "
                + logs.getFirst().node() + " ("
                + Words.some(logs.stream().map(Selection::name).distinct().toList()) + ")";
    }
}
