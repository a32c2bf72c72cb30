package io.barnabas.cli.apply.rules;

import io.barnabas.cli.apply.rules.Configuration.Layout;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.RequiredCopies;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.config.rules.SettingLosses;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plans the changes of topics and of the nodes' settings, which topics inherit, and says what each change loses. */
final class TopicPlanner {

    static final String PARTITIONS = "partitions";
    static final String REPLICATION_FACTOR = "replication-factor";

    private final Configuration wanted;
    private final ClusterState cluster;
    private final Configuration present;
    private final PlanDraft draft;
    private final Map<String, String> defaultsBefore;
    private Map<String, String> defaultsAfter;

    /** The defaults after {@link Stage#DEFAULTS} and before {@link Stage#LOWER_DEFAULTS}. */
    private Map<String, String> defaultsBetween;

    TopicPlanner(Configuration wanted, ClusterState cluster, PlanDraft draft) {
        this.wanted = wanted;
        this.cluster = cluster;
        this.present = cluster.configuration();
        this.draft = draft;
        this.defaultsBefore = defaults(List.of());
        this.defaultsAfter = defaultsBefore;
        this.defaultsBetween = defaultsBefore;
    }

    /** Plans the settings of all nodes; to be called before {@link #planTopics}. */
    void planDefaults() {
        List<Change> changes = PlanDraft.settingChanges(Stage.DEFAULTS, Resource.NODES, wanted, present);
        defaultsAfter = defaults(changes.stream().filter(draft::makes).toList());
        List<Change> early = new ArrayList<>();
        for (Change change : changes) {
            List<String> losses = present.topics().isEmpty()
                    ? List.of()
                    : SettingLosses.ofDefaults(defaultsBefore, defaults(List.of(change)));
            boolean isEarly = losses.isEmpty() || change.property().equals(NodeKeys.DEFAULT_REPLICATION_FACTOR.name());
            Stage stage = change.property().contains("max.connection")
                    ? Stage.CONNECTION_LIMITS
                    : isEarly ? Stage.DEFAULTS : Stage.LOWER_DEFAULTS;
            draft.add(change.in(stage).losing(losses));
            if (isEarly && draft.makes(change)) {
                early.add(change);
            }
        }
        defaultsBetween = defaults(early);
    }

    private Map<String, String> defaults(List<Change> changes) {
        Map<String, String> all = new HashMap<>(cluster.defaults().ofFiles());
        all.putAll(changed(cluster.defaults().dynamic(), changes, DynamicKeys.all()));
        return all;
    }

    /** Returns settings with some changes, apart from invalid ones: the cluster refuses those with its own reason. */
    private static Map<String, String> changed(
            Map<String, String> settings, List<Change> changes, Map<String, Setting<?>> known) {
        Map<String, String> after = new HashMap<>(settings);
        for (Change change : changes) {
            if (change.action() instanceof Action.Setting(String key, Optional<String> value)) {
                if (value.isEmpty()) {
                    after.remove(key);
                } else if (known.get(key) instanceof Setting<?> setting
                        && setting.validationError(value.get()).isEmpty()) {
                    after.put(key, value.get());
                }
            }
        }
        return after;
    }

    private static Map<String, String> inForce(Map<String, String> own, Map<String, String> defaults) {
        Map<String, String> values = new HashMap<>(defaults);
        values.putAll(own);
        return values;
    }

    void planTopics() {
        refuseCollisions();
        wanted.topics().forEach((name, layout) -> {
            Resource topic = Resource.topic(name);
            Layout old = present.topics().get(name);
            if (old == null) {
                create(topic, layout);
            } else if (!cluster.unreadable().containsKey(topic)) {
                alter(topic, old, layout);
            }
        });
        present.topics().keySet().stream()
                .filter(name -> !wanted.topics().containsKey(name) && !Unmanaged.isKeptTopic(name))
                .forEach(name -> draft.add(new Change(
                        Stage.DELETED_TOPICS,
                        Resource.topic(name),
                        "",
                        Optional.of(""),
                        Optional.empty(),
                        List.of("This deletes topic " + name + " with all its records."
                                + (cluster.schedules().contains(ScheduleNames.nameFor(name))
                                        ? " " + ScheduleNames.WAITING_RECORDS_LOST
                                        : "")),
                        new Action.DeleteTopic())));
    }

