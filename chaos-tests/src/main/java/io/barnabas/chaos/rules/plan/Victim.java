package io.barnabas.chaos.rules.plan;

import java.util.List;

/**
 * The nodes that a fault affects. Roles are known only when the fault begins, so they are
 * resolved then. A draw is a random number that selects a candidate by its remainder.
 */
public sealed interface Victim {

    /** The node with this id. */
    record Node(int id) implements Victim {}

    /** The nodes with these ids, in this order. */
    record Nodes(List<Integer> ids) implements Victim {

        public Nodes(int id) {
            this(List.of(id));
        }
    }

    /** The leader of a partition. */
    record Leader(int draw) implements Victim {}

    /** The leader of a partition that has lost more replicas than the others, and still has one follower. */
    record Weakest(int draw) implements Victim {}

    /** A follower of a partition. */
    record Follower(int draw) implements Victim {}

    /** The leader of the metadata quorum. */
    record MetadataLeader() implements Victim {}

    /** A node that does not lead the metadata quorum. */
    record MetadataFollower(int draw) implements Victim {}

    /** The coordinator of a consumer group. */
    record Coordinator(int draw) implements Victim {}

    /** A majority of the nodes, with consecutive ids. */
    record Majority(int draw) implements Victim {}

    /** All nodes. */
    record Everyone() implements Victim {}

    /** Returns the number of affected nodes in a cluster of {@code nodes}. */
    default int count(int nodes) {
        return switch (this) {
            case Node node -> 1;
            case Nodes some -> some.ids().size();
            case Leader leader -> 1;
            case Weakest weakest -> 1;
            case Follower follower -> 1;
            case MetadataLeader leader -> 1;
            case MetadataFollower follower -> 1;
            case Coordinator coordinator -> 1;
            case Majority majority -> nodes / 2 + 1;
            case Everyone everyone -> nodes;
        };
    }
}
