package io.barnabas.cli.upgrade;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.report.NodeRelease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the progress of an upgrade. */
@Command(
        name = "status",
        description = {
            "Show each node's release, the cluster's feature level, and whether the upgrade can be finished.",
            "Until the upgrade is finished, any node can be rolled back to the previous release."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas upgrade status"})
final class UpgradeStatusCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            ClusterReleases releases = ClusterReleases.of(cluster, admin);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("level", releases.level());
            fields.put("newestLevel", releases.newest());
            fields.put("state", state(releases));
            List<String> waiting = releases.waiting();
            List<Map<String, Object>> nodes = new ArrayList<>();
            releases.nodes().forEach((id, release) -> nodes.add(row(id, release)));
            if (output.format() == Output.Format.JSON) {
                fields.put("waiting", waiting);
                fields.put("nodes", nodes);
                output.one(spec.commandLine().getOut(), fields);
                return;
            }
            if (!waiting.isEmpty()) {
                fields.put("waiting", String.join("; ", waiting));
            }
            output.one(spec.commandLine().getOut(), fields);
            spec.commandLine().getOut().println();
            output.rows(spec.commandLine().getOut(), nodes);
        }
    }

    private static String state(ClusterReleases releases) {
        return readiness(releases)
                + (releases.awaitsUpgrade() ? ". The nodes serve no clients until the upgrade is finished" : "");
    }

    private static String readiness(ClusterReleases releases) {
        return releases.obstacle()
                .map(obstacle -> (releases.behind().isEmpty() ? "not ready: " : "under way: ") + obstacle)
                .orElse(
                        releases.newest() <= releases.level()
                                ? "finished: the cluster is at the newest level that its nodes know"
                                : "ready: 'barnabas upgrade finish' raises the level, and there is no way back then");
    }

    private static Map<String, Object> row(int id, Optional<NodeRelease> release) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("node", id);
        row.put("release", release.map(known -> known.version().orElse("older")).orElse("does not answer"));
        row.put("newestLevel", release.map(NodeRelease::newestLevel).orElse(null));
        return row;
    }
}
