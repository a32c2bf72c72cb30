package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Gives a table to each tiered topic, and adds a fault of the tables to three quarters of such plans. It has
 * its own random numbers, so a seed's other steps do not depend on it.
 */
final class TablePlans {
    private static final List<Action> FAULTS =
            List.of(Action.KILL_CONVERTERS, Action.FREEZE_CONVERTERS, Action.UNMOUNT_TABLES);

    /** Longer than the time between two rounds. */
    private static final int PAUSE_SECONDS = 2;

    private TablePlans() {}

    static RandomPlan draw(RandomPlan plan) {
        List<PlanTopic> topics =
                plan.topics().stream().map(TablePlans::withTable).toList();
        List<PlanStep> steps = new ArrayList<>(plan.steps());
        SplittableRandom random = new SplittableRandom(plan.seed()).split().split();
        if (!topics.equals(plan.topics()) && random.nextInt(4) > 0) {
            insert(steps, FAULTS.get(random.nextInt(FAULTS.size())), random);
        }
        return plan.with(topics, steps);
    }

    private static PlanTopic withTable(PlanTopic topic) {
        if (!topic.has(PlanTopic.Feature.TIERING)) {
            return topic;
        }
        Set<PlanTopic.Feature> more = EnumSet.of(PlanTopic.Feature.TABLE);
        more.addAll(topic.features());
        return new PlanTopic(topic.name(), topic.partitions(), topic.replicas(), topic.minInsync(), more);
    }

    /** Inserts a fault after the start of a clone and before the plan's ending, and its sequel up to two steps later. */
    private static void insert(List<PlanStep> steps, Action fault, SplittableRandom random) {
        List<Action> early = steps.stream()
                .map(PlanStep::action)
                .takeWhile(other -> !SecurePlans.LATE.contains(other) && other.kind() != Action.Kind.LASTING_FAULT)
                .toList();
        int begin = random.nextInt(early.indexOf(Action.START_CLONE) + 1, early.size() + 1);
        int end = Math.min(begin + random.nextInt(3), early.size());
        fault.sequels().forEach(sequel -> steps.add(end, step(sequel, 0)));
        steps.add(begin, step(fault, PAUSE_SECONDS));
    }

    private static PlanStep step(Action action, int pauseSeconds) {
        return new PlanStep(action, List.of(), "", "", PlanStep.Manner.ONCE, pauseSeconds);
    }
}
