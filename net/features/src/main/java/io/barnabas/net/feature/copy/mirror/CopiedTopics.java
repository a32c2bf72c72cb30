package io.barnabas.net.feature.copy.mirror;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.config.Origin;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings.Value;
import java.util.ArrayList;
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
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Keeps copies of the selected topics of another cluster, with as many partitions and the same settings in force. */
public final class CopiedTopics {

    private static final String FOLLOWS = TopicConfigs.FOLLOWS.name();

    private final ClusterReader source;
    private final String sourceId;
    private final TopicDestination here;
    private final Map<String, Copy> copies = new HashMap<>();
    private final List<TopicFinding> findings = new ArrayList<>();

    /** The ids of the originals and of the topics here when the settings were last compared. */
    private List<Map<String, Optional<Uuid>>> checkedIds = List.of();

    /**
     * A copy whose original exists.
     *
     * @param origin the original as the copy remembers it
     */
    public record Copy(TopicDescription original, TopicDescription topic, Origin origin, CopySettings settings) {

        public boolean hasPolicy(String policy) {
            return Optional.ofNullable(settings.wanted().get(TopicConfig.CLEANUP_POLICY_CONFIG))
                    .filter(value -> value.text().contains(policy))
                    .isPresent();
        }
    }

    public CopiedTopics(ClusterReader source, String sourceId, TopicDestination here) {
        this.source = source;
        this.sourceId = sourceId;
        this.here = here;
    }

    /**
     * Makes sure that every topic has its copy, with as many partitions as it has now; returns the copies that can go on.
     *
     * @param thoroughly whether to compare the settings too; they are compared anyway when a topic is new on either side
     */
    public Map<String, Copy> follow(boolean thoroughly) {
        Map<String, TopicDescription> originals = originals();
        Set<String> names = new HashSet<>(here.names());
        Set<String> missing = new HashSet<>(originals.keySet());
        missing.removeAll(names);
        if (!missing.isEmpty()) {
            create(missing, originals);
        }
        names.addAll(missing);
        Map<String, TopicDescription> present = here.describe(names);
        List<Map<String, Optional<Uuid>>> ids = List.of(ids(originals), ids(present));
        if (thoroughly || !ids.equals(checkedIds)) {
            checkedIds = List.of();
            settle(originals, present);
            checkedIds = ids;
        }
        here.report(List.copyOf(findings));
        copies.replaceAll((name, copy) -> new Copy(
                requireNonNull(originals.get(name)),
                requireNonNull(present.get(name)),
                copy.origin(),
                copy.settings()));
        addPartitions();
        return Map.copyOf(copies);
    }

