package io.barnabas.chaos.rules.everything;

import java.util.List;

/**
 * The plan for one new cluster.
 *
 * @param seed selects the records and the pages that survive a power cut
 * @param maxValueBytes the limit of the random sizes of records
 * @param balanceMode the value of {@code balance.mode}
 */
public record RandomPlan(
        long seed, String codec, int maxValueBytes, String balanceMode, List<PlanTopic> topics, List<PlanStep> steps) {

    public static final int FIRST_NODES = 3;
    public static final int MAX_NODES = 4;

    public RandomPlan {
        topics = List.copyOf(topics);
        steps = List.copyOf(steps);
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("the plan has no topic");
        }
        if (!hasFault(steps)) {
            throw new IllegalArgumentException("the plan has no fault and no mistake");
        }
        for (PlanStep step : steps) {
            if (!step.topic().isEmpty()
                    && topics.stream().noneMatch(topic -> topic.name().equals(step.topic()))) {
                throw new IllegalArgumentException("the plan has no topic '" + step.topic() + "'");
            }
        }
    }

    static boolean hasFault(List<PlanStep> steps) {
        return steps.stream()
                .map(step -> step.action().kind())
                .anyMatch(kind -> kind == Action.Kind.FAULT || kind == Action.Kind.MISTAKE);
    }

    RandomPlan with(List<PlanStep> others) {
        return new RandomPlan(seed, codec, maxValueBytes, balanceMode, topics, others);
    }
}
