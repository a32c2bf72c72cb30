package io.barnabas.net.node.simulation;

/** A mistake in how the nodes use the rules, which the search must catch. */
enum Mistake {
    NONE,
    /** Replicas get {@code min.insync.replicas=1}. */
    ONE_COPY_IS_ENOUGH,
    /** A pair shrinks although it has no learner to take in. */
    PAIR_SHRINKS_FOR_NOTHING,
    /** A follower that lags counts as if it had reported a fault. */
    LAG_BLAMES_THE_FOLLOWER,
    SLOW_LEADER_STAYS,
    DISKS_ARE_NOT_CHECKED,
    /** A replica that has just been opened needs only a majority of the pre-votes. */
    RUNNING_VOTERS_ARE_NOT_AWAITED,
    NODE_FOLLOWS_ITS_OWN_FILE
}
