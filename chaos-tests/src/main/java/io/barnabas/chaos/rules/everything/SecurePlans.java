package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Makes a third of the plans secure. It has its own random numbers, so a seed's other steps do not depend on it. */
final class SecurePlans {

    /** Actions after which the clients are stopped, metadata may be lost, or the plan has a fixed ending. */
    static final Set<Action> LATE = EnumSet.of(
            Action.STOP_CLIENTS,
            Action.RECOVER_QUORUM,
            Action.RESTORE_COPY,
            Action.FAIL_OVER,
            Action.SWITCH_OVER,
            Action.RESTORE_CLUSTER);

    private SecurePlans() {}

    static RandomPlan draw(RandomPlan plan) {
        SplittableRandom random = new SplittableRandom(plan.seed()).split();
        if (random.nextInt(3) > 0) {
            return plan;
        }
        List<PlanStep> steps = new ArrayList<>(plan.steps());

        String topic = plan.topics().get(random.nextInt(plan.topics().size())).name();
        insert(steps, Action.REVOKE, topic, random);
        boolean replacesCa = random.nextBoolean();
        if (replacesCa && plan.has(Action.DECOMMISSION)) {
            // The node that leaves may have the key of the CA, or return with its old certificate.
            steps.addFirst(step(Action.REPLACE_CA, "", "finish"));
        } else if (replacesCa) {
            insert(steps, Action.REPLACE_CA, "", random);
        }
        return plan.adding(RandomPlan.Feature.SECURE, plan.conditions(), steps);
    }

    private static void insert(List<PlanStep> steps, Action action, String topic, SplittableRandom random) {
        List<Action> early = steps.stream()
                .map(PlanStep::action)
                .takeWhile(other -> !LATE.contains(other))
                .toList();
        steps.add(
                random.nextInt(early.size() + 1),
                step(
                        action,
                        topic,
                        action.choices().get(random.nextInt(action.choices().size()))));
    }

    private static PlanStep step(Action action, String topic, String value) {
        return new PlanStep(action, List.of(), topic, value, PlanStep.Manner.ONCE, 0);
    }
}
