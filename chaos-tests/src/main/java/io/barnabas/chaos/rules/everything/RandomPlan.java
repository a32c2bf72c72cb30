package io.barnabas.chaos.rules.everything;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The plan for one new cluster.
 *
 * @param seed selects the records and the pages that survive a power cut
 * @param maxValueBytes the limit of the random sizes of records
 * @param balanceMode the value of {@code balance.mode}
 */
public record RandomPlan(
        long seed,
        String codec,
        int maxValueBytes,
        String balanceMode,
        Set<Feature> features,
        List<PlanTopic> topics,
        List<PlanStep> steps) {

    public static final int FIRST_NODES = 3;
    public static final int MAX_NODES = 4;

    public enum Feature {
        /** A client registers schemas. */
        SCHEMAS,
        /** A second cluster of one node mirrors the first. */
        STANDBY
    }

    public RandomPlan {
        features = Set.copyOf(features);
        topics = List.copyOf(topics);
        steps = List.copyOf(steps);
        Optional<String> flaw = flaw(features, topics, steps);
        if (flaw.isPresent()) {
            throw new IllegalArgumentException(flaw.get());
        }
    }

    /** Returns the reason why a plan would not do what it says. */
    private static Optional<String> flaw(Set<Feature> features, List<PlanTopic> topics, List<PlanStep> steps) {
        if (topics.isEmpty()) {
            return Optional.of("the plan has no topic");
        }
        if (steps.stream().noneMatch(PlanStep::isHarmful)) {
            return Optional.of("the plan has no fault and no mistake");
        }
        boolean hasJoined = false;
        for (PlanStep step : steps) {
            hasJoined |= step.action() == Action.JOIN;
            List<PlanTopic> affected = topics.stream()
                    .filter(topic -> step.topic().isEmpty() || topic.name().equals(step.topic()))
                    .toList();
            String line = "'" + PlanText.line(step) + "'";
            if (affected.isEmpty()) {
                return Optional.of("the plan has no topic '" + step.topic() + "'");
            }
            if (!hasJoined && step.nodes().contains(MAX_NODES)) {
                return Optional.of(line + " needs an earlier step 'join'");
            }
            if (step.action().needs(Action.Need.STANDBY) && !features.contains(Feature.STANDBY)) {
                return Optional.of(line + " needs the feature 'standby'");
            }
            if (step.action().needs(Action.Need.TIERING)
                    && affected.stream().noneMatch(topic -> topic.has(PlanTopic.Feature.TIERING))) {
                return Optional.of(line + " needs a topic with the feature 'tiering'");
            }
        }
        return Optional.empty();
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public boolean has(Action action) {
        return steps.stream().anyMatch(step -> step.action() == action);
    }

    public List<PlanTopic> topicsWith(PlanTopic.Feature feature) {
        return topics.stream().filter(topic -> topic.has(feature)).toList();
    }

    public PlanTopic topic(String name) {
        return topics.stream()
                .filter(topic -> topic.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns this plan with other steps, if that is valid. */
    Optional<RandomPlan> with(List<PlanStep> others) {
        return flaw(features, topics, others).isPresent()
                ? Optional.empty()
                : Optional.of(new RandomPlan(seed, codec, maxValueBytes, balanceMode, features, topics, others));
    }
}
