package io.barnabas.cli.apply.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The facts that were read from a cluster. Its reader fills the collections.
 *
 * @param configuration without internal topics, secrets, and the settings that belong to this one cluster
 * @param unevenTopics the topics whose partitions have different numbers of replicas; their layout has the highest
 * @param schedules the schedule topics that were listed, or that the file's ACLs name
 * @param absent the sections that this cluster cannot have, each with the reason
 * @param unreadable the resources and sections that could not be read, each with the reason
 */
public record ClusterState(
        Configuration configuration,
        Set<String> unevenTopics,
        Set<String> schedules,
        Defaults defaults,
        RegistryState registry,
        SortedMap<Section, String> absent,
        SortedMap<Resource, String> unreadable) {

    /**
     * The settings of nodes that topics inherit.
     *
     * @param dynamic those that are set for all nodes, and override those of the nodes' files
     */
    public record Defaults(Map<String, String> ofFiles, Map<String, String> dynamic) {}

    public static ClusterState empty() {
        return new ClusterState(
                Configuration.empty(),
                new HashSet<>(),
                new HashSet<>(),
                new Defaults(new HashMap<>(), new HashMap<>()),
                RegistryState.empty(),
                new TreeMap<>(),
                new TreeMap<>());
    }
}
