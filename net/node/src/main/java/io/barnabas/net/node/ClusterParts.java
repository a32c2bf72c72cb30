package io.barnabas.net.node;

import io.barnabas.log.FlushMode;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.replication.PartitionHostConfig;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.MetadataQuorumConfig;
import io.barnabas.metadata.RatisMetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.broker.network.NetworkMonitor;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.objectstore.QuorumLogStarts;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.FileNeeds;
import io.barnabas.net.node.recovery.AbsentNodes;
import io.barnabas.net.node.recovery.NodeRecovery;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.node.settings.SizedSettings;
import io.barnabas.net.raft.RaftTransport;
import io.barnabas.net.raft.RegisteredPeers;
import io.barnabas.net.raft.ReplicaLinks;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.ratis.conf.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Creates the parts that make a node a member of its cluster: the metadata quorum, the replicas, the membership and the tasks.
 * {@link NodeStartup} decides the order.
 */
final class ClusterParts {

    private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(15);

    private final NodeContext context;
    private final NodeConfig config;
    private final StopSteps stopSteps;
    private final Consumer<String> giveUp;
    private volatile @Nullable Membership membership;
    private volatile @Nullable ReplicaHost replicas;
    private volatile @Nullable RaftTransport metadataTransport;
    private volatile @Nullable NetworkMonitor monitor;

    /** {@code giveUp} stops the node, and is given the reason. */
    ClusterParts(NodeContext context, Consumer<String> giveUp) {
        this.context = context;
        this.config = context.config();
        this.stopSteps = context.stopSteps();
        this.giveUp = giveUp;
    }

    MetadataQuorum openQuorum(DataDirectory directory, NodeRecovery recovery, IntSupplier requiredLevel)
            throws IOException, NodeStartException {
        TreeMap<Integer, String> voters = new TreeMap<>();
        config.raft()
                .voters()
                .forEach(voter -> voters.put(voter.nodeId(), voter.address().toString()));
        QuorumPeers peers =
                new QuorumPeers(config, recovery.identity(), context.incarnation(), this::isEstablished, giveUp);
        stopSteps.add("the addresses of the nodes", peers::close);
        metadataTransport = new RaftTransport(
                        RaftSettings.metadataTransport(
                                config,
                                directory.identity().clusterId(),
                                context.memory().quorum()),
                        peers.directory())
                .guardedBy(recovery)
                .requiring(requiredLevel);
        metadataTransport.tlsContexts().forEach(context.certificates()::add);
        Parameters transport = metadataTransport.parameters();
        MetadataQuorum quorum = RatisMetadataQuorum.open(new MetadataQuorumConfig(
                config.nodeId(),
                voters,
                config.raft().metadataAddress().toString(),
                directory.metadata(),
                RaftSettings.metadata(config.raft()),
                transport,
                PROPOSAL_TIMEOUT,
                config.sessionTimeout(),
                reason -> giveUp.accept("the metadata directory " + config.metadataDir() + " failed: " + reason),
                peers,
                context.tasks()));
        stopSteps.add("the metadata quorum", quorum::close);
        quorum.subscribe(directory::follow);
        quorum.subscribe(peers::follow);
        recovery.attach(quorum);
        Optional<Task> greeting = new AbsentNodes(config, recovery, quorum, transport).task();
        if (greeting.isPresent()) {
            context.start(greeting.get(), context.startThread("absent-nodes"));
        }
        return quorum;
    }

