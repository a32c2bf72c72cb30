package io.barnabas.cli.topic;

import io.barnabas.cli.config.ConfigChange;
import io.barnabas.cli.config.ConfigTarget;
import io.barnabas.cli.config.TypedValue;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Progress;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Changes a topic: its settings first, then the number of its partitions, then that of its replicas. */
@Command(
        name = "alter",
        description = {
            "Change the settings, the number of partitions or the replication factor of topics.",
            "The number of partitions can only increase. Keys may map to different partitions afterwards."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas topic alter orders --config retention.ms=1d --unset segment.bytes",
            "  barnabas topic alter orders --partitions 12",
            "  barnabas topic alter orders --replication-factor 3",
            "  barnabas topic alter 'shop.*' --replication-factor 3",
            "  barnabas topic alter --all --replication-factor 3"
        })
final class TopicAlterCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "The topic's name. With --replication-factor, this can also be a pattern with * and ?,"
                    + " or a regular expression that starts with ^.")
    private @Nullable String name;

    @Option(names = "--all", description = "With --replication-factor: change all topics.")
    private boolean all;

    @Option(
            names = "--share-racks",
            description = "Allow a replication factor that is greater than the number of racks.")
    private boolean sharesRacks;

    @Option(
            names = "--no-wait",
            description =
                    "Do not wait until the replication factor is reached. The change continues in the background.")
    private boolean noWait;

    @ArgGroup(exclusive = false, multiplicity = "1")
    private Changes changes;

    /** The changes, of which at least one has to be given. */
    static final class Changes {

        @Option(names = "--partitions", paramLabel = "N", description = "The new total number of partitions.")
        private @Nullable Integer partitions;

        @Option(
                names = "--replication-factor",
                paramLabel = "N",
                description = "The new number of replicas of each partition.")
        private @Nullable Integer replicationFactor;

        @Option(
                names = {"-c", "--config"},
                paramLabel = "KEY=VALUE",
                description = "Set a topic setting. May be repeated.")
        private Map<String, String> set = new HashMap<>();

        @Option(
                names = "--unset",
                paramLabel = "KEY",
                description = "Reset a topic setting to its default. May be repeated.")
        private List<String> unset = new ArrayList<>();

        private boolean hasSettings() {
            return !set.isEmpty() || !unset.isEmpty();
        }

        private ConfigChange settings() {
            return new ConfigChange(TypedValue.all(set), unset);
        }
    }

    @Override
    public void run() {
        report.run(confirmation, this::alterTopics);
    }

    private void alterTopics() {
        if (all == (name != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    all ? "specify either a topic or --all, not both" : "Missing required parameter: 'NAME'");
        }
        boolean changesOthers = changes.partitions != null || changes.hasSettings();
        if (changesOthers && (name == null || isPattern(name))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a pattern and --all can be used only with --replication-factor; specify a single"
                            + " topic for other changes");
        }
        PrintWriter out = report.messages();
        try (Admin admin = cluster.admin()) {
            List<String> topics = topics(admin);
            if (changes.hasSettings()) {
                changes.settings()
                        .warning(
                                cluster,
                                admin,
                                ConfigTarget.parse("topic:" + name),
                                Optional.ofNullable(changes.replicationFactor))
                        .ifPresent(spec.commandLine().getErr()::println);
            }
            Optional<ReplicationChange> replication = Optional.ofNullable(changes.replicationFactor)
                    .map(factor -> new ReplicationChange(cluster, admin, topics, factor, sharesRacks));
            confirmation.watchTopics(cluster, admin, topics);
            if (!confirmation.proceed(() -> preview(admin, topics, replication))) {
                return;
            }
            if (changesOthers) {
                replication.ifPresent(ReplicationChange::validate);
                topics.forEach(topic -> alter(admin, topic));
            }
            replication.ifPresent(change -> {
                change.begin(out);
                if (!noWait) {
                    change.await(new Progress(spec.commandLine()));
                    topics.forEach(topic -> say(topic, "replication factor " + changes.replicationFactor));
                }
            });
        }
    }

    private List<String> topics(Admin admin) {
        if (name != null && !isPattern(name)) {
            return List.of(name);
        }
        Predicate<String> matches = name == null ? _ -> true : pattern(name);
        List<String> topics = cluster.get(admin.listTopics().names()).stream()
                .filter(matches)
                .sorted()
                .toList();
        if (topics.isEmpty()) {
            throw new CommandFailedException(
                    all
                            ? "the cluster has no topics"
                            : "no topic matches '" + name + "'; 'barnabas topic list' lists the topics");
        }
        return topics;
    }

    /** No topic has one of these characters in its name. */
    private static boolean isPattern(String text) {
        return text.startsWith("^") || text.contains("*") || text.contains("?");
    }

    private Predicate<String> pattern(String text) {
        try {
            return text.startsWith("^")
                    ? Pattern.compile(text).asPredicate()
                    : Pattern.compile(
                                    Pattern.quote(text).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"))
                            .asMatchPredicate();
        } catch (PatternSyntaxException e) {
            throw new ParameterException(
                    spec.commandLine(), "'" + text + "' is not a valid regular expression: " + e.getDescription());
        }
    }

    /** Fails when a change would be refused; otherwise returns what the changes would delete or put at risk. */
    private List<String> preview(Admin admin, List<String> topics, Optional<ReplicationChange> replication) {
        List<String> losses = new ArrayList<>();
        for (String topic : topics) {
            if (changes.hasSettings()) {
                losses.addAll(changes.settings().preview(cluster, admin, ConfigTarget.parse("topic:" + topic)));
            }
            if (changes.partitions != null) {
                addPartitions(admin, topic, changes.partitions, true);
            }
        }
        replication.ifPresent(change -> losses.addAll(change.preview()));
        return losses;
    }

    private void addPartitions(Admin admin, String topic, int total, boolean validateOnly) {
        cluster.get(admin.createPartitions(
                        Map.of(topic, NewPartitions.increaseTo(total)),
                        new CreatePartitionsOptions().validateOnly(validateOnly))
                .all());
    }

    private void alter(Admin admin, String topic) {
        if (changes.hasSettings()) {
            ConfigChange settings = changes.settings();
            settings.apply(cluster, admin, ConfigTarget.parse("topic:" + topic));
            settings.set().forEach((key, value) -> say(topic, key + "=" + value));
            changes.unset.forEach(key ->
                    say(topic, ConfigChange.afterUnset(cluster, admin, ConfigTarget.parse("topic:" + topic), key)));
        }
        if (changes.partitions != null) {
            addPartitions(admin, topic, changes.partitions, false);
            say(topic, Counts.of(changes.partitions, "partition"));
        }
    }

    private void say(String topic, String what) {
        report.messages().println("topic:" + topic + ": " + what);
    }
}
