package io.barnabas.net.node.recovery.rules;

import io.barnabas.metadata.rules.Continuation;
import io.barnabas.metadata.rules.Continuation.Kind;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.Truncation;
import io.barnabas.net.admin.report.HeldReplica;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.common.rules.SurvivorRule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The choice of the replica with which a partition continues after a recovery of the quorum. All replicas on the survivors take
 * part, since the disks may be newer than the metadata.
 *
 * @param heldEnd the offset up to which the partition has to serve records afterwards
 * @param missingStart the oldest records, if the chosen replica lacks some that another survivor holds
 * @param offlineDirectory an offline log directory with a replica of the partition, and its node
 */
public record PartitionChoice(
        Continuation continuation,
        long heldEnd,
        Optional<Loss> loss,
        Optional<Loss> missingStart,
        Optional<String> offlineDirectory) {

    /**
     * Chooses for a partition.
     *
     * @param survivingIndex the index of the surviving metadata; replicas with a higher incarnation were created later
     * @param self the node that gets a partition without any replica
     */
    public static PartitionChoice of(
            TopicInfo topic, PartitionInfo partition, List<HeldReplica> held, long survivingIndex, int self) {
        String name = topic.name() + ":" + partition.partition();
        if (held.isEmpty()) {
            return new PartitionChoice(
                    new Continuation(
                            topic.id(), partition.partition(), Kind.SALVAGE, new ReplicaName(self, 0), List.of()),
                    0,
                    Optional.of(new Loss(name, Loss.Extent.ANY, name + " has no surviving replica")),
                    Optional.empty(),
                    Optional.empty());
        }
        List<HeldReplica> candidates = candidates(partition, held, survivingIndex);
        HeldReplica best = best(partition, candidates);
        Kind kind = kind(partition, candidates, best, survivingIndex);
        List<HeldReplica> older = candidates.stream()
                .filter(replica -> kind != Kind.POSTPONED && hasOlderRecords(topic, replica, best))
                .toList();
        List<Integer> holders = candidates.stream()
                // A follower erases what its leader lacks. A replica that is left out is set aside instead.
                .filter(replica -> !older.contains(replica))
                .filter(replica -> kind == Kind.POSTPONED
                        || committedEnd(partition, replica)
                                <= best.remains().end().offset())
                .filter(replica -> isListed(partition, replica))
                .filter(replica -> replica.remains().works() || isOffline(replica) || kind == Kind.POSTPONED)
                .map(HeldReplica::node)
                .toList();
        return new PartitionChoice(
                new Continuation(topic.id(), partition.partition(), kind, nameOf(best), holders),
                heldEnd(partition, candidates, best),
                loss(name, kind, best),
                older.stream()
                        .min(Comparator.comparingLong(HeldReplica::startOffset))
                        .map(oldest -> startLoss(name, oldest, best)),
                candidates.stream()
                        .flatMap(replica ->
                                replica.offlineDirectory().map(path -> path + " of node " + replica.node()).stream())
                        .findFirst());
    }

    /** Leaves out replicas that the metadata has given up, whose logs may have diverged, unless only they hold records. */
    private static List<HeldReplica> candidates(PartitionInfo partition, List<HeldReplica> held, long survivingIndex) {
        List<HeldReplica> current = held.stream()
                .filter(replica -> partition.members().current().contains(nameOf(replica))
                        || isListed(partition, replica)
                        || replica.incarnation() > survivingIndex
                        || replica.incarnation() < 0)
                .toList();
        boolean suffice = hasMajority(partition, current)
                || current.stream().anyMatch(replica -> replica.remains().keptOffsets() > 0);
        return suffice ? current : held;
    }

    /** Of equal replicas the preferred one continues, so that one node does not lead all partitions. */
    private static HeldReplica best(PartitionInfo partition, List<HeldReplica> candidates) {
        Map<Integer, ReplicaRemains> remains =
                candidates.stream().collect(Collectors.toMap(HeldReplica::node, HeldReplica::remains));
        SurvivorRule rule = new SurvivorRule(remains);
        // What a failed replica has beyond a working majority was never acknowledged.
        int node = (hasMajority(partition, candidates) ? rule.bestWorking() : rule.best()).orElseThrow();
        HeldReplica best = candidates.stream()
                .filter(replica -> replica.node() == node)
                .findFirst()
                .orElseThrow();
        return candidates.stream()
                .filter(replica ->
                        isListed(partition, replica) && replica.remains().works())
                .filter(replica -> replica.remains().end().equals(best.remains().end())
                        && best.remains().works())
                .min(Comparator.comparingInt(replica -> partition.replicas().indexOf(replica.node())))
                .orElse(best);
    }

    private static Kind kind(
            PartitionInfo partition, List<HeldReplica> candidates, HeldReplica best, long survivingIndex) {
        boolean isIntact = best.remains().works() && best.incarnation() >= 0;
        if (isIntact && hasMajority(partition, candidates)) {
            return Kind.MAJORITY;
        }
        // A postponed partition keeps its listed replicas, and would lose a better one that is not among them.
        boolean isUnlisted = isIntact
                && best.remains().keptOffsets() > 0
                && !isListed(partition, best)
                && best.incarnation() > survivingIndex;
        if (!isUnlisted && candidates.stream().anyMatch(PartitionChoice::isOffline)) {
            // An only replica keeps its name, and resumes when its disk is back.
            return candidates.size() == 1 ? Kind.MINORITY : Kind.POSTPONED;
        }
        return isIntact ? Kind.MINORITY : Kind.SALVAGE;
    }

    /** A replica that the metadata does not list shows that the members have changed, so their majority proves nothing. */
    private static boolean hasMajority(PartitionInfo partition, List<HeldReplica> candidates) {
        Set<Integer> working = candidates.stream()
                .filter(replica -> replica.remains().works())
                .map(HeldReplica::node)
                .collect(Collectors.toSet());
        return candidates.stream().allMatch(replica -> isListed(partition, replica))
                && QuorumRecoveryRules.fate(partition, working) == QuorumRecoveryRules.Fate.COMPLETE;
    }

    private static long heldEnd(PartitionInfo partition, List<HeldReplica> candidates, HeldReplica best) {
        return candidates.stream()
                .mapToLong(replica -> committedEnd(partition, replica))
                .reduce(best.remains().end().offset(), Math::max);
    }

    /** A replica may have missed the truncation of a reverse. */
    private static long committedEnd(PartitionInfo partition, HeldReplica replica) {
        return partition.truncations().stream()
                .mapToLong(Truncation::offset)
                .reduce(replica.committedOffset(), Math::min);
    }

    /** The chosen replica may have uploaded its oldest records under a lost setting, which looks the same as their expiry. */
    private static boolean hasOlderRecords(TopicInfo topic, HeldReplica replica, HeldReplica best) {
        boolean isTiered = Boolean.parseBoolean(
                topic.configs().getOrDefault("remote.storage.enable", "").strip());
        return !isTiered
                && replica.remains().works()
                && replica.startOffset()
                        < Math.min(best.startOffset(), replica.remains().end().offset());
    }

    private static Loss startLoss(String name, HeldReplica oldest, HeldReplica best) {
        return new Loss(
                name,
                Loss.Extent.HELD,
                name + " starts at offset " + best.startOffset() + ", but node " + oldest.node()
                        + " held records from offset " + oldest.startOffset()
                        + ". They have expired, were trimmed, or were uploaded under settings that are lost."
                        + " That node's replica is set aside; see 'barnabas set-aside list'");
    }

    private static Optional<Loss> loss(String name, Kind kind, HeldReplica best) {
        if (kind == Kind.MAJORITY) {
            return Optional.empty();
        }
        if (kind == Kind.POSTPONED || isOffline(best)) {
            return Optional.of(new Loss(name, Loss.Extent.NEWEST, name + " has a replica in an offline log directory"));
        }
        ReplicaRemains remains = best.remains();
        String sentence = name + " continues with the replica on node " + best.node()
                + (remains.keptOffsets() == 0
                        ? ", which holds no records"
                        : ", which ends at offset " + remains.end().offset())
                + remains.failure()
                        .map(reason -> ". That replica has failed, and its unreadable records are lost: " + reason)
                        .orElse("");
        return Optional.of(new Loss(name, remains.works() ? Loss.Extent.NEWEST : Loss.Extent.ANY, sentence));
    }

    private static boolean isListed(PartitionInfo partition, HeldReplica replica) {
        return partition.members().nameOn(replica.node()).equals(Optional.of(nameOf(replica)));
    }

    private static boolean isOffline(HeldReplica replica) {
        return replica.offlineDirectory().isPresent();
    }

    private static ReplicaName nameOf(HeldReplica replica) {
        return new ReplicaName(replica.node(), replica.incarnation());
    }
}
