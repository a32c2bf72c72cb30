package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.GroupRecord.ShareHolder;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The progress of a share group in its partitions. The leader of a partition tracks it and writes it here; of two nodes
 * that take themselves for the leader, only the one of the later epoch may write.
 */
final class ShareHolders {

    private final Groups groups;
    private final ShareGroup group;
    private final Map<TopicPartition, ShareHolder> holders = new TreeMap<>();

    ShareHolders(Groups groups, ShareGroup group) {
        this.groups = groups;
        this.group = group;
    }

    int size() {
        return holders.size();
    }

    boolean has(String topic, int partition) {
        return holders.containsKey(new TopicPartition(topic, partition));
    }

    void apply(ShareHolder holder) {
        holders.put(new TopicPartition(holder.topic(), holder.partition()), holder);
    }

    void apply(GroupRecord.ShareHolderRemoved removed) {
        holders.remove(new TopicPartition(removed.topic(), removed.partition()));
    }

    void take(GroupRequest.TakeShare request, long ticket, Turn turn) {
        TopicPartition place = new TopicPartition(request.topic(), request.partition());
        Optional<ShareHolder> before = Optional.ofNullable(holders.get(place))
                .filter(holder -> holder.topicId().equals(request.topicId()));
        Supplier<Optional<ShareProgress>> stored =
                () -> before.flatMap(_ -> groups.offsets().progress(group.id(), place.topic(), place.partition()));
        if (request.leaderEpoch() == GroupRequest.NO_LEADER) {
            turn.answer(
                    ticket,
                    new GroupResponse.ShareTaken(
                            before.map(ShareHolder::stateEpoch).orElse(0), stored));
            return;
        }
        if (before.isPresent() && request.leaderEpoch() < before.get().leaderEpoch()) {
            fenced(GroupError.FENCED_LEADER_EPOCH, place, ticket, turn);
            return;
        }
        if (before.isEmpty() && holders.containsKey(place)) {
            // The topic was deleted and created anew under its name.
            group.write(new GroupRecord.ShareHolderRemoved(group.id(), place.topic(), place.partition()), turn);
        }
        // A new state epoch refuses the writes that this same leader has given up, and that may still arrive.

        ShareHolder after = new ShareHolder(
                group.id(),
                request.topicId(),
                request.topic(),
                request.partition(),
                before.map(holder -> holder.stateEpoch() + 1).orElse(0),
                request.leaderEpoch());
        if (before.isEmpty() || !before.get().equals(after)) {
            group.write(after, turn);
        }
        Optional<ShareProgress> beginning = fromBeginning(place);
        if (before.isEmpty()) {
            beginning.ifPresent(turn::write);
        }
        turn.answer(
                ticket,
                new GroupResponse.ShareTaken(
                        after.stateEpoch(), () -> stored.get().or(() -> beginning)));
    }

    /**
     * Returns the start of a partition that was added while the group was there: all its records are meant for the
     * group.
     */
    private Optional<ShareProgress> fromBeginning(TopicPartition place) {
        Integer first = group.state().firstPartitions().get(place.topic());
        return first != null && place.partition() >= first
                ? Optional.of(new ShareProgress(group.id(), place.topic(), place.partition(), 0, List.of()))
                : Optional.empty();
    }

    /**
     * Stores the start of the partitions that were added to the group's topics, so that links and backups carry it.
     *
     * @param isStoreCurrent whether no write is under way, so that a holder without stored progress has none
     */
    void startAddedPartitions(boolean isStoreCurrent, Turn turn) {
        List<TopicInfo> topics = holders.values().stream()
                .map(ShareHolder::topicId)
                .distinct()
                .flatMap(id -> turn.image().topic(id).stream())
                // The positions in a mirror come from its source.
                .filter(topic -> topic.configs().getOrDefault(Link.FOLLOWS, "").isEmpty())
                .toList();
        for (TopicInfo topic : topics) {
            int count = topic.partitions().size();
            for (int added = group.state().firstPartitions().getOrDefault(topic.name(), count);
                    added < count;
                    added++) {
                if (!has(topic.name(), added)) {
                    group.write(new ShareHolder(group.id(), topic.id(), topic.name(), added, 0, 0), turn);
                } else if (!isStoreCurrent
                        || groups.offsets()
                                .progress(group.id(), topic.name(), added)
                                .isPresent()) {
                    continue;
                }
                turn.write(new ShareProgress(group.id(), topic.name(), added, 0, List.of()));
            }
        }
    }

