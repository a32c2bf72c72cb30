package io.barnabas.cli.restore;

import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * The copies of a plan's topics in the target. A copy has a {@link RestoreMark} in its setting {@code follows} until it is
 * opened. A whole cluster's restore has work left after that, so the marks are kept as offsets of a group until it ends.
 */
final class RestoredTopics {

    private static final String MARKS_GROUP = "barnabas-restore";
    private static final String TABLE_MODE = TopicConfigs.TABLE_MODE.name();
    private static final String TIERED = TopicConfigs.REMOTE_STORAGE_ENABLE.name();

    private final List<RestorePlan.Topic> all;
    private final RestoreRequest request;
    private final TargetCluster target;
    private final Notes notes;
    /** The ids of the copies that this run has created or adopted. */
    private final Map<String, Uuid> ids = new HashMap<>();

    RestoredTopics(List<RestorePlan.Topic> all, RestoreRequest request, TargetCluster target, Notes notes) {
        this.all = all;
        this.request = request;
        this.target = target;
        this.notes = notes;
    }

    /** Returns the topics that an earlier run has not finished, and refuses when the cluster would not take them. Changes nothing. */
    List<RestorePlan.Topic> check() {
        List<RestorePlan.Topic> unfinished = unfinished();
        create(unfinished, hasStore(), true);
        if (request.isWholeCluster()) {
            Set<String> planned = Set.copyOf(names(all));
            target.settingsOf(name -> !planned.contains(name))
                    .forEach((name, settings) -> Follows.of(settings)
                            .restore()
                            .ifPresent(mark -> notes.failed("topic '" + name + "' remains unfinished: a restore with "
                                    + mark.options() + " started it, and this backup does not contain it")));
        }
        return unfinished;
    }

    private List<RestorePlan.Topic> unfinished() {
        Map<String, Map<String, String>> present = present(all);
        Map<TopicPartition, OffsetAndMetadata> opened = request.isWholeCluster() && !present.isEmpty()
                ? target.ask(
                        admin -> admin.listConsumerGroupOffsets(MARKS_GROUP).partitionsToOffsetAndMetadata())
                : Map.of();
        List<RestorePlan.Topic> unfinished = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        for (RestorePlan.Topic topic : all) {
            Map<String, String> settings = present.get(topic.name());
            String follows = settings == null ? "" : settings.getOrDefault(Copies.FOLLOWS, "");
            OffsetAndMetadata kept = opened.get(new TopicPartition(topic.name(), 0));
            Optional<RestoreMark> mark = Follows.parse(follows).restore();
            if (settings == null || mark.equals(Optional.of(topic.mark()))) {
                unfinished.add(topic);
            } else if (mark.isPresent()) {
                throw new CommandFailedException("topic '" + topic.name() + "' is an unfinished restore of "
                        + mark.get().topic() + " that was started with "
                        + mark.get().options() + "; run that restore again"
                        + otherBackup(mark.get(), topic.mark()) + ", or delete the topic");
            } else if (kept == null || !kept.metadata().equals(topic.mark().toString())) {
                if (follows.isEmpty() && isEmptyRegistry(topic)) {
                    unfinished.add(topic);
                } else {
                    taken.add(topic.name());
                }
            }
        }
        if (!taken.isEmpty()) {
            throw new CommandFailedException(
                    "the cluster already has " + Counts.thing(taken.size(), "topic") + " " + Notes.named(taken) + "; "
                            + (request.isWholeCluster()
                                    ? "restore into an empty cluster, or specify the missing topics with --topic"
                                    : "choose another name with --as, or delete the existing topic"));
        }
        return unfinished;
    }

    /** The name that was given to the first run may now stand for another topic, which has been created since. */
    private String otherBackup(RestoreMark begun, RestoreMark planned) {
        return !request.isWholeCluster()
                        && begun.topic().startsWith(StorageLayout.TOPICS)
                        && !begun.topic().equals(planned.topic())
                ? " with " + TopicSearch.option(begun.topic())
                : "";
    }

    private Map<String, Map<String, String>> present(List<RestorePlan.Topic> topics) {
        return target.settingsOf(Set.copyOf(names(topics))::contains);
    }

    private static List<String> names(List<RestorePlan.Topic> topics) {
        return topics.stream().map(RestorePlan.Topic::name).toList();
    }

    private boolean isEmptyRegistry(RestorePlan.Topic topic) {
        return topic.name().equals(RestorePlan.SCHEMAS)
                && target.endOffsets(List.of(new TopicPartition(RestorePlan.SCHEMAS, 0)))
                        .containsValue(0L);
    }

    /**
     * Creates the copies that are missing, and gives those of an earlier run this one's settings and partitions. Returns whether
     * the cluster can tier them.
     */
    boolean create(List<RestorePlan.Topic> topics) {
        boolean canTier = noteChanges(topics, false);
        noteTables(topics, canTier);
        create(topics, canTier, false);
        return canTier;
    }