    /** Creates the connections over which the partitions are replicated. */
    ReplicaLinks links(DataDirectory directory, MetadataQuorum quorum, NodeRecovery recovery, IntSupplier requiredLevel)
            throws IOException {
        RaftTransport transport = new RaftTransport(
                        RaftSettings.partitionTransport(
                                config,
                                directory.identity().clusterId(),
                                context.memory().nodes()),
                        new RegisteredPeers(
                                config.raft().partitionAddress().toString(),
                                node -> quorum.image().node(node).map(NodeInfo::partitionAddress),
                                () -> quorum.image().nodes().size()))
                .guardedBy(recovery)
                .requiring(requiredLevel);
        transport.tlsContexts().forEach(context.certificates()::add);
        monitor = new NetworkMonitor(
                config.nodeId(),
                quorum::image,
                () -> isEstablished() && isHeard(),
                () -> quorum.disk() != MetadataDisk.WORKING,
                Objects.requireNonNull(metadataTransport),
                transport);
        return new ReplicaLinks(transport);
    }

    List<Finding> outdatedVoters() {
        RaftTransport transport = metadataTransport;
        return transport == null
                ? List.of()
                : transport.outdatedVoters().stream()
                        .map(RecoveryFindings::outdatedVoter)
                        .toList();
    }

    /** See {@link RaftTransport#backlogs}. */
    Map<Integer, CatchUp.Trend> metadataBacklogs() {
        RaftTransport transport = metadataTransport;
        return transport == null ? Map.of() : transport.backlogs();
    }

    NetworkState network() {
        NetworkMonitor running = monitor;
        return running == null ? NetworkState.UNKNOWN : running.state();
    }

    PartitionHost openPartitions(
            DataDirectories directories,
            MetadataQuorum quorum,
            ReplicaLinks links,
            FlushMode flush,
            boolean hasCurrentRecoveryPoints)
            throws IOException, NodeStartException {
        ClusterStorage.Member member =
                new ClusterStorage.Member(quorum, config.nodeId(), context.incarnation(), context.clock()::nowMs);
        for (Task task : context.storage().join(member).all()) {
            context.stopSteps().add(task.name(), context.tasks().start(task, "storage-owner")::interrupt);
        }
        ReplicaHost host = ReplicaHost.open(new PartitionHostConfig(
                config.nodeId(),
                directories.logDirectories(),
                directories.metadata().replicaPlaces(),
                config.log().index(),
                links,
                config.raft().nodeTimeout().toMillis(),
                partition -> renew(quorum, partition),
                // A replica deletes nothing by this node's file, before it has the settings of its topic.
                TopicConfigs.resolve(Map.of(), config.broker().explicit()).holdingDeletions(true),
                flush,
                SizedSettings.of(config)
                        .journal(
                                directories.logDirectories().size(),
                                () -> quorum.image().has(FeatureLevels.Feature.LARGE_ROUNDS)),
                context.configAt(quorum.image()).host(context.storage(), new QuorumLogStarts(quorum)),
                config.log().retentionCheck().toMillis(),
                config.log().scrub(),
                SegmentFiles.direct(
                        FileNeeds.openSegments(),
                        NodeKeys.LOG_FOLLOWER_EVICT.in(config.broker().explicit())),
                this::directoryFailed,
                context.memory().decompression(),
                context.memory().producers(),
                hasCurrentRecoveryPoints,
                context.clock(),
                context.tasks()));
        host.startProbes();
        stopSteps.add("the partitions", host::close);
        replicas = host;
        return host;
    }

