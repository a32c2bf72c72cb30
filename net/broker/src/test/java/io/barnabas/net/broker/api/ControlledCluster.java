package io.barnabas.net.broker.api;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.BrokerSettings;
import io.barnabas.net.broker.Peers;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.Transactions;
import io.barnabas.net.broker.connection.testing.FakeGroups;
import io.barnabas.net.broker.connection.testing.FakeHost;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.net.broker.connection.testing.NoPeers;
import io.barnabas.net.broker.connection.testing.StandaloneBroker;
import io.barnabas.net.common.config.NodeKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A cluster seen from its node 1, which runs no replicas: partitions are led when the test says so, and nodes are
 * fenced by it. Every node has an INTERNAL and an EXTERNAL listener.
 */
public final class ControlledCluster extends StandaloneBroker {

    public static final String CLUSTER_ID = "controlled-cluster";

    private static final int NODE_ID = 1;
    private static final Path DIRECTORY =
            Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();

    private final RecordMemory recordMemory = RecordMemory.of(512 << 20, DecompressionBudget.alone());
    private final FakeQuorum quorum = new FakeQuorum();
    private final TopicTraffic traffic = new TopicTraffic();
    private final FakeGroups groups = new FakeGroups(quorum);
    private final FakeHost host = new FakeHost(NODE_ID, DIRECTORY);
    private final BrokerSettings settings;
    private Peers peers = new NoPeers();
    private StateBudget budget = new StateBudget(1L << 31, quorum::image);
    private boolean cutOff;

    /** Nodes 1 to {@code nodes}; settings are at their defaults but for the explicit ones. */
    public ControlledCluster(int nodes, Map<String, String> explicit) {
        settings = settings(explicit);
        quorum.apply(new MetadataCommand.InitClusterAtLevel(CLUSTER_ID, FeatureLevels.PREVIOUS));
        for (int id = 1; id <= nodes; id++) {
            quorum.apply(new MetadataCommand.RegisterNode(
                    CLUSTER_ID,
                    id,
                    new UUID(7, id),
                    List.of(
                            new Endpoint("INTERNAL", "in" + id, 9000 + id),
                            new Endpoint("EXTERNAL", "out" + id, 19000 + id)),
                    "raft" + id + ":" + (8000 + id),
                    "raft" + id + ":" + (8100 + id),
                    Optional.of("rack" + id),
                    new UUID(0, 0)));
            catchUp(id);
        }
    }

    /** Topics have two partitions of two replicas by default. */
    public ControlledCluster(int nodes) {
        this(nodes, Map.of("num.partitions", "2", "default.replication.factor", "2"));
    }

    private static BrokerSettings settings(Map<String, String> explicit) {
        return new BrokerSettings(
                NodeKeys.AUTO_CREATE_TOPICS_ENABLE.in(explicit),
                NodeKeys.NUM_PARTITIONS.in(explicit),
                1 << 20,
                1 << 20,
                10,
                explicit);
    }

    /** Creates a topic whose partitions have no leaders yet. */
    public TopicInfo leaderlessTopic(String name, int partitions, int replicationFactor) {
        quorum.apply(new MetadataCommand.CreateTopic(
                UUID.randomUUID(), name, partitions, replicationFactor, List.of(), Map.of()));
        return topic(name);
    }

    /** Creates a topic that is led by the first replica of each partition. */
    public TopicInfo ledTopic(String name, int partitions, int replicationFactor) {
        leaderlessTopic(name, partitions, replicationFactor);
        electAll();
        return topic(name);
    }

    /** Gives every partition without a leader its first replica as one, in term 1. */
    public void electAll() {
        List<MetadataCommand.ElectedLeader> elected = image().topics().values().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == PartitionInfo.NO_LEADER)
                        .map(partition -> new MetadataCommand.ElectedLeader(
                                topic.id(),
                                partition.partition(),
                                partition.replicas().getFirst(),
                                1)))
                .toList();
        quorum.apply(new MetadataCommand.LeadersElected(elected));
    }

    /** From now on a node's replicas have all that is committed. */
    public void catchUp(int node) {
        quorum.apply(new MetadataCommand.NodeCaughtUp(
                node, image().node(node).orElseThrow().epoch()));
    }

    /** From now on the limits are those of a node with this heap. */
    public void heap(long bytes) {
        budget = new StateBudget(bytes, quorum::image);
    }

    @Override
    public StateBudget budget() {
        return budget;
    }

    public void fence(int node) {
        quorum.apply(new MetadataCommand.FenceNode(
                node, image().node(node).orElseThrow().epoch()));
    }

    public void unfence(int node) {
        quorum.apply(new MetadataCommand.UnfenceNode(
                node, image().node(node).orElseThrow().epoch()));
    }

    public TopicInfo topic(String name) {
        return image().topic(name).orElseThrow();
    }

    @Override
    public int nodeId() {
        return NODE_ID;
    }

    @Override
    public FakeQuorum quorum() {
        return quorum;
    }

    @Override
    public FakeGroups groups() {
        return groups;
    }

    @Override
    public Transactions transactions() {
        return (request, executor) -> groups.submit(request).thenApplyAsync(answer -> answer, executor);
    }

    @Override
    public TopicTraffic traffic() {
        return traffic;
    }

    @Override
    public Peers peers() {
        return peers;
    }

    /** Gives the node others that answer. */
    public void peers(Peers others) {
        peers = others;
    }

    @Override
    public RecordMemory recordMemory() {
        return recordMemory;
    }

    @Override
    public FakeHost partitions() {
        return host;
    }

    @Override
    public Optional<PartitionReplica> replica(UUID topicId, int partition) {
        return Optional.empty();
    }

    @Override
    public Leadership leaderOf(UUID topicId, int partition) {
        return image().topic(topicId)
                .map(topic -> topic.partitions().get(partition))
                .map(known -> new Leadership(known.leader(), known.leaderEpoch(), false))
                .orElse(new Leadership(PartitionInfo.NO_LEADER, -1, false));
    }

    @Override
    public boolean isCutOff() {
        return cutOff;
    }

    /** Node 1 hears no other any more. */
    public void cutOff() {
        cutOff = true;
    }

    @Override
    public BrokerSettings settings() {
        return settings;
    }
}
