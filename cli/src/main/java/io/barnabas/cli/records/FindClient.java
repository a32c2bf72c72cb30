package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.find.FindMessages;
import io.barnabas.net.feature.find.rules.FindRequest;
import io.barnabas.net.feature.find.rules.Findings;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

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
                FindMessages.Answer answer = send(node, request).orElse(null);
                if (answer != null) {
                    return Optional.ofNullable(answer.findings())
                            .orElseThrow(() -> new CommandFailedException(answer.error()));
                }
            } catch (IOException e) {
                failure = "node " + node.id() + " did not respond to the search: " + Failures.line(e);
            }
        }
        throw new CommandFailedException(failure);
    }

    private Optional<FindMessages.Answer> send(Node node, FindRequest request) throws IOException {
        try (KafkaConnection connection =
                cluster.connect(node, GRACE.plusMillis(request.options().timeoutMs()))) {
            return FindMessages.answerIn(connection.call(
                    ApiKeys.DESCRIBE_PRODUCERS, FindMessages.VERSION, FindMessages.request(request), ApiMessage.class));
        }
    }
}