    /** A cluster validates each new topic against the existing ones, but not against the other new ones. */
    private void refuseCollisions() {
        Map<String, String> byUnifiedName = new HashMap<>();
        for (String name : wanted.topics().keySet()) {
            String other =
                    present.topics().containsKey(name) ? null : byUnifiedName.putIfAbsent(name.replace('.', '_'), name);
            if (other != null) {
                draft.refuse(
                        Resource.topic(name),
                        "",
                        "it collides with the new topic " + other + "; names must differ in more than '.' and '_'");
            }
        }
    }

    private void create(Resource topic, Layout layout) {
        List<Change> settings = PlanDraft.settingChanges(Stage.NEW_TOPICS, topic, wanted, present);
        Map<String, String> own = changed(Map.of(), settings, TopicConfigs.all());
        List<String> numbers = new ArrayList<>();
        layout.partitions().ifPresent(count -> numbers.add(Words.count(count, "partition")));
        layout.replicationFactor()
                .ifPresent(factor -> numbers.add("replication factor " + factor + pauseNote(own, factor)));
        draft.add(new Change(
                Stage.NEW_TOPICS,
                topic,
                "",
                Optional.empty(),
                Optional.of(String.join(", ", numbers)),
                List.of(),
                new Action.CreateTopic(withNewDefaultFactor(layout))));
        settings.forEach(draft::add);
        checkAgainstNewDefaults(topic, own, defaultsBetween);
    }

    private String pauseNote(Map<String, String> own, int factor) {
        return RequiredCopies.note(TopicConfigs.MIN_INSYNC_REPLICAS.in(own, defaultsAfter), factor)
                .map(note -> " (" + note + ")")
                .orElse("");
    }

    /** Names a default replication factor that this file sets, since the cluster would validate the topic with the old one. */
    private Layout withNewDefaultFactor(Layout layout) {
        String key = NodeKeys.DEFAULT_REPLICATION_FACTOR.name();
        boolean isNew = wanted.settingsOf(Resource.NODES).containsKey(key)
                && !Objects.equals(defaultsBefore.get(key), defaultsBetween.get(key));
        return isNew && layout.replicationFactor().isEmpty()
                ? new Layout(
                        layout.partitions(), OptionalInt.of(NodeKeys.DEFAULT_REPLICATION_FACTOR.in(defaultsBetween)))
                : layout;
    }

    /** The cluster validates a topic's settings with the old defaults, but will have the new ones when it gets them. */
    private void checkAgainstNewDefaults(Resource topic, Map<String, String> own, Map<String, String> defaults) {
        if (!defaults.equals(defaultsBefore)
                && TopicConfigs.validationError(Map.of(), own, defaultsBefore).isEmpty()) {
            TopicConfigs.validationError(Map.of(), own, defaults)
                    .ifPresent(reason -> draft.refuse(topic, "", "with the nodes' settings of this file, " + reason));
        }
    }

