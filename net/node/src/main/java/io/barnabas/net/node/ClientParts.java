package io.barnabas.net.node;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.group.GroupCoordinatorConfig;
import io.barnabas.metadata.group.NodeGroupCoordinator;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.OpenFiles;
import io.barnabas.net.PeerRpc;
import io.barnabas.net.Sockets;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.KafkaEventLoops;
import io.barnabas.net.broker.connection.KafkaListener;
import io.barnabas.net.broker.connection.KafkaListenerConfig;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.transaction.CoordinatorClient;
import io.barnabas.net.broker.transaction.LedPartitions;
import io.barnabas.net.broker.transaction.MarkerWriter;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.ListenerKey;
import io.barnabas.net.common.config.LostTopic;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.feature.clients.SafeguardSurvey;
import io.barnabas.net.feature.production.ProductionFeature;
import io.barnabas.net.feature.table.TableFeature;
import io.barnabas.net.node.data.FileNeeds;
import io.barnabas.net.node.recovery.OldData;
import io.barnabas.net.node.settings.GroupSettingsReader;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.OpenListeners;
import io.barnabas.net.node.settings.ProtectedListener;
import io.barnabas.net.node.settings.Safeguards;
import io.barnabas.net.node.settings.SizedSettings;
import io.barnabas.net.raft.ReleaseProbe;
import io.barnabas.net.raft.ReplicaLinks;
import io.barnabas.net.tls.Certificates;
import io.barnabas.tasks.Task;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Creates the parts of a node that serve clients: the group coordinator, the Kafka listeners and the HTTP pages. {@link NodeStartup}
 * decides the order.
 */
final class ClientParts {

    private final NodeContext context;
    private final NodeConfig config;
    private final StopSteps stopSteps;
    private final ClusterParts cluster;
    private final Map<String, IntSupplier> connections = new ConcurrentSkipListMap<>();

    ClientParts(NodeContext context, ClusterParts cluster) {
        this.context = context;
        this.config = context.config();
        this.stopSteps = context.stopSteps();
        this.cluster = cluster;
    }

    /**
     * Refuses the start when another process has a client port: a node that joins and leads, and only then finds that clients
     * cannot reach it, is worse than one that does not start.
     */
    void requireFreePorts() throws IOException {
        for (ProtectedListener listener : config.listeners()) {
            KafkaListener.requireFree(
                    listener.address().host(), listener.address().port());
        }
    }

    void watchCertificates(EncryptedListeners encrypted) throws NodeStartException {
        Certificates certificates = context.certificates();
        encrypted.addTo(certificates);
        if (certificates.all().isEmpty()) {
            return;
        }
        // Reading files may be slow.
        ScheduledExecutorService thread = context.startThread("certificates");
        context.start(
                new Task("reloading the certificates", Certificates.RELOAD_INTERVAL, certificates::reload), thread);
        context.start(new Task("checking the certificates", Duration.ofDays(1), certificates::warn), thread);
    }

    MarkerWriter markerWriter(
            MetadataQuorum quorum, PartitionHost host, LedPartitions led, ReplicaLinks links, PeerRpc nodes) {
        MarkerWriter.Leaders leaders =
                partition -> NodeBroker.leaderOf(quorum, host, partition.topicId(), partition.partition())
                        .leader();
        return new MarkerWriter(
                config.nodeId(), quorum, leaders, led, nodes, links.eventLoops().getFirst());
    }

    GroupCoordinator openGroups(MetadataQuorum quorum, SettingsWatch settings, MarkerWriter markers, StateBudget budget)
            throws NodeStartException {
        AtomicReference<GroupSettings> inForce = new AtomicReference<>(config.groups());
        settings.add(changed -> inForce.set(new GroupSettingsReader(changed).read()));
        AtomicReference<TransactionSettings> transactions = new AtomicReference<>(config.transactions());
        settings.add(changed -> transactions.set(new TransactionSettings(
                config.transactions().maxTimeoutMs(), NodeKeys.TRANSACTIONAL_ID_EXPIRATION_MS.in(changed))));
        OpenFiles files = OpenFiles.forClients(OpenFiles.processLimit(), 0);
        GroupCoordinator groups = NodeGroupCoordinator.open(
                quorum,
                new GroupCoordinatorConfig(
                        config.nodeId(),
                        context.incarnation(),
                        inForce::get,
                        transactions::get,
                        context.clock()::nowMs,
                        context.clock()::isKnown,
                        cluster::isHeard,
                        budget,
                        () -> connectionLoad(quorum, files),
                        context.tasks()),
                markers);
        stopSteps.add("the groups", groups::close);
        return groups;
    }

