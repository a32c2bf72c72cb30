package io.barnabas.net.node;

import io.barnabas.log.FlushMode;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.broker.api.DefaultsReporter;
import io.barnabas.net.broker.connection.KafkaListener;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.HttpEncryption;
import io.barnabas.net.broker.http.Router;
import io.barnabas.net.broker.network.NetworkMonitor;
import io.barnabas.net.broker.network.RelayedRpc;
import io.barnabas.net.broker.transaction.LedPartitions;
import io.barnabas.net.broker.transaction.PeerRpcServer;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.data.FileNeeds;
import io.barnabas.net.node.data.FirstUsers;
import io.barnabas.net.node.recovery.NodeRecovery;
import io.barnabas.net.node.recovery.RecoveredOffsets;
import io.barnabas.net.node.recovery.RecoveryFinisher;
import io.barnabas.net.node.recovery.RecoveryProgress;
import io.barnabas.net.node.settings.HiddenListener;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.SizedSettings;
import io.barnabas.net.raft.ReplicaLinks;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The order in which a node's parts start: data directories, metadata server, the {@link UpgradeWait}, partition server with every replica on disk, all that
 * serves clients, registration, open listeners, reconciler. Each part adds the step that closes it to the {@link StopSteps}. So
 * the order of a stop is: transfer leadership, fence the node in the metadata, close the listeners, and then the rest in reverse.
 */
final class NodeStartup {

    /** Operators know these messages, and set their level, under the name of the node's class. */
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeContext context;
    private final NodeConfig config;
    private final FlushMode flush;
    private final StopSteps stopSteps;
    private final RecoveryProgress progress;
    private final Owner owner;
    private final ClusterParts cluster;
    private final ClientParts clients;
    private volatile boolean isFlushOverruled;
    private boolean startsAgain;

    /** Guarded by {@link #stopSteps}. */
    private boolean serving;
    /** Why the node does not serve yet, or no longer does; the HTTP listener tells it to users. */
    private volatile String obstacle = "the node is starting: opening its data directories";

    /** The node that is started, which its parts may have to stop. */
    interface Owner {

        /** Stops the node because of a failure. */
        void giveUp(String reason);

        /** Stops the node because it has heard of a recovery of the quorum. */
        void giveWayToRecovery();

        /** Stops the node in the usual way, and lets another one start in its place. */
        void startAgain();

        /** Whether {@link #giveWayToRecovery} is the reason for the stop. */
        boolean isSuperseded();

        /** Returns why the node stops, for the history of events. */
        String stopCause();
    }

    NodeStartup(NodeContext context, FlushMode flush, RecoveryProgress progress, Owner owner) {
        this.flush = flush;
        this.context = context;
        this.config = context.config();
        this.stopSteps = context.stopSteps();
        this.progress = progress;
        this.owner = owner;
        this.cluster = new ClusterParts(context, owner::giveUp);
        this.clients = new ClientParts(context, cluster);
    }

    /** Starts all parts, and returns when the node serves. After a failure the caller has to run the stop steps. */
    void run() throws IOException, DataDirectoryException, NodeStartException, InterruptedException {
        long begun = System.nanoTime();
        LOG.info("{}", context.memory());
        LOG.info("{}", SizedSettings.of(config).describe());
        HiddenListener.validationError(config.raft()).ifPresent(LOG::warn);

        UpgradeWait upgrade = new UpgradeWait(config, stopSteps);
        DataDirectories directories = DataDirectories.open(config);
        try {
            startParts(directories, upgrade, begun);
        } finally {
            // Added only now, because a stop must not unlock the directories while this thread still works in them.
            stopSteps.addLast("the data directories", directories::close);
        }
        synchronized (stopSteps) {
            stopSteps.requireStarting();
            serving = true;
        }
    }

