package io.barnabas.net.node;

import io.barnabas.net.admin.report.NodeContact;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.node.settings.SharedSettings;
import io.barnabas.net.proto.JoinAnswer;
import io.barnabas.net.proto.JoinQuestion;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.raft.RaftTls;
import io.barnabas.net.raft.SingleQuestion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The id and the settings that a cluster gives a new node. The id is given to no other node, whether this one starts or not.
 *
 * @param voters as in {@code quorum.voters}
 * @param addresses the addresses of all registered nodes, also of those that are down
 */
public record JoinOffer(int nodeId, String voters, List<HostPort> addresses, SharedSettings settings) {

    /** Thrown when the cluster answers, but takes no node now. The message says why. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    /**
     * Asks a node for an offer.
     *
     * @param tls the new node's keys, for a secure cluster
     */
    public static JoinOffer request(NodeContact contact, String clusterId, Optional<RaftTls> tls) throws IOException {
        ByteBuffer question = PeerQuery.newBuilder()
                .setJoin(JoinQuestion.getDefaultInstance())
                .build()
                .toByteString()
                .asReadOnlyByteBuffer();
        JoinAnswer answer = JoinAnswer.parseFrom(SingleQuestion.ask(
                RaftSettings.joinTransport(clusterId, tls), contact.nodeId(), contact.address(), question));
        if (!answer.getRefusal().isEmpty()) {
            throw new RefusedException(answer.getRefusal());
        }
        return new JoinOffer(
                answer.getNodeId(),
                answer.getVoters(),
                answer.getAddressesList().stream()
                        .flatMap(address -> HostPort.parse(address).stream())
                        .toList(),
                new SharedSettings(new TreeMap<>(answer.getSettingsMap()), answer.getWithheldList()));
    }
}
