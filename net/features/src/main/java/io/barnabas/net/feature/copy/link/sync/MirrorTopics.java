package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.broker.api.topic.TopicSettings;
import io.barnabas.net.common.config.DrainMark;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.copy.link.sync.rules.SourceEvidence;
import io.barnabas.net.feature.copy.mirror.CopiedTopics;
import io.barnabas.net.feature.copy.mirror.TopicDestination;
import io.barnabas.net.feature.copy.mirror.TopicFinding;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings.Value;
import io.barnabas.net.feature.copy.mirror.rules.SettingChanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;

/** The mirror topics of a link, changed by metadata commands. A topic that cannot be mirrored does not stop the others. */
final class MirrorTopics implements TopicDestination {

    /** The shared start of a partition whose leader at the source does not answer. */
    private static final long ALL_ORIGINALS = Long.MAX_VALUE;

    private final Standby standby;
    private final LinkSelection selection;

    private final Map<String, CommandResult.Refused> refusals = new HashMap<>();
    private List<TopicFinding> findings = List.of();
    private Set<String> held = Set.of();
    private UnaryOperator<Set<String>> guard = UnaryOperator.identity();
    private Function<List<TopicPartition>, Map<TopicPartition, Long>> sourceStarts = _ -> Map.of();

    MirrorTopics(Standby standby, LinkSelection selection) {
        this.standby = standby;
        this.selection = selection;
    }

    /** Begins a round, whose guard decides on settings that keep fewer records. */
    void begin(SyncRound round) {
        guard = round::held;
        sourceStarts = partitions -> round.offsets(partitions, OffsetSpec.earliest(), ALL_ORIGINALS);
    }

    /** Returns the topics that could not be created or grown in the last round. */
    Map<String, CommandResult.Refused> refusals() {
        return refusals;
    }

    /** Whether the guard has held back the last change of a topic's settings. */
    boolean isHeld(String topic) {
        return held.contains(topic);
    }

    List<TopicFinding> findings() {
        return findings;
    }

    @Override
    public void report(List<TopicFinding> current) {
        findings = current;
    }

    @Override
    public Set<String> select(Collection<TopicListing> source) {
        refusals.clear();
        return selection.of(source.stream().map(TopicListing::name).toList(), names());
    }

    @Override
    public Set<String> names() {
        return standby.mirrors().keySet();
    }

    @Override
    public Map<String, TopicDescription> describe(Set<String> names) {
        return ofMirrors(names, MirrorTopics::description);
    }

    @Override
    public Map<String, Map<String, Value>> settings(Collection<String> names) {
        Map<String, String> node = nodeSettings();
        return ofMirrors(names, topic -> values(topic.configs(), node));
    }

    private <T> Map<String, T> ofMirrors(Collection<String> names, Function<TopicInfo, T> property) {
        Map<String, TopicInfo> mirrors = standby.mirrors();
        return names.stream()
                .flatMap(name -> Optional.ofNullable(mirrors.get(name)).stream())
                .collect(Collectors.toMap(TopicInfo::name, property));
    }

    private static TopicDescription description(TopicInfo topic) {
        List<TopicPartitionInfo> partitions = topic.partitions().stream()
                .map(partition -> new TopicPartitionInfo(
                        partition.partition(),
                        null,
                        partition.wanted().stream()
                                .map(id -> new Node(id, "", 0))
                                .toList(),
                        List.of()))
                .toList();
        Uuid id = TopicIds.toKafka(topic.id());
        return new TopicDescription(topic.name(), false, partitions, Set.of(), id);
    }

    private Map<String, String> nodeSettings() {
        return standby.broker().nodeSettings().inForce();
    }

    private static Map<String, Value> values(Map<String, String> overrides, Map<String, String> node) {
        Map<String, Value> values = new HashMap<>();
        TopicConfigs.shownFor(overrides)
                .forEach((key, setting) ->
                        values.put(key, new Value(setting.text(overrides, node), overrides.containsKey(key))));
        return values;
    }

    @Override
    public void create(List<Original> missing, Set<String> existing) {
        for (List<Original> batch : Standby.batches(
                missing.stream().filter(original -> !isLeftOut(original)).toList())) {
            Map<String, CompletableFuture<CommandResult>> proposals = new HashMap<>();
            Map<TopicPartition, Long> starts =
                    sourceStarts.apply(batch.stream().flatMap(this::adopted).toList());
            for (Original original : batch) {
                List<Long> sharedStarts = adopted(original)
                        .map(id -> starts.getOrDefault(id, ALL_ORIGINALS))
                        .toList();
                proposals.put(original.topic().name(), standby.propose(creation(original, sharedStarts)));
            }
            await(proposals);
        }
    }

    /** Returns the partitions of a topic of which this cluster already has a copy. */
    private Stream<TopicPartition> adopted(Original original) {
        MetadataImage image = standby.image();
        return image.topic(original.topic().name()).stream()
                .filter(here -> here.configs().containsKey(Link.FOLLOWS))
                .flatMap(
                        here -> IntStream.range(0, original.topic().partitions().size())
                                .mapToObj(number -> new TopicPartition(here.name(), number)));
    }

    private void await(Map<String, CompletableFuture<CommandResult>> proposals) {
        proposals.forEach(
                (name, proposal) -> Standby.refusal(proposal).ifPresent(refused -> refusals.put(name, refused)));
    }

