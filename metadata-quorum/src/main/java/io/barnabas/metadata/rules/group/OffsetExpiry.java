package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.Link;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Removes offsets that have been unused for long (KIP-211): those of an empty group, or of a topic that no member is
 * subscribed to. Offsets of deleted topics go too, and so does a group that has neither members nor offsets.
 *
 * <p>Mirrored offsets are in use at the source. Their link removes them, and their retention begins at the failover.
 * The offsets that track redriven dead letters stay for as long as the dead letter topic does.
 */
final class OffsetExpiry {

    /**
     * Commits that are under way are not in the store yet. An offset that was committed within this time is left for the next
     * check, or the removal of the old offset would remove the new one.
     */
    static final long UNDER_WAY_MS = 30_000;

    /** The coordinator serves no request while it reads offsets, so a check pauses after this many. */
    static final int OFFSETS_PER_STEP = 100;

    static final long PAUSE_MS = 200;

    /** The offsets that are read at once when a topic is deleted. */
    static final int OFFSETS_PER_DELETION = 4_000;

    /** Finding a group's offsets takes as long as reading this many. */
    private static final int OFFSETS_PER_SEEK = 10;

    private final Groups groups;
    private final CommitsUnderWay underWay = new CommitsUnderWay();
    private boolean isTimeKnown = true;
    private OptionalLong nextCheckMs = OptionalLong.empty();
    /** The last group that the current check has visited; empty between checks. */
    private Optional<String> visited = Optional.empty();

    OffsetExpiry(Groups groups) {
        this.groups = groups;
    }

    void loaded(long nowMs) {
        nextCheckMs = OptionalLong.of(nowMs + groups.settings().offsets().checkIntervalMs());
    }

    void setTimeKnown(boolean isKnown) {
        isTimeKnown = isKnown;
    }

    OptionalLong nextCheckMs() {
        return nextCheckMs;
    }

    /** Notes that the group commits offsets now. */
    void committed(String group, List<GroupRequest.OffsetToCommit> offsets, long nowMs) {
        underWay.add(group, offsets, nowMs);
    }

    /** Checks the next groups, if that is due. The interval between checks begins when the last group is checked. */
    void check(Turn turn) {
        if (nextCheckMs.isEmpty() || nextCheckMs.getAsLong() > turn.nowMs()) {
            return;
        }
        int read = 0;
        for (Optional<Group> next = groups.after(visited); next.isPresent(); next = groups.after(visited)) {
            if (read >= OFFSETS_PER_STEP) {
                nextCheckMs = OptionalLong.of(turn.nowMs() + PAUSE_MS);
                return;
            }
            String id = next.get().id();
            visited = Optional.of(id);
            read += OFFSETS_PER_SEEK + check(next.get(), turn);
        }
        visited = Optional.empty();
        loaded(turn.nowMs());
    }

    /** Returns the number of offsets that it has read. */
    private int check(Group group, Turn turn) {
        if (group instanceof ShareGroup share) {
            share.forgetDeletedTopics(turn);
        }
        // Read first, so that the offset of a transaction that commits meanwhile is in one of the two.
        Set<TopicPartition> pending = groups.offsets().pending(group.id());
        List<CommittedOffset> offsets = groups.offsets().offsets(group.id());
        Predicate<String> subscriptions = group.subscriptions();
        List<CommittedOffset> expired = offsets.stream()
                .filter(offset -> !offset.isOfLivingTopic(turn.image())
                        || (!subscriptions.test(offset.topic()) && expired(group, offset, turn)))
                .filter(offset -> !underWay.mayReplace(offset, turn.nowMs())
                        && !pending.contains(new TopicPartition(offset.topic(), offset.partition())))
                .toList();
        boolean isCommitting = underWay.hasAny(group.id(), turn.nowMs()) || !pending.isEmpty();
        if (expired.size() == offsets.size() && !isCommitting && group.isEmpty() && !group.isKept()) {
            groups.forget(group, turn);
        } else {
            expired.forEach(offset ->
                    turn.write(new GroupRecord.OffsetRemoved(group.id(), offset.topic(), offset.partition())));
        }
        return offsets.size();
    }

    private boolean expired(Group group, CommittedOffset offset, Turn turn) {
        if (group.id().endsWith(".redriven") && offset.topic().startsWith("dlq.")) {
            return false;
        }
        OptionalLong sinceMs = group.unusedSinceMs(offset);
        // A recovery may have lost the later commits and the members of a group that is in use.
        if (sinceMs.isEmpty() || DeletionHold.coversCluster(turn.image())) {
            return false;
        }
        long unusedSinceMs = sinceMs.getAsLong();
        for (Link link : turn.image().links().all()) {
            if (!link.hasOffsetsOf(group.id())) {
                continue;
            }
            if (!link.ownsTopics()) {
                unusedSinceMs = Math.max(unusedSinceMs, link.stateSinceMs());
            } else if (link.mirror(offset.topicId()).isPresent()) {
                return false;
            }
        }
        long retentionMs = groups.settings().offsets().retentionMs();
        return isTimeKnown && turn.nowMs() >= offset.expiresMs().orElse(unusedSinceMs + retentionMs);
    }

    /**
     * Removes the offsets of topics that were deleted just now. It leaves those of groups that commit at this moment, and those
     * beyond {@link #OFFSETS_PER_DELETION}, to the next check; clients do not see them meanwhile.
     */
    void topicsDeleted(Set<String> topics, Turn turn) {
        int read = 0;
        for (Group group : groups.all()) {
            if (read >= OFFSETS_PER_DELETION) {
                return;
            }
            if (underWay.hasAny(group.id(), turn.nowMs())) {
                continue;
            }
            List<CommittedOffset> offsets = groups.offsets().offsets(group.id());
            read += OFFSETS_PER_SEEK + offsets.size();
            for (CommittedOffset offset : offsets) {
                if (topics.contains(offset.topic())) {
                    turn.write(new GroupRecord.OffsetRemoved(group.id(), offset.topic(), offset.partition()));
                }
            }
        }
    }
}
