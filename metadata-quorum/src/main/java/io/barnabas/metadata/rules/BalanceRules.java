package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.PlannedMove;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.BalanceState.Run;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.pcollections.PMap;

/**
 * Applies the commands of the balancer. Its plans are made from an image that may be old, or by a leader that was deposed
 * meanwhile, so each move is checked again here, and left out if its partition has changed.
 */
final class BalanceRules {

    static final int MOST_IN_HISTORY = 100;

    private BalanceRules() {}

    static Outcome apply(MetadataImage image, MetadataCommand.Balancing command, long index) {
        if (!image.has(FeatureLevels.Feature.BALANCING)) {
            return new Outcome.Refused(
                    Refusal.INVALID_REQUEST,
                    "the cluster is at feature level " + image.featureLevel()
                            + ", which has no balancer; run 'barnabas upgrade finish' when all nodes run this release");
        }
        return switch (command) {
            case MetadataCommand.SetReplicationFactors set -> setReplicationFactors(image, set.factors());
            case MetadataCommand.StartMoves start -> done(start(image, start, index));
            case MetadataCommand.EndMoves end -> done(end(image, end, index));
            case MetadataCommand.RequestBalance request -> done(request(image, request));
            case MetadataCommand.EndBalanceRun end -> done(endRun(image, end.requests()));
        };
    }

    /** Notes a reassignment that an operator has begun or cancelled, so that the balancer does not undo it. */
    static MetadataImage noteManual(MetadataImage image, UUID topicId, int number, List<Integer> from) {
        if (!image.has(FeatureLevels.Feature.BALANCING)) {
            return image;
        }
        TopicInfo topic = image.topic(topicId).orElseThrow();
        List<Integer> to = topic.partitions().get(number).wanted();
        return image.withBalance(
                image.balance().withMove(Move.manual(PartitionIds.of(topicId, number), topic.name(), from, to)));
    }

    /** Notes that an operator has chosen the replicas of a topic's new partitions. */
    static MetadataImage noteAssigned(MetadataImage image, UUID topicId, List<List<Integer>> assignments) {
        BalanceState state = image.balance();
        return image.has(FeatureLevels.Feature.BALANCING) && !assignments.isEmpty()
                ? image.withBalance(
                        state.withAssignedTopics(state.assignedTopics().plus(topicId, 0L)))
                : image;
    }

    private static Outcome done(MetadataImage image) {
        return new Outcome.Changed(image, new CommandReply.Done());
    }

    private static Outcome setReplicationFactors(MetadataImage image, Map<UUID, Integer> factors) {
        if (factors.values().stream().anyMatch(factor -> factor < 1)) {
            return new Outcome.Refused(Refusal.INVALID_REPLICATION_FACTOR, "the replication factor must be at least 1");
        }
        Map<UUID, Integer> all = new HashMap<>(image.balance().replicationFactors());
        factors.forEach((id, factor) -> image.topic(id)
                .flatMap(topic -> ScheduleTopics.scheduleOf(image, topic.name()))
                .ifPresent(schedule -> all.put(schedule.id(), factor)));
        all.putAll(factors);
        return done(withOpenFactors(image, all));
    }

