package io.barnabas.chaos.rules.everything;

import io.barnabas.cli.conditions.rules.Conditions;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The plan for one new cluster.
 *
 * @param seed selects the records and the pages that survive a power cut
 * @param maxValueBytes the limit of the random sizes of records
 * @param balanceMode the value of {@code balance.mode}
 * @param conditions those of the cluster that the faults hit
 */
public record RandomPlan(
        long seed,
        String codec,
        int maxValueBytes,
        String balanceMode,
        Aging aging,
        Conditions conditions,
        Set<Feature> features,
        List<PlanTopic> topics,
        List<PlanStep> steps) {

    public static final int FIRST_NODES = 3;
    public static final int MAX_NODES = 4;

    static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    static final int MAX_VALUE_BYTES = 1_000_000;

    public enum Feature {
        /** A client registers schemas. */
        SCHEMAS,
        /** A second cluster of one node mirrors the first. */
        STANDBY,
        /** The cluster began as node 1 alone, which lists only itself as a voter. */
        GROWN,
        /** The nodes start with an earlier release. */
        UPGRADE,
        /** All clusters have TLS, SCRAM and ACLs. */
        SECURE,
        /** Each node has four lanes, and a load takes a share of the links until all replicas are in sync again. */
        BUSY
    }

    public RandomPlan {
        features = Set.copyOf(features);
        topics = List.copyOf(topics);
        steps = List.copyOf(steps);
        requireOneOf("codec", codec, CODECS);
        requireOneOf("balance", balanceMode, balanceModes(features));
        requireWithin("max-value-bytes", maxValueBytes, 0, MAX_VALUE_BYTES);
        if (features.contains(Feature.BUSY) && conditions.linkMbit() == 0) {
            throw new IllegalArgumentException("the feature 'busy' needs the field link-mbit");
        }
        Optional<String> validationError = validationError(features, topics, steps);
        if (validationError.isPresent()) {
            throw new IllegalArgumentException(validationError.get());
        }
    }

    static void requireWithin(String field, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(field + " must be from " + min + " to " + max + ", not " + value);
        }
    }

    private static void requireOneOf(String field, String value, List<String> all) {
        if (!all.contains(value)) {
            throw new IllegalArgumentException(field + " must be one of " + all + ", not '" + value + "'");
        }
    }

    /** Returns the modes of the balancer that suit a cluster. A grown one needs it to get its voters. */
    static List<String> balanceModes(Set<Feature> features) {
        return features.contains(Feature.GROWN) ? List.of("heal", "all") : List.of("off", "heal", "all");
    }

    /** Returns the reason why a plan would not do what it says. */
    private static Optional<String> validationError(
            Set<Feature> features, List<PlanTopic> topics, List<PlanStep> steps) {
        if (topics.isEmpty()) {
            return Optional.of("the plan has no topic");
        }
        if (steps.stream().noneMatch(PlanStep::isHarmful)) {
            return Optional.of("the plan has no fault and no mistake");
        }
        if (features.contains(Feature.UPGRADE)
                && topics.stream().anyMatch(topic -> topic.has(PlanTopic.Feature.TABLE))) {
            return Optional.of("a plan with the feature 'upgrade' cannot have a table");
        }
        Set<String> revoked = new HashSet<>();
        boolean hasJoined = false;
        boolean hasLastingFault = false;
        boolean isUpgraded = !features.contains(Feature.UPGRADE);
        for (PlanStep step : steps) {
            hasJoined |= step.action() == Action.JOIN;
            isUpgraded |= step.action() == Action.FINISH_UPGRADE;
            List<PlanTopic> affected = topics.stream()
                    .filter(topic -> step.topic().isEmpty() || topic.name().equals(step.topic()))
                    .toList();
            String line = "'" + PlanText.line(step) + "'";
            if (affected.isEmpty()) {
                return Optional.of("the plan has no topic '" + step.topic() + "'");
            }
            if (hasLastingFault && !step.action().canFollowLastingFault()) {
                return Optional.of(line + " cannot follow a lasting fault of a disk");
            }
            hasLastingFault |= step.action().kind() == Action.Kind.LASTING_FAULT;
            if (!hasJoined && step.nodes().contains(MAX_NODES)) {
                return Optional.of(line + " needs an earlier step 'join'");
            }
            if (step.action().needs(Action.Need.STANDBY) && !features.contains(Feature.STANDBY)) {
                return Optional.of(line + " needs the feature 'standby'");
            }
            if (step.action().needs(Action.Need.UPGRADE) && !features.contains(Feature.UPGRADE)) {
                return Optional.of(line + " needs the feature 'upgrade'");
            }
            if (step.action().kind() == Action.Kind.SECURITY && !features.contains(Feature.SECURE)) {
                return Optional.of(line + " needs the feature 'secure'");
            }
            if (step.action() == Action.REVOKE && !revoked.add(step.topic())) {
                return Optional.of(line + " repeats the revocation of the topic's reader");
            }
            // The checks expect the guarantees of this release.
            if (!isUpgraded
                    && Set.of(Action.Kind.MISTAKE, Action.Kind.FAILOVER)
                            .contains(step.action().kind())) {
                return Optional.of(line + " needs an earlier step 'finish-upgrade'");
            }
            if (affected.stream().noneMatch(step.action()::suits)) {
                return Optional.of(line + " needs a topic with the feature '"
                        + PlanText.word(step.action().topicFeature().orElseThrow()) + "'");
            }
        }
        return Optional.empty();
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public boolean has(Action action) {
        return !stepsWith(action).isEmpty();
    }

    public List<PlanStep> stepsWith(Action action) {
        return steps.stream().filter(step -> step.action() == action).toList();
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

    /** Whether each record of a topic must be on two disks before it is acknowledged, during the whole plan. */
    public boolean keepsTwoCopies(String name) {
        return !has(Feature.UPGRADE)
                && topics.stream()
                        .anyMatch(topic -> topic.name().equals(name)
                                && topic.replicas().orElse(FIRST_NODES) > 1
                                && topic.minInsync().orElse(2) > 1)
                && steps.stream().noneMatch(step -> mayLeaveOneReplica(step, name));
    }

    private static boolean mayLeaveOneReplica(PlanStep step, String topic) {
        return switch (step.action()) {
            case MOVE -> step.topic().equals(topic) && step.nodes().size() == 1;
            case SET_REPLICAS -> step.topic().equals(topic) && step.value().equals("1");
            case RECOVER_PARTITIONS -> step.topic().equals(topic);
            case RECOVER_QUORUM, FAIL_OVER, SWITCH_OVER -> true;
            default -> false;
        };
    }

    /** Returns this plan with other steps, if that is valid. */
    Optional<RandomPlan> with(List<PlanStep> others) {
        return validationError(features, topics, others).isPresent()
                ? Optional.empty()
                : Optional.of(with(topics, others));
    }

    /** Returns this plan with other topics and steps, which must be valid. */
    RandomPlan with(List<PlanTopic> otherTopics, List<PlanStep> otherSteps) {
        return new RandomPlan(
                seed, codec, maxValueBytes, balanceMode, aging, conditions, features, otherTopics, otherSteps);
    }

    /** Returns this plan with one more feature, and the conditions and steps for it. */
    RandomPlan adding(Feature feature, Conditions itsConditions, List<PlanStep> itsSteps) {
        Set<Feature> all = EnumSet.of(feature);
        all.addAll(features);
        return new RandomPlan(seed, codec, maxValueBytes, balanceMode, aging, itsConditions, all, topics, itsSteps);
    }
}
