package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * The settings of a node by their sources, each of which overrides those after it (KIP-226).
 *
 * @param own the dynamic settings of this node
 * @param allNodes the dynamic defaults of all nodes
 * @param file the settings in {@code node.properties}
 * @param computed the defaults that depend on the state of the cluster
 */
public record NodeSettings(
        Map<String, String> own, Map<String, String> allNodes, Map<String, String> file, Map<String, String> computed) {

    public NodeSettings(Map<String, String> own, Map<String, String> allNodes, Map<String, String> file) {
        this(own, allNodes, file, Map.of());
    }

    public static NodeSettings of(MetadataImage image, int nodeId, Map<String, String> file) {
        NodeSettings set = new NodeSettings(NodeOverrides.of(image, nodeId), NodeOverrides.ofAll(image), file);
        Map<String, String> computed = new HashMap<>();
        if (NodeKeys.DEFAULT_REPLICATION_FACTOR_AUTO.in(file)) {
            computed.put(
                    NodeKeys.DEFAULT_REPLICATION_FACTOR.name(),
                    Integer.toString(DefaultReplicationFactor.automatic(image, set.inForce())));
        }
        computed.put(BalanceKeys.MODE.name(), image.balance().isSelfManaged() ? "all" : "off");
        return new NodeSettings(set.own, set.allNodes, file, computed);
    }

    /** The replication factor of a topic that is created without one. */
    public int defaultReplicationFactor() {
        return NodeKeys.DEFAULT_REPLICATION_FACTOR.in(inForce());
    }

    /** The values that hold; all other settings have their defaults. */
    public Map<String, String> inForce() {
        Map<String, String> values = new HashMap<>(computed);
        values.putAll(file);
        values.putAll(allNodes);
        values.putAll(own);
        return values;
    }

    /** Returns the places where a setting has a value, the one that holds first. */
    List<Setting.Source> sources(String name) {
        List<Setting.Source> sources = new ArrayList<>();
        source(name, own, ConfigSource.DYNAMIC_BROKER_CONFIG).ifPresent(sources::add);
        source(name, allNodes, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG).ifPresent(sources::add);
        source(name, file, ConfigSource.STATIC_BROKER_CONFIG).ifPresent(sources::add);
        source(name, computed, ConfigSource.DEFAULT_CONFIG).ifPresent(sources::add);
        return sources;
    }

    private static Optional<Setting.Source> source(String name, Map<String, String> values, ConfigSource type) {
        return Optional.ofNullable(values.get(name)).map(value -> new Setting.Source(name, value, type));
    }
}