    /** Keeps the replication factors that are still to be reached. */
    private static MetadataImage withOpenFactors(MetadataImage image, Map<UUID, Integer> factors) {
        Map<UUID, Integer> open = new HashMap<>(factors);
        open.entrySet()
                .removeIf(wanted -> image.topic(wanted.getKey()).stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.reassignment().isEmpty()
                                && partition.replicas().size() == wanted.getValue()));
        return image.withBalance(image.balance().withReplicationFactors(open));
    }

    private static MetadataImage start(MetadataImage image, MetadataCommand.StartMoves command, long index) {
        MetadataImage next = image;
        for (PlannedMove planned : command.moves()) {
            Move move = planned.move();
            Optional<PartitionInfo> partition = next.partitionOf(move.partitionId());
            if (partition.isPresent() && mayStart(next, partition.get(), planned)) {
                BalanceState state = next.balance().withMove(move);
                if (move.reason() != Move.Reason.MANUAL) {
                    Run run = state.run().orElse(Run.beginningAt(move.startedMs()));
                    state = state.withRun(Optional.of(run.withStarted(move)));
                }
                next = headed(next, move.partitionId(), move.from(), move.to(), true, index)
                        .withBalance(state);
            }
        }
        return next;
    }

    private static boolean mayStart(MetadataImage image, PartitionInfo partition, PlannedMove planned) {
        Move move = planned.move();
        Move last = image.balance().moves().get(move.partitionId());
        return partition.reassignment().isEmpty()
                && partition.replicas().equals(move.from())
                && partition.members().generation() == planned.generation()
                && (last == null || !last.isUnderWay() || move.reason() == Move.Reason.MANUAL)
                && move.isUnderWay()
                && !move.to().isEmpty()
                && new HashSet<>(move.to()).size() == move.to().size()
                && move.adding().stream().allMatch(node -> image.isLive(node) && !NodeOverrides.isDrained(image, node));
    }

    private static MetadataImage headed(
            MetadataImage image,
            UUID partitionId,
            List<Integer> original,
            List<Integer> target,
            boolean keepsStale,
            long index) {
        PartitionInfo partition = image.partitionOf(partitionId).orElseThrow();
        return image.withPartition(
                image.topicOf(partitionId).orElseThrow().id(),
                ReassignmentRules.heading(partition, original, target, keepsStale, index));
    }

    private static MetadataImage end(MetadataImage image, MetadataCommand.EndMoves command, long index) {
        MetadataImage next = image;
        for (UUID id : command.finished()) {
            Optional<PartitionInfo> partition = next.partitionOf(id);
            if (partition.flatMap(PartitionInfo::reassignment).isEmpty()) {
                // A recovery of the partition, or the deletion of its topic, also ends a move.
                Move move = next.balance().moves().get(id);
                boolean hasArrived =
                        move != null && partition.map(PartitionInfo::replicas).equals(Optional.of(move.to()));
                next = ended(next, id, hasArrived ? Move.State.DONE : Move.State.CANCELLED, command.nowMs());
            }
        }
        for (UUID id : command.abandoned()) {
            next = abandoned(next, id, command.nowMs(), index);
        }
        if (image.has(FeatureLevels.Feature.PARTIAL_MOVES)) {
            for (MetadataCommand.NewTarget target : command.redirected()) {
                next = redirected(next, target, index);
            }
        }
        return withOpenFactors(forgotten(next, command), next.balance().replicationFactors());
    }

    /** Whether a partition has a move under way that the balancer has begun. */
    static boolean isMoving(MetadataImage image, UUID partitionId) {
        Move move = image.balance().moves().get(partitionId);
        return move != null && move.isUnderWay() && move.reason() != Move.Reason.MANUAL;
    }

    private static MetadataImage redirected(MetadataImage image, MetadataCommand.NewTarget target, long index) {
        UUID id = target.partitionId();
        return image.partitionOf(id)
                .filter(partition -> isMoving(image, id) && partition.members().generation() == target.generation())
                .flatMap(PartitionInfo::reassignment)
                .map(change -> headed(image, id, change.original(), target.replicas(), true, index))
                .orElse(image);
    }

    /** Takes back a move of the balancer. One that an operator has begun meanwhile goes on. */
    private static MetadataImage abandoned(MetadataImage image, UUID id, long nowMs, long index) {
        Move move = image.balance().moves().get(id);
        if (move == null || !move.isUnderWay() || move.reason() == Move.Reason.MANUAL) {
            return image;
        }
        Optional<List<Integer>> original =
                image.partitionOf(id).flatMap(PartitionInfo::reassignment).map(PartitionInfo.Reassignment::original);
        if (original.isEmpty()) {
            // A move of replicas that has arrived meanwhile is reported as finished next.
            return move.disk().isPresent() ? ended(image, id, Move.State.CANCELLED, nowMs) : image;
        }
        List<Integer> back = ReassignmentRules.registered(image, original.get());
        return back.isEmpty()
                ? image
                : ended(headed(image, id, back, back, false, index), id, Move.State.CANCELLED, nowMs);
    }

    private static MetadataImage ended(MetadataImage image, UUID id, Move.State how, long nowMs) {
        BalanceState state = image.balance();
        Move move = state.moves().get(id);
        if (move == null || !move.isUnderWay()) {
            return image;
        }
        Move ended = move.ended(how, nowMs);
        List<Move> history = new ArrayList<>(state.history());
        history.add(ended);
        boolean counts = how == Move.State.DONE && move.reason() != Move.Reason.MANUAL;
        return image.withBalance(state.withMove(ended)
                .withHistory(history.subList(Math.max(0, history.size() - MOST_IN_HISTORY), history.size()))
                .withRun(state.run().map(run -> counts ? run.withDone(move) : run)));
    }

    private static MetadataImage forgotten(MetadataImage image, MetadataCommand.EndMoves command) {
        BalanceState state = image.balance();
        PMap<UUID, Long> assigned = state.assignedTopics();
        for (Map.Entry<UUID, Long> topic : state.assignedTopics().entrySet()) {
            if (topic.getValue() == 0) {
                assigned = assigned.plus(topic.getKey(), command.nowMs());
            } else if (topic.getValue() < command.forgetBeforeMs()) {
                assigned = assigned.minus(topic.getKey());
            }
        }
        List<UUID> old = state.moves().values().stream()
                .filter(move -> !move.isUnderWay() && move.endedMs() < command.forgetBeforeMs())
                .map(Move::partitionId)
                .toList();
        return image.withBalance(
                state.withAssignedTopics(assigned).withMoves(state.moves().minusAll(old)));
    }

    private static MetadataImage request(MetadataImage image, MetadataCommand.RequestBalance command) {
        BalanceState state = image.balance();
        if (!command.isWanted()) {
            return image.withBalance(state.withRun(state.run().map(run -> run.withRequests(0))));
        }
        Run run = state.run().orElse(Run.beginningAt(command.nowMs()));
        return image.withBalance(state.withRun(Optional.of(run.withRequests(run.requests() + 1))));
    }

    private static MetadataImage endRun(MetadataImage image, int requests) {
        BalanceState state = image.balance();
        return image.withBalance(state.withRun(state.run().filter(run -> run.requests() != requests)));
    }
}
