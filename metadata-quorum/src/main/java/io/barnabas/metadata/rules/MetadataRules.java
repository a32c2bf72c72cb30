package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.Quotas;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.CoordinatorPlacement;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Applies metadata commands to an image. */
public final class MetadataRules {

    /** The most partitions that a topic may have; a higher number is taken for a typing error. */
    static final int MAX_PARTITIONS = 100_000;

    /** A reply is encoded by every node and must fit into a frame; each replica of each partition adds to it. */
    static final int MOST_PARTITIONS_IN_REPLY = 1_000;

    private MetadataRules() {}

    /**
     * Applies a command.
     *
     * @param index the command's Raft index; the index of the next image
     */
    public static Outcome apply(MetadataImage image, MetadataCommand command, long index) {
        Outcome outcome = switch (command) {
            case MetadataCommand.InitCluster init -> initCluster(image, init.clusterId(), FeatureLevels.OLDEST);
            case MetadataCommand.InitClusterAtLevel init -> initCluster(image, init.clusterId(), init.featureLevel());
            case MetadataCommand.RaiseFeatureLevel raise ->
                done(image.withFeatureLevel(Math.max(image.featureLevel(), raise.featureLevel())));
            case MetadataCommand.RegisterNode register -> registerNode(image, register, index);
            case MetadataCommand.FenceNode fence -> setFenced(image, fence.nodeId(), fence.epoch(), true, index);
            case MetadataCommand.UnfenceNode unfence ->
                setFenced(image, unfence.nodeId(), unfence.epoch(), false, index);
            case MetadataCommand.NodeCaughtUp caughtUp -> caughtUp(image, caughtUp);
            case MetadataCommand.ReportDefaults report ->
                ofKnown(image, report.nodeId(), report.epoch(), _ -> DefaultsRules.report(image, report, index));
            case MetadataCommand.ReportDiskMarks report -> reportDiskMarks(image, report);
            case MetadataCommand.UnregisterNode unregister -> unregisterNode(image, unregister, index);
            case MetadataCommand.ReserveNodeId reserve -> NodeIdRules.reserve(image, reserve);
            case MetadataCommand.PrepareOffsetsTopic prepare -> prepareOffsetsTopic(image, prepare);
            case MetadataCommand.CreateTopic create ->
                SpaceRules.beforePlacement(
                                image, create.name(), create.assignments().isEmpty() ? create.partitions() : 0)
                        .filter(_ -> image.topic(create.name()).isEmpty())
                        .orElseGet(() -> afterChange(
                                image,
                                create.name(),
                                createTopic(image, SpaceRules.withDefaults(image, create), index),
                                index));
            case MetadataCommand.CreatePartitions create ->
                SpaceRules.beforePlacement(image, create.topic(), create.total())
                        .filter(_ -> image.topic(create.topic()).isPresent())
                        .orElseGet(() ->
                                changeTopic(image, create.topic(), createPartitions(image, create, index), index));
            case MetadataCommand.DeleteTopic delete -> deleteTopic(image, delete.topicId(), index);
            case KeptTopicCommand keeping -> KeptTopicRules.apply(image, keeping, index);
            case MetadataCommand.AppendAudit _ -> done(image);
            case MetadataCommand.ReplaceSpace replace -> SpaceRules.replace(image, replace);
            case MetadataCommand.AlterConfigs alter -> alterConfigs(image, alter, index);
            case MetadataCommand.LeadersElected elected -> leadersElected(image, elected);
            case MetadataCommand.AllocateProducerIds allocate -> allocateProducerIds(image, allocate);
            case MetadataCommand.ReassignPartition reassign -> ReassignmentRules.reassign(image, reassign, index);
            case MetadataCommand.CancelReassignment cancel -> ReassignmentRules.cancel(image, cancel, index);
            case MetadataCommand.RecoverPartition recover ->
                TieredLogRules.afterRecovery(ReassignmentRules.recover(image, recover, index), recover);
            case MetadataCommand.ContinuePartitions chosen -> ContinuationRules.apply(image, chosen, index);
            case MetadataCommand.ReportTieredLog report -> TieredLogRules.report(image, report);
            case MetadataCommand.ReplaceStorageClaim replace -> SafetyRules.apply(image, replace, index);
            case SafetyCommand safety -> SafetyRules.apply(image, safety, index);
            case MetadataCommand.ChangeMembers change -> MembershipRules.change(image, change, index);
            case MetadataCommand.RenewReplica renew -> MembershipRules.renew(image, renew, index);
            case MetadataCommand.RenewCoordinators renew -> renewCoordinators(image, renew, index);
            case MetadataCommand.AppendGroupRecords append -> CoordinatorRules.append(image, append);
            case MetadataCommand.MoveShards move -> CoordinatorRules.move(image, move, index);
            case MetadataCommand.ChangeAccessRules change -> changeAccessRules(image, change);
            case MetadataCommand.ChangeUsers change -> changeUsers(image, change);
            case MetadataCommand.CreateDelegationToken create -> DelegationTokenRules.create(image, create.token());
            case MetadataCommand.SetDelegationTokenExpiry set -> DelegationTokenRules.setExpiry(image, set);
            case MetadataCommand.RemoveExpiredDelegationTokens remove ->
                DelegationTokenRules.removeExpired(image, remove.nowMs());
            case MetadataCommand.ChangeQuotas change -> changeQuotas(image, change);
            case MetadataCommand.Balancing balancing -> BalanceRules.apply(image, balancing, index);
            case MetadataCommand.BeginHistory begin -> HistoryRules.apply(image, begin, index);
            case LinkCommand link -> LinkRules.apply(image, link, index);
        };
        return switch (outcome) {
            // Group records come by the hundred a second, and must not wake the subscribers to the image.
            case Outcome.Changed changed
            when changed.reply() instanceof CommandReply.GroupRecordsAppended
                    || command instanceof MetadataCommand.AppendAudit -> changed;
            case Outcome.Changed changed ->
                new Outcome.Changed(
                        RelaxedPairs.afterCommand(image, changed.image(), index).withIndex(index), changed.reply());
            case Outcome.Refused refused -> refused;
        };
    }

