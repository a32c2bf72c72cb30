package io.barnabas.net.feature.verify;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.VerifyMessages;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.common.text.Causes;
import java.util.UUID;

/**
 * Replaces a replica that differs, as the repair of a failed replica does. The source first becomes the leader by an ordinary
 * transfer, so it has every committed offset, and the new replica copies from it.
 */
record ReplicaReplacement(BrokerView broker, PartitionHost host, PartitionVerifier verifier) {

    /**
     * Takes the next step, on the partition's leader. The request is repeated for as long as it fails with a retriable error.
     *
     * @return the incarnation of the new replica
     */
    long replace(VerifyMessages.Replace request) {
        MetadataImage image = verifier.currentImage();
        UUID id = PartitionVerifier.partitionId(image, request.topic(), request.partition());
        if (request.node() == request.source()) {
            throw AdminException.invalid("a replica cannot be replaced by itself");
        } else if (incarnation(image, id, request.source()) != request.sourceIncarnation()) {
            throw AdminException.refused("the replica on node " + request.source()
                    + " was replaced after the comparison; run the command again");
        }
        if (incarnation(image, id, request.node()) == request.incarnation()) {
            requireAllInSync(image.partitionOf(id).orElseThrow(), id);
            requireSourceLeads(id, request.source());
            if (DifferingReplicas.of(image, id).isEmpty()) {
                // The entry keeps the replaced files from being erased.
                verifier.propose(new SafetyCommand.StoreDifference(id, "a repair has not been verified"));
            }
            verifier.propose(new MetadataCommand.RenewReplica(
                    image.topicOf(id).orElseThrow().id(), request.partition(), request.node()));
        }
        long renewed = incarnation(broker.image(), id, request.node());
        // An incarnation is the first generation of its replica. The caller must not take the old replica for a
        // finished copy.
        if (verifier.state(id, request.node()).generation() < renewed) {
            throw AdminException.unavailable("node " + request.node() + " has not begun the copy yet");
        }
        return renewed;
    }

    private static long incarnation(MetadataImage image, UUID id, int node) {
        return image.partitionOf(id)
                .flatMap(partition -> partition.members().nameOn(node))
                .orElseThrow(() -> AdminException.refused("node " + node + " has no replica of the partition"))
                .incarnation();
    }

    private void requireAllInSync(PartitionInfo partition, UUID id) {
        if (partition.reassignment().isPresent()) {
            throw AdminException.refused("the partition is being moved; wait for the move or cancel it");
        }
        LedPartition led = host.led(id)
                .orElseThrow(
                        () -> AdminException.unavailable("node " + broker.nodeId() + " does not lead the partition"));
        PartitionMembers members = partition.members();
        if (!members.next().isEmpty()
                || !members.voters().containsAll(partition.replicas())
                || !partition.replicas().stream().allMatch(node -> node == broker.nodeId() || led.keepsUp(node))) {
            throw AdminException.unavailable("a replica is replaced only while all replicas are in sync");
        }
    }

    private void requireSourceLeads(UUID id, int source) {
        if (source != broker.nodeId()) {
            String reason = host.handOver(id, source)
                    .handle((_, error) -> error == null ? "" : ": " + Causes.message(error))
                    .join();
            throw AdminException.unavailable("node " + source + " does not lead the partition yet" + reason);
        }
    }
}