    private double connectionLoad(MetadataQuorum quorum, OpenFiles files) {
        int open = connections.values().stream().mapToInt(IntSupplier::getAsInt).sum();
        long limit = Math.min(context.configAt(quorum.image()).maxConnections(), files.limit() - files.keptBack());
        return open / (double) limit;
    }

    NodeBroker broker(
            MetadataQuorum quorum,
            GroupCoordinator groups,
            PartitionHost host,
            PeerRpc nodes,
            CompletableFuture<PeerRequests.Answers> clients,
            StateBudget budget)
            throws NodeStartException {
        OffsetsView offsets = new OffsetsView(
                quorum,
                quorum.groupRecords().log(),
                GroupConfigs.OFFSETS_TOPIC_NUM_PARTITIONS.in(config.broker().explicit()),
                OffsetsView.Limits.ofHeap(context.memory().heap()));
        stopSteps.add("the view of the groups", offsets::close);
        CoordinatorClient coordinators = new CoordinatorClient(config.nodeId(), quorum, groups, nodes);
        return new NodeBroker(
                config.nodeId(),
                quorum,
                groups,
                offsets,
                coordinators::ask,
                new PeerRequests(config.nodeId(), nodes, clients),
                new TopicTraffic(),
                context.clock(),
                context.tasks(),
                context.memory().records(),
                host,
                cluster::isCutOff,
                cluster::network,
                budget,
                new EventLog(config.nodeId(), context.clock()::nowMs),
                config.broker());
    }

    /** Returns what the listeners and the features need beside the broker. Their users are the same. */
    NodeServices.Options options(
            NodeBroker broker, EncryptedListeners encrypted, SettingsWatch settings, FileNeeds files)
            throws NodeStartException {
        MetadataQuorum quorum = broker.quorum();
        boolean hasLogins = config.listeners().stream().anyMatch(ProtectedListener::hasLogins);
        return new NodeServices.Options(
                new AccessControl(
                                config.clients().access(),
                                () -> quorum.image().security().rules(),
                                topic -> LostTopic.originalOf(quorum.image(), topic),
                                topic -> ScheduleTopics.targetOrSelf(quorum.image(), topic))
                        .with(context.pending()),
                ClientSecurity.quotas(config, quorum, settings),
                hasLogins
                        ? Optional.of(new Mechanisms(
                                Mechanisms.Settings.PASSWORDS,
                                () -> quorum.image().security().users(),
                                broker.clock()::loginMs))
                        : Optional.empty(),
                config.clients().http(),
                encrypted::validationError,
                context.storage(),
                config.metadataDir(),
                new NodeServices.Monitoring(
                        connections,
                        context.certificates(),
                        new RequestLatencies(),
                        config.http().byPartition(),
                        new ProductionFeature.Site(
                                files.warning(config.sockets().maxConnections()), OpenListeners.of(config)),
                        Optional.of(new TableFeature.Http(
                                config.http().listener(), encrypted.first().isPresent())),
                        cluster::metadataBacklogs,
                        new SafeguardSurvey.Settings(
                                Safeguards.isPrepared(config),
                                Safeguards.missing(config),
                                Safeguards.openListeners(config),
                                config.clients().access().superUsers())));
    }

