package io.barnabas.net.feature.balance.rules;

import java.util.List;

/**
 * The mean of one {@link Measure} over the open nodes, and the bands around it. Balancing begins when a node is outside the
 * wide band, and goes on until all are inside the narrow one. Bytes are compared in proportion to the size of the disks.
 */
final class Scale {

    private static final double NARROW_SHARE = 0.05;

    /** Differences below these are not worth a move, however small the mean is. */
    private static final double LEAST_SHARE_OF_DISK = 0.01;

    private static final double LEAST_BYTES_PER_SECOND = 512 * 1024;

    final Measure measure;
    final double mean;
    final double narrow;
    final double wide;
    /** The mean load of one replica; never 0. */
    final double perReplica;

    private final double meanCapacity;

    Scale(Measure measure, List<NodeModel> hosts) {
        this.measure = measure;
        double sum = hosts.stream().mapToDouble(host -> host.load(measure)).sum();
        double replicas =
                hosts.stream().mapToDouble(host -> host.load(Measure.REPLICAS)).sum();
        this.meanCapacity =
                hosts.stream().mapToLong(host -> host.totalBytes).average().orElse(1);
        this.mean = sum / hosts.size();
        this.perReplica = Math.max(1, sum) / Math.max(1, replicas);
        double least = switch (measure) {
            case REPLICAS, LEADERS -> 0.5;
            case BYTES -> LEAST_SHARE_OF_DISK * meanCapacity;
            case TRAFFIC -> LEAST_BYTES_PER_SECOND;
        };
        this.narrow = Math.max(NARROW_SHARE * mean, least);
        this.wide = Math.max(2 * NARROW_SHARE * mean, measure.isCount() ? least : 2 * least);
    }

    /** The share of the load that a node should carry, where 1 is an equal one. */
    double weight(NodeModel host) {
        return measure == Measure.BYTES ? host.totalBytes / meanCapacity : 1;
    }

    /** A node's load as if it had the mean weight. */
    double level(NodeModel host) {
        return host.load(measure) / weight(host);
    }

    /** The load above the narrow band, or as a negative number below it, if that band had no least width. */
    double surplus(NodeModel host) {
        double deviation = level(host) - mean;
        return Math.copySign(Math.max(0, Math.abs(deviation) - NARROW_SHARE * mean), deviation) * weight(host);
    }

    /**
     * Returns how much more uneven the nodes get when an amount goes from one to another. Unevenness is the sum of the
     * squared distances from the narrow band. Each move lowers that sum for its measure and raises it for no earlier one,
     * so planning ends, and no later plan undoes an earlier one.
     */
    double worsening(NodeModel from, NodeModel to, double amount) {
        return amount == 0 ? 0 : cost(from, -amount) - cost(from, 0) + cost(to, amount) - cost(to, 0);
    }

    private double cost(NodeModel host, double change) {
        double weight = weight(host);
        double distance = Math.max(0, Math.abs((host.load(measure) + change) / weight - mean) - narrow) / narrow;
        return weight * distance * distance;
    }
}
