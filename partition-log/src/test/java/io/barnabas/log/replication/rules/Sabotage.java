package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.ReplicaState.Following;
import io.barnabas.log.replication.rules.ReplicaState.Leading;

/** A rule of the protocol that a replica breaks, so that tests can show that the rule is needed and that they see it. */
enum Sabotage {
    /** All rules are kept. */
    NONE,
    /** A vote is answered, but not kept over a restart. */
    FORGETS_PROMISES,
    /** A new leader commits by counting copies of records before a majority has its history (Raft, figure 8). */
    COMMITS_WITHOUT_HISTORY,
    /** A follower says that it holds what it has only written. */
    CONFIRMS_BEFORE_SYNC,
    /** A follower keeps its leader's whole history before it has the records that it vouches for (ZOOKEEPER-4643). */
    KEEPS_HISTORY_BEFORE_RECORDS,
    /** Epochs without records do not count in an election (KIP-279). */
    FORGETS_EMPTY_EPOCHS,
    /** A replica that had begun to lead epoch 0 begins again after a restart, as the metadata once said. */
    BEGINS_AGAIN,
    /** The metadata ends a change of members before the next ones hold what was committed. */
    ENDS_CHANGES_UNASKED,
    /** A leader gives records up before enough others have. */
    GIVES_UP_FIRST,
    /** A new leader serves before it has given up what an earlier one had. */
    SERVES_WHAT_WAS_GIVEN_UP,
    /** A leader that only tells where the log begins does so as if it had sent all records. */
    REMINDS_OF_UNSENT_RECORDS,
    /** A leader that commits nothing stays the leader. This and the next cost only availability. */
    LEADS_WITHOUT_COMMITS,
    /** A leader that has stepped down because it commits nothing is a candidate in the next election. */
    NEVER_YIELDS;

    /** What a replica that breaks this rule makes of its state. */
    ReplicaState spoil(ReplicaState state) {
        if (this == COMMITS_WITHOUT_HISTORY && state.role() instanceof Leading leader) {
            return with(state, new Leading(true, leader.synced(), leader.starts(), leader.wantedStart(), false));
        }
        if (this == SERVES_WHAT_WAS_GIVEN_UP && state.role() instanceof Leading leader && hasMajority(state, leader)) {
            return with(state, new Leading(true, leader.synced(), leader.starts(), leader.wantedStart(), false));
        }
        if (this == FORGETS_EMPTY_EPOCHS && !(state.role() instanceof Leading)) {
            StoredState shorter = state.stored()
                    .withHistory(
                            withoutEmpty(state.stored().history(), state.log().endOffset()));
            return new ReplicaState(state.self(), shorter, state.log(), 0, 1, 0, state.role());
        }
        if (this == KEEPS_HISTORY_BEFORE_RECORDS
                && state.role() instanceof Following follower
                && follower.history().isPresent()) {
            StoredState early = state.stored().withHistory(follower.history().get());
            return new ReplicaState(state.self(), early, state.log(), 0, 1, 0, follower);
        }
        return state;
    }

    /** Whether enough members are known to hold a leader's history. */
    private static boolean hasMajority(ReplicaState state, Leading leader) {
        long begun = state.stored().history().lastStart();
        return state.stored()
                .members()
                .isMajority(member -> member.equals(state.self())
                        ? state.log().syncedOffset() >= begun
                        : leader.synced().getOrDefault(member, -1L) >= begun);
    }

    private static LeaderHistory withoutEmpty(LeaderHistory history, long endOffset) {
        LeaderHistory shorter = LeaderHistory.NEW;
        for (int i = 1; i < history.starts().size(); i++) {
            long end = i + 1 < history.starts().size()
                    ? history.starts().get(i + 1).offset()
                    : endOffset;
            if (history.starts().get(i).offset() < end) {
                shorter = shorter.begin(
                        history.starts().get(i).epoch(), history.starts().get(i).offset());
            }
        }
        return shorter;
    }

    static ReplicaState with(ReplicaState state, ReplicaState.Role role) {
        return new ReplicaState(
                state.self(),
                state.stored(),
                state.log(),
                state.highWatermark(),
                state.minInsyncReplicas(),
                state.stored().currentEpoch(),
                role);
    }
}
