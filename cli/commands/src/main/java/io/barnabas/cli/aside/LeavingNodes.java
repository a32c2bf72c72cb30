package io.barnabas.cli.aside;

import io.barnabas.cli.partition.Availability;
import io.barnabas.cli.partition.MoveProgress;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.message.SetAsideMessages.Listing;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Checks nodes that leave the cluster for set-aside logs, which no command shows once they have left. */
public final class LeavingNodes {

    private LeavingNodes() {}

    /** Waits until the live nodes have decided about the files of their former replicas, and fails if they keep any. */
    public static void requireNoSetAsideLogs(ClusterClient cluster, List<Integer> nodes, PrintWriter out) {
        try (SetAsideClient client = new SetAsideClient(cluster)) {
            for (int node : nodes) {
                List<Log> logs = client.isLive(node) ? keptBy(node, client, out) : List.of();
                if (!logs.isEmpty()) {
                    throw new CommandFailedException("node " + node + " still has "
                            + Counts.of(logs.size(), "set-aside log")
                            + ", which may hold records that no replica has. Restore or delete the files before you"
                            + " stop the node; see 'barnabas set-aside list --node " + node + "'");
                }
            }
        }
    }

    private static List<Log> keptBy(int node, SetAsideClient client, PrintWriter out) {
        while (true) {
            Listing listing;
            try {
                listing = client.list(node);
            } catch (CommandFailedException e) {
                // The node may have just been lost.
                out.println("warning: cannot check for set-aside logs on " + Failures.line(e));
                return List.of();
            }
            if (listing.undecided() == 0) {
                return listing.logs();
            }
            MoveProgress.pause();
        }
    }

    /**
     * Fails for a partition that lacks a majority without the nodes that leave, since its move would wait for ever. One that
     * waits for another node goes on when that is started.
     */
    public static void requireLeaders(
            ClusterClient cluster, Admin admin, List<Integer> leaving, Predicate<TopicPartition> moves) {
        new Availability(cluster, admin)
                .offline(moves).stream()
                        .filter(partition ->
                                partition.cause().lacksMajority() && leaving.containsAll(Availability.down(partition)))
                        .findFirst()
                        .ifPresent(partition -> {
                            throw new CommandFailedException(
                                    "a partition cannot move without a leader. " + Availability.explain(partition));
                        });
    }
}
