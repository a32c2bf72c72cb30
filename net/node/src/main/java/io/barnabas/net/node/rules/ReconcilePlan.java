package io.barnabas.net.node.rules;

import io.barnabas.log.PartitionSpec;
import io.barnabas.log.StoppedReplica;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.Truncation;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.objectstore.StorageLayout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The steps after which a node runs exactly the replicas that the metadata gives it.
 *
 * @param actions in the order to take them, one for a partition at most
 */
public record ReconcilePlan(List<Action> actions) {

    /** One step of the plan. */
    public sealed interface Action {

        /** The partition concerned. */
        UUID partitionId();

        /** Starts a replica, or updates the settings of one that runs. */
        record Add(PartitionSpec spec) implements Action {
            @Override
            public UUID partitionId() {
                return spec.partitionId();
            }
        }

        /** Stops a replica that the metadata does not give to this node. The {@link ErasureRule} decides about its files. */
        record Remove(UUID partitionId) implements Action {}

        /** Stops a replica of a deleted topic that can be undeleted. */
        record Keep(UUID partitionId) implements Action {}
    }

    /**
     * The replicas that this node runs.
     *
     * @param running partitions that have a replica here, whether opened from disk or added
     * @param told the newest specification given to each replica; missing for one that was opened from disk and not given
     *     any yet
     * @param kept the replicas that were stopped with their topics
     */
    public record Local(Set<UUID> running, Map<UUID, PartitionSpec> told, Map<UUID, StoppedReplica> kept) {}

    public ReconcilePlan {
        actions = List.copyOf(actions);
    }

    /**
     * Compares the metadata with the running replicas. Nothing is planned before the image shows the registration of this
     * very process: until then the image may be an old one, to which replicas made later are unknown, and deleting them
     * would lose data.
     *
     * @param incarnation the incarnation that this process registered with
     * @param configs a topic's log settings
     */
    public static ReconcilePlan of(
            MetadataImage image, int nodeId, UUID incarnation, Local local, Function<TopicInfo, LogConfig> configs) {
        Set<UUID> all = new LinkedHashSet<>(
                image.partitionIds(partition -> partition.replicas().contains(nodeId)));
        all.addAll(local.running());
        all.addAll(local.told().keySet());
        all.addAll(local.kept().keySet());
        return of(all, image, nodeId, incarnation, local, configs);
    }

    /** As the plan for all partitions, for some of them; {@code local} has to know only these. */
    public static ReconcilePlan of(
            Collection<UUID> partitionIds,
            MetadataImage image,
            int nodeId,
            UUID incarnation,
            Local local,
            Function<TopicInfo, LogConfig> configs) {
        if (!incarnation(image, nodeId).equals(Optional.of(incarnation))) {
            return new ReconcilePlan(List.of());
        }
        Specs specs = new Specs(image, configs);
        List<Action> removals = new ArrayList<>();
        List<Action> additions = new ArrayList<>();
        for (UUID id : partitionIds) {
            Optional<PartitionInfo> own = image.partitionOf(id)
                    .filter(partition -> partition.replicas().contains(nodeId));
            boolean runs = local.running().contains(id);
            PartitionSpec told = local.told().get(id);
            if (own.isPresent()) {
                specs.of(id, own.get(), usedEpoch(own.get(), told))
                        .filter(spec -> !runs || !spec.equals(told))
                        .ifPresent(spec -> additions.add(new Action.Add(spec)));
            } else {
                ending(
                                id,
                                runs || told != null,
                                local.kept().get(id),
                                image.keptTopics().replicaOn(nodeId, id))
                        .ifPresent(removals::add);
            }
        }
        removals.addAll(additions);
        return new ReconcilePlan(removals);
    }

    /** Returns the step for a replica that must not run. One that was stopped stays while the metadata has its name. */
    private static Optional<Action> ending(
            UUID id, boolean runs, @Nullable StoppedReplica stopped, Optional<ReplicaName> wanted) {
        if (runs) {
            return Optional.of(wanted.isPresent() ? new Action.Keep(id) : new Action.Remove(id));
        }
        return stopped == null
                        || wanted.filter(name -> name.incarnation() == stopped.incarnation())
                                .isPresent()
                ? Optional.empty()
                : Optional.of(new Action.Remove(id));
    }

