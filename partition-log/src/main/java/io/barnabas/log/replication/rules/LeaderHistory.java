package io.barnabas.log.replication.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The leader epochs of a log, each with the offset at which it began, oldest first (KIP-101). Epochs in which nothing was
 * written are included: without them two logs that differ may seem to agree (KIP-279).
 */
public record LeaderHistory(List<Start> starts) {

    /** The history of a new log: epoch 0 begins at offset 0. */
    public static final LeaderHistory NEW = new LeaderHistory(List.of(new Start(0, 0)));

    /** The history of records that are to be removed and count for nothing: an epoch that no leader ever had. */
    static final LeaderHistory NOTHING = new LeaderHistory(List.of(new Start(-1, 0)));

    /**
     * The offset at which an epoch began.
     *
     * @param offset the log's end when the epoch's leader was elected
     */
    public record Start(int epoch, long offset) {}

    /** The end of an epoch: the offset after its last record. */
    public record End(int epoch, long offset) {}

    public LeaderHistory {
        if (starts.isEmpty()) {
            throw new IllegalArgumentException("a log has at least the epoch in which it began");
        }
        for (int i = 1; i < starts.size(); i++) {
            if (starts.get(i).epoch() <= starts.get(i - 1).epoch()
                    || starts.get(i).offset() < starts.get(i - 1).offset()) {
                throw new IllegalArgumentException("epochs must grow, and offsets not shrink: " + starts);
            }
        }
        starts = List.copyOf(starts);
    }

    /** The newest epoch. */
    public int lastEpoch() {
        return starts.getLast().epoch();
    }

    /** The offset at which the newest epoch began. */
    public long lastStart() {
        return starts.getLast().offset();
    }

    /** Returns the history after a new leader's election. */
    public LeaderHistory begin(int epoch, long endOffset) {
        List<Start> longer = new ArrayList<>(starts);
        longer.add(new Start(epoch, endOffset));
        return new LeaderHistory(longer);
    }

    /** Returns the part of this history that fits a log with the given end: no epoch that begins beyond. */
    public LeaderHistory upTo(long endOffset) {
        if (lastStart() <= endOffset) {
            return this;
        }
        List<Start> reached =
                starts.stream().filter(start -> start.offset() <= endOffset).toList();
        return new LeaderHistory(reached.isEmpty() ? List.of(starts.getFirst()) : reached);
    }

    /** Returns the history as it would be if no leader had written a record at or above an offset. */
    LeaderHistory clampedTo(long offset) {
        return new LeaderHistory(starts.stream()
                .map(start -> new Start(start.epoch(), Math.min(start.offset(), offset)))
                .toList());
    }

    /** Returns the history of a log that begins at an offset, without the epochs that ended before. */
    public LeaderHistory from(long startOffset) {
        int first = 0;
        while (first + 1 < starts.size() && starts.get(first + 1).offset() <= startOffset) {
            first++;
        }
        return first == 0 ? this : new LeaderHistory(starts.subList(first, starts.size()));
    }

    /**
     * Returns this history of a leader for a follower whose log begins earlier, with the epochs that the leader has forgotten.
     *
     * @param startOffset the start of the follower's log, which agrees with the leader's
     */
    LeaderHistory precededBy(LeaderHistory follower, long startOffset) {
        Start first = starts.getFirst();
        if (startOffset >= first.offset()) {
            return this;
        }
        Stream<Start> older = follower.starts.stream()
                .filter(start ->
                        start.epoch() >= 0 && start.epoch() < first.epoch() && start.offset() < first.offset());
        return new LeaderHistory(Stream.concat(older, starts.stream()).toList());
    }

    /**
     * Returns the end of an epoch, for clients (KIP-101, KIP-279). The newest epoch ends where the log does; for an epoch
     * that is not in the history, the end of the one before it is returned.
     *
     * @return empty for an epoch newer than all, or older than all that the history still has
     */
    public Optional<End> endOf(int epoch, long endOffset) {
        if (epoch > lastEpoch()) {
            return Optional.empty();
        }
        for (int i = starts.size() - 1; i >= 0; i--) {
            if (starts.get(i).epoch() <= epoch) {
                long end = i + 1 < starts.size() ? starts.get(i + 1).offset() : endOffset;
                return Optional.of(new End(starts.get(i).epoch(), end));
            }
        }
        return Optional.empty();
    }

    /** The epoch of the record at an offset; -1 when the history does not have it any more. */
    public int epochOf(long offset) {
        int begun = countUpTo(Start::offset, offset);
        return begun == 0 ? -1 : starts.get(begun - 1).epoch();
    }

    /** Returns the epochs that begin after one offset, and at or before another. */
    List<Start> between(long afterOffset, long toOffset) {
        int first = countUpTo(Start::offset, afterOffset);
        return starts.subList(first, Math.max(first, countUpTo(Start::offset, toOffset)));
    }

    /**
     * Returns the offset to which a follower truncates its log so that it is a prefix of the leader's: the smaller of the
     * two ends of the last epoch that both know. The leader's newest epoch has no end.
     *
     * @param endOffset the end of the follower's log, whose history this is
     * @return never more than {@code endOffset}; less than the leader's first offset when the logs have nothing in common
     */
    public long divergingOffset(LeaderHistory leader, long endOffset) {
        for (int i = starts.size() - 1; i >= 0; i--) {
            int epoch = starts.get(i).epoch();
            int there = leader.indexOf(epoch);
            if (there >= 0) {
                long endHere = i + 1 < starts.size() ? starts.get(i + 1).offset() : endOffset;
                long endThere = there + 1 < leader.starts.size()
                        ? leader.starts.get(there + 1).offset()
                        : Long.MAX_VALUE;
                return Math.min(endOffset, Math.min(endHere, endThere));
            }
        }
        return -1;
    }

    private int indexOf(int epoch) {
        int index = countUpTo(Start::epoch, epoch) - 1;
        return index >= 0 && starts.get(index).epoch() == epoch ? index : -1;
    }

    /** A binary search, since a log whose start never moves keeps all its epochs. */
    private int countUpTo(ToLongFunction<Start> key, long limit) {
        int low = 0;
        int high = starts.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key.applyAsLong(starts.get(middle)) <= limit) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
