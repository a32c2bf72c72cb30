package io.barnabas.cli.config;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The resource whose settings are shown or changed, in one of the {@link #FORMS}.
 *
 * @param resource the same in Kafka's terms
 */
public record ConfigTarget(ConfigResource resource) {

    static final String FORMS =
            "topic:NAME, group:ID, node:ID, nodes for the default of all nodes, loggers:ID for the log levels of a node, or client-metrics:NAME.";

    private static final String ALL_NODES = "nodes";
    private static final Map<ConfigResource.Type, String> PREFIXES = Map.of(
            ConfigResource.Type.TOPIC, "topic:",
            ConfigResource.Type.GROUP, "group:",
            ConfigResource.Type.BROKER, "node:",
            ConfigResource.Type.BROKER_LOGGER, "loggers:",
            ConfigResource.Type.CLIENT_METRICS, "client-metrics:");

    public static ConfigTarget parse(String text) {
        if (text.equals(ALL_NODES)) {
            return of(ConfigResource.Type.BROKER, "");
        }
        return PREFIXES.entrySet().stream()
                .filter(prefix -> text.startsWith(prefix.getValue()))
                .map(prefix ->
                        of(prefix.getKey(), text.substring(prefix.getValue().length())))
                .filter(ConfigTarget::hasName)
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + text
                        + "' is none of topic:NAME, group:ID, node:ID, nodes, loggers:ID and client-metrics:NAME"));
    }

    private boolean hasName() {
        return isOfNodes()
                ? resource.name().matches("\\d{1,9}")
                : !resource.name().isEmpty();
    }

    private boolean isOfNodes() {
        return resource.type() == ConfigResource.Type.BROKER || resource.type() == ConfigResource.Type.BROKER_LOGGER;
    }

    /** Refuses a node that the cluster does not have: Kafka's client would wait for it until its time is up. */
    void requireKnownNode(ClusterClient cluster, Admin admin) {
        if (!isOfNodes() || resource.isDefault()) {
            return;
        }
        List<Integer> known =
                cluster
                        .get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())
                        .stream()
                        .map(Node::id)
                        .sorted()
                        .toList();
        if (!known.contains(Integer.valueOf(resource.name()))) {
            throw new CommandFailedException("there is no node " + resource.name() + "; the nodes are " + known);
        }
    }

    private static ConfigTarget of(ConfigResource.Type type, String name) {
        return new ConfigTarget(new ConfigResource(type, name));
    }

    @Override
    public String toString() {
        return resource.isDefault() ? ALL_NODES : PREFIXES.get(resource.type()) + resource.name();
    }

    /** Parses a target from a command line. */
    static final class Converter implements ITypeConverter<ConfigTarget> {
        @Override
        public ConfigTarget convert(String text) {
            return parse(text);
        }
    }
}
