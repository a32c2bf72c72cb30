package io.barnabas.net.node.rules;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Decides whether a partition's leader transfers leadership to another replica that is up to date. */
public final class PreferredLeaderRule {

    private PreferredLeaderRule() {}

    /**
     * Returns the node that should lead instead of this one.
     *
     * @param self the leader's node
     * @param led the state of the partition as the leader knows it
     * @param balance whether leadership returns to the preferred replica now; a drained or fenced node hands over at any time
     */
    public static Optional<Integer> handOver(
            MetadataImage image,
            PartitionInfo partition,
            int self,
            LedPartition led,
            boolean balance,
            NetworkState network) {
        boolean drained = NodeOverrides.isDrained(image, self);
        boolean fenced = network.isFenced();
        if (!drained && !fenced && !balance) {
            return Optional.empty();
        }
        Set<Integer> voters = partition.members().voters();
        IntPredicate isAble = id -> id != self
                && voters.contains(id)
                && led.canLead(id)
                && network.routes().canReplicate(id, voters);
        if (fenced) {
            // This node's image may be old. Clients are not sent here, so a drained or departing replica is better too.
            return Stream.concat(partition.wanted().stream(), voters.stream().sorted())
                    .filter(id -> isAble.test(id) && network.fencedBy().contains(id))
                    .min(Comparator.comparing(id -> NodeOverrides.isDrained(image, id)));
        }
        List<Integer> able = partition.wanted().stream()
                .filter(id -> isAble.test(id) && mayLead(image, id))
                .toList();
        if (drained) {
            return able.stream().findFirst();
        }
        int preferred = partition.wanted().getFirst();
        return able.contains(preferred) ? Optional.of(preferred) : Optional.empty();
    }

    private static boolean mayLead(MetadataImage image, int id) {
        return image.node(id).filter(node -> !node.fenced()).isPresent() && !NodeOverrides.isDrained(image, id);
    }
}
