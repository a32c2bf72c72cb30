package io.barnabas.cli.upgrade;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The releases that the nodes of a cluster run.
 *
 * @param level the cluster's feature level
 * @param nodes the releases by node id; empty for nodes that do not answer
 */
record ClusterReleases(int level, Map<Integer, Optional<NodeRelease>> nodes) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Asks each node for its release. */
    static ClusterReleases of(ClusterClient cluster, Admin admin) {
        FeatureMetadata features = cluster.get(admin.describeFeatures().featureMetadata());
        FinalizedVersionRange level = Optional.ofNullable(
                        features.finalizedFeatures().get(NodeRelease.LEVELS))
                .orElseThrow(() -> new CommandFailedException("the nodes at " + cluster.bootstrap()
                        + " are not Barnabas nodes: they do not have the feature " + NodeRelease.LEVELS));
        Map<Integer, Optional<NodeRelease>> nodes = new TreeMap<>();
        DescribeClusterResult described =
                admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
        int supported = Objects.requireNonNull(features.supportedFeatures().get(NodeRelease.LEVELS))
                .maxVersion();
        // Nodes that wait have not registered their addresses, and the one that answers has checked their release.
        Optional<Node> waiting = Optional.ofNullable(cluster.get(described.controller()))
                .filter(_ -> NodeRelease.awaitsUpgrade(level.maxVersionLevel(), supported));
        cluster.get(described.nodes())
                .forEach(node ->
                        nodes.put(node.id(), node.isFenced() ? Optional.empty() : ask(cluster, waiting.orElse(node))));
        return new ClusterReleases(level.maxVersionLevel(), nodes);
    }

    /** Whether the nodes serve nothing until the level is raised. */
    boolean awaitsUpgrade() {
        return NodeRelease.awaitsUpgrade(level, newest());
    }

    /** Returns these releases without those of lost nodes. A lost node that answers counts like any other. */
    ClusterReleases without(Set<Integer> lost) {
        Map<Integer, Optional<NodeRelease>> rest = new TreeMap<>(nodes);
        for (int node : lost) {
            if (!nodes.containsKey(node)) {
                throw new CommandFailedException(
                        "--lost names node " + node + ", but the cluster has the nodes " + nodes.keySet());
            }
            rest.remove(node, Optional.empty());
        }
        return new ClusterReleases(level, rest);
    }

    private static Optional<NodeRelease> ask(ClusterClient cluster, Node node) {
        try (KafkaConnection connection = cluster.connect(node, TIMEOUT)) {
            return Optional.of(NodeRelease.of(connection.call(
                    ApiKeys.API_VERSIONS,
                    NodeRelease.API_VERSION,
                    NodeRelease.question(),
                    ApiVersionsResponseData.class)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the nodes that do not answer, whose releases are unknown. */
    List<Integer> silent() {
        return nodes.keySet().stream()
                .filter(id -> Objects.requireNonNull(nodes.get(id)).isEmpty())
                .toList();
    }

    /** Returns the nodes that do not support the newest level that another node supports. */
    List<Integer> behind() {
        return nodes.keySet().stream()
                .filter(id -> Objects.requireNonNull(nodes.get(id))
                        .filter(release -> release.newestLevel() < newestOfAny())
                        .isPresent())
                .toList();
    }

    private int newestOfAny() {
        return nodes.values().stream()
                .flatMap(Optional::stream)
                .mapToInt(NodeRelease::newestLevel)
                .max()
                .orElse(level);
    }

    /** Returns the highest level that all answering nodes support. */
    int newest() {
        return nodes.values().stream()
                .flatMap(Optional::stream)
                .mapToInt(NodeRelease::newestLevel)
                .min()
                .orElse(level);
    }

    /** The reason why the upgrade cannot be finished yet; empty when it can. */
    Optional<String> obstacle() {
        if (!behind().isEmpty()) {
            return Optional.of("nodes " + behind() + " run an earlier release than others");
        }
        return silent().isEmpty() ? Optional.empty() : Optional.of("nodes " + silent() + " do not answer");
    }

    /** The features that finishing the upgrade switches on. */
    List<String> waiting() {
        return NodeRelease.added(level, newest());
    }
}