    /**
     * Returns the leader epoch that later elections must exceed. A replica that has just been opened may be on an outdated disk,
     * and would use an epoch again. One that runs learns of elections from its peers, so they cause no step.
     */
    private static int usedEpoch(PartitionInfo partition, @Nullable PartitionSpec told) {
        return Math.max(
                partition.recovery().map(PartitionInfo.Recovery::epoch).orElse(0),
                told == null ? partition.leaderEpoch() : told.epoch());
    }

    /** Whether two images differ in something that the plan for any partition may depend on. */
    public static boolean concernsAll(MetadataImage before, MetadataImage after, int nodeId) {
        return !incarnation(before, nodeId).equals(incarnation(after, nodeId))
                || before.featureLevel() != after.featureLevel()
                || DeletionHold.differs(before, after)
                || StorageLayout.changesView(before, after)
                || !addresses(before).equals(addresses(after))
                || !before.defaults().values().equals(after.defaults().values())
                || !NodeOverrides.ofAll(before).equals(NodeOverrides.ofAll(after))
                || !NodeOverrides.of(before, nodeId).equals(NodeOverrides.of(after, nodeId));
    }

    private static Optional<UUID> incarnation(MetadataImage image, int nodeId) {
        return image.node(nodeId).map(NodeInfo::incarnation);
    }

    private static Map<Integer, String> addresses(MetadataImage image) {
        return image.nodes().values().stream().collect(Collectors.toMap(NodeInfo::id, NodeInfo::partitionAddress));
    }

    /** Makes the specifications of one plan. Their equal parts are shared, since a node keeps one for each replica. */
    private static final class Specs {
        private final MetadataImage image;
        private final Function<TopicInfo, LogConfig> resolve;
        private final Map<UUID, LogConfig> configs = new HashMap<>();
        private final Map<List<Integer>, List<PartitionSpec.Peer>> peers = new HashMap<>();
        private final Map<PartitionMembers, Members> members = new HashMap<>();

        Specs(MetadataImage image, Function<TopicInfo, LogConfig> resolve) {
            this.image = image;
            this.resolve = resolve;
        }

        /** Returns nothing while the address of another replica's node is not known. */
        Optional<PartitionSpec> of(UUID id, PartitionInfo partition, int usedEpoch) {
            List<PartitionSpec.Peer> known = peers.computeIfAbsent(partition.replicas(), this::peers);
            if (known.size() < partition.replicas().size()) {
                return Optional.empty();
            }
            TopicInfo topic = image.topicOf(id).orElseThrow();
            LogConfig ofTopic = configs.computeIfAbsent(topic.id(), _ -> resolve.apply(topic));
            int minInsync = partition.minInsyncReplicas(ofTopic.minInsyncReplicas());
            LogConfig config =
                    minInsync == ofTopic.minInsyncReplicas() ? ofTopic : ofTopic.withMinInsyncReplicas(minInsync);
            int firstLeader = partition.members().firstLeader();
            return Optional.of(new PartitionSpec(
                    id,
                    topic.name(),
                    partition.partition(),
                    known,
                    members.computeIfAbsent(partition.members(), ReconcilePlan::members),
                    firstLeader == PartitionInfo.NO_LEADER ? OptionalInt.empty() : OptionalInt.of(firstLeader),
                    usedEpoch,
                    partition.needsRepairFromBucket()
                            ? config.with(config.tiering().needingRepair())
                            : config,
                    partition.truncations().stream()
                            .map(truncation -> new Truncation(truncation.generation(), truncation.offset()))
                            .toList()));
        }

        private List<PartitionSpec.Peer> peers(List<Integer> replicas) {
            return replicas.stream()
                    .flatMap(id -> image.node(id).stream())
                    .map(node -> new PartitionSpec.Peer(node.id(), node.partitionAddress()))
                    .collect(Collectors.toUnmodifiableList());
        }
    }

    private static Members members(PartitionMembers members) {
        return new Members(members.generation(), ids(members.current()), ids(members.next()), ids(members.learners()));
    }

    private static Set<ReplicaId> ids(Collection<ReplicaName> names) {
        return names.stream()
                .map(name -> new ReplicaId(name.node(), name.incarnation()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
