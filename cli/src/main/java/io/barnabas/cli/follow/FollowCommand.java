package io.barnabas.cli.follow;

import io.barnabas.cli.link.MirrorOwners;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.feature.copy.mirror.CopiedTopics;
import io.barnabas.net.feature.copy.mirror.rules.TopicSelection;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Copies topics of another Kafka cluster while both run, until clients move over. */
@Command(
        name = "follow",
        description = {
            "Continuously copy topics from another Kafka cluster, with their settings and group offsets.",
            "Every record keeps its offset, so consumers can switch clusters without skipping or repeating"
                    + " records. The command runs until it is stopped, and resumes when it is started again. Clients"
                    + " can read the copied topics at any time, and can write to them after --finish."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas follow old-kafka:9092 --all",
            "  barnabas follow old-kafka:9092 --all --finish",
            "  barnabas follow old-kafka:9092 --topic orders --topic '^billing-'"
        })
public final class FollowCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "The bootstrap servers of the source cluster.")
    private String other;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "A properties file with the TLS and authentication settings for the source cluster, as"
                    + " for Kafka's tools.")
    private @Nullable Path otherConfig;

    @ArgGroup(multiplicity = "1")
    private Which which;

    /** The options that select topics. */
    static final class Which {

        @Option(names = "--all", description = "Copy all topics, including those created later.")
        private boolean all;

        @Option(
                names = "--topic",
                paramLabel = "TOPIC",
                description = "A topic to copy, or ^EXPRESSION for all matching topics. May be repeated.")
        private List<String> topics = List.of();
    }

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The replication factor of the copied topics (default: the nodes'"
                    + " default.replication.factor).")
    private @Nullable Short replicas;

    @Option(
            names = "--finish",
            description = "Complete the migration after producers have stopped writing to the source: copy the"
                    + " remaining records, compare both clusters, and make the topics writable if they are"
                    + " equal. The exit code is 1 if they differ.")
    private boolean finish;

    @Option(
            names = "--compare-last",
            paramLabel = "N",
            description = "With --finish: compare only the last N offsets of each partition (default: compare"
                    + " all records).")
    private @Nullable Long compareLast;

    @Option(
            names = "--accept-differences",
            description =
                    "With --finish: make the topics writable even if the clusters differ. The exit code is still 1.")
    private boolean acceptDifferences;

    @Override
    public void run() {
        TopicSelection selection = selection();
        if (!finish && (compareLast != null || acceptDifferences)) {
            throw new ParameterException(spec.commandLine(), "--compare-last and --accept-differences need --finish");
        }
        if (compareLast != null && compareLast < 1) {
            throw new ParameterException(spec.commandLine(), "--compare-last must be at least 1");
        }

        ClusterClient otherCluster = new ClusterClient(other, otherConfig);
        try (Progress progress = new Progress(spec.commandLine());
                Admin sourceAdmin = otherCluster.admin();
                Admin admin = cluster.admin()) {
            PrintWriter out = progress.out();
            String sourceId = otherCluster.get(sourceAdmin.describeCluster().clusterId());
            if (sourceId.equals(cluster.get(admin.describeCluster().clusterId()))) {
                throw new CommandFailedException(other + " is this cluster; specify a different cluster as the source");
            }
            refuseMirrorTopics(admin, sourceId, selection);
            ClusterReader source = new ClusterReader(otherCluster, sourceAdmin);
            ClusterReader here = new ClusterReader(cluster, admin);
            FollowingTopics destination =
                    new FollowingTopics(here, sourceId, selection, Optional.ofNullable(replicas), out);
            CopiedTopics topics = new CopiedTopics(source, sourceId, destination);
            CopiedGroups groups = new CopiedGroups(source, here, out);
            destination.checkSelection(source, finish);
            try (Following following = new Following(source, sourceId, here, topics, groups, progress)) {
                if (finish) {
                    new Cutover(source, here, following, topics, groups, progress)
                            .run(Optional.ofNullable(compareLast), acceptDifferences, this::printJson);
                } else {
                    following.goOn(this::printJson);
                }
            }
        }
    }

    /** A link's mirror topics look like the copies of an earlier run, but take no batches from clients. */
    private void refuseMirrorTopics(Admin admin, String sourceId, TopicSelection selection) {
        MirrorOwners.ifKnown(cluster, admin).forEach((topic, link) -> {
            if (link.sourceClusterId().equals(sourceId) && selection.includes(topic)) {
                throw new CommandFailedException("topic '" + topic + "' is a mirror topic of link '" + link.name()
                        + "'; exclude it with --topic, or switch over with 'barnabas link failover " + link.name()
                        + "'");
            }
        });
    }

    /** Prints the result of {@code --finish} as a document, and the statuses of a run without an end as lines. */
    private void printJson(Object value) {
        if (!output.isJson()) {
            return;
        }
        if (finish) {
            Output.json(spec.commandLine().getOut(), value);
        } else {
            Output.jsonLine(spec.commandLine().getOut(), value);
        }
    }

    private TopicSelection selection() {
        try {
            return which.all ? TopicSelection.ALL : new TopicSelection(which.topics);
        } catch (PatternSyntaxException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + e.getPattern() + "' is not a valid regular expression: " + e.getDescription(),
                    e);
        }
    }
}
