package io.barnabas.cli.registry;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.HttpTls;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.NodeKeys;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The addresses at which a registry may answer, in the order in which they are tried.
 *
 * @param clusterId the cluster whose registry it has to be; empty when the user has named the addresses
 */
record RegistryAddresses(List<URI> urls, Optional<String> clusterId) {
    private static final String CONSOLE_PATH = "/schema-registry";
    private static final int USUAL_PORT = 8081;
    private static final int USUAL_CLIENT_PORT = 9092;
    private static final int USUAL_CONSOLE_PORT = 9090;
    private static final int MOST_NODES = 5;
    private static final int SETTINGS_TIMEOUT_MS = 5_000;

    /** Parses URLs with commas between; one without a scheme is HTTP. */
    static RegistryAddresses parse(String text) {
        return new RegistryAddresses(
                Stream.of(text.split(","))
                        .map(String::strip)
                        .filter(url -> !url.isEmpty())
                        .map(RegistryAddresses::url)
                        .toList(),
                Optional.empty());
    }

    private static URI url(String text) {
        String refusal = "'" + withoutLogin(text)
                + "' is not a valid schema registry URL; expected a URL such as http://localhost:8081";
        try {
            URI url = new URI((text.contains("://") ? text : "http://" + text).replaceFirst("/+$", ""));
            if (url.getHost() == null
                    || url.getPort() > 65_535
                    || url.getRawQuery() != null
                    || url.getRawFragment() != null
                    || !url.getScheme().matches("(?i)https?")) {
                throw new CommandFailedException(refusal);
            }
            return url;
        } catch (URISyntaxException e) {
            // Its message would show the password.
            throw new CommandFailedException(refusal + ": " + e.getReason());
        }
    }

    /** Returns a URL without user and password, for messages and requests. */
    static String withoutLogin(String url) {
        return url.replaceFirst("^(\\w+://)?.*@", "$1");
    }

    /** Asks the nodes where they serve the registry; guesses for those that do not tell this user. */
    static RegistryAddresses of(ClusterClient cluster) {
        // The registry is encrypted when any listener for clients is, which need not be this client's.
        List<String> schemes = HttpTls.isUsed(cluster.settings()) ? List.of("https") : List.of("http", "https");
        try (Admin admin = cluster.admin()) {
            DescribeClusterResult described = admin.describeCluster();
            List<Node> nodes = new ArrayList<>(cluster.get(described.nodes()));
            nodes.removeAll(cluster.unreachable(nodes));
            Map<Node, KafkaFuture<Map<ConfigResource, Config>>> asked = new LinkedHashMap<>();
            nodes.stream()
                    .limit(MOST_NODES)
                    .forEach(node -> asked.put(
                            node,
                            admin.describeConfigs(
                                            List.of(new ConfigResource(ConfigResource.Type.BROKER, node.idString())),
                                            new DescribeConfigsOptions().timeoutMs(SETTINGS_TIMEOUT_MS))
                                    .all()));
            List<String> told = new ArrayList<>();
            List<String> guessed = new ArrayList<>();
            asked.forEach((node, answer) -> {
                try {
                    cluster.get(answer).values().forEach(config -> told.addAll(places(node, config)));
                } catch (CommandFailedException e) {
                    guessed.addAll(guesses(node));
                }
            });
            told.addAll(guessed);
            return new RegistryAddresses(
                    schemes.stream()
                            .flatMap(scheme -> told.stream().distinct().map(place -> url(scheme + "://" + place)))
                            .toList(),
                    Optional.of(cluster.get(described.clusterId())));
        }
    }

    /** Returns a node's own listener for the registry, then its console: the first one's port may have been taken. */
    static List<String> places(Node node, Config config) {
        return Stream.concat(
                        listener(node, config, NodeKeys.SCHEMA_REGISTRY_LISTENER.name()).stream(),
                        listener(node, config, NodeKeys.HTTP_LISTENER.name())
                                .map(place -> place + CONSOLE_PATH)
                                .stream())
                .toList();
    }

    private static Optional<String> listener(Node node, Config config, String key) {
        return Optional.ofNullable(config.get(key))
                .map(ConfigEntry::value)
                .flatMap(HostPort::parse)
                .map(address -> address.isWildcard() ? address.withHost(node.host()) : address)
                .filter(HostPort::isConnectable)
                .map(HostPort::toString);
    }

    /** Returns the place that a node of a local cluster has, then the usual ones. */
    static List<String> guesses(Node node) {
        return Stream.concat(
                        IntStream.of(node.port() - USUAL_CLIENT_PORT + USUAL_PORT, USUAL_PORT)
                                .filter(port -> port > 0)
                                .distinct()
                                .mapToObj(port -> new HostPort(node.host(), port).toString()),
                        Stream.of(new HostPort(node.host(), USUAL_CONSOLE_PORT) + CONSOLE_PATH))
                .toList();
    }
}
