package io.barnabas.cli.upgrade;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.report.NodeRelease;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Raises the cluster's feature level to the newest that all nodes know. */
@Command(
        name = "finish",
        description = {
            "Raise the cluster's feature level after every node has been upgraded.",
            "This enables the features of the new release, and you cannot roll back afterwards. The"
                    + " command is rejected while any node is unreachable or runs an earlier release."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas upgrade finish"})
final class UpgradeFinishCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Override
    public void run() {
        PrintWriter out = output.messages();
        try (Admin admin = cluster.admin()) {
            ClusterReleases releases = ClusterReleases.of(cluster, admin);
            releases.obstacle().ifPresent(obstacle -> {
                throw new CommandFailedException("the upgrade cannot be finished yet: " + obstacle);
            });
            short newest = (short) releases.newest();
            if (newest <= releases.level()) {
                out.println("Nothing to finish: the cluster is at level " + releases.level()
                        + ", the highest level that all its nodes support");
                print(releases, "unchanged");
                return;
            }
            // Also for a script, whose log should show why the cluster behaves differently.
            new NewDefaults(cluster, admin).describe(releases).forEach(out::println);
            if (confirmation.proceed(() -> check(admin, releases))) {
                raise(admin, newest, false);
                out.println("The cluster is at level " + newest
                        + "; nodes can no longer be rolled back to a release that does not support this level");
                print(releases, "finished");
            } else {
                print(releases, "planned");
            }
        }
    }

    private void raise(Admin admin, short level, boolean validateOnly) {
        cluster.get(admin.updateFeatures(
                        Map.of(NodeRelease.LEVELS, new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions().validateOnly(validateOnly))
                .all());
    }

    private List<String> check(Admin admin, ClusterReleases releases) {
        raise(admin, (short) releases.newest(), true);
        List<String> sentences = new ArrayList<>();
        sentences.add("This permanently raises the feature level from " + releases.level() + " to " + releases.newest()
                + ". No node can then be rolled back to a release that does not support the new level.");
        releases.waiting().forEach(feature -> sentences.add("  new: " + feature));
        return sentences;
    }

    record Result(String outcome, int levelBefore, int newestLevel, List<String> features) {}

    private void print(ClusterReleases releases, String outcome) {
        if (output.isJson()) {
            Output.json(
                    spec.commandLine().getOut(),
                    new Result(outcome, releases.level(), releases.newest(), releases.waiting()));
        }
    }
}