    /** Proposes that this node's replica of a partition begins anew, since its files are lost or damaged. */
    private CompletableFuture<Void> renew(MetadataQuorum quorum, UUID partition) {
        Optional<TopicInfo> topic = quorum.image().topicOf(partition);
        if (topic.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("its topic was deleted"));
        }
        return quorum.propose(new MetadataCommand.RenewReplica(
                        topic.get().id(), PartitionIds.partition(partition), config.nodeId()))
                .thenCompose(result -> result instanceof CommandResult.Refused refused
                        ? CompletableFuture.failedFuture(new IOException(refused.message()))
                        : CompletableFuture.completedFuture(null));
    }

    private void directoryFailed(Path directory, String reason, int remaining) {
        if (directory.equals(config.metadataDir())) {
            giveUp.accept("the metadata directory " + directory + " failed: " + reason);
        } else if (remaining == 0) {
            giveUp.accept("the last log directory " + directory + " failed: " + reason);
        }
    }

    Membership membership(
            DataDirectory directory,
            UUID disks,
            MetadataQuorum quorum,
            PartitionHost host,
            ScheduledExecutorService control,
            NodeRecovery recovery)
            throws NodeStartException {

        Membership member = new Membership(
                quorum,
                context.tasks(),
                control,
                // After a recovery the configured voters have no vote.
                config.isVoter() && !recovery.own().isRecovered(),
                config.sessionTimeout(),
                new MetadataCommand.RegisterNode(
                        directory.identity().clusterId(),
                        config.nodeId(),
                        context.incarnation(),
                        config.advertised(),
                        config.raft().metadataAddress().toString(),
                        config.raft().partitionAddress().toString(),
                        config.rack(),
                        disks,
                        host.incarnations(),
                        FeatureLevels.NEWEST));
        synchronized (stopSteps) {
            stopSteps.requireStarting();
            membership = member;
        }
        // Probes begin before the registration, which may need another leader of the quorum.
        NetworkMonitor probes = Objects.requireNonNull(monitor);
        stopSteps.add("the probes of the network", probes::close);
        context.start(new NetworkReaction(config.nodeId(), probes, quorum, host, member).task(), control);
        return member;
    }

    /** Whether the replicas were opened, and have not been closed with a checkpoint. */
    boolean needsJournal() {
        ReplicaHost host = replicas;
        return host != null && !host.isCheckpointed();
    }

    boolean isFetchingMetadata() {
        Membership member = membership;
        return member != null && member.isFetching();
    }

    boolean isHeard() {
        Membership member = membership;
        return member != null && member.isHeard();
    }

    private boolean isEstablished() {
        Membership member = membership;
        return member != null && member.isEstablished();
    }

    boolean isCutOff() {
        Membership member = membership;
        return member != null && member.isBehind();
    }

    /** Starts the background tasks of a registered node: the reconciler and the periodic ones. */
    void startTasks(NodeBroker broker, Readiness readiness, ListedTopics topics, ScheduledExecutorService control)
            throws NodeStartException {
        MetadataQuorum quorum = broker.quorum();
        PartitionHost host = broker.partitions();
        Reconciler reconciler = new Reconciler(
                config.nodeId(),
                context.incarnation(),
                host,
                dynamic -> dynamic.host(context.storage(), new QuorumLogStarts(quorum)),
                context::configAt);
        stopSteps.add("the reconciler", reconciler::close);
        reconciler.start(quorum, context.tasks());
        LeaderReports reports = new LeaderReports(config.nodeId(), quorum, host, control);
        stopSteps.add("leader reports", reports::stop);
        IsrController isr = new IsrController(
                config.nodeId(),
                quorum,
                host,
                config.leaderBalance(),
                config.log().lagTime(),
                (image, topic) -> context.configAt(image).log(topic).minInsyncReplicas(),
                this::network,
                System::nanoTime);
        // The work of these tasks grows with the number of partitions, and must not delay heartbeats.
        ScheduledExecutorService partitions = context.startThread("partition-tasks");
        context.start(reports.start(), partitions);
        context.start(
                new CaughtUpReport(config.nodeId(), context.incarnation(), quorum, host, partitions).task(),
                partitions);
        context.start(readiness.task(), partitions);
        context.start(isr.task(), partitions);
        context.start(new SmallestHeap(broker, broker.budget()).task(), partitions);
        context.start(
                new SetAsideCleaner(broker).task().hangsAfter(Duration.ofHours(1)),
                context.startThread("set-aside-cleaner"));
        context.start(topics.task(), control);
        context.start(ClientSecurity.tokenExpiry(config, quorum, context.clock()), control);
    }

    /** Ends a start that still waits for the quorum. */
    void cancelJoin() {
        Membership member = membership;
        if (member != null) {
            member.leave();
        }
    }
}
