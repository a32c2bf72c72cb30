package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.access.Security;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The cluster at one Raft index, immutable: a change makes a new image that shares all it did not touch.
 *
 * @param index the Raft index of the last command that could change it, or -1; commands that only write group records
 *     do not count
 * @param clusterId the cluster's id, empty before the cluster's first command
 * @param featureLevel the level, of {@link FeatureLevels}, of the commands and formats that all nodes understand
 * @param nodes registered nodes by id
 * @param topics topics by name
 * @param topicNames topic names by id; the same object until a topic is created or deleted
 * @param configs overrides by resource; those of topics live in {@link TopicInfo#configs}
 * @param nextProducerId the first producer id not yet reserved
 * @param coordinators the coordinator of each shard of groups, by {@link GroupShards shard}
 * @param security users, access rules and quotas
 * @param metricNames topic names by the names that metrics give them, in which {@link TopicNames#inMetrics '.' is '_'}
 * @param balance what the balancer remembers
 * @param highestRetiredNodeId the highest node id that was reserved or unregistered; no new node gets it or a lower one
 * @param links the links by which this cluster mirrors others
 * @param deletedTopics the topics that were deleted last
 * @param history the ids of the present history
 * @param defaults the defaults that delete or weaken, on which the nodes have agreed
 * @param diskMarks the evidence by which a node recognizes an old copy of its disk
 * @param safety what keeps the nodes from deleting, repeating or overwriting records
 * @param keptTopics the deleted topics that can be undeleted
 * @param spaces the limits of the teams that share the cluster
 */
public record MetadataImage(
        long index,
        String clusterId,
        int featureLevel,
        PSortedMap<Integer, NodeInfo> nodes,
        PSortedMap<String, TopicInfo> topics,
        PSortedMap<UUID, String> topicNames,
        PMap<ConfigResource, Map<String, String>> configs,
        long nextProducerId,
        PVector<Coordinator> coordinators,
        Security security,
        PSortedMap<String, String> metricNames,
        BalanceState balance,
        int highestRetiredNodeId,
        Links links,
        DeletedTopics deletedTopics,
        HistoryIds history,
        ClusterDefaults defaults,
        DiskMarks diskMarks,
        SafetyState safety,
        KeptTopics keptTopics,
        Spaces spaces) {

    /** Creates an image without users, access rules and quotas, and with the metric names that follow from its topics. */
    public MetadataImage(
            long index,
            String clusterId,
            int featureLevel,
            PSortedMap<Integer, NodeInfo> nodes,
            PSortedMap<String, TopicInfo> topics,
            PMap<UUID, String> topicNames,
            PMap<ConfigResource, Map<String, String>> configs,
            long nextProducerId,
            PVector<Coordinator> coordinators) {
        this(
                index,
                clusterId,
                featureLevel,
                nodes,
                topics,
                TreePMap.from(topicNames),
                configs,
                nextProducerId,
                coordinators,
                Security.NONE,
                inMetrics(topics.keySet()),
                BalanceState.NONE,
                0,
                Links.NONE,
                DeletedTopics.NONE,
                HistoryIds.FIRST,
                ClusterDefaults.NONE,
                DiskMarks.NONE,
                SafetySettings.in(configs),
                KeptTopics.NONE,
                Spaces.NONE);
    }

    private static PSortedMap<String, String> inMetrics(Collection<String> topics) {
        Map<String, String> names = new TreeMap<>();
        topics.forEach(name -> names.put(TopicNames.inMetrics(name), name));
        return TreePMap.from(names);
    }

    /** The image before the first command. */
    public static final MetadataImage EMPTY = new MetadataImage(
            -1,
            "",
            FeatureLevels.OLDEST,
            TreePMap.empty(),
            TreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            0,
            CoordinatorPlacement.NOBODY);

    /** Returns the topic that metrics cannot tell from one of that name, if there is one. */
    public Optional<String> twin(String name) {
        return Optional.ofNullable(metricNames.get(TopicNames.inMetrics(name)));
    }

    /** The topic of that name. */
    public Optional<TopicInfo> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** The topic of that id. */
    public Optional<TopicInfo> topic(UUID id) {
        return Optional.ofNullable(topicNames.get(id)).map(topics::get);
    }

    /** The topic of that name that consumers can read: one of {@link #topics}, or the {@link OffsetsTopic}. */
    public Optional<TopicInfo> readableTopic(String name) {
        return OffsetsTopic.NAME.equals(name) ? OffsetsTopic.of(this).map(view -> view.info(this)) : topic(name);
    }

    /** The topic of that id that consumers can read. */
    public Optional<TopicInfo> readableTopic(UUID id) {
        return topic(id)
                .or(() -> OffsetsTopic.of(this)
                        .filter(view -> view.id().equals(id))
                        .map(view -> view.info(this)));
    }

    /** A partition of a topic. */
    public Optional<PartitionInfo> partition(UUID topicId, int partition) {
        return topic(topicId).flatMap(topic -> topic.partition(partition));
    }

    /** The topic of a {@link PartitionIds partition id}; it may have no partition of that number. */
    public Optional<TopicInfo> topicOf(UUID partitionId) {
        // No id of the topic sorts before that of its first partition.
        return Optional.ofNullable(topicNames.ceilingEntry(PartitionIds.of(partitionId, 0)))
                .filter(topic -> PartitionIds.belongs(partitionId, topic.getKey()))
                .map(topic -> topics.get(topic.getValue()));
    }

    /** The partition of a {@link PartitionIds partition id}. */
    public Optional<PartitionInfo> partitionOf(UUID partitionId) {
        return topicOf(partitionId).flatMap(topic -> topic.partition(PartitionIds.partition(partitionId)));
    }

    /** Returns the ids of the partitions that meet a condition. It visits all partitions, so it is for rare occasions. */
    public List<UUID> partitionIds(Predicate<PartitionInfo> condition) {
        List<UUID> ids = new ArrayList<>();
        for (TopicInfo topic : topics.values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (condition.test(partition)) {
                    ids.add(PartitionIds.of(topic.id(), partition.partition()));
                }
            }
        }
        return ids;
    }

    /** Whether the cluster has agreed on a level that has a feature. */
    public boolean has(FeatureLevels.Feature feature) {
        return featureLevel >= feature.level();
    }

    /** Whether the cluster's level is below {@link FeatureLevels#PREVIOUS}. */
    public boolean awaitsUpgrade() {
        return !clusterId.isEmpty() && featureLevel < FeatureLevels.PREVIOUS;
    }

    /** Whether a node is registered and not fenced. */
    public boolean isLive(int node) {
        return node(node).filter(known -> !known.fenced()).isPresent();
    }

    /**
     * Returns the in-sync replicas (ISR) of a partition, as clients see them: the leader, and each voter whose node is live and
     * has caught up since its start.
     */
    public List<Integer> inSync(PartitionInfo partition, int leader) {
        Set<Integer> voters = partition.members().voters();
        return partition.replicas().stream()
                .filter(this::isLive)
                .filter(id -> id == leader
                        || voters.contains(id)
                                && node(id).filter(NodeInfo::caughtUp).isPresent())
                .toList();
    }

    /** The node of that id. */
    public Optional<NodeInfo> node(int id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** The coordinator of a group; its node is {@link Coordinator#NONE} while no node is live. */
    public Coordinator coordinator(String group) {
        return coordinators.get(GroupShards.of(group));
    }

    public MetadataImage withIndex(long newIndex) {
        return with(copy -> copy.index = newIndex);
    }

    public MetadataImage withClusterId(String id) {
        return with(copy -> copy.clusterId = id);
    }

    /** Raising the level to 11 migrates the {@link SafetySettings}. */
    public MetadataImage withFeatureLevel(int level) {
        MetadataImage stored = has(FeatureLevels.Feature.TYPED_STATE) ? withSafety(SafetyState.NONE) : this;
        return stored.with(copy -> copy.featureLevel = level).withSafety(safety);
    }

    public MetadataImage withNode(NodeInfo node) {
        return with(copy -> copy.nodes = nodes.plus(node.id(), node));
    }

    public MetadataImage withoutNode(int id) {
        return with(copy -> {
            copy.nodes = nodes.minus(id);
            copy.diskMarks = diskMarks.without(id);
        });
    }

    public MetadataImage withTopic(TopicInfo topic) {
        return with(copy -> {
            copy.topics = topics.plus(topic.name(), topic);
            if (!topic.name().equals(topicNames.get(topic.id()))) {
                copy.topicNames = topicNames.plus(topic.id(), topic.name());
                copy.metricNames = metricNames.plus(TopicNames.inMetrics(topic.name()), topic.name());
            }
        });
    }

    public MetadataImage withPartition(UUID topicId, PartitionInfo partition) {
        return withTopic(topic(topicId).orElseThrow().withPartition(partition));
    }

    public MetadataImage withoutTopic(TopicInfo topic) {
        return with(copy -> {
            copy.topics = topics.minus(topic.name());
            copy.topicNames = topicNames.minus(topic.id());
            copy.metricNames = metricNames.minus(TopicNames.inMetrics(topic.name()));
            copy.links = links.withoutTopic(topic.id());
        });
    }

    /** Returns this image without a topic, and with the permission to erase its records. */
    public MetadataImage withTopicDeleted(TopicInfo topic) {
        MetadataImage without = withoutTopic(topic);
        return has(FeatureLevels.Feature.DELETED_TOPICS)
                ? without.withDeletedTopics(deletedTopics.with(topic.id()))
                : without;
    }

    public MetadataImage withDeletedTopics(DeletedTopics next) {
        return with(copy -> copy.deletedTopics = next);
    }

    /** Returns the settings of a resource that is no topic, as commands find them. */
    public Map<String, String> settingsOf(ConfigResource resource) {
        return SafetySettings.at(resource)
                .filter(_ -> has(FeatureLevels.Feature.TYPED_STATE))
                .map(part -> part.of(safety))
                .orElseGet(() -> configs.getOrDefault(resource, Map.of()));
    }

    public MetadataImage withConfigs(ConfigResource resource, Map<String, String> values) {
        Optional<SafetySettings> part = SafetySettings.at(resource);
        return with(copy -> {
            copy.safety = part.map(one -> one.read(safety, values)).orElse(safety);
            if (part.isEmpty() || !has(FeatureLevels.Feature.TYPED_STATE)) {
                copy.configs = values.isEmpty() ? configs.minus(resource) : configs.plus(resource, values);
            }
        });
    }

    public MetadataImage withSafety(SafetyState next) {
        return with(copy -> {
            copy.safety = next;
            copy.configs = has(FeatureLevels.Feature.TYPED_STATE)
                    ? SafetySettings.removedFrom(configs)
                    : SafetySettings.changed(configs, safety, next);
        });
    }

    public MetadataImage withRecovery(RecoveryState next) {
        return withSafety(safety.withRecovery(next));
    }

    public MetadataImage withNextProducerId(long next) {
        return with(copy -> copy.nextProducerId = next);
    }

    public MetadataImage withCoordinators(PVector<Coordinator> next) {
        return next.equals(coordinators) ? this : with(copy -> copy.coordinators = next);
    }

    /** Returns this image without {@link Coordinator#lastProposal}, which changes although the index does not. */
    public MetadataImage withoutProposalNumbers() {
        return withCoordinators(TreePVector.from(coordinators.stream()
                .map(coordinator -> new Coordinator(coordinator.nodeId(), coordinator.epoch()))
                .toList()));
    }

    /** Returns this image with other users, access rules and quotas. */
    public MetadataImage withSecurity(Security next) {
        return with(copy -> copy.security = next);
    }

    public MetadataImage withBalance(BalanceState next) {
        return with(copy -> copy.balance = next);
    }

    public MetadataImage withHighestRetiredNodeId(int id) {
        return with(copy -> copy.highestRetiredNodeId = id);
    }

    public MetadataImage withHistory(HistoryIds next) {
        return with(copy -> copy.history = next);
    }

    public MetadataImage withDefaults(ClusterDefaults next) {
        return with(copy -> copy.defaults = next);
    }

    public MetadataImage withDiskMarks(DiskMarks next) {
        return with(copy -> copy.diskMarks = next);
    }

    public MetadataImage withKeptTopics(KeptTopics next) {
        return with(copy -> copy.keptTopics = next);
    }

    public MetadataImage withSpaces(Spaces next) {
        return with(copy -> copy.spaces = next);
    }

    public MetadataImage withLinks(Links next) {
        return with(copy -> copy.links = next);
    }

    public MetadataImage withLink(Link link) {
        return withLinks(links.with(link));
    }

    private MetadataImage with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return copy.toImage();
    }

    /** A mutable, shallow copy of this image, which exists only during {@link #with}. */
    private final class Copy {
        long index = index();
        String clusterId = clusterId();
        int featureLevel = featureLevel();
        PSortedMap<Integer, NodeInfo> nodes = nodes();
        PSortedMap<String, TopicInfo> topics = topics();
        PSortedMap<UUID, String> topicNames = topicNames();
        PMap<ConfigResource, Map<String, String>> configs = configs();
        long nextProducerId = nextProducerId();
        PVector<Coordinator> coordinators = coordinators();
        Security security = security();
        PSortedMap<String, String> metricNames = metricNames();
        BalanceState balance = balance();
        int highestRetiredNodeId = highestRetiredNodeId();
        Links links = links();
        DeletedTopics deletedTopics = deletedTopics();
        HistoryIds history = history();
        ClusterDefaults defaults = defaults();
        DiskMarks diskMarks = diskMarks();
        SafetyState safety = safety();
        KeptTopics keptTopics = keptTopics();
        Spaces spaces = spaces();

        MetadataImage toImage() {
            return new MetadataImage(
                    index,
                    clusterId,
                    featureLevel,
                    nodes,
                    topics,
                    topicNames,
                    configs,
                    nextProducerId,
                    coordinators,
                    security,
                    metricNames,
                    balance,
                    highestRetiredNodeId,
                    links,
                    deletedTopics,
                    history,
                    defaults,
                    diskMarks,
                    safety,
                    keptTopics,
                    spaces);
        }
    }
}
