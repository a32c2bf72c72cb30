package io.barnabas.cli.records;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.find.FindQuestion;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/** Sends searches to the first node of a cluster that can answer them. */
public final class FindClient {

    /** The time after a search's timeout in which the node gives up on leaders that are silent, and answers. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    private final ClusterClient cluster;
    private final Collection<Node> nodes;

    public FindClient(ClusterClient cluster) {
        this.cluster = cluster;
        try (Admin admin = cluster.admin()) {
            this.nodes = cluster.get(admin.describeCluster().nodes());
        }
    }

    /** Runs a search; throws {@link CommandFailedException} when it is refused, or no node answers. */
    public Findings find(FindRequest request) {
        String failure = "no node can search by key: the cluster runs Apache Kafka or an earlier release of"
                + " Barnabas; use 'barnabas tail' to read the topic instead";
        for (Node node : nodes) {
            try {
                return AdminApiClient.send(
                        cluster,
                        node,
                        AdminApis.FIND,
                        new FindQuestion(request, null),
                        GRACE.plusMillis(request.options().timeoutMs()));
            } catch (AdminException e) {
                if (!e.isUnsupported()) {
                    throw new CommandFailedException(e.reason());
                }
            } catch (IOException e) {
                failure = "node " + node.id() + " did not respond to the search: " + Failures.line(e);
            }
        }
        throw new CommandFailedException(failure);
    }
}