    /**
     * Notes how the cluster's size and store make the copies differ from the originals; returns whether it can tier them.
     *
     * @param getsStore whether the cluster would be given a store first
     */
    boolean noteChanges(List<RestorePlan.Topic> topics, boolean getsStore) {
        int nodes = target.nodes().size();
        List<String> fewer = names(topics.stream()
                .filter(topic -> topic.stored().entry().replicationFactor() > nodes)
                .toList());
        if (!fewer.isEmpty() && request.replicationFactor().isEmpty()) {
            notes.add("the cluster has only " + Counts.of(nodes, "node")
                    + ", so these topics get fewer replicas than they had: " + Notes.named(fewer));
        }
        List<String> tiered = names(topics.stream()
                .filter(topic -> Boolean.parseBoolean(
                        topic.settings().getOrDefault(TIERED, "").strip()))
                .toList());
        boolean canTier = getsStore || hasStore();
        if (!canTier && !tiered.isEmpty()) {
            notes.add("the cluster has no storage.url, so these topics are not tiered and all their records"
                    + " are stored on its disks: " + Notes.named(tiered));
        }
        return canTier;
    }

    /** Notes the topics that have had a table, and get none here. */
    private void noteTables(List<RestorePlan.Topic> topics, boolean canTier) {
        List<String> converted = names(
                topics.stream().filter(topic -> losesTable(topic, canTier)).toList());
        if (!converted.isEmpty()) {
            notes.add("the cluster lacks storage.url or table.url, so these topics get no table: "
                    + Notes.named(converted));
        }
    }

    private boolean losesTable(RestorePlan.Topic topic, boolean canTier) {
        return !TopicConfigs.TABLE_MODE.in(topic.settings()).equals(TopicConfigs.TABLE_OFF)
                && !(canTier && hasSetting(DynamicKeys.TABLE_URL.name()));
    }

    private void create(List<RestorePlan.Topic> topics, boolean canTier, boolean validateOnly) {
        int nodes = target.nodes().size();
        try {
            create(topics, topic -> newTopic(topic, replicas(topic, nodes), canTier, validateOnly), validateOnly);
        } catch (CommandFailedException e) {
            // Reading the default replication factor beforehand would need a permission on the cluster.
            if (!e.isCausedBy(InvalidReplicationFactorException.class)
                    || request.replicationFactor().isPresent()) {
                throw e;
            }
            create(
                    topics,
                    topic -> newTopic(
                            topic, replicas(topic, nodes).or(() -> Optional.of((short) nodes)), canTier, validateOnly),
                    validateOnly);
            if (!validateOnly) {
                notes.add("the cluster has only " + Counts.of(nodes, "node")
                        + ", so restored topics get fewer replicas than default.replication.factor");
            }
        }
    }

    /** Returns a copy's replication factor; empty for the cluster's default. */
    private Optional<Short> replicas(RestorePlan.Topic topic, int nodes) {
        return request.replicationFactor()
                .or(() -> Optional.of((short) Math.min(topic.stored().entry().replicationFactor(), nodes))
                        .filter(known -> known > 0));
    }

    private void create(
            List<RestorePlan.Topic> topics, Function<RestorePlan.Topic, NewTopic> newTopic, boolean validateOnly) {
        for (List<RestorePlan.Topic> page : TargetCluster.pages(topics)) {
            target.retries().call(() -> {
                Map<String, Map<String, String>> present = present(page);
                CreateTopicsResult created = target.admin()
                        .createTopics(
                                page.stream()
                                        .filter(topic -> !present.containsKey(topic.name()))
                                        .map(newTopic)
                                        .toList(),
                                new CreateTopicsOptions().validateOnly(validateOnly));
                created.values().forEach(this::awaitCreation);
                if (!validateOnly) {
                    created.values().keySet().forEach(name -> ids.put(name, idOf(name, created)));
                }
                page.stream()
                        .filter(topic -> present.containsKey(topic.name()))
                        .forEach(
                                topic -> adopt(topic, Objects.requireNonNull(present.get(topic.name())), validateOnly));
                return created;
            });
        }
    }

    private Uuid idOf(String topic, CreateTopicsResult created) {
        return target.cluster().get(created.topicId(topic));
    }

