package io.barnabas.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The values of a {@link ClusterBuilder} at one moment. */
record Definition(
        int nodes,
        Map<String, String> settings,
        Set<Topic> topics,
        Set<String> users,
        Set<List<String>> acls,
        Duration startTimeout) {

    /** Returns this definition without what does not change the cluster. */
    Definition withoutTimeout() {
        return new Definition(nodes, settings, topics, users, acls, Duration.ZERO);
    }

    record Topic(String name, int partitions, Map<String, String> settings) {
        Topic {
            Objects.requireNonNull(name, "the topic's name");
            settings = Map.copyOf(settings);
        }
    }
}
