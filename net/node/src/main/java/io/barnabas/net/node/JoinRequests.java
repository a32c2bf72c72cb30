package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.config.Voter;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.SharedSettings;
import io.barnabas.net.proto.JoinAnswer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Answers a new node's {@link JoinOffer#request}. The request comes over the port for other nodes, so that exactly those may
 * join who can reach the metadata quorum anyway: on a secure cluster, the holders of a node's certificate.
 */
record JoinRequests(NodeConfig config, MetadataQuorum quorum) {

    CompletableFuture<JoinAnswer> answer() {

        // A voter in the settings may not have registered yet.
        int highestVoter =
                config.raft().voters().stream().mapToInt(Voter::nodeId).max().orElse(0);
        return quorum.propose(new MetadataCommand.ReserveNodeId(highestVoter))
                .handle((result, error) -> switch (result) {
                    case null -> refusal("its metadata quorum does not respond; start the nodes that are down");
                    case CommandResult.Refused refused -> refusal(refused.message());
                    case CommandResult.Accepted accepted -> offer(((CommandReply.NodeId) accepted.reply()).id());
                });
    }

    private static JoinAnswer refusal(String reason) {
        return JoinAnswer.newBuilder().setRefusal(reason).build();
    }

    private JoinAnswer offer(int nodeId) {
        SharedSettings shared = SharedSettings.of(config.broker().explicit());
        JoinAnswer.Builder answer = JoinAnswer.newBuilder()
                .setNodeId(nodeId)
                .setVoters(voters())
                .putAllSettings(shared.copied())
                .addAllWithheld(shared.withheld());
        for (NodeInfo node : quorum.image().nodes().values()) {
            answer.addAddresses(node.metadataAddress()).addAddresses(node.partitionAddress());
            node.listeners()
                    .forEach(
                            listener -> answer.addAddresses(new HostPort(listener.host(), listener.port()).toString()));
        }
        return answer.build();
    }

    /** Returns the present voters as in {@code quorum.voters}, or else the configured ones. */
    private String voters() {
        Map<Integer, String> addresses = new TreeMap<>();
        config.raft()
                .voters()
                .forEach(voter -> addresses.put(voter.nodeId(), voter.address().toString()));
        quorum.image().nodes().forEach((id, node) -> addresses.put(id, node.metadataAddress()));
        String present = quorum.status().voters().stream()
                .map(QuorumStatus.Member::nodeId)
                .filter(addresses::containsKey)
                .sorted()
                .map(id -> id + "@" + addresses.get(id))
                .collect(Collectors.joining(","));
        return present.isEmpty()
                ? config.raft().voters().stream().map(Voter::toString).collect(Collectors.joining(","))
                : present;
    }
}
