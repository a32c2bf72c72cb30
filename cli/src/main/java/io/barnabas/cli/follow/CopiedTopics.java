package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.follow.rules.CopySettings;
import io.barnabas.cli.follow.rules.CopySettings.Value;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.compare.ClusterReader;
import io.barnabas.net.mirror.rules.Origin;
import io.barnabas.net.mirror.rules.TopicSelection;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Keeps copies of the followed topics of the other cluster, with as many partitions and the same settings in force. */
final class CopiedTopics {

    private final ClusterReader source;
    private final String sourceId;
    private final ClusterReader here;
    private final TopicSelection selection;
    private final Optional<Short> replicas;
    private final PrintWriter out;
    private final Set<String> reported = new HashSet<>();
    private final Set<Change> refused = new HashSet<>();
    private final Map<String, Copy> copies = new HashMap<>();
    private final SortedMap<String, String> abandoned = new TreeMap<>();

    /** The ids of the originals and of the topics here when the settings were last compared. */
    private List<Map<String, Optional<Uuid>>> checkedIds = List.of();

    /**
     * A copy whose original exists.
     *
     * @param origin the original as the copy remembers it
     */
    record Copy(TopicDescription original, TopicDescription topic, Origin origin, CopySettings settings) {

        boolean hasPolicy(String policy) {
            return Optional.ofNullable(settings.wanted().get(TopicConfig.CLEANUP_POLICY_CONFIG))
                    .filter(value -> value.text().contains(policy))
                    .isPresent();
        }
    }

    private record Change(String topic, Map<String, Optional<String>> values) {}

    /** @param replicas the replication factor of each copy; empty for the nodes' default */
    CopiedTopics(
            ClusterReader source,
            String sourceId,
            ClusterReader here,
            TopicSelection selection,
            Optional<Short> replicas,
            PrintWriter out) {
        this.source = source;
        this.sourceId = sourceId;
        this.here = here;
        this.selection = selection;
        this.replicas = replicas;
        this.out = out;
    }

    /**
     * Reports each {@code --topic} that selects nothing, before anything is changed.
     *
     * @param isLastRun whether that is an error: otherwise the topic may still be created
     */
    void checkSelection(boolean isLastRun) {
        Set<String> there = names(source);
        Set<String> known = new HashSet<>(there);
        // A copy whose original is gone is reported as such.
        here.settings(selected(names(here)))
                .forEach((name, config) -> origin(config).ifPresent(_ -> known.add(name)));
        List<String> unmatched = selection.unmatched(known);
        if (selected(known).isEmpty() || (isLastRun && !unmatched.isEmpty())) {
            throw new CommandFailedException(
                    (unmatched.isEmpty() ? "the other cluster shows no topic" : String.join("; ", unmatched))
                            + "; check the names, and that the user of --source-config may describe the topics");
        }
        unmatched.forEach(message -> report("warning: " + message + "; it is copied if it appears"));
    }

    /**
     * Makes sure that every topic has its copy, with as many partitions as it has now; returns the copies that can go on.
     *
     * @param thoroughly whether to compare the settings too; they are compared anyway when a topic is new on either side
     */
    Map<String, Copy> follow(boolean thoroughly) {
        Map<String, TopicDescription> originals = describe(source, selected(names(source)));
        Set<String> names = selected(names(here));
        List<TopicDescription> missing = originals.values().stream()
                .filter(original -> !names.contains(original.name()))
                .toList();
        if (!missing.isEmpty()) {
            // A refused run must not leave copies behind, which clients could not write to.
            here.settings(names.stream().filter(originals::containsKey).toList())
                    .forEach((name, config) -> {
                        if (origin(config).isEmpty()) {
                            throw notACopy(name);
                        }
                    });
            create(missing);
        }
        names.addAll(originals.keySet());
        Map<String, TopicDescription> present = describe(here, names);
        List<Map<String, Optional<Uuid>>> ids = List.of(ids(originals), ids(present));
        if (thoroughly || !ids.equals(checkedIds)) {
            checkedIds = List.of();
            settle(originals, present);
            checkedIds = ids;
        }
        copies.replaceAll((name, copy) -> new Copy(
                requireNonNull(originals.get(name)),
                requireNonNull(present.get(name)),
                copy.origin(),
                copy.settings()));
        addPartitions();
        return Map.copyOf(copies);
    }

    private void create(List<TopicDescription> originals) {
        List<NewTopic> topics = originals.stream()
                .map(original -> new NewTopic(
                                original.name(),
                                Optional.of(original.partitions().size()),
                                replicas)
                        .configs(Map.of(Copies.FOLLOWS, origin(original).toString())))
                .toList();
        here.cluster().get(here.admin().createTopics(topics).all());
    }

    private static CommandFailedException notACopy(String topic) {
        return new CommandFailedException("topic '" + topic + "' is here already, and is not a running copy from the"
                + " other cluster: it was created here, or --finish has ended its copying; leave it out with --topic, or"
                + " delete it if its records are not needed");
    }

    private void addPartitions() {
        Map<String, NewPartitions> more = new HashMap<>();
        copies.forEach((name, copy) -> {
            int count = copy.original().partitions().size();
            if (count > copy.topic().partitions().size()) {
                more.put(name, NewPartitions.increaseTo(count));
            }
        });
        if (!more.isEmpty()) {
            here.cluster().get(here.admin().createPartitions(more).all());
        }
    }

