package io.barnabas.chaos.rules.everything;

import io.barnabas.cli.conditions.rules.Conditions;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Makes a third of the plans busy, on slow links and disks. It has its own random numbers, so a seed's steps do not depend on
 * it. The links are so narrow that they decide how fast a replica catches up, and not the processors.
 */
final class BusyPlans {

    private static final List<Integer> ROUND_TRIP_MS = List.of(2, 10, 30);
    private static final List<Integer> LINK_MBIT = List.of(24, 32);
    private static final List<Integer> FSYNC_MS = List.of(2, 5, 10);
    private static final List<Integer> BUCKET_MS = List.of(10, 40);

    private BusyPlans() {}

    static RandomPlan draw(RandomPlan plan) {
        SplittableRandom random =
                new SplittableRandom(plan.seed()).split().split().split();
        if (random.nextInt(3) > 0) {
            return plan;
        }
        Conditions conditions = new Conditions(
                any(ROUND_TRIP_MS, random), any(LINK_MBIT, random), any(FSYNC_MS, random), any(BUCKET_MS, random));
        return plan.adding(RandomPlan.Feature.BUSY, conditions, plan.steps());
    }

    private static int any(List<Integer> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }
}
