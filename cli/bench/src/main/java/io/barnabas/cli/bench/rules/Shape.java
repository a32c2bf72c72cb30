package io.barnabas.cli.bench.rules;

/**
 * The properties of a cluster that cannot change while it runs. Workloads with the same shape share a system's cluster.
 *
 * @param lanes the nodes' {@code num.lanes}; 0 for their default
 * @param hasNamespaces whether each node has a network namespace, as conditions and more than three nodes require
 * @param hasBucket whether the cluster backs itself up to a directory
 */
public record Shape(int nodes, int lanes, boolean hasNamespaces, boolean hasBucket) {

    /** Whether only Barnabas is measured with this shape. */
    public boolean isSpecial() {
        return nodes != Workload.NODES || lanes != 0 || hasBucket;
    }

    public short replicationFactor() {
        return (short) Math.min(nodes, Workload.NODES);
    }
}