    /** Finds out which topics here are copies of today's originals, and gives those the settings of their originals. */
    private void settle(Map<String, TopicDescription> originals, Map<String, TopicDescription> present) {
        Map<String, Config> theirs = source.settings(originals.keySet());
        Map<Change, KafkaFuture<Void>> pending = new HashMap<>();
        copies.clear();
        abandoned.clear();
        here.settings(present.keySet()).forEach((name, config) -> {
            TopicDescription original = originals.get(name);
            Optional<Origin> origin = origin(config);
            if (origin.isEmpty()) {
                if (original != null) {
                    throw notACopy(name);
                }
            } else if (original == null) {
                abandon(name, "the other cluster has deleted the topic, or hides it from this user");
            } else if (origin.get().isAnotherTopicThan(origin(original))) {
                abandon(
                        name,
                        "the other cluster has deleted the topic and created it again (its id was "
                                + origin.get().topicId().orElseThrow() + " and is " + original.topicId() + ")");
            } else {
                TopicDescription topic = requireNonNull(present.get(name));
                CopySettings settings = CopySettings.of(
                        values(requireNonNull(theirs.get(name))),
                        values(config),
                        topic.partitions().getFirst().replicas().size());
                copies.put(name, new Copy(original, topic, origin.get(), settings));
                warnOfUnknownRetention(name, settings, config);
                Map<String, Optional<String>> changes = settings.changes(values(config));
                changes.entrySet().removeIf(one -> refused.contains(new Change(name, Map.ofEntries(one))));
                if (!changes.isEmpty()) {
                    // All at once: a new cleanup.policy must not meet the old retention.ms.
                    pending.put(new Change(name, changes), Copies.change(here.admin(), List.of(name), changes));
                }
            }
        });
        pending.forEach((change, done) -> refusal(done).ifPresent(_ -> changeOneByOne(change)));
    }

    private void abandon(String topic, String reason) {
        abandoned.put(topic, reason);
        report(topic + " is not copied any more: " + reason + ". The copy keeps the earlier records; if they are not"
                + " needed, run 'barnabas topic delete " + topic + "'");
    }

    private void warnOfUnknownRetention(String topic, CopySettings settings, Config copy) {
        String key = TopicConfig.RETENTION_MS_CONFIG;
        if (!settings.wanted().containsKey(key)) {
            report("warning: the other cluster does not show " + key + " of " + topic + ", so the copy has the default"
                    + " of this cluster, " + copy.get(key).value());
        }
    }

    /** Applies those parts of a refused change that this cluster accepts. Two rounds, since one may allow another. */
    private void changeOneByOne(Change change) {
        Map<Change, String> left = new HashMap<>();
        change.values().forEach((key, value) -> left.put(new Change(change.topic(), Map.of(key, value)), ""));
        for (int round = 0; round < 2; round++) {
            for (Change one : List.copyOf(left.keySet())) {
                refusal(Copies.change(here.admin(), List.of(one.topic()), one.values()))
                        .ifPresentOrElse(reason -> left.put(one, reason), () -> left.remove(one));
            }
        }
        refused.addAll(left.keySet());
        left.forEach((one, reason) -> one.values()
                .forEach((key, value) -> report(
                        one.topic() + ": " + value.map(text -> key + "=" + text).orElse("the removal of " + key)
                                + " is left out: " + reason)));
    }

    private Optional<String> refusal(KafkaFuture<Void> change) {
        try {
            here.cluster().get(change);
            return Optional.empty();
        } catch (CommandFailedException e) {
            if (e.isCausedBy(InvalidConfigurationException.class) || e.isCausedBy(InvalidRequestException.class)) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    /** Lets a copy remember the id of its original, if it has none yet. Its records must have been verified. */
    void rememberOrigin(Copy copy) {
        Origin origin = origin(copy.original());
        if (copy.origin().topicId().isEmpty() && origin.topicId().isPresent()) {
            Map<String, Optional<String>> mark = Map.of(Copies.FOLLOWS, Optional.of(origin.toString()));
            here.cluster().get(Copies.change(here.admin(), List.of(copy.topic().name()), mark));
            copies.put(copy.topic().name(), new Copy(copy.original(), copy.topic(), origin, copy.settings()));
        }
    }

    /** Returns the copies that can go on, as of the last call of {@link #follow}. */
    Map<String, Copy> copies() {
        return Map.copyOf(copies);
    }

    /** Returns the copies whose original is gone, each with the reason. */
    SortedMap<String, String> abandoned() {
        return new TreeMap<>(abandoned);
    }

    Origin origin(TopicDescription original) {
        return Origin.of(sourceId, original.topicId());
    }

    private Optional<Origin> origin(Config copy) {
        return Optional.ofNullable(copy.get(Copies.FOLLOWS)).flatMap(entry -> Origin.parse(sourceId, entry.value()));
    }

    private static Map<String, Value> values(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(
                        ConfigEntry::name,
                        entry -> new Value(
                                entry.value(), entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)));
    }

    private static Set<String> names(ClusterReader of) {
        return of.cluster().get(of.admin().listTopics().names());
    }

    private Set<String> selected(Collection<String> names) {
        return names.stream().filter(selection::includes).collect(Collectors.toCollection(HashSet::new));
    }

    private static Map<String, TopicDescription> describe(ClusterReader of, Set<String> names) {
        return of.cluster().get(of.admin().describeTopics(names).allTopicNames());
    }

    private static Map<String, Optional<Uuid>> ids(Map<String, TopicDescription> topics) {
        return topics.values().stream()
                .collect(Collectors.toMap(TopicDescription::name, topic -> Optional.ofNullable(topic.topicId())));
    }

    private void report(String message) {
        if (reported.add(message)) {
            out.println(message);
            out.flush();
        }
    }
}