    private static Outcome done(MetadataImage image) {
        return new Outcome.Changed(image, new CommandReply.Done());
    }

    private static Outcome refuse(Refusal reason, String message) {
        return new Outcome.Refused(reason, message);
    }

    private static Outcome initCluster(MetadataImage image, String clusterId, int featureLevel) {
        if (clusterId.isBlank()) {
            return refuse(Refusal.INVALID_REQUEST, "a cluster id cannot be empty");
        }
        if (!image.clusterId().isEmpty() && !image.clusterId().equals(clusterId)) {
            return refuse(
                    Refusal.INCONSISTENT_CLUSTER_ID,
                    "the quorum belongs to cluster " + image.clusterId() + ", not to " + clusterId);
        }
        if (!image.clusterId().isEmpty()) {
            return done(image);
        }
        MetadataImage founded = image.withClusterId(clusterId).withFeatureLevel(featureLevel);
        return done(
                founded.has(FeatureLevels.Feature.BALANCING)
                        ? founded.withBalance(founded.balance().selfManaged())
                        : founded);
    }

    private static Outcome registerNode(MetadataImage image, MetadataCommand.RegisterNode register, long index) {
        if (!register.clusterId().equals(image.clusterId())) {
            return refuse(
                    Refusal.INCONSISTENT_CLUSTER_ID,
                    "node " + register.nodeId() + " belongs to cluster " + register.clusterId()
                            + ", but the quorum belongs to cluster " + image.clusterId());
        }
        if (register.newestLevel() < image.featureLevel()) {
            return refuse(
                    Refusal.INVALID_REQUEST,
                    "node " + register.nodeId() + " runs a release that supports feature levels up to "
                            + register.newestLevel() + ", but the cluster is at level " + image.featureLevel());
        }
        Optional<NodeInfo> known = image.node(register.nodeId());
        if (known.isPresent() && known.get().incarnation().equals(register.incarnation())) {
            // The same process registers again because the first answer was lost.
            NodeInfo unfenced = known.get().withFenced(false);
            return new Outcome.Changed(
                    CoordinatorRules.place(image.withNode(unfenced), index),
                    new CommandReply.NodeEpoch(unfenced.epoch()));
        }
        NodeInfo node = new NodeInfo(
                register.nodeId(),
                register.incarnation(),
                index,
                register.listeners(),
                register.metadataAddress(),
                register.partitionAddress(),
                register.rack(),
                register.storage(),
                false,
                false);
        // Proposals of the node's former process must not count as this one's.
        MetadataImage renewed = image.withCoordinators(
                CoordinatorPlacement.renew(image.coordinators(), register.nodeId(), shard -> true, index));
        boolean hasNewDisks = known.isPresent() && !known.get().storage().equals(register.storage());
        MetadataImage next = hasNewDisks ? MembershipRules.renewLost(renewed, register, index) : renewed;
        next = DecommissionRules.registered(next.withNode(node), node);
        return new Outcome.Changed(CoordinatorRules.place(next, index), new CommandReply.NodeEpoch(index));
    }