    void write(GroupRequest.WriteShare request, long ticket, Turn turn) {
        TopicPartition place = new TopicPartition(
                request.progress().topic(), request.progress().partition());
        ShareHolder holder = holders.get(place);
        if (holder != null && request.leaderEpoch() != holder.leaderEpoch()) {
            fenced(GroupError.FENCED_LEADER_EPOCH, place, ticket, turn);
        } else if (holder == null || request.stateEpoch() != holder.stateEpoch()) {
            fenced(GroupError.FENCED_STATE_EPOCH, place, ticket, turn);
        } else {
            turn.write(request.progress());
            turn.answer(ticket, new GroupResponse.Done());
        }
    }

    private void fenced(GroupError error, TopicPartition place, long ticket, Turn turn) {
        turn.fail(
                ticket,
                error,
                "Share group " + group.id() + " has a newer epoch for " + place.topic() + "-" + place.partition()
                        + ": the write is fenced.");
    }

    void read(long ticket, Turn turn) {
        Set<TopicPartition> living = holders.values().stream()
                .filter(holder -> turn.image().topic(holder.topicId()).isPresent())
                .map(holder -> new TopicPartition(holder.topic(), holder.partition()))
                .collect(Collectors.toSet());
        turn.answer(
                ticket,
                new GroupResponse.SharesRead(() -> groups.offsets().progress(group.id()).stream()
                        .filter(progress -> living.contains(new TopicPartition(progress.topic(), progress.partition())))
                        .toList()));
    }

    void move(GroupRequest.MoveShares request, long ticket, Turn turn) {
        if (refuseWithMembers(ticket, turn)) {
            return;
        }
        for (GroupRequest.SharePosition to : request.positions()) {
            if (to.offset() < 0) {
                group.write(new GroupRecord.ShareHolderRemoved(group.id(), to.topic(), to.partition()), turn);
                continue;
            }
            turn.image().topic(to.topicId()).ifPresent(topic -> group.notePartitionCount(topic, turn));
            ShareHolder before = holders.get(new TopicPartition(to.topic(), to.partition()));
            group.write(
                    new ShareHolder(
                            group.id(),
                            to.topicId(),
                            to.topic(),
                            to.partition(),
                            before == null ? 0 : before.stateEpoch() + 1,
                            before != null && before.topicId().equals(to.topicId()) ? before.leaderEpoch() : 0),
                    turn);
            turn.write(new ShareProgress(group.id(), to.topic(), to.partition(), to.offset(), List.of()));
        }
        turn.answer(ticket, new GroupResponse.Done());
    }

    void forget(GroupRequest.ForgetShares request, long ticket, Turn turn) {
        if (!refuseWithMembers(ticket, turn)) {
            turn.answer(ticket, new GroupResponse.SharesForgotten(forget(request.topics(), turn)));
        }
    }

    /** Removes the progress in these topics, and returns those in which there was any. */
    Set<String> forget(Set<String> topics, Turn turn) {
        List<TopicPartition> known = holders.keySet().stream()
                .filter(place -> topics.contains(place.topic()))
                .toList();
        known.forEach(place ->
                group.write(new GroupRecord.ShareHolderRemoved(group.id(), place.topic(), place.partition()), turn));
        return Set.copyOf(known.stream().map(TopicPartition::topic).toList());
    }

    void forgetDeleted(Turn turn) {
        for (ShareHolder holder : List.copyOf(holders.values())) {
            if (turn.image().topic(holder.topicId()).isEmpty()) {
                group.write(new GroupRecord.ShareHolderRemoved(group.id(), holder.topic(), holder.partition()), turn);
            }
        }
    }

    private boolean refuseWithMembers(long ticket, Turn turn) {
        if (!group.isEmpty()) {
            turn.fail(
                    ticket,
                    GroupError.NON_EMPTY_GROUP,
                    "Share group " + group.id() + " has members; stop them before changing its offsets.");
        }
        return !group.isEmpty();
    }
}