    /** Creates the Kafka listeners, without binding their ports yet. */
    List<KafkaListener> listeners(
            ReplicaLinks links,
            NodeBroker broker,
            NodeServices services,
            CompletableFuture<PeerRequests.Answers> peers,
            FileNeeds files,
            EncryptedListeners encrypted)
            throws IOException, NodeStartException {
        ConnectionLimit limit = connectionLimit(broker.quorum(), files);
        KafkaEventLoops loops = new KafkaEventLoops(links.eventLoops().stream()
                .limit(SizedSettings.of(config).clientLanes())
                .toList());
        stopSteps.add("the event loops", loops::close);
        AccessControl access = services.options().access();
        ClientQuotas quotas = services.options().quotas();
        ApiTable apis = services.apis(loops.logins());
        peers.complete(new PeerRequests.Answers(apis, loops, context.memory().clients(), access, quotas));
        Function<ProtectedListener, ListenerSecurity> security = security(broker.quorum(), encrypted, access, quotas);
        List<KafkaListener> listeners = new ArrayList<>();
        for (ProtectedListener listener : config.listeners()) {
            KafkaListener made = listener(listener, loops, limit, security.apply(listener), apis);
            stopSteps.add("listener " + listener, made::close);
            connections.put(made.name(), made::connections);
            listeners.add(made);
        }
        return listeners;
    }

    /** Serves the {@link UpgradeApis} on the client ports. {@code closing} gets the steps that end that. */
    void openForUpgrade(MetadataQuorum quorum, EncryptedListeners encrypted, SettingsWatch settings, StopSteps closing)
            throws IOException, NodeStartException {
        ReleaseProbe probe = OldData.probe(config, quorum.image().clusterId());
        closing.add("the probe of releases", probe::close);
        EventLoopGroup thread =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("kafka-upgrade", true), Sockets.handlers());
        closing.add("the event loop", thread::shutdownGracefully);
        KafkaEventLoops loops = new KafkaEventLoops(List.of(thread.next()));
        closing.add("the event loops", loops::close);
        ApiTable apis = new ApiTable(
                new UpgradeApis(config, quorum, probe).all(context.clock(), loops.logins()),
                new RequestLatencies(),
                new ClientRegistry(),
                new EventLog(config.nodeId(), context.clock()::nowMs));
        Function<ProtectedListener, ListenerSecurity> security = security(
                quorum,
                encrypted,
                new AccessControl(
                                config.clients().access(),
                                () -> quorum.image().security().rules())
                        .with(context.pending()),
                ClientSecurity.quotas(config, quorum, settings));
        ConnectionLimit limit = connectionLimit(quorum, FileNeeds.of(List.of()));
        for (ProtectedListener listener : config.listeners()) {
            KafkaListener made = listener(listener, loops, limit, security.apply(listener), apis);
            closing.add("listener " + listener, made::close);
            made.bind();
            made.open();
        }
    }

    private ConnectionLimit connectionLimit(MetadataQuorum quorum, FileNeeds files) {
        return new ConnectionLimit(
                "max.connections", () -> context.configAt(quorum.image()).maxConnections(), files.forClients());
    }

    private Function<ProtectedListener, ListenerSecurity> security(
            MetadataQuorum quorum, EncryptedListeners encrypted, AccessControl access, ClientQuotas quotas)
            throws IOException {
        Mechanisms mechanisms = ClientSecurity.mechanisms(config, quorum, context.clock()::loginMs);
        return listener -> new ListenerSecurity(
                encrypted.of(listener),
                listener.hasLogins()
                        ? Optional.of(mechanisms.only(ListenerKey.mechanismsOf(listener.name(), config.explicit())))
                        : Optional.empty(),
                access,
                quotas,
                context.clock()::loginMs);
    }

    private KafkaListener listener(
            ProtectedListener listener,
            KafkaEventLoops loops,
            ConnectionLimit limit,
            ListenerSecurity security,
            ApiTable apis) {
        return new KafkaListener(
                loops,
                context.memory().clients(),
                new KafkaListenerConfig(
                        listener.name(),
                        listener.address().host(),
                        listener.address().port(),
                        config.sockets().maxRequestBytes(),
                        limit,
                        config.sockets().idle(),
                        security),
                apis);
    }
}
