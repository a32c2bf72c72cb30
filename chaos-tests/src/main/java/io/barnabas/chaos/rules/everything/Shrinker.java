package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Removes the steps that a failure does not need: first halves of the plan, then ever smaller parts. */
public final class Shrinker {

    private Shrinker() {}

    /**
     * Returns the shortest plan that was seen to fail.
     *
     * @param fails runs a plan, and returns whether it fails in the same way
     * @param hasTime whether another plan may be tried
     */
    public static RandomPlan shrink(RandomPlan failing, Predicate<RandomPlan> fails, BooleanSupplier hasTime) {
        RandomPlan plan = failing;
        for (int size = Math.max(1, plan.steps().size() / 2); size > 0; size /= 2) {
            int from = 0;
            while (from < plan.steps().size() && hasTime.getAsBoolean()) {
                List<PlanStep> rest = new ArrayList<>(plan.steps());
                rest.subList(from, Math.min(from + size, rest.size())).clear();
                Optional<RandomPlan> shorter = plan.with(rest).filter(fails);
                if (shorter.isPresent()) {
                    plan = shorter.get();
                } else {
                    from += size;
                }
            }
        }
        return plan;
    }
}
