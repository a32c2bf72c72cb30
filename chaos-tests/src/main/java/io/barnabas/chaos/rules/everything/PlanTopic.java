package io.barnabas.chaos.rules.everything;

import java.util.OptionalInt;
import java.util.Set;

/**
 * A topic of a plan, and the features that its clients use.
 *
 * @param replicas empty for the cluster's default
 * @param minInsync empty for the cluster's default
 */
public record PlanTopic(
        String name, int partitions, OptionalInt replicas, OptionalInt minInsync, Set<Feature> features) {

    public enum Feature {
        TRANSACTIONS,
        COMPACTION,
        /** The producer schedules its records. */
        DELAY,
        /** An application copies the records to the topic {@link #copies}, exactly once. */
        APPLICATION,
        /** The share group {@link #queue} takes the records. */
        QUEUE,
        RETENTION,
        TIERING,
        /** The producer starts before the topic is created. */
        LATE,
        /** Its queue has {@code share.order=key}, and two workers. Keys repeat only with {@link #COMPACTION}. */
        ORDER,
        /** It has {@code table.mode=append}, or with {@link #COMPACTION}, {@code latest}. */
        TABLE
    }

    public PlanTopic {
        features = Set.copyOf(features);
        if (features.contains(Feature.ORDER) && !features.contains(Feature.QUEUE)) {
            throw new IllegalArgumentException("the feature 'order' needs the feature 'queue'");
        }
        if (features.contains(Feature.TABLE) && !features.contains(Feature.TIERING)) {
            throw new IllegalArgumentException("the feature 'table' needs 'tiering'");
        }
        RandomPlan.requireWithin("partitions", partitions, 1, 1_000);
        replicas.ifPresent(count -> RandomPlan.requireWithin("replicas", count, 1, RandomPlan.FIRST_NODES));
        minInsync.ifPresent(count -> RandomPlan.requireWithin("min-insync", count, 1, RandomPlan.FIRST_NODES));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns the name of the application's output topic, which is also the name of its group. */
    public String copies() {
        return name + "-copies";
    }

    public String queue() {
        return name + "-workers";
    }
}