    private Map<String, TopicDescription> originals() {
        Set<String> selected = here.select(source.cluster()
                .get(source.admin()
                        .listTopics(new ListTopicsOptions().listInternal(true))
                        .listings()));
        Map<String, TopicDescription> originals = new HashMap<>();
        source.admin().describeTopics(selected).topicNameValues().forEach((name, answer) -> {
            try {
                originals.put(name, source.cluster().get(answer));
            } catch (ClusterException e) {
                // The topic was deleted since it was listed, or is so new that this broker does not know it.
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                    throw e;
                }
            }
        });
        return originals;
    }

    private void create(Set<String> missing, Map<String, TopicDescription> originals) {
        Set<String> hidden = new HashSet<>();
        Map<String, Config> settings = source.settings(missing, (name, failure) -> {
            if (failure.isCausedBy(AuthorizationException.class)) {
                hidden.add(name);
            } else if (!failure.isCausedBy(UnknownTopicOrPartitionException.class)) {
                throw failure;
            }
        });
        Set<String> existing = new HashSet<>(originals.keySet());
        existing.removeAll(missing);
        here.create(
                missing.stream()
                        .filter(name -> settings.containsKey(name) || hidden.contains(name))
                        .sorted()
                        .map(name -> requireNonNull(originals.get(name)))
                        .map(topic -> new TopicDestination.Original(
                                topic,
                                origin(topic),
                                Optional.ofNullable(settings.get(topic.name())).map(CopiedTopics::values)))
                        .toList(),
                existing);
    }

    private void addPartitions() {
        Map<String, Integer> more = new HashMap<>();
        copies.forEach((name, copy) -> {
            int count = copy.original().partitions().size();
            if (count > copy.topic().partitions().size()) {
                more.put(name, count);
            }
        });
        if (!more.isEmpty()) {
            here.addPartitions(more);
        }
    }

    /** Finds out which topics here are copies of today's originals, and gives those the settings of their originals. */
    private void settle(Map<String, TopicDescription> originals, Map<String, TopicDescription> present) {
        copies.clear();
        findings.clear();
        Map<String, Config> theirs = source.settings(
                present.keySet().stream().filter(originals::containsKey).toList(), (name, failure) -> {
                    if (failure.isCausedBy(AuthorizationException.class)) {
                        findings.add(new TopicFinding.SettingsUnreadable(name, failure));
                    } else {
                        throw failure;
                    }
                });
        Map<String, Map<String, Optional<String>>> changes = new HashMap<>();
        here.settings(present.keySet()).forEach((name, own) -> {
            TopicDescription original = originals.get(name);
            Optional<Origin> origin = origin(sourceId, own);
            if (origin.isEmpty()) {
                if (original != null) {
                    findings.add(new TopicFinding.NotACopy(name));
                }
            } else if (original == null) {
                findings.add(new TopicFinding.Abandoned(
                        name, false, "the other cluster has deleted the topic, or hides it from this user"));
            } else if (origin.get().isAnotherTopicThan(origin(original))) {
                findings.add(new TopicFinding.Abandoned(
                        name,
                        true,
                        "the other cluster has deleted the topic and created it again (its id was "
                                + origin.get().topicId().orElseThrow() + " and is " + original.topicId() + ")"));
            } else {
                TopicDescription topic = requireNonNull(present.get(name));
                Config config = theirs.get(name);
                CopySettings settings = CopySettings.of(config == null ? Map.of() : values(config), own);
                copies.put(name, new Copy(original, topic, origin.get(), settings));
                if (config != null) {
                    checkRetention(name, settings, own);
                    changes.put(name, settings.changes(own));
                }
            }
        });
        changes.values().removeIf(Map::isEmpty);
        findings.addAll(here.change(changes));
    }

    private void checkRetention(String topic, CopySettings settings, Map<String, Value> own) {
        String key = TopicConfig.RETENTION_MS_CONFIG;
        if (!settings.wanted().containsKey(key)) {
            findings.add(new TopicFinding.RetentionUnknown(
                    topic, requireNonNull(own.get(key)).text()));
        }
    }

    /** Lets a copy remember the id of its original, if it has none yet. Its records must have been verified. */
    public void rememberOrigin(Copy copy) {
        Origin origin = origin(copy.original());
        String name = copy.topic().name();
        if (copy.origin().topicId().isEmpty()
                && origin.topicId().isPresent()
                && here.change(Map.of(name, Map.of(FOLLOWS, Optional.of(origin.toString()))))
                        .isEmpty()) {
            copies.put(name, new Copy(copy.original(), copy.topic(), origin, copy.settings()));
        }
    }

    /** Returns the copies that can go on, as of the last call of {@link #follow}. */
    public Map<String, Copy> copies() {
        return Map.copyOf(copies);
    }

    /** Returns the copies whose original is gone, each with the reason. */
    public SortedMap<String, String> abandoned() {
        SortedMap<String, String> reasons = new TreeMap<>();
        for (TopicFinding finding : findings) {
            if (finding instanceof TopicFinding.Abandoned gone) {
                reasons.put(gone.topic(), gone.reason());
            }
        }
        return reasons;
    }

    public Origin origin(TopicDescription original) {
        return Origin.of(sourceId, original.topicId());
    }

    /** Returns the original that a topic's settings name; empty unless it is a copy from that cluster. */
    public static Optional<Origin> origin(String clusterId, Map<String, Value> settings) {
        return Optional.ofNullable(settings.get(FOLLOWS)).flatMap(value -> Origin.parse(clusterId, value.text()));
    }

    /** Returns the settings of a topic that have a value. */
    public static Map<String, Value> values(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(
                        ConfigEntry::name,
                        entry -> new Value(
                                entry.value(), entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)));
    }

    private static Map<String, Optional<Uuid>> ids(Map<String, TopicDescription> topics) {
        return topics.values().stream()
                .collect(Collectors.toMap(TopicDescription::name, topic -> Optional.ofNullable(topic.topicId())));
    }
}
