package io.barnabas.cli.topic;

import io.barnabas.cli.config.TypedValue;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.common.config.RequiredCopies;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a topic and waits until all its partitions have a leader. */
@Command(
        name = "create",
        description = "Create a topic.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas topic create orders --partitions 6 --replication-factor 3",
            "  barnabas topic create payments -p 3 -r 3 -c retention.ms=1d"
        })
final class TopicCreateCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "NAME", description = "The topic's name.")
    private String name;

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            description = "The number of partitions (default: the cluster's num.partitions).")
    private @Nullable Integer partitions;

    @Option(
            names = {"-r", "--replicas", "--replication-factor"},
            paramLabel = "N",
            description = "The number of replicas of each partition (default: the cluster's"
                    + " default.replication.factor).")
    private @Nullable Short replicationFactor;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "KEY=VALUE",
            description = "Set a topic setting. May be repeated.")
    private Map<String, String> configs = Map.of();

    @Override
    public void run() {
        NewTopic topic = new NewTopic(name, Optional.ofNullable(partitions), Optional.ofNullable(replicationFactor))
                .configs(TypedValue.all(configs));
        try (Admin admin = cluster.admin()) {
            CreateTopicsResult created = admin.createTopics(List.of(topic));
            cluster.get(created.all());
            report(created);
        }
    }

    private void report(CreateTopicsResult created) {
        PrintWriter out = spec.commandLine().getOut();
        try {
            int replicas = cluster.get(created.replicationFactor(name));
            ConfigEntry minInsync = cluster.get(created.config(name)).get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
            out.println(
                    "Created topic " + name + ": " + Counts.of(cluster.get(created.numPartitions(name)), "partition")
                            + ", replication factor " + replicas);
            Optional.ofNullable(minInsync)
                    .flatMap(entry ->
                            RequiredCopies.note(Integer.parseInt(entry.value().strip()), replicas))
                    .ifPresent(note -> out.println("Note: " + note));
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(TopicAuthorizationException.class)) {
                throw e;
            }
            // The cluster tells the numbers only to users who may read the topic's settings.
            out.println("Created topic " + name);
        }
    }
}