    private void startParts(DataDirectories directories, UpgradeWait upgrade, long begun)
            throws IOException, NodeStartException, InterruptedException {
        stopSteps.requireStarting();
        NodeRecovery recovery = NodeRecovery.open(directories, owner::giveWayToRecovery);
        ScheduledExecutorService control = context.startThread("node-control");
        clients.requireFreePorts();
        EncryptedListeners encrypted = new EncryptedListeners(config);
        stopSteps.add("the certificates", encrypted::close);
        NodeSite site = NodeSite.bind(
                config.http(),
                new HttpEncryption(encrypted.first(), context.pending()),
                () -> describeObstacle(upgrade),
                stopSteps);

        obstacle = "the node is starting: reading its metadata";
        DataDirectory home = directories.metadata();
        boolean mayAwaitUpgrade = home.featureLevel() < FeatureLevels.PREVIOUS
                && !recovery.identity().isBlank();
        IntSupplier requiredLevel = () -> upgrade.requiredLevel(home);
        MetadataQuorum quorum = cluster.openQuorum(home, recovery, requiredLevel);
        clients.watchCertificates(encrypted);

        SettingsWatch settings = new SettingsWatch(quorum, config);
        stopSteps.add("the dynamic settings", settings::close);
        settings.add(encrypted::configure);

        if (mayAwaitUpgrade) {
            obstacle = "the node is starting: " + describeWait(recovery.identity());
            upgrade.await(quorum, home, closing -> {
                obstacle = "the node is starting: waiting for the upgrade";
                clients.openForUpgrade(quorum, encrypted, settings, closing);
            });
        }
        obstacle = "the node is starting: reading its logs";
        FileNeeds files = countFiles(directories);
        ReplicaLinks links = cluster.links(home, quorum, recovery, requiredLevel);
        PartitionHost host =
                cluster.openPartitions(directories, quorum, links, flush, upgrade.hasCurrentRecoveryPoints());

        // Clients are sent here as soon as the node has registered, so everything that takes time comes before.
        RelayedRpc nodes = new RelayedRpc(links, quorum::image, cluster::network);
        context.start(
                new Task("checking the routes of requests", NetworkMonitor.TICK, nodes::failRequestsOnFailedRoutes),
                control);
        LedPartitions led = new LedPartitions(quorum, host);
        StateBudget budget = new StateBudget(context.memory().heapForEntries(), quorum::image);
        GroupCoordinator groups =
                clients.openGroups(quorum, settings, clients.markerWriter(quorum, host, led, links, nodes), budget);
        CompletableFuture<PeerRequests.Answers> answers = new CompletableFuture<>();
        NodeBroker broker = clients.broker(quorum, groups, host, nodes, answers, budget);
        NodeServices services = new NodeServices(broker, clients.options(broker, encrypted, settings, files));
        services.addFindings(_ -> CompletableFuture.completedFuture(cluster.outdatedVoters()));
        for (Feature feature : services.features()) {
            stopSteps.add(feature.getClass().getSimpleName(), feature::close);
        }
        List<KafkaListener> listeners = clients.listeners(links, broker, services, answers, files, encrypted);
        Readiness readiness = new Readiness(broker, host);
        Router pages = services.pages(readiness::obstacle, config.http().allowedHosts());
        Optional<String> moved = ChangedRaftAddress.of(config, quorum);
        moved.ifPresent(LOG::warn);
        obstacle = "the node is starting: " + moved.orElse(describeWait(recovery.identity()));
        DiskMarker marker = new DiskMarker(config.nodeId(), context.incarnation(), directories, quorum, host);
        stopSteps.add("the marks of the data directories", marker::close);
        Membership member = cluster.membership(home, marker.storage(), quorum, host, control, recovery);
        await(member.reach());
        if (quorum.image().awaitsUpgrade()) {
            // A node without data has only now learned the level.
            startsAgain = true;
            throw new NodeStartException("the cluster's feature level is too low");
        }
        obstacle = "the node is starting: joining the cluster";
        boolean isRestart = quorum.image().node(config.nodeId()).isPresent();

        nodes.answer(new PeerRpcServer(
                quorum, groups, led, answers, site::show, new JoinRequests(config, quorum)::answer, nodes::relay));
        // The ports are bound only when the quorum answers: clients whose connection is refused go to other nodes,
        // those that are kept waiting do not.
        for (KafkaListener listener : listeners) {
            stopSteps.whileStarting(listener::bind);
        }
        await(member.join(config.heartbeatInterval()));
        home.requireLevel(quorum.image());
        recovery.registered();
        if (marker.stopOldCopies()) {
            startsAgain = true;
            throw new NodeStartException("a disk is an old copy");
        }
        context.start(marker.task(), control);
        reportDefaults(broker, control);
        ClockPoll clocks = new ClockPoll(broker);
        clocks.awaitComparison();
        context.start(clocks.task(), control);
        await(FirstUsers.bringIn(config.metadataDir(), quorum));
        ListedTopics topics = new ListedTopics(
                quorum, NodeKeys.CREATE_TOPICS.in(config.broker().explicit()));
        await(topics.createAtStart());
        settings.refresh();
        boolean isRecovering = RecoveryState.of(quorum.image()).isUnfinished();
        if (isRecovering) {
            obstacle = "the node is starting: waiting for the recovery of the metadata quorum to finish";
            RecoveryFinisher finisher = new RecoveryFinisher(broker, progress);
            stopSteps.add("the recovery", finisher::close);
            await(finisher.chosen());
            cluster.startTasks(broker, readiness, topics, control);
            await(finisher.finished());
        } else {
            new RecoveredOffsets(broker).limitToReturnedLogs();
        }
        if (isRestart) {
            groups.restarted();
        }
        stopSteps.whileStarting(() -> listeners.forEach(KafkaListener::open));
        LOG.info(
                "node {} serves {} after {} ms",
                config.nodeId(),
                config.listeners(),
                Duration.ofNanos(System.nanoTime() - begun).toMillis());

        if (!isRecovering) {
            cluster.startTasks(broker, readiness, topics, control);
        }
        for (Feature feature : services.features()) {
            stopSteps.add(feature.getClass().getSimpleName(), feature::stop);
            stopSteps.whileStarting(feature::start);
        }
        site.open(pages);
        if (config.http().registry().isPresent()) {
            site.openRegistry(
                    config.http().registry().get(), new HttpEncryption(encrypted.first(), context.pending()), pages);
        }
        stopSteps.add("leadership", () -> handOver(quorum, host, member, marker));
        stopSteps.add("the announcement of the stop", () -> services.events().announceStop(owner.stopCause()));
    }