    private static Outcome setFenced(MetadataImage image, int nodeId, long epoch, boolean fenced, long index) {
        return ofKnown(
                image,
                nodeId,
                epoch,
                node -> done(CoordinatorRules.place(image.withNode(node.withFenced(fenced)), index)));
    }

    private static Outcome caughtUp(MetadataImage image, MetadataCommand.NodeCaughtUp caughtUp) {
        return ofKnown(image, caughtUp.nodeId(), caughtUp.epoch(), node -> done(image.withNode(node.withCaughtUp())));
    }

    private static Outcome reportDiskMarks(MetadataImage image, MetadataCommand.ReportDiskMarks report) {
        if (!image.has(FeatureLevels.Feature.DISK_MARKS)) {
            return refuse(Refusal.INVALID_REQUEST, "the cluster's feature level does not support disk marks");
        }
        return ofKnown(
                image,
                report.nodeId(),
                report.epoch(),
                node -> done(image.withDiskMarks(image.diskMarks().with(node.id(), report.marks()))));
    }

    /** Returns the outcome of a change, or a refusal if the node is not registered with that epoch. */
    private static Outcome ofKnown(MetadataImage image, int nodeId, long epoch, Function<NodeInfo, Outcome> change) {
        Optional<NodeInfo> node = image.node(nodeId);
        if (node.isEmpty()) {
            return refuse(Refusal.UNKNOWN_NODE, "node " + nodeId + " is not registered");
        }
        if (node.get().epoch() != epoch) {
            return refuse(
                    Refusal.STALE_NODE_EPOCH,
                    "node " + nodeId + " has epoch " + node.get().epoch() + ", not " + epoch);
        }
        return change.apply(node.get());
    }

