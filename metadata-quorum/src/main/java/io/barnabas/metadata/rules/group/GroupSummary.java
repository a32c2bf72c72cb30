package io.barnabas.metadata.rules.group;

/**
 * A group in a list.
 *
 * @param protocolType {@code consumer}, {@code connect}, ..., empty for a group that only commits
 * @param state Kafka's name of the state: Empty, PreparingRebalance, CompletingRebalance, Stable, Assigning,
 *     Reconciling, NotReady, Dead
 * @param type the kind of group
 */
public record GroupSummary(String group, String protocolType, String state, Type type) {

    /**
     * The kind of group: a member assigns the partitions, or the coordinator does (KIP-848), which may give one to
     * several members (KIP-932) or assign the tasks of Kafka Streams (KIP-1071).
     */
    public enum Type {
        CLASSIC,
        CONSUMER,
        SHARE,
        STREAMS
    }
}
