package io.barnabas.cli.shared;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.message.Nothing;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;

/** Gets the health verdict of a cluster from its nodes. */
public final class Verdicts {

    /** A node waits a few seconds for elections and silent nodes, and may have to finish an earlier check first. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private Verdicts() {}

    /** Returns the verdict of the first node that knows the leader of the metadata quorum, or else of any node. */
    public static Verdict ask(ClusterClient cluster, Admin admin) {
        Collection<Node> nodes = nodes(cluster, admin);
        Optional<Verdict> withoutQuorum = Optional.empty();

        String failure = "no node is live";
        for (Node node : nodes.stream().filter(node -> !node.isFenced()).toList()) {
            try {
                Verdict verdict = ask(cluster, node);
                if (verdict.hasQuorum()) {
                    return verdict;
                }
                withoutQuorum = withoutQuorum.or(() -> Optional.of(verdict));
            } catch (IOException e) {
                failure = "node " + node.id() + ": " + Failures.line(e);
            }
        }
        if (withoutQuorum.isPresent()) {
            return withoutQuorum.get();
        }

        throw new CommandFailedException("no node reports the health of the cluster; " + failure);
    }

    /** Returns the outdated voters that some nodes report. A node knows them without a quorum. */
    public static List<Finding> outdatedVoters(ClusterClient cluster, Collection<Node> nodes) {
        return nodes.stream()
                .flatMap(node -> findings(cluster, node).stream())
                .filter(finding -> finding.kind() == Finding.Kind.OUTDATED_VOTER)
                .distinct()
                .toList();
    }

    private static List<Finding> findings(ClusterClient cluster, Node node) {
        try {
            return ask(cluster, node).findings();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns all nodes, fenced ones too. */
    public static Collection<Node> nodes(ClusterClient cluster, Admin admin) {
        return cluster.get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes());
    }

    private static Verdict ask(ClusterClient cluster, Node node) throws IOException {
        // A node that is frozen fails this short handshake, and is not waited for any longer.
        cluster.connect(node, HANDSHAKE_TIMEOUT).close();
        try {
            return AdminApiClient.send(cluster, node, AdminApis.HEALTH, Nothing.INSTANCE, TIMEOUT);
        } catch (AdminException e) {

            throw new IOException(e.reason(), e);
        }
    }
}
