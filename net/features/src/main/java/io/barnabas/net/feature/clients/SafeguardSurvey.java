package io.barnabas.net.feature.clients;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.ClusterSafeguards;
import io.barnabas.net.admin.health.rules.NodeSafeguards;
import io.barnabas.net.admin.health.rules.NodeSafeguards.OpenUse;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.security.access.PendingSafeguards;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.text.Controls;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Tells {@code quorum secure} what the nodes enforce, and which clients rely on what they do not. */
public final class SafeguardSurvey implements Feature {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_USES = 100;

    private final PeerAccess broker;
    private final Settings settings;
    private final PendingSafeguards pending;
    private final ClientRegistry registry;
    private final long startMs = ClusterClock.elapsedMs();

    /** What the node's file says; see {@link NodeSafeguards}. */
    public record Settings(
            boolean isPrepared, Set<Safeguard> missing, List<String> openListeners, Set<String> superUsers) {}

    public SafeguardSurvey(PeerAccess broker, Settings settings, PendingSafeguards pending, ClientRegistry registry) {
        this.broker = broker;
        this.settings = settings;
        this.pending = pending;
        this.registry = registry;
    }

    @Override
    public void register(Extensions node) {
        node.admin().serve(AdminApis.NODE_SAFEGUARDS, AdminHandler.blocking(_ -> ofThisNode()));
        node.admin().serve(AdminApis.CLUSTER_SAFEGUARDS, (_, _) -> ofCluster());
    }

    private CompletableFuture<ClusterSafeguards> ofCluster() {
        MetadataImage image = broker.image();
        return broker.peers()
                .askAll(image, AdminApis.NODE_SAFEGUARDS, Nothing.INSTANCE, TIMEOUT)
                .thenApply(answers -> new ClusterSafeguards(
                        List.copyOf(new TreeMap<>(answers).values()),
                        image.nodes().keySet().stream()
                                .filter(id -> !answers.containsKey(id))
                                .sorted()
                                .toList(),
                        image.security().users().containsKey(NodeSafeguards.ADMIN)));
    }

    private NodeSafeguards ofThisNode() {
        long nowMs = ClusterClock.elapsedMs();
        Stream<OpenUse> connections = registry.all().stream()
                .filter(client ->
                        settings.openListeners().contains(client.name().listener()))
                .map(client -> new OpenUse(describe(client.name()), client.absentMs(nowMs)));
        return new NodeSafeguards(
                broker.nodeId(),
                settings.isPrepared(),
                settings.missing().stream().sorted().toList(),
                settings.openListeners(),
                settings.superUsers().contains("User:" + NodeSafeguards.ADMIN),
                registry.all().stream()
                        .map(ClientActivity::name)
                        .anyMatch(client -> settings.superUsers().contains(client.user())
                                && !settings.openListeners().contains(client.listener())),
                nowMs - startMs,
                Stream.concat(connections, pending.uses())
                        .sorted(Comparator.comparingLong(OpenUse::idleMs))
                        .limit(MAX_USES)
                        .toList());
    }

    private static String describe(ClientMessages.Name client) {
        return Controls.line("client '" + client.clientId() + "' at " + client.address() + " uses the listener "
                + client.listener());
    }
}
