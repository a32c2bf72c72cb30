package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Adds a flooded space, and a deletion that is undone a few steps later, to two thirds of the plans without a standby. It has its own
 * random numbers, so a seed's other steps do not depend on it.
 */
final class TeamPlans {

    private TeamPlans() {}

    static RandomPlan draw(RandomPlan plan) {
        SplittableRandom random =
                new SplittableRandom(plan.seed()).split().split().split().split();
        if (plan.has(RandomPlan.Feature.STANDBY) || random.nextInt(3) == 0) {
            return plan;
        }
        List<PlanStep> steps = new ArrayList<>(plan.steps());
        List<Action> early = steps.stream()
                .map(PlanStep::action)
                .takeWhile(other -> !SecurePlans.LATE.contains(other) && other.kind() != Action.Kind.LASTING_FAULT)
                .toList();
        int first = early.indexOf(Action.START_CLONE) + 1;
        int deletion = random.nextInt(first, early.size() + 1);
        steps.add(
                Math.min(deletion + random.nextInt(5), early.size()),
                step(
                        Action.UNDELETE_TEAM_TOPIC,
                        random.nextInt(4) == 0 ? PlanStep.Manner.INTERRUPTED : PlanStep.Manner.ONCE));
        steps.add(deletion, step(Action.DELETE_TEAM_TOPIC, PlanStep.Manner.ONCE));
        steps.add(random.nextInt(first, early.size() + 3), step(Action.FLOOD_SPACE, PlanStep.Manner.ONCE));
        return plan.with(plan.topics(), steps);
    }

    private static PlanStep step(Action action, PlanStep.Manner manner) {
        return new PlanStep(action, List.of(), "", "", manner, 0);
    }
}
