package io.barnabas.cli.voter;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Transfers leadership of the metadata quorum to a voter. */
@Command(
        name = "transfer",
        description = "Transfer leadership of the metadata quorum to another voter, for example before maintenance.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas quorum transfer 2"})
public final class QuorumTransferCommand extends ClientCommand implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final short VERSION = 1;

    @Parameters(paramLabel = "ID", description = "The id of the voter that becomes the leader.")
    private int node;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            QuorumInfo quorum = cluster.get(admin.describeMetadataQuorum().quorumInfo());
            if (quorum.leaderId() == node) {
                spec.commandLine().getOut().println("Node " + node + " is already the leader of the metadata quorum");
                return;
            }
            Errors error = ask(cluster.get(admin.describeCluster().controller()), quorum);
            switch (error) {
                case NONE ->
                    spec.commandLine().getOut().println("Node " + node + " is now the leader of the metadata quorum");
                case VOTER_NOT_FOUND ->
                    throw new CommandFailedException("node " + node
                            + " is not a voter of the metadata quorum; 'barnabas quorum status' shows the voters");
                case FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH ->
                    throw new CommandFailedException("another node was elected leader in the meantime; try again");
                default -> throw new CommandFailedException("leadership was not transferred: " + error.message());
            }
        }
    }

    private Errors ask(Node any, QuorumInfo quorum) {
        EndQuorumEpochRequestData request = new EndQuorumEpochRequestData()
                .setTopics(List.of(new EndQuorumEpochRequestData.TopicData()
                        .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME)
                        .setPartitions(List.of(new EndQuorumEpochRequestData.PartitionData()
                                .setLeaderId(quorum.leaderId())
                                .setLeaderEpoch(Math.toIntExact(quorum.leaderEpoch()))
                                .setPreferredCandidates(
                                        List.of(new EndQuorumEpochRequestData.ReplicaInfo().setCandidateId(node)))))));
        try (KafkaConnection connection = cluster.connect(any, TIMEOUT)) {
            EndQuorumEpochResponseData response =
                    connection.call(ApiKeys.END_QUORUM_EPOCH, VERSION, request, EndQuorumEpochResponseData.class);
            return Errors.forCode(
                    response.errorCode() != Errors.NONE.code()
                                    || response.topics().isEmpty()
                            ? response.errorCode()
                            : response.topics()
                                    .getFirst()
                                    .partitions()
                                    .getFirst()
                                    .errorCode());
        } catch (IOException e) {
            throw new CommandFailedException("node " + any.id() + " did not respond: " + e.getMessage(), e);
        }
    }
}