    private void awaitCreation(String topic, KafkaFuture<Void> created) {
        try {
            target.cluster().get(created);
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    "topic '" + topic + "' cannot be created: " + e.getMessage(), e.getCause());
        }
    }

    private boolean hasStore() {
        return hasSetting(DynamicKeys.STORAGE_URL.name());
    }

    private boolean hasSetting(String url) {
        try {
            return target.nodeSettings().containsKey(url);
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(AuthorizationException.class)) {
                throw e;
            }
            // The cluster refuses the topics if it has no store.
            return true;
        }
    }

    /** Refuses to go on when a copy was deleted meanwhile: the next steps would change another topic of its name. For any thread. */
    void requireSame() {
        long begunNs = System.nanoTime();
        while (true) {
            Map<String, Uuid> present = target.topicIds();
            List<String> gone = ids.keySet().stream()
                    .filter(name -> !Objects.equals(ids.get(name), present.get(name)))
                    .toList();
            if (gone.isEmpty()) {
                return;
            }
            if (System.nanoTime() - begunNs > target.lag().topics().toNanos()) {
                throw new CommandFailedException(Counts.thing(gone.size(), "topic") + " " + Notes.named(gone)
                        + " was deleted during the restore. If a client has created it again, stop the"
                        + " client and delete the topic before you run this command again");
            }
            Pause.ofMillis(100);
        }
    }

    private NewTopic newTopic(
            RestorePlan.Topic topic, Optional<Short> replicas, boolean canTier, boolean validateOnly) {
        // A whole cluster's defaults are restored only after the validation.
        Map<String, String> settings = new HashMap<>(validateOnly ? topic.inForce() : topic.settings());
        settings.put(Copies.FOLLOWS, topic.mark().toString());
        if (!canTier) {
            settings.remove(TIERED);
        }
        if (losesTable(topic, canTier)) {
            settings.remove(TABLE_MODE);
        }
        return new NewTopic(topic.name(), Optional.of(topic.partitions()), replicas).configs(settings);
    }

    private void adopt(RestorePlan.Topic topic, Map<String, String> present, boolean validateOnly) {
        String mark = topic.mark().toString();
        if (!mark.equals(present.get(Copies.FOLLOWS)) && !isEmptyRegistry(topic)) {
            throw new CommandFailedException("topic '" + topic.name() + "' was created by another client just now");
        }
        Map<String, String> changes = new HashMap<>(topic.settings());
        // A value that the copy has already may come from an earlier run's --config, or from the operator.
        changes.keySet()
                .removeIf(key -> !request.configs().containsKey(key)
                        && (present.containsKey(key) || key.equals(TIERED) || key.equals(TABLE_MODE)));
        changes.put(Copies.FOLLOWS, mark);
        if (!present.entrySet().containsAll(changes.entrySet())) {
            target.set(Copies.resource(topic.name()), changes, validateOnly);
        }
        if (validateOnly) {
            return;
        }
        TopicDescription copy = target.cluster().topic(target.admin(), topic.name());
        ids.put(topic.name(), copy.topicId());
        if (copy.partitions().size() < topic.partitions()) {
            target.cluster()
                    .get(target.admin()
                            .createPartitions(Map.of(topic.name(), NewPartitions.increaseTo(topic.partitions())))
                            .all());
        }
    }

    /** Moves the log start offsets to where they were. */
    void trim(List<RestorePlan.Topic> topics) {
        for (RestorePlan.Topic topic : topics) {
            Map<TopicPartition, RecordsToDelete> starts = RestorePlan.partitionsOf(List.of(topic)).stream()
                    .filter(partition -> partition.backup().startOffset() > 0)
                    .collect(Collectors.toMap(
                            RestorePlan.Partition::id,
                            partition -> RecordsToDelete.beforeOffset(
                                    partition.backup().startOffset())));
            try {
                if (!starts.isEmpty()) {
                    target.ask(admin -> admin.deleteRecords(starts).all());
                }
            } catch (CommandFailedException e) {
                if (!e.isCausedBy(PolicyViolationException.class)) {
                    throw e;
                }
                notes.add(topic.name() + " starts at offset 0, since its cleanup.policy does not allow trimming");
            }
        }
    }

    /** Lets clients write to the copies. */
    void open(List<RestorePlan.Topic> topics) {
        for (List<RestorePlan.Topic> page : TargetCluster.pages(topics)) {
            if (request.isWholeCluster()) {
                Map<TopicPartition, OffsetAndMetadata> marks = page.stream()
                        .collect(Collectors.toMap(
                                topic -> new TopicPartition(topic.name(), 0),
                                topic -> new OffsetAndMetadata(0, topic.mark().toString())));
                target.ask(admin ->
                        admin.alterConsumerGroupOffsets(MARKS_GROUP, marks).all());
            }
            target.ask(admin -> Copies.open(admin, names(page)));
        }
    }

    /** Ends a whole cluster's restore, which cannot be resumed after that. */
    void forgetMarks() {
        try {
            target.ask(admin -> admin.deleteConsumerGroups(List.of(MARKS_GROUP)).all());
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(GroupIdNotFoundException.class)) {
                notes.add("group " + MARKS_GROUP + " was left behind and can be deleted: " + e.getMessage());
            }
        }
    }

    /** Whether a group in a backup holds only the marks of a restore that was under way. */
    static boolean isOfMarks(String group) {
        return group.equals(MARKS_GROUP);
    }
}
