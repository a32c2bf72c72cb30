package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.Assignor.Subscriber;
import io.barnabas.metadata.rules.group.Deadlines.Kind;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * Computes the target assignment of a consumer group from the subscriptions of its members. The group's epoch grows
 * when a subscription or a subscribed topic changes; a new target is computed when the epoch has grown.
 */
final class ConsumerTarget {

    private final ConsumerGroup group;
    private @Nullable PMap<String, TopicInfo> seenTopics;
    private boolean hasSeenOffsetsTopic;
    private final AssignmentInterval interval = new AssignmentInterval();

    ConsumerTarget(ConsumerGroup group) {
        this.group = group;
    }

    /** The names of the topics that a member subscribes to, whether they exist or not. */
    Set<String> topics(ConsumerMember member) {
        Set<String> topics = new TreeSet<>(member.declared().subscribedTopics());
        expression(member).map(group.expressions()::get).ifPresent(resolved -> topics.addAll(resolved.topics()));
        return topics;
    }

    /** The ids of the subscribed topics that exist. */
    Set<UUID> topicIds(ConsumerMember member, MetadataImage image) {
        Set<UUID> ids = new HashSet<>();
        topics(member).forEach(name -> image.readableTopic(name).ifPresent(topic -> ids.add(topic.id())));
        return ids;
    }

    /** The regular expression that a member subscribes to, if any; an empty one stands for none. */
    static Optional<String> expression(ConsumerMember member) {
        return member.declared().subscribedRegex().filter(expression -> !expression.isEmpty());
    }

    /** The assignor that most members ask for. */
    Assignor assignor() {
        TreeMap<String, Integer> votes = new TreeMap<>();
        group.members()
                .forEach(member ->
                        member.declared().serverAssignor().ifPresent(name -> votes.merge(name, 1, Integer::sum)));
        Optional<Assignor> preferred = Optional.empty();
        int most = 0;
        for (Assignor assignor : Assignor.ALL) {
            int count = votes.getOrDefault(assignor.name(), 0);
            if (count > most) {
                preferred = Optional.of(assignor);
                most = count;
            }
        }
        return preferred.orElse(Assignor.ALL.getFirst());
    }

    void loaded(long nowMs) {
        if (!group.expressions().isEmpty()) {
            refreshLater(nowMs);
        }
    }

    /** Checks whether topics have changed since the last call in a way that concerns the group. */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    void watch(Turn turn) {
        if (turn.image().topics() != seenTopics
                || (!hasSeenOffsetsTopic && OffsetsTopic.of(turn.image()).isPresent())) {
            changed(false, turn);
        }
    }

    /** Resolves the regular expressions again, when it is time to. */
    void refresh(Turn turn) {
        changed(false, turn);
    }

    /**
     * Raises the group's epoch if a subscription or a subscribed topic has changed.
     *
     * @param subscriptions whether a member has come, gone or changed its subscription
     */
    void changed(boolean subscriptions, Turn turn) {
        seenTopics = turn.image().topics();
        hasSeenOffsetsTopic = OffsetsTopic.of(turn.image()).isPresent();
        boolean resolved = resolve(turn);
        long hash = subscriptionHash(turn.image());
        GroupRecord.ConsumerGroupState state = group.state();
        if (subscriptions || resolved || hash != state.subscriptionHash()) {
            boolean empty = group.isEmpty();
            long emptySinceMs = state.emptySinceMs() >= 0 ? state.emptySinceMs() : turn.nowMs();
            group.write(
                    new GroupRecord.ConsumerGroupState(
                            group.id(),
                            state.groupEpoch() + 1,
                            // A group without members has an empty target, which is complete at once.
                            empty ? state.groupEpoch() + 1 : state.assignmentEpoch(),
                            hash,
                            empty ? emptySinceMs : -1),
                    turn);
        }
    }

    /** Calls {@link #renew}, unless the last target is younger than the group's assignment interval. */
    void renewIfDue(Turn turn) {
        if (interval.isOver(group.settings(turn).assignmentIntervalMs(), turn)) {
            renew(turn);
        }
    }

    /** Computes the target if the group's epoch has grown since the last one. */
    void renew(Turn turn) {
        if (group.groupEpoch() == group.assignmentEpoch()) {
            return;
        }
        interval.begin(turn);
        Map<String, Subscriber> subscribers = new TreeMap<>();
        Map<UUID, Integer> partitionCounts = new HashMap<>();
        for (ConsumerMember member : group.members()) {
            Set<UUID> topics = topicIds(member, turn.image());
            subscribers.put(
                    member.id(),
                    new Subscriber(member.declared().groupInstanceId(), topics, group.target(member.id())));
            for (UUID topic : topics) {
                turn.image()
                        .readableTopic(topic)
                        .ifPresent(info ->
                                partitionCounts.put(topic, info.partitions().size()));
            }
        }
        assignor().assign(subscribers, partitionCounts).forEach((memberId, partitions) -> {
            if (!partitions.equals(group.target(memberId))) {
                group.write(new GroupRecord.TargetAssignment(group.id(), memberId, partitions), turn);
            }
        });
        GroupRecord.ConsumerGroupState state = group.state();
        group.write(
                new GroupRecord.ConsumerGroupState(
                        group.id(),
                        state.groupEpoch(),
                        state.groupEpoch(),
                        state.subscriptionHash(),
                        state.emptySinceMs()),
                turn);
    }

    /**
     * Resolves the regular expressions of the members against the present topics; returns whether one matches other
     * topics than before.
     */
    private boolean resolve(Turn turn) {
        Set<String> wanted = new TreeSet<>();
        group.members().forEach(member -> expression(member).ifPresent(wanted::add));
        for (String known : Set.copyOf(group.expressions().keySet())) {
            if (!wanted.contains(known)) {
                group.write(new GroupRecord.RegexRemoved(group.id(), known), turn);
            }
        }
        boolean changed = false;
        for (String expression : wanted) {
            Set<String> topics = TopicExpression.of(expression).topics(turn.image());
            GroupRecord.ResolvedRegex known = group.expressions().get(expression);
            if (known == null || !known.topics().equals(topics)) {
                group.write(
                        new GroupRecord.ResolvedRegex(
                                group.id(), expression, topics, turn.image().index(), turn.nowMs()),
                        turn);
                changed = true;
            }
        }
        if (wanted.isEmpty()) {
            group.deadlines().cancel(group.id(), Kind.REGEX, "");
        } else {
            refreshLater(turn.nowMs());
        }
        return changed;
    }

    private void refreshLater(long nowMs) {
        group.deadlines()
                .set(group.id(), Kind.REGEX, "", nowMs + group.settings().regexRefreshIntervalMs());
    }

    private long subscriptionHash(MetadataImage image) {
        SortedSet<String> subscribed = new TreeSet<>();
        group.members().forEach(member -> subscribed.addAll(topics(member)));
        return SubscribedTopics.hash(subscribed, image);
    }
}