    /** Makes sure that the cluster has decided its defaults with this node's file before the node leads anything. */
    private void reportDefaults(NodeBroker broker, ScheduledExecutorService control)
            throws NodeStartException, InterruptedException {
        DefaultsReporter reporter = new DefaultsReporter(broker);
        while (reporter.isDue()) {
            stopSteps.requireStarting();
            await(reporter.report());
        }
        if (checkFlush(broker)) {
            throw new NodeStartException("the cluster has log.flush=sync");
        }
        context.start(reporter.task(), control);
        // The cluster may decide later: when an upgrade is finished, or its other founders report their files.
        context.start(
                new Task("checking log.flush", Duration.ofMillis(250), () -> {
                    if (checkFlush(broker)) {
                        owner.startAgain();
                    }
                }),
                control);
    }

    /** Returns whether the cluster has overruled this node's {@code log.flush} since the last call. */
    private boolean checkFlush(NodeBroker broker) {
        if (flush == FlushMode.SYNC
                || isFlushOverruled
                || NodeKeys.LOG_FLUSH.in(broker.nodeSettings().inForce()).equals("async")) {
            return false;
        }
        LOG.warn("log.flush=async is ignored, because other nodes have log.flush=sync; starting again with sync");
        isFlushOverruled = true;
        return true;
    }

    /** Whether the node stops because the logs were opened with {@code log.flush=async}, which the cluster does not allow. */
    boolean isFlushOverruled() {
        return isFlushOverruled;
    }

    /** Whether the start has failed because of something that the next start handles, such as a disk that is an old copy. */
    boolean startsAgain() {
        return startsAgain;
    }

    private static String describeWait(NodeIdentity identity) {
        return !identity.quorum().hasLog() && IdentityRule.knowsCluster(identity)
                ? "it has no metadata, and waits for a leader of its cluster; see docs/operate/recover/nodes.md#a-node-cannot-join-the-quorum"
                : "waiting for a majority of the metadata quorum";
    }

    private String describeObstacle(UpgradeWait upgrade) {
        return (cluster.isFetchingMetadata() ? "the node is starting: " + Readiness.FETCHING : obstacle)
                + upgrade.obstacle().map(". "::concat).orElse("")
                + cluster.outdatedVoters().stream()
                        .map(voter -> ". " + voter.line())
                        .collect(Collectors.joining());
    }

    /** Counts the files that the node keeps open, and refuses the start when the system allows fewer. */
    private FileNeeds countFiles(DataDirectories directories) throws IOException, NodeStartException {
        FileNeeds files = FileNeeds.of(directories.logDirectories());
        if (files.obstacle().isPresent()) {
            throw new NodeStartException(files.obstacle().get());
        }
        files.warning(config.sockets().maxConnections()).ifPresent(LOG::warn);
        return files;
    }

    private static void await(CompletableFuture<Void> step) throws NodeStartException, InterruptedException {
        try {
            step.get();
        } catch (ExecutionException e) {
            throw new NodeStartException(Causes.message(e), Causes.of(e));
        }
    }

    boolean needsJournal() {
        return cluster.needsJournal();
    }

    /** Marks the beginning of the stop: a start that is still under way fails at its next step. */
    void beginStop() {
        synchronized (stopSteps) {
            if (!stopSteps.haveBegun() && !serving) {
                cluster.cancelJoin();
            }
            stopSteps.begin();
            obstacle = "the node is stopping";
        }
    }

    /**
     * Transfers leadership before the listeners close, so that connected clients learn the new leaders from the answers they
     * get.
     */
    private void handOver(MetadataQuorum quorum, PartitionHost host, Membership member, DiskMarker marker) {
        if (owner.isSuperseded()) {
            return;
        }
        host.resignLeaderships().join();
        CompletableFuture.allOf(marker.markStop(), member.leave()).join();
        quorum.resignLeadership().join();
    }
}