    /**
     * Whether a topic is not selected after all, holds the records that a reverse has saved, or is the source's own mirror of a
     * topic of this cluster.
     */
    private boolean isLeftOut(Original original) {
        MetadataImage image = standby.image();
        Map<String, Value> settings = original.settings().orElse(Map.of());
        Follows follows = Follows.parse(
                Optional.ofNullable(settings.get(Link.FOLLOWS)).map(Value::text).orElse(""));
        String name = original.topic().name();
        if (selection.excludes(name, original.isSchedule())) {
            return true;
        }
        if (follows instanceof DrainMark && image.topic(name).isEmpty()) {
            // The mark of a drain names this cluster too, but only the source has these records now.
            return false;
        }
        return follows instanceof Follows.Lost
                || LostTopic.originalOf(image, name).isPresent()
                || CopiedTopics.origin(image.clusterId(), settings).isPresent();
    }

    /** A topic gets its settings as it is created: the default retention could delete old records as soon as they arrive. */
    private LinkCommand creation(Original original, List<Long> sharedStarts) {
        MetadataImage image = standby.image();
        String name = original.topic().name();
        int replicas = standby.link()
                .definition()
                .replicationFactor()
                .orElseGet(() -> standby.broker().nodeSettings().defaultReplicationFactor());
        Map<String, Value> defaults = values(Map.of(), nodeSettings());
        Map<String, String> overrides = new HashMap<>();
        applyAccepted(
                name,
                CopySettings.of(original.settings().orElseGet(() -> keepingAllRecords(name)), defaults)
                        .changes(defaults),
                overrides);
        MetadataCommand.CreateTopic create = new MetadataCommand.CreateTopic(
                // With the id of a topic that exists, the link adopts it if it is a copy of the same original.
                image.topic(name).map(TopicInfo::id).orElseGet(UUID::randomUUID),
                name,
                original.topic().partitions().size(),
                replicas,
                List.of(),
                overrides);
        return new LinkCommand.AddMirrorTopic(
                standby.ref(), create, original.origin().topicId().orElse(""), sharedStarts);
    }

    /** Returns the settings for a topic whose own are unknown. */
    private static Map<String, Value> keepingAllRecords(String topic) {
        String policy = topic.equals(TopicNames.SCHEMAS)
                ? TopicConfig.CLEANUP_POLICY_COMPACT
                : TopicConfig.CLEANUP_POLICY_DELETE;
        return Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG, new Value(policy, true),
                TopicConfig.RETENTION_MS_CONFIG, new Value("-1", true),
                TopicConfig.RETENTION_BYTES_CONFIG, new Value("-1", true));
    }

    /** Applies to a topic's overrides the changes that this cluster accepts, and returns the reason for each of the others. */
    private Map<String, String> applyAccepted(
            String topic, Map<String, Optional<String>> changes, Map<String, String> overrides) {
        Map<String, String> node = nodeSettings();
        Function<Map<String, Optional<String>>, Optional<String>> attempt = some -> {
            Map<String, String> set = new HashMap<>();
            some.forEach((key, value) -> value.ifPresent(text -> set.put(key, text)));
            Map<String, String> after = new HashMap<>(overrides);
            after.keySet().removeAll(some.keySet());
            after.putAll(set);
            Optional<String> error = TopicSettings.validationError(standby.image(), topic, set, overrides, after, node);
            if (error.isEmpty()) {
                overrides.clear();
                overrides.putAll(after);
            }
            return error;
        };
        return attempt.apply(changes).isEmpty() ? Map.of() : SettingChanges.applyOneByOne(changes, attempt);
    }

    @Override
    public void addPartitions(Map<String, Integer> counts) {
        await(ofMirrors(
                counts.keySet(),
                topic -> standby.propose(new LinkCommand.UpdateMirrorTopic(
                        standby.ref(), topic.id(), counts.getOrDefault(topic.name(), 0), Map.of(), List.of()))));
    }

    @Override
    public List<TopicFinding.SettingLeftOut> change(Map<String, Map<String, Optional<String>>> changes) {
        List<TopicFinding.SettingLeftOut> leftOut = new ArrayList<>();
        Map<String, TopicInfo> topics = ofMirrors(changes.keySet(), topic -> topic);
        held = guard.apply(topics.values().stream()
                .filter(topic -> keepsLess(topic.name(), topic.configs(), changes.getOrDefault(topic.name(), Map.of())))
                .map(TopicInfo::name)
                .collect(Collectors.toSet()));
        topics.forEach((name, topic) -> {
            Map<String, Optional<String>> wanted = changes.getOrDefault(name, Map.of());
            if (held.contains(name)) {
                wanted.forEach((key, value) ->
                        leftOut.add(new TopicFinding.SettingLeftOut(name, key, value, DeletionGuard.REASON)));
                return;
            }
            Map<String, String> before = topic.configs();
            Map<String, String> after = new HashMap<>(before);
            applyAccepted(name, wanted, after)
                    .forEach((key, reason) -> leftOut.add(new TopicFinding.SettingLeftOut(
                            name, key, wanted.getOrDefault(key, Optional.empty()), reason)));
            if (!after.equals(before)) {
                standby.apply(new LinkCommand.UpdateMirrorTopic(
                        standby.ref(),
                        topic.id(),
                        0,
                        after,
                        before.keySet().stream()
                                .filter(key -> !after.containsKey(key))
                                .toList()));
            }
        });
        return leftOut;
    }

    private boolean keepsLess(String topic, Map<String, String> before, Map<String, Optional<String>> changes) {
        Map<String, String> after = new HashMap<>(before);
        applyAccepted(topic, changes, after);
        Map<String, String> node = nodeSettings();
        return SourceEvidence.keepsLess(TopicConfigs.resolve(before, node), TopicConfigs.resolve(after, node));
    }
}
