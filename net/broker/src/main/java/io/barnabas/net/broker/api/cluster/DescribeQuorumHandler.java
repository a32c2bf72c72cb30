package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ListenerCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeQuorum: the metadata quorum under the name Kafka gives its own. Only the leader knows how far the members are, so the
 * other nodes ask it; while it does not answer, they tell -1 for all but themselves.
 */
public final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequestData, DescribeQuorumResponseData> {

    private static final String METADATA_TOPIC = Topic.CLUSTER_METADATA_TOPIC_NAME;
    private static final String RAFT_LISTENER = "RAFT";
    private static final int FIRST_VERSION_WITH_NODES = 2;
    private static final long UNKNOWN = -1;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Broker broker;

    public DescribeQuorumHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeQuorumResponseData> handle(
            RequestContext context, DescribeQuorumRequestData request) {
        Optional<NodeInfo> leader = broker.image()
                .node(broker.quorumLeaderId())
                .filter(node -> node.id() != broker.nodeId() && !PeerRequests.isFromPeer(context));
        return leader.isEmpty()
                ? CompletableFuture.completedFuture(answer(context, request))
                : broker.peers()
                        .ask(leader.get(), context.apiVersion(), request, TIMEOUT)
                        .thenApply(DescribeQuorumResponseData.class::cast)
                        .exceptionally(error -> answer(context, request));
    }

    private DescribeQuorumResponseData answer(RequestContext context, DescribeQuorumRequestData request) {
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        boolean once = request.topics().size() == 1
                && request.topics().getFirst().partitions().size() == 1;
        for (DescribeQuorumRequestData.TopicData topic : request.topics()) {
            TopicData described = new TopicData().setTopicName(topic.topicName());
            response.topics().add(described);
            for (DescribeQuorumRequestData.PartitionData partition : topic.partitions()) {
                described
                        .partitions()
                        .add(
                                once
                                        ? describe(topic.topicName(), partition.partitionIndex())
                                        : unknown(partition.partitionIndex()));
            }
        }
        if (context.apiVersion() >= FIRST_VERSION_WITH_NODES) {
            response.setNodes(nodes());
        }
        return response;
    }

    /**
     * Returns the result for an unknown partition. As in Kafka, a request that names more than one partition gets it for all
     * of them.
     */
    private static PartitionData unknown(int partition) {
        return new PartitionData().setPartitionIndex(partition).setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private PartitionData describe(String topic, int partition) {
        if (!METADATA_TOPIC.equals(topic) || partition != 0) {
            return unknown(partition);
        }
        QuorumStatus status = broker.quorum().status();
        return new PartitionData()
                .setPartitionIndex(partition)
                .setLeaderId(status.leader())
                .setLeaderEpoch(Math.toIntExact(status.term()))
                .setHighWatermark(status.highWatermark())
                .setCurrentVoters(states(status, status.voters()))
                .setObservers(states(status, status.observers()));
    }

    /**
     * Returns the state of members. One that has all committed entries counts as caught up; for one that lags, it is not
     * known when it was last caught up.
     */
    private static List<ReplicaState> states(QuorumStatus status, List<QuorumStatus.Member> members) {
        return members.stream()
                .map(member -> new ReplicaState()
                        .setReplicaId(member.nodeId())
                        .setLogEndOffset(member.logEndIndex())
                        .setLastFetchTimestamp(member.lastFetchMs())
                        .setLastCaughtUpTimestamp(
                                member.logEndIndex() >= status.highWatermark() ? member.lastFetchMs() : UNKNOWN))
                .toList();
    }

    /** Returns the addresses of the members' Raft servers (KIP-853). */
    private NodeCollection nodes() {
        QuorumStatus status = broker.quorum().status();
        MetadataImage image = broker.image();
        NodeCollection nodes = new NodeCollection();
        Stream.concat(status.voters().stream(), status.observers().stream())
                .flatMap(member -> image.node(member.nodeId()).stream())
                .forEach(member -> nodes.add(node(member)));
        return nodes;
    }

    private static Node node(NodeInfo member) {
        String address = member.metadataAddress();
        int colon = address.lastIndexOf(':');
        ListenerCollection listeners = new ListenerCollection();
        listeners.add(new Listener()
                .setName(RAFT_LISTENER)
                .setHost(address.substring(0, colon))
                .setPort(Integer.parseInt(address.substring(colon + 1))));
        return new Node().setNodeId(member.id()).setListeners(listeners);
    }
}
