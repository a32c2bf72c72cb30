package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.OffsetRewind;
import io.barnabas.net.feature.backup.BackupComparison;
import io.barnabas.net.node.recovery.rules.Loss;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The planned effects of a recovery of the quorum. Partitions are named as in {@code orders:0}.
 *
 * @param lastIndex the last entry of the metadata log that survives
 * @param featureLevel the cluster's level before the recovery
 * @param isRepeated whether an earlier recovery is not finished
 * @param offlineDirectories for each offline log directory of this node, the reason
 */
public record RecoveryPlan(
        String clusterId,
        long lastIndex,
        int topics,
        int featureLevel,
        boolean isRepeated,
        List<String> offlineDirectories,
        Nodes nodes,
        Partitions partitions,
        Groups groups,
        BackupComparison backup) {

    /** Returns a sentence for each loss that this plan did not announce. */
    public List<String> unannounced(List<Loss> losses) {
        Set<String> all = Set.copyOf(partitions.withoutReplica());
        Set<String> newest = Set.copyOf(partitions.minority());
        return losses.stream()
                .filter(loss -> switch (loss.extent()) {
                    case NEWEST -> !newest.contains(loss.partition()) && !all.contains(loss.partition());
                    case ANY -> !all.contains(loss.partition());
                    case HELD -> true;
                })
                .map(Loss::sentence)
                .toList();
    }

    /**
     * The fate of the nodes.
     *
     * @param voters the voters before the recovery
     * @param survivors the nodes that go on with their metadata and replicas, this one included
     * @param withoutMetadata the nodes that go on too, but have lost their metadata and maybe their replicas
     * @param shutOut the other nodes, each with the reason why it counts as lost
     */
    public record Nodes(
            int self,
            SortedSet<Integer> voters,
            SortedSet<Integer> survivors,
            SortedSet<Integer> withoutMetadata,
            SortedMap<Integer, String> shutOut) {}

    /**
     * The fate of the partitions, as far as it does not depend on nodes without metadata.
     *
     * @param complete the number of those of which a majority of the replicas survives
     * @param minority those that may lose their newest records
     * @param withoutReplica those that lose all records that are not in the remote storage
     * @param unknown the replicas on this node's disks that belong to no partition of the metadata
     */
    public record Partitions(int complete, List<String> minority, List<String> withoutReplica, List<String> unknown) {}

    /**
     * The fate of the groups whose output may be lost; see {@link OffsetRewind}.
     *
     * @param toMs the time of the last commits that are kept
     * @param notRewound the groups and queues whose earlier positions are unknown
     * @param membersRejoin whether the members of all groups are removed
     */
    public record Groups(long toMs, List<Rewound> rewound, SortedSet<String> notRewound, boolean membersRejoin) {

        static Groups of(OffsetRewind rewind) {
            return new Groups(
                    rewind.toMs(),
                    rewind.changes().stream()
                            .map(change -> new Rewound(
                                    change.to().group(),
                                    change.to().topic(),
                                    change.to().partition(),
                                    change.from(),
                                    change.to().offset()))
                            .sorted(Comparator.comparing(Rewound::group)
                                    .thenComparing(Rewound::topic)
                                    .thenComparingInt(Rewound::partition))
                            .toList(),
                    rewind.unknownGroups(),
                    rewind.restartsConsumers());
        }
    }

    /** An offset that goes back. */
    public record Rewound(String group, String topic, int partition, long from, long to) {}
}