    private void alter(Resource topic, Layout old, Layout layout) {
        int partitions = old.partitions().orElseThrow();
        int total = layout.partitions().orElse(partitions);
        if (total < partitions) {
            draft.refuse(topic, PARTITIONS, "it has " + partitions + " partitions, and the number cannot be reduced");
        } else if (total > partitions) {
            draft.add(number(Stage.PARTITIONS, topic, PARTITIONS, partitions, total, new Action.AddPartitions(total)));
        }

        List<Change> changes = PlanDraft.settingChanges(Stage.SETTINGS, topic, wanted, present).stream()
                .flatMap(change -> inSpace(change).stream())
                .toList();
        List<Change> made = changes.stream().filter(draft::makes).toList();
        Map<String, String> own = present.settingsOf(topic);
        Map<String, String> ownAfter = changed(own, made, TopicConfigs.all());
        Stage stage = stageOfSettings(topic, own, ownAfter);
        if (!made.isEmpty()) {
            checkAgainstNewDefaults(topic, ownAfter, stage == Stage.SETTINGS ? defaultsBetween : defaultsAfter);
        }
        for (Change change : changes) {
            // Each change is judged with all others in place, since a retention has no effect without its policy.
            Map<String, String> after = inForce(changed(ownAfter, List.of(change), TopicConfigs.all()), defaultsAfter);
            Map<String, String> before = new HashMap<>(after);
            if (TopicConfigs.all().containsKey(change.property())) {
                before.put(change.property(), InheritedSettings.valueOf(change.property(), own, defaultsBefore));
            }
            draft.add(change.in(stage).losing(SettingLosses.of(topic.toString(), before, after)));
        }

        int replicas = old.replicationFactor().orElseThrow();
        layout.replicationFactor().ifPresent(factor -> {
            if (factor < replicas) {
                reduceReplicas(topic, replicas, factor);
            } else if (factor > replicas || cluster.unevenTopics().contains(topic.name())) {
                Action action = new Action.Replicate(factor);
                draft.add(number(Stage.MORE_REPLICAS, topic, REPLICATION_FACTOR, replicas, factor, action));
            }
        });
    }

    /** A setting that the file lacks returns to the default of the topic's space, which a new topic has got as its own. */
    private Optional<Change> inSpace(Change change) {
        String key = change.property();
        Optional<String> standard = present.spaces().values().stream()
                .filter(space ->
                        change.isRemoval() && space.hasTopic(change.resource().name()))
                .flatMap(space -> Stream.ofNullable(space.defaults().get(key)))
                .findFirst();
        if (standard.isEmpty()) {
            return Optional.of(change);
        }
        return standard.filter(value ->
                        !value.equals(present.settingsOf(change.resource()).get(key)))
                .map(_ -> new Change(
                        change.stage(),
                        change.resource(),
                        key,
                        change.before(),
                        change.after(),
                        change.losses(),
                        new Action.Setting(key, standard)));
    }

    /** Chooses the order of a topic's settings and the lower defaults, so that the state between the two loses nothing. */
    private Stage stageOfSettings(Resource topic, Map<String, String> own, Map<String, String> ownAfter) {
        Predicate<Map<String, String>> losesMore =
                between -> Stream.of(inForce(own, defaultsBefore), inForce(ownAfter, defaultsAfter))
                        .noneMatch(end ->
                                SettingLosses.of(topic.toString(), end, between).isEmpty());
        if (!losesMore.test(inForce(ownAfter, defaultsBetween))) {
            return Stage.SETTINGS;
        }
        if (losesMore.test(inForce(own, defaultsAfter))) {
            draft.refuse(
                    topic,
                    "",
                    "it could lose records between the changes of its settings and of the nodes' defaults;"
                            + " give it its own cleanup.policy in this file, and remove that in a later run");
        }
        return Stage.INHERITED_SETTINGS;
    }

    private void reduceReplicas(Resource topic, int replicas, int factor) {
        Action action = new Action.Replicate(factor);
        draft.add(number(Stage.FEWER_REPLICAS, topic, REPLICATION_FACTOR, replicas, factor, action)
                .losing(List.of("This deletes " + (replicas - factor) + " of the " + replicas + " replicas of " + topic
                        + ", so its records survive fewer failures.")));
    }

    private static Change number(Stage stage, Resource topic, String property, int before, int after, Action action) {
        return new Change(
                stage,
                topic,
                property,
                Optional.of(before == after ? "differs among partitions" : Integer.toString(before)),
                Optional.of(Integer.toString(after)),
                List.of(),
                action);
    }
}
