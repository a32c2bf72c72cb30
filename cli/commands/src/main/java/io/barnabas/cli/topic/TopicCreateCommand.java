package io.barnabas.cli.topic;

import io.barnabas.cli.config.TypedValue;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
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
            spec.commandLine().getOut().println("Created topic " + name + shape(created));
        }
    }

    /** The cluster tells the numbers only to users who may read the topic's settings. */
    private String shape(CreateTopicsResult created) {
        try {
            return ": " + Counts.of(cluster.get(created.numPartitions(name)), "partition") + ", replication factor "
                    + cluster.get(created.replicationFactor(name));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(TopicAuthorizationException.class)) {
                return "";
            }
            throw e;
        }
    }
}
