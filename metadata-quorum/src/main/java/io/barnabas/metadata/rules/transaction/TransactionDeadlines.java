package io.barnabas.metadata.rules.transaction;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/** The times at which the transactional ids of a shard have to be checked again, one for each at most. */
final class TransactionDeadlines {

    static final long NEVER = Long.MAX_VALUE;

    /** A deadline is postponed if it has passed while the time was unknown. */
    private record Deadline(long atMs, Transaction transaction, boolean isPostponed) {}

    private final Map<String, Deadline> byId = new HashMap<>();
    private final TreeSet<Deadline> byTime = new TreeSet<>(Comparator.comparingLong(Deadline::atMs)
            .thenComparing(deadline -> deadline.transaction().id()));

    void set(Transaction transaction, long atMs) {
        replace(new Deadline(atMs, transaction, false));
    }

    void postpone(Transaction transaction, long atMs) {
        replace(new Deadline(atMs, transaction, true));
    }

    /** Moves all postponed deadlines to a time. */
    void resetPostponed(long atMs) {
        byTime.stream().filter(Deadline::isPostponed).toList().forEach(one -> set(one.transaction(), atMs));
    }

    private void replace(Deadline next) {
        Deadline before = byId.remove(next.transaction().id());
        if (before != null) {
            byTime.remove(before);
        }
        if (next.atMs() != NEVER) {
            byId.put(next.transaction().id(), next);
            byTime.add(next);
        }
    }

    OptionalLong nextMs() {
        return byTime.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(byTime.first().atMs());
    }

    /** Returns the transactional id with the earliest deadline, if that has passed. */
    Optional<Transaction> due(long nowMs) {
        return byTime.isEmpty() || byTime.first().atMs() > nowMs
                ? Optional.empty()
                : Optional.of(byTime.first().transaction());
    }
}
