package io.barnabas.cli.upgrade;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Raises the cluster's feature level to the newest that all nodes know. */
@Command(
        name = "finish",
        description = {
            "Raise the cluster's feature level after every node has been upgraded.",
            "This enables the features of the new release, and you cannot roll back afterwards. The"
                    + " command is rejected while any node runs an earlier release, or is unreachable and not named with --lost."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas upgrade finish", "  barnabas upgrade finish --lost 3"})
final class UpgradeFinishCommand extends ClientCommand implements Runnable {

    /** The first version whose response has one result for all features. */
    private static final short VERSION = 2;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Option(
            names = "--lost",
            paramLabel = "ID",
            split = ",",
            description =
                    "Nodes that need not answer. They stay in the cluster, and can return only with the new release.")
    private Set<Integer> lost = new TreeSet<>();

    @Override
    public void run() {
        PrintWriter out = output.messages();
        try (Admin admin = cluster.admin()) {
            ClusterReleases releases = ClusterReleases.of(cluster, admin).without(lost);
            releases.obstacle().ifPresent(obstacle -> {
                throw new CommandFailedException("the upgrade cannot be finished yet: " + obstacle
                        + (releases.behind().isEmpty() ? "; start them, or name those that are lost with --lost" : ""));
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
                if (releases.awaitsUpgrade()) {
                    out.println("The nodes now open their logs; 'barnabas status' shows when they serve");
                }
                print(releases, "finished");
            } else {
                print(releases, "planned");
            }
        }
    }

    /** Kafka's {@code Admin} cannot name the lost nodes. */
    private void raise(Admin admin, short level, boolean validateOnly) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData().setValidateOnly(validateOnly);
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .setFeature(NodeRelease.LEVELS)
                        .setMaxVersionLevel(level)
                        .setUpgradeType(FeatureUpdate.UpgradeType.UPGRADE.code()));
        Tags.LOST_NODES.put(request, lost.stream().mapToLong(Integer::longValue).toArray());
        try (KafkaConnection connection =
                cluster.connect(cluster.get(admin.describeCluster().controller()), TIMEOUT)) {
            UpdateFeaturesResponseData response =
                    connection.call(ApiKeys.UPDATE_FEATURES, VERSION, request, UpdateFeaturesResponseData.class);
            if (response.errorCode() != Errors.NONE.code()) {
                ApiException refusal = Errors.forCode(response.errorCode()).exception(response.errorMessage());
                throw new CommandFailedException(cluster.advise(Failures.line(refusal)), refusal);
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    "no answer from the cluster at " + cluster.bootstrap() + ": " + Failures.line(e)
                            + ". 'barnabas upgrade status' shows whether the level was raised",
                    e);
        }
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
