package io.barnabas.net.feature.balance.rules;

import org.jspecify.annotations.Nullable;

/** Chooses the node for a replica that needs a new place. */
final class Destinations {

    private final ClusterModel layout;
    private final double meanBytes;
    private final double meanCapacity;

    Destinations(ClusterModel layout) {
        this.layout = layout;
        this.meanBytes = 1
                + layout.partitions.stream()
                        .mapToLong(partition -> partition.bytes)
                        .average()
                        .orElse(0);
        this.meanCapacity = layout.open.stream()
                .mapToLong(host -> host.totalBytes)
                .average()
                .orElse(1);
    }

    /**
     * Returns the node in the rack with the fewest other replicas of the partition, and there the one with the least load;
     * null when no node can take the replica.
     *
     * @param from the node that the replica leaves; null for an additional replica
     * @param mostPercent how full the node may get; one that stays well below {@code balance.disk.max.percent} comes first
     */
    @Nullable
    NodeModel choose(Placed partition, @Nullable NodeModel from, double mostPercent) {
        int wellBelow = layout.input.settings().diskMaxPercent() - NodeModel.MARGIN_PERCENT;
        NodeModel best = null;
        int bestRank = Integer.MAX_VALUE;
        double bestLoad = 0;
        for (NodeModel host : layout.open) {
            if (partition.isOn(host) || !host.fitsBelow(partition.bytes, mostPercent)) {
                continue;
            }
            int rank = 2 * partition.inRack(host.rack, from) + (host.fitsBelow(partition.bytes, wellBelow) ? 0 : 1);
            if (rank <= bestRank) {
                double load = loadOf(host, partition);
                if (rank < bestRank || load < bestLoad) {
                    best = host;
                    bestRank = rank;
                    bestLoad = load;
                }
            }
        }
        return best;
    }

    /**
     * Returns a node's load in replicas of mean size. Its bytes weigh the more, the larger the new replica is, and replicas
     * of the same topic decide between equals.
     */
    private double loadOf(NodeModel host, Placed partition) {
        double bytes = host.load(Measure.BYTES) / meanBytes * meanCapacity / Math.max(1, host.totalBytes);
        double sameTopic = partition.spread == null ? 0 : partition.spread.replicas[host.index];
        return host.load(Measure.REPLICAS) + bytes * partition.bytes / meanBytes + sameTopic / 2;
    }
}
