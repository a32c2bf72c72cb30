package io.barnabas.chaos.rules.everything;

import java.util.Set;

/** A topic of a plan, and the features that its clients use. */
public record PlanTopic(String name, int partitions, int replicas, int minInsync, Set<Feature> features) {

    public enum Feature {
        TRANSACTIONS,
        COMPACTION,
        /** The producer schedules its records. */
        DELAY,
        /** An application copies the records to the topic {@link #copies}, exactly once. */
        APPLICATION
    }

    public PlanTopic {
        features = Set.copyOf(features);
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns the name of the application's output topic, which is also the name of its group. */
    public String copies() {
        return name + "-copies";
    }
}
