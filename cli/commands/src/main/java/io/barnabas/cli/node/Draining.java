package io.barnabas.cli.node;

import io.barnabas.cli.partition.MoveProgress;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Moves leadership away from a node and keeps it away, or lets the node lead again. */
final class Draining {

    private static final String SETTING = "node.drained";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final short VERSION = 1;

    private final ClusterClient cluster;
    private final Admin admin;
    private final int node;

    Draining(ClusterClient cluster, Admin admin, int node) {
        this.cluster = cluster;
        this.admin = admin;
        this.node = node;
    }

    /** Records in the node's settings whether it is drained. */
    void set(boolean drained) {
        send(drained, false);
    }

    /** Fails when the node could not be drained, and changes nothing. */
    void validate() {
        send(true, true);
    }

    /** The request goes to any node: Kafka's own client sends requests about a node to that node, which may be lost. */
    private void send(boolean drained, boolean validateOnly) {
        AlterableConfig change = new AlterableConfig()
                .setName(SETTING)
                .setConfigOperation((drained ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE).id())
                .setValue(drained ? "true" : null);
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(Integer.toString(node));
        resource.configs().add(change);
        if (!drained) {
            // A node that is being decommissioned counts as drained.
            resource.configs()
                    .add(new AlterableConfig()
                            .setName(DynamicKeys.DECOMMISSIONED.name())
                            .setConfigOperation(AlterConfigOp.OpType.DELETE.id())
                            .setValue(null));
        }
        IncrementalAlterConfigsRequestData request =
                new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(resource);
        Node any = cluster.get(admin.describeCluster().controller());
        if (any == null) {
            throw new CommandFailedException("the metadata quorum has no leader now; try again in a moment");
        }
        try (KafkaConnection connection = cluster.connect(any, TIMEOUT)) {
            AlterConfigsResourceResponse answer = connection
                    .call(
                            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                            VERSION,
                            request,
                            IncrementalAlterConfigsResponseData.class)
                    .responses()
                    .getFirst();
            if (answer.errorCode() != Errors.NONE.code()) {
                String told = answer.errorMessage();
                throw new CommandFailedException(
                        told != null ? told : Errors.forCode(answer.errorCode()).message());
            }
        } catch (IOException e) {
            throw new CommandFailedException("node " + any.id() + " did not respond: " + e.getMessage(), e);
        }
    }

    /** Waits until the node leads no partition that another node could lead. */
    void await(PrintWriter out) {
        try {
            watch(out);
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    e.getMessage() + ". Node " + node
                            + " continues to transfer leadership automatically until you run 'barnabas node drain "
                            + node + " --undo'",
                    e);
        }
    }

    private void watch(PrintWriter out) {
        ClusterReplicas replicas = new ClusterReplicas(cluster, admin);
        long said = -1;
        while (true) {
            long left = replicas.partitions().values().stream()
                    .filter(this::couldBeLedElsewhere)
                    .count();
            if (left == 0) {
                return;
            }
            if (left != said) {
                said = left;
                out.println("node " + node + " still leads " + Counts.of(left, "partition"));
                out.flush();
            }
            MoveProgress.pause();
        }
    }

    private boolean couldBeLedElsewhere(TopicPartitionInfo partition) {
        return partition.leader() != null
                && partition.leader().id() == node
                && partition.isr().size() > 1;
    }
}
