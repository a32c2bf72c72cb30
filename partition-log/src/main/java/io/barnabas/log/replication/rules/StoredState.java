package io.barnabas.log.replication.rules;

import java.util.OptionalLong;

/**
 * The part of a replica's state that is persisted beside its log.
 *
 * @param currentEpoch the newest epoch in which the replica has voted, been a candidate or followed a leader; it accepts
 *     nothing from leaders of older ones
 * @param history the leader epochs of the log
 * @param members the partition's members, as this replica last heard of them from the metadata
 * @param truncateTo the offset of a {@link Truncation} that has begun and not finished
 */
public record StoredState(int currentEpoch, LeaderHistory history, Members members, OptionalLong truncateTo) {

    /** The state of a replica that can run. */
    public StoredState(int currentEpoch, LeaderHistory history, Members members) {
        this(currentEpoch, history, members, OptionalLong.empty());
    }

    StoredState withEpoch(int epoch) {
        return new StoredState(epoch, history, members, truncateTo);
    }

    StoredState withHistory(LeaderHistory changed) {
        return new StoredState(currentEpoch, changed, members, truncateTo);
    }

    StoredState withMembers(Members changed) {
        return new StoredState(currentEpoch, history, changed, truncateTo);
    }
}
