package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.admin.message.share.RedriveProgress;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Sends the batches of a redrive to the coordinator of its progress, on one connection, so that quotas apply. */
final class RedriveConnection implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_FOR = Duration.ofMinutes(1);
    private static final short FIND_VERSION = 3;

    private final ClusterClient cluster;
    private final Admin admin;
    private @Nullable KafkaConnection connection;

    RedriveConnection(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    RedriveBatch.Outcome send(RedriveBatch batch) {
        long deadline = System.nanoTime() + RETRY_FOR.toNanos();
        for (int attempt = 0; ; attempt++) {
            try {
                if (connection == null) {
                    connection = cluster.connect(coordinator(batch.letters().group(), attempt), TIMEOUT);
                }
                return AdminApis.REDRIVE.call(connection, batch);
            } catch (AdminException | IOException e) {

                if ((e instanceof AdminException refusal && !refusal.isRetriable())
                        || System.nanoTime() - deadline >= 0) {
                    throw new CommandFailedException(
                            Failures.line(e) + "; run the same command to redrive the rest", e);
                }
            }
            close();
            Pause.ofMillis(500);
        }
    }

    private Node coordinator(String group, int attempt) throws IOException {
        List<Node> nodes = List.copyOf(cluster.get(admin.describeCluster().nodes()));
        if (nodes.isEmpty()) {
            throw new IOException("no node is live");
        }
        try (KafkaConnection any = cluster.connect(nodes.get(attempt % nodes.size()), TIMEOUT)) {
            FindCoordinatorResponseData found = any.call(
                    ApiKeys.FIND_COORDINATOR,
                    FIND_VERSION,
                    new FindCoordinatorRequestData().setKey(RedriveProgress.groupOf(group)),
                    FindCoordinatorResponseData.class);
            if (found.errorCode() != Errors.NONE.code()) {
                throw new IOException(Errors.forCode(found.errorCode()).message());
            }
            return new Node(found.nodeId(), found.host(), found.port());
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
