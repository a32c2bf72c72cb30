package io.barnabas.cli.config;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.Controls;
import java.util.Collection;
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
            "The target: topic:NAME, group:ID, node:ID, nodes (the default for all nodes), loggers:ID (the"
                    + " log levels of a node), or client-metrics:NAME.";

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
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not a valid target; expected topic:NAME, group:ID, node:ID, nodes,"
                                + " loggers:ID or client-metrics:NAME"));
    }

    private boolean hasName() {
        return isOfNodes()
                ? resource.name().matches("\\d{1,9}")
                : !resource.name().isEmpty();
    }

    private boolean isOfNodes() {
        return resource.type() == ConfigResource.Type.BROKER || resource.type() == ConfigResource.Type.BROKER_LOGGER;
    }

    /** Refuses a node that is unknown or down: Kafka's client would wait for it until its time is up. */
    void requireRunningNode(ClusterClient cluster, Admin admin) {
        if (!isOfNodes() || resource.isDefault()) {
            return;
        }
        int id = Integer.parseInt(resource.name());
        Collection<Node> known =
                cluster.get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes());
        Node node = known.stream()
                .filter(each -> each.id() == id)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("there is no node " + id + "; the nodes are "
                        + known.stream().map(Node::id).sorted().toList()));
        String need = "; only the node itself can show and change " + this;
        if (node.isFenced()) {
            throw new CommandFailedException("node " + id + " is not running" + need);
        }
        // The cluster takes some seconds to notice that a node is down.
        if (!cluster.unreachable(List.of(node)).isEmpty()) {
            throw new CommandFailedException("node " + id + " is not running, or cannot be reached at " + node.host()
                    + ":" + node.port() + need);
        }
    }

    private static ConfigTarget of(ConfigResource.Type type, String name) {
        return new ConfigTarget(new ConfigResource(type, name));
    }

    @Override
    public String toString() {
        return resource.isDefault() ? ALL_NODES : PREFIXES.get(resource.type()) + Controls.line(resource.name());
    }

    /** Parses a target from a command line. */
    static final class Converter implements ITypeConverter<ConfigTarget> {
        @Override
        public ConfigTarget convert(String text) {
            return parse(text);
        }
    }
}
