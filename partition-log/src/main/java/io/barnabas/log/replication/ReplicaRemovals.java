package io.barnabas.log.replication;

import io.barnabas.log.replication.rules.FollowerCopies;
import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.segment.Compactable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rules of {@link FollowerCopies} to one replica. Every replica compacts its own log, and any of them may lead next.
 * So the leader tells its followers the limit for removals. For any thread; the lock is never held while a disk works.
 */
final class ReplicaRemovals {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRemovals.class);

    private final ReplicaDriver driver;
    private final LocalReplica replica;
    private final IntPredicate isAlive;

    /** Null until the current leadership needs it, which it never does for a log that is not compacted. */
    private @Nullable FollowerCopies copies;

    /** The limit that this follower has received last. */
    private long receivedLimit;

    /** The limit that this leader has sent last. */
    private long sentLimit;

    private long removingTo;
    private long firstKept = Long.MAX_VALUE;

    ReplicaRemovals(ReplicaDriver driver, LocalReplica replica, IntPredicate isAlive) {
        this.driver = driver;
        this.replica = replica;
        this.isAlive = isAlive;
    }

    private FollowerCopies copies() {
        if (copies == null) {
            copies = new FollowerCopies(isAlive);
        }
        return copies;
    }

    private RemovedOffset removed() {
        return driver.log().removed();
    }

    /** Whether the log is compacted, or was. Other logs have gaps only where every replica has them. */
    private boolean isCompacted() {
        return replica.config().compaction().enabled()
                || driver.log().segments().cleanedTo() > 0
                || removed().showsCompaction();
    }

    private boolean leads() {
        return driver.state().role() instanceof ReplicaState.Leading;
    }

    // Compaction.

    /** The offset below which tombstones and markers may be removed now. */
    synchronized long limit() {
        return leads() ? awaited().values().stream().reduce(driver.state().highWatermark(), Math::min) : receivedLimit;
    }

    private Map<ReplicaId, Long> awaited() {
        return copies().awaited(driver.state(), removed().offset(), System.nanoTime());
    }

    /** As {@link io.barnabas.log.compact.CleanableLog#replace}. */
    boolean replace(Compactable.Rewrite rewrite, long removedTo) throws IOException {
        if (!beginRemoval(removedTo)) {
            return false;
        }
        try {
            removed().raiseTo(removedTo);
            return rewrite.commit();
        } finally {
            endRemoval();
        }
    }

    private synchronized boolean beginRemoval(long toOffset) {
        if (toOffset > limit()) {
            return false;
        }
        removingTo = toOffset;
        copies().removing(toOffset);
        return true;
    }

    private synchronized void endRemoval() {
        removingTo = 0;
    }

    synchronized void keptFrom(long offset) {
        firstKept = offset;
    }

    /** The nodes of the absent or stalled followers for which this leader keeps expired tombstones or markers. */
    synchronized Set<Integer> delayedBy() {
        if (firstKept == Long.MAX_VALUE || !replica.config().compaction().enabled()) {
            return Set.of();
        }
        return awaited().entrySet().stream()
                .filter(end -> end.getValue() <= firstKept)
                .map(Map.Entry::getKey)
                .filter(follower -> !isAlive.test(follower.node()) || copies().isStalled(follower, System.nanoTime()))
                .map(ReplicaId::node)
                .collect(Collectors.toSet());
    }

    // Leaders.

    /** Forgets the followers, which may have been sent the records of another leader since this replica led last. */
    synchronized void elected() {
        copies = null;
    }

    synchronized void reset(ReplicaId follower, long startOffset) {
        if (isCompacted()) {
            copies().reset(follower, startOffset, System.nanoTime());
        }
    }

    synchronized void follows(ReplicaId follower, long endOffset) {
        sentLimit = 0;
        if (isCompacted()) {
            copies().follows(follower, endOffset, removingTo, System.nanoTime());
        }
    }

    /** Whether a follower may be sent batches that lack the record at an offset. Called after they were read. */
    synchronized boolean maySkip(ReplicaId follower, long missingOffset) {
        if (!isCompacted()) {
            return true;
        }
        Members members = driver.members();
        // Only an earlier release removes what a voter lacks. The mere assumption that it did must not cost the
        // partition a voter that is a moment behind.
        long removedTo = members.isVoter(follower)
                ? Math.min(removed().offset(), driver.log().segments().cleanedTo())
                : removed().offset();
        boolean wasOutdated = copies().isOutdated(follower);
        boolean maySkip = copies().maySkip(follower, missingOffset, removedTo, members, System.nanoTime());
        if (!wasOutdated && copies().isOutdated(follower)) {
            LOG.info(
                    "{}: the replica on node {} will be copied anew, because compaction may have removed tombstones or"
                            + " transaction markers that it lacks, between offsets {} and {}",
                    replica,
                    follower.node(),
                    missingOffset,
                    removedTo - 1);
        }
        return maySkip;
    }

    /** Returns the message that has to precede batches which lack the record at an offset, if there is one. */
    Optional<Message> noticeBefore(long missingOffset, int epoch) {
        long removedTo = removed().offset();
        return missingOffset < removedTo && isCompacted()
                ? Optional.of(new Message.Removed(epoch, driver.members().generation(), removedTo))
                : Optional.empty();
    }

    /** The nodes whose replicas have to begin anew, and have no successor yet. */
    synchronized Set<Integer> outdated(Members members) {
        return copies == null
                ? Set.of()
                : copies.outdated(members).stream()
                        .filter(old -> members.all().stream()
                                .noneMatch(
                                        other -> other.node() == old.node() && other.incarnation() > old.incarnation()))
                        .map(ReplicaId::node)
                        .collect(Collectors.toSet());
    }

    /** Returns the message with the limit, if this replica leads and its followers may not know it. */
    synchronized Optional<Message> limitToSend() {
        long limit = limit();
        if (!leads() || limit == sentLimit) {
            return Optional.empty();
        }
        sentLimit = limit;
        return Optional.of(new Message.Synced(
                driver.state().stored().currentEpoch(), driver.members().generation(), 0, limit));
    }

    // Followers.

    /** Takes the limit from a message, if it comes from the leader. */
    void received(ReplicaId from, Message.Synced message) {
        ReplicaState state = driver.state();
        if (state.leader().filter(from::equals).isPresent()
                && message.epoch() == state.stored().currentEpoch()
                && message.generation() == driver.members().generation()) {
            synchronized (this) {
                receivedLimit = message.syncedOffset();
            }
        }
    }
}
