package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.admin.message.Verification;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Replaces the replicas of a partition that differ from the one that the operator has chosen, one at a time. */
record SourceRepair(ClusterClient cluster, Admin admin, Progress progress, PartitionResults results) {

    void run(TopicPartition partition, int node, Confirmation confirmation) {
        new Permissions(cluster, admin).requireAlterCluster();
        VerifyClient client = new VerifyClient(cluster, admin, progress);
        String name = PartitionRef.name(partition);
        Verification before = client.verify(partition);
        if (!before.problems().isEmpty()) {
            throw new CommandFailedException("nothing was changed, because " + String.join("; ", before.problems()));
        }
        Verification.Replica source = before.replicas().stream()
                .filter(replica -> replica.node() == node)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException("node " + node + " has no replica of " + name));
        List<Verification.Replica> replaced = before.toReplace(node);
        if (before.differences().isEmpty()) {
            progress.out().println("There is nothing to repair: no replica of " + name + " differs");
            results.set(List.of(partition), "well");
            return;
        }
        if (!confirmation.proceed(() -> List.of(
                "In " + name + ", " + before.summary() + ".",
                "This replaces the partition on "
                        + Availability.nodes(replaced.stream()
                                .map(Verification.Replica::node)
                                .toList()) + " with a copy from node " + node
                        + ". Consumers can no longer read records that node " + node
                        + " lacks, and get any deleted keys or aborted records that it serves."
                        + " The replaced files are set aside."))) {
            results.set(List.of(partition), "planned");
            return;
        }
        for (Verification.Replica replica : replaced) {
            client.replace(partition, replica, source);
            new NodeRepair(new NodeReplicas(cluster, admin, replica.node()), results, progress)
                    .awaitCopies(List.of(partition), false);
        }
        // A copy comes from another replica if the source loses the leadership meanwhile.
        Verification after = client.verify(partition);
        if (after.outcome() != Verification.Outcome.EQUAL) {
            throw new CommandFailedException(
                    "the repair of " + name + " is not complete: " + after.summary() + ". Run the same command again");
        }
        progress.out()
                .println("All replicas of " + name + " now equal the one on node " + node
                        + ". 'barnabas set-aside list' shows the replaced files");
    }
}