    private static Outcome unregisterNode(MetadataImage image, MetadataCommand.UnregisterNode unregister, long index) {
        int id = unregister.nodeId();
        Optional<NodeInfo> node = image.node(id);
        if (node.isEmpty()) {
            return refuse(Refusal.UNKNOWN_NODE, "node " + id + " is not registered");
        }
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.replicas().contains(id)) {
                    return refuse(
                            Refusal.NODE_IN_USE,
                            "node " + id + " holds a replica of " + topic.name() + "-" + partition.partition()
                                    + "; move its partitions first");
                }
            }
        }
        MetadataImage without =
                DefaultsRules.unregistered(NodeIdRules.retire(image, id).withoutNode(id), id);
        without = KeptTopicRules.renew(without, id, (_, _) -> true, index);
        return done(CoordinatorRules.place(DecommissionRules.unregistered(without, node.get()), index));
    }

    private static Outcome prepareOffsetsTopic(MetadataImage image, MetadataCommand.PrepareOffsetsTopic prepare) {
        if (!image.has(FeatureLevels.Feature.OFFSETS_TOPIC)) {
            return refuse(
                    Refusal.INVALID_REQUEST,
                    "the cluster's feature level does not support the topic " + OffsetsTopic.NAME);
        }
        if (prepare.partitions() < 1) {
            return refuse(Refusal.INVALID_PARTITIONS, "a topic needs at least one partition");
        }
        return done(
                OffsetsTopic.of(image).isPresent()
                        ? image
                        : new OffsetsTopic(prepare.topicId(), prepare.partitions()).addTo(image));
    }

    static Outcome createTopic(MetadataImage image, MetadataCommand.CreateTopic create, long index) {
        Optional<String> validationError = TopicNames.validationError(create.name());
        if (validationError.isPresent()) {
            return refuse(Refusal.INVALID_TOPIC_NAME, validationError.get());
        }
        if (image.topic(create.name()).isPresent()
                || image.topic(create.topicId()).isPresent()) {
            return refuse(Refusal.TOPIC_ALREADY_EXISTS, "topic '" + create.name() + "' already exists");
        }
        Optional<String> twin = image.twin(create.name());
        if (twin.isPresent()) {
            return refuse(
                    Refusal.INVALID_TOPIC_NAME,
                    "topic '" + create.name() + "' collides with the existing topic '" + twin.get() + "'");
        }
        Replicas replicas = create.assignments().isEmpty()
                ? placeReplicas(image, List.of(), create.partitions(), create.replicationFactor(), create.topicId())
                : assigned(image, create.assignments());
        return switch (replicas) {
            case Replicas.Invalid invalid -> refuse(invalid.reason(), invalid.message());
            case Replicas.Chosen chosen -> {
                TopicInfo topic = new TopicInfo(
                        create.topicId(),
                        create.name(),
                        partitions(image, 0, chosen.lists(), index),
                        Map.copyOf(create.configs()));
                boolean isLarge = topic.partitions().size() > MOST_PARTITIONS_IN_REPLY
                        && image.has(FeatureLevels.Feature.LARGE_TOPICS);
                yield new Outcome.Changed(
                        BalanceRules.noteAssigned(image.withTopic(topic), topic.id(), create.assignments()),
                        isLarge ? new CommandReply.Done() : new CommandReply.TopicCreated(topic));
            }
        };
    }

    private sealed interface Replicas {
        record Chosen(List<List<Integer>> lists) implements Replicas {}

        record Invalid(Refusal reason, String message) implements Replicas {}
    }

    /** Places the partitions that a topic lacks to have {@code total} of them. */
    private static Replicas placeReplicas(
            MetadataImage image, List<PartitionInfo> present, int total, int replicationFactor, UUID seed) {
        if (total < 1 || total > MAX_PARTITIONS) {
            return tooMany(total);
        }
        List<NodeInfo> staying = NodeOverrides.stayingNodes(image);
        List<NodeInfo> live = staying.stream().filter(node -> !node.fenced()).toList();
        String without = staying.size() < image.nodes().size() ? ", not counting decommissioned ones" : "";
        if (replicationFactor < 1) {
            return new Replicas.Invalid(
                    Refusal.INVALID_REPLICATION_FACTOR, "the replication factor must be at least 1");
        }
        if (replicationFactor > staying.size()) {
            return new Replicas.Invalid(
                    Refusal.INVALID_REPLICATION_FACTOR,
                    "replication factor " + replicationFactor + " needs that many nodes, but only " + staying.size()
                            + " are registered" + without);
        }
        if (replicationFactor > live.size()) {
            return new Replicas.Invalid(
                    Refusal.INVALID_REPLICATION_FACTOR,
                    "replication factor " + replicationFactor + " needs that many live nodes, but only " + live.size()
                            + " of " + staying.size() + " registered nodes are live" + without);
        }
        List<NodeInfo> open = live.stream()
                .filter(node -> !NodeOverrides.isDrained(image, node.id()))
                .toList();
        return new Replicas.Chosen(Placement.place(
                open.size() < replicationFactor ? live : open,
                present.stream().map(PartitionInfo::wanted).toList(),
                total - present.size(),
                replicationFactor,
                seed.getMostSignificantBits() ^ seed.getLeastSignificantBits()));
    }

    private static Replicas tooMany(int partitions) {
        return new Replicas.Invalid(
                Refusal.INVALID_PARTITIONS,
                "a topic must have 1 to " + MAX_PARTITIONS + " partitions, not " + partitions);
    }

    private static Replicas assigned(MetadataImage image, List<List<Integer>> lists) {
        if (lists.size() > MAX_PARTITIONS) {
            return tooMany(lists.size());
        }
        int replicationFactor = lists.getFirst().size();
        for (List<Integer> replicas : lists) {
            if (replicas.isEmpty() || new HashSet<>(replicas).size() != replicas.size()) {
                return new Replicas.Invalid(
                        Refusal.INVALID_REPLICA_ASSIGNMENT, ReassignmentRules.emptyOrTwice(replicas));
            }
            if (replicas.size() != replicationFactor) {
                return new Replicas.Invalid(
                        Refusal.INVALID_REPLICA_ASSIGNMENT, "all partitions must have the same number of replicas");
            }
            for (int node : replicas) {
                Optional<String> error = DecommissionRules.newReplicaError(image, node);
                if (error.isPresent()) {
                    return new Replicas.Invalid(Refusal.INVALID_REPLICA_ASSIGNMENT, error.get());
                }
            }
        }
        return new Replicas.Chosen(lists);
    }

    static List<PartitionInfo> partitions(MetadataImage image, int firstNumber, List<List<Integer>> lists, long index) {
        List<PartitionInfo> partitions = new ArrayList<>(lists.size());
        // Partitions on the same nodes share their replica list and their members.
        Map<List<Integer>, PartitionInfo> first = new HashMap<>();
        for (List<Integer> replicas : lists) {
            PartitionInfo like = first.computeIfAbsent(replicas, _ -> newPartition(image, replicas, index));
            partitions.add(like.withNumber(firstNumber + partitions.size()));
        }
        return partitions;
    }

    private static PartitionInfo newPartition(MetadataImage image, List<Integer> replicas, long index) {
        int firstLeader = replicas.stream().filter(image::isLive).findFirst().orElse(replicas.getFirst());
        return new PartitionInfo(
                0,
                replicas,
                PartitionInfo.NO_LEADER,
                -1,
                PartitionMembers.first(index, firstLeader, replicas),
                Optional.empty(),
                Optional.empty());
    }

    static Outcome createPartitions(MetadataImage image, MetadataCommand.CreatePartitions create, long index) {
        Optional<TopicInfo> found = image.topic(create.topic());
        if (found.isEmpty()) {
            return refuse(Refusal.UNKNOWN_TOPIC, "topic '" + create.topic() + "' does not exist");
        }
        TopicInfo topic = found.get();
        int present = topic.partitions().size();
        if (create.total() <= present) {
            return refuse(
                    Refusal.INVALID_PARTITIONS,
                    "topic '" + topic.name() + "' has " + present
                            + " partitions; the number can only be increased, so it cannot be set to "
                            + create.total());
        }
        int more = create.total() - present;
        int replicationFactor = topic.partitions().getFirst().wanted().size();
        if (!create.assignments().isEmpty()
                && (create.assignments().size() != more
                        || create.assignments().getFirst().size() != replicationFactor)) {
            return refuse(
                    Refusal.INVALID_REPLICA_ASSIGNMENT,
                    "assign exactly the " + more + " new partitions, with " + replicationFactor + " replicas each");
        }
        Replicas replicas = create.assignments().isEmpty()
                ? placeReplicas(image, topic.partitions(), create.total(), replicationFactor, topic.id())
                : assigned(image, create.assignments());
        return switch (replicas) {
            case Replicas.Invalid invalid -> refuse(invalid.reason(), invalid.message());
            case Replicas.Chosen chosen -> {
                List<PartitionInfo> all = new ArrayList<>(topic.partitions());
                partitions(image, present, chosen.lists(), index)
                        .forEach(partition -> all.add(HistoryRules.added(image, topic, partition, index)));
                MetadataImage grown = image.withTopic(new TopicInfo(topic.id(), topic.name(), all, topic.configs()));
                yield done(BalanceRules.noteAssigned(grown, topic.id(), create.assignments()));
            }
        };
    }

    /** Returns the outcome of a client's change to a topic, by the rules of mirror topics, of the cluster's own, and of spaces. */
    private static Outcome changeTopic(MetadataImage image, String topic, Outcome outcome, long index) {
        return afterChange(image, topic, unlessMirrored(image, topic, outcome), index);
    }

    private static Outcome afterChange(MetadataImage image, String topic, Outcome outcome, long index) {
        return SpaceRules.afterChange(image, topic, OwnTopicRules.afterChange(image, topic, outcome, index));
    }

    /** Returns the outcome of a client's change to a topic, unless only the topic's link may make that change. */
    private static Outcome unlessMirrored(MetadataImage image, String topic, Outcome outcome) {
        return outcome instanceof Outcome.Changed changed
                ? MirrorTopicRules.protect(
                                image,
                                image.topic(topic).orElseThrow(),
                                changed.image().topic(topic).orElseThrow())
                        .orElse(outcome)
                : outcome;
    }

    static Outcome deleteTopic(MetadataImage image, UUID topicId, long index) {
        return image.topic(topicId)
                .map(topic -> DeletionProtection.refusal(image, topic)
                        .orElseGet(() -> OwnTopicRules.delete(image, topic, index)))
                .orElseGet(() -> refuse(Refusal.UNKNOWN_TOPIC, "no topic has the id " + topicId));
    }

    private static Outcome alterConfigs(MetadataImage image, MetadataCommand.AlterConfigs alter, long index) {
        return switch (alter.resource()) {
            case ConfigResource.Topic(String name) ->
                image.topic(name)
                        .map(topic -> changeTopic(
                                image,
                                name,
                                done(RelaxedPairs.altered(image, topic, alter)
                                        .withTopic(topic.withConfigs(
                                                alter.set(), SpaceRules.keysToUnset(image, topic, alter)))),
                                index))
                        .orElseGet(() -> refuse(Refusal.UNKNOWN_TOPIC, "topic '" + name + "' does not exist"));
            case ConfigResource.Group group -> done(alterOtherConfigs(image, alter));
            case ConfigResource.ClientMetrics subscription -> done(alterOtherConfigs(image, alter));
            case ConfigResource.Recovery _, ConfigResource.Storage _ -> done(alterOtherConfigs(image, alter));
            case ConfigResource.Node _, ConfigResource.AllNodes _ ->
                done(DefaultsRules.altered(alterOtherConfigs(image, alter), alter));
        };
    }

    private static MetadataImage alterOtherConfigs(MetadataImage image, MetadataCommand.AlterConfigs alter) {
        Map<String, String> present = image.settingsOf(alter.resource());
        return image.withConfigs(alter.resource(), altered(present, alter));
    }

    static Map<String, String> altered(Map<String, String> present, MetadataCommand.AlterConfigs alter) {
        Map<String, String> configs = new HashMap<>(present);
        alter.unset().forEach(configs::remove);
        configs.putAll(alter.set());
        return Map.copyOf(configs);
    }

    private static Outcome leadersElected(MetadataImage image, MetadataCommand.LeadersElected elected) {
        MetadataImage next = image;
        for (MetadataCommand.ElectedLeader report : elected.leaders()) {
            Optional<TopicInfo> topic = next.topic(report.topicId());
            if (topic.isEmpty()
                    || report.partition() < 0
                    || report.partition() >= topic.get().partitions().size()) {
                continue;
            }
            PartitionInfo known = topic.get().partitions().get(report.partition());
            boolean givenUp = known.recovery().isPresent() && !known.replicas().contains(report.leader());
            if (report.leaderEpoch() > known.leaderEpoch() && !givenUp) {
                next = next.withTopic(
                        topic.get().withPartition(known.withLeader(report.leader(), report.leaderEpoch())));
            }
        }
        return done(next);
    }

    private static Outcome allocateProducerIds(MetadataImage image, MetadataCommand.AllocateProducerIds allocate) {
        if (allocate.count() < 1) {
            return refuse(Refusal.INVALID_REQUEST, "a block of producer ids must contain at least one id");
        }
        long first = image.nextProducerId();
        return new Outcome.Changed(
                image.withNextProducerId(first + allocate.count()),
                new CommandReply.ProducerIds(first, allocate.count()));
    }

    private static Outcome renewCoordinators(MetadataImage image, MetadataCommand.RenewCoordinators renew, long index) {
        return ofKnown(
                image,
                renew.nodeId(),
                renew.nodeEpoch(),
                node -> done(image.withCoordinators(CoordinatorPlacement.renew(
                        image.coordinators(), renew.nodeId(), renew.shards()::contains, index))));
    }

    private static Outcome changeAccessRules(MetadataImage image, MetadataCommand.ChangeAccessRules change) {
        Security security = image.security();
        return done(SpaceRules.afterRemoval(
                image.withSecurity(security.withRules(security.rules().with(change.added(), change.removed()))),
                change.removed()));
    }

    private static Outcome changeUsers(MetadataImage image, MetadataCommand.ChangeUsers change) {
        Security security = image.security();
        for (MetadataCommand.UserChange user : change.changes()) {
            security = security.withUser(user.user(), user.mechanism(), user.proof());
        }
        return done(image.withSecurity(security));
    }

    private static Outcome changeQuotas(MetadataImage image, MetadataCommand.ChangeQuotas change) {
        Quotas quotas = image.security().quotas();
        for (MetadataCommand.QuotaChange quota : change.changes()) {
            quotas = quotas.with(quota.entity(), quota.key(), quota.value());
        }
        return done(image.withSecurity(image.security().withQuotas(quotas)));
    }
}
