package io.barnabas.net.broker.network;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.PortSilence;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.broker.network.rules.RouteTable;
import io.barnabas.net.proto.Probe;
import io.barnabas.net.proto.RouteMessage;
import io.barnabas.net.raft.Probes;
import io.barnabas.net.raft.RaftTransport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Probes all other nodes, answers their probes, and publishes the resulting {@link NetworkState}. */
public final class NetworkMonitor implements Probes, AutoCloseable {

    /** How often {@link #tick} is to be called. */
    public static final Duration TICK = Duration.ofMillis(PortSilence.TICK_MS);

    /** After a longer pause between two ticks, the other nodes may doubt their routes to this one. */
    private static final long PAUSE_NS = 3 * TICK.toNanos();

    private static final int SETTLING_TICKS = 8;
    private static final int TROUBLE_TICKS = 20;

    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final BooleanSupplier isHeard;
    private final BooleanSupplier isStalled;
    private final RaftTransport ofMetadata;
    private final RaftTransport ofPartitions;
    private final Map<Integer, PeerProbes> peers = new ConcurrentHashMap<>();

    /** The ticks for which large probes stay frequent. */
    private final AtomicInteger troubleTicks = new AtomicInteger();

    private volatile NetworkState state = NetworkState.UNKNOWN;

    /** The part of a probe that is the same for all nodes. */
    private volatile Probe common = Probe.getDefaultInstance();

    private long tickedNs = System.nanoTime();
    private long ownEpoch = -1;
    private int calmTicks;
    private boolean isClosed;

    /**
     * @param isHeard whether the metadata quorum answers this node, so that its image is current
     * @param isStalled whether this node's metadata disk hangs or is very slow
     */
    public NetworkMonitor(
            int nodeId,
            Supplier<MetadataImage> image,
            BooleanSupplier isHeard,
            BooleanSupplier isStalled,
            RaftTransport ofMetadata,
            RaftTransport ofPartitions) {
        this.nodeId = nodeId;
        this.image = image;
        this.isHeard = isHeard;
        this.isStalled = isStalled;
        this.ofMetadata = ofMetadata;
        this.ofPartitions = ofPartitions;
    }

    /** The clock that nodes compare, right or wrong. */
    static long systemMs() {
        return System.currentTimeMillis();
    }

    /** The state at the last tick. For any thread. */
    public NetworkState state() {
        return state;
    }

    /** Updates the state, and sends the probes that are due. The node answers probes from the first tick on. */
    public synchronized void tick() {
        MetadataImage now = image.get();
        if (isClosed) {
            return;
        }
        long nowNs = System.nanoTime();
        long epoch = now.node(nodeId).map(NodeInfo::epoch).orElse(-1L);
        calmTicks = nowNs - tickedNs > PAUSE_NS || epoch != ownEpoch ? 0 : Math.min(calmTicks + 1, SETTLING_TICKS);
        tickedNs = nowNs;
        ownEpoch = epoch;
        followRegistrations(now);
        Map<Integer, Route> own = new HashMap<>();
        peers.forEach((node, probes) -> own.put(node, probes.route()));
        common = report(own);
        state = collect(now, own);
        receiveWith(this);
        boolean isInTrouble = troubleTicks.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                || state.routes().reports().values().stream()
                        .flatMap(routes -> routes.values().stream())
                        .anyMatch(route -> route.largePackets() != RouteState.GOOD);
        peers.forEach((node, probes) -> probes.tick(probeFor(node), isInTrouble));
    }

    /** A node that has registered again is measured anew, at its new addresses. */
    private void followRegistrations(MetadataImage now) {
        for (int node : Set.copyOf(peers.keySet())) {
            PeerProbes probes = peers.get(node);
            if (probes != null
                    && now.node(node)
                            .filter(info -> info.epoch() == probes.epoch())
                            .isEmpty()) {
                peers.remove(node);
                probes.close();
            }
        }
        for (NodeInfo node : now.nodes().values()) {
            if (node.id() != nodeId && !peers.containsKey(node.id())) {
                peers.put(node.id(), new PeerProbes(node, ofMetadata, ofPartitions));
            }
        }
    }

    private static Probe report(Map<Integer, Route> own) {
        Probe.Builder report = Probe.newBuilder();
        own.forEach((node, route) -> {
            if (!route.equals(Route.GOOD)) {
                report.addRoutes(RouteMessage.newBuilder()
                        .setNode(node)
                        .setMetadata(route.metadata().ordinal())
                        .setReplication(route.replication().ordinal())
                        .setLargePackets(route.largePackets().ordinal()));
            }
        });
        return report.build();
    }

    private NetworkState collect(MetadataImage now, Map<Integer, Route> own) {
        boolean isSettled = calmTicks == SETTLING_TICKS;
        Map<Integer, Map<Integer, Route>> reports = new HashMap<>(Map.of(nodeId, own));
        Map<Integer, NetworkState.Timing> timings = new HashMap<>();
        Set<Integer> fencedBy = new HashSet<>();
        Set<Integer> stalled = new HashSet<>(isStalled.getAsBoolean() ? Set.of(nodeId) : Set.of());
        peers.forEach((node, probes) -> {
            // What the others say about this node is outdated after its pause, but not what they say about each other.
            probes.reportedRoutes().ifPresent(routes -> {
                if (!isSettled) {
                    routes.put(nodeId, Route.UNKNOWN);
                }
                reports.put(node, routes);
            });
            probes.timing().ifPresent(timing -> timings.put(node, timing));
            if (probes.reportsFenced(ownEpoch)) {
                fencedBy.add(node);
            }
            if (probes.reportsStall()) {
                stalled.add(node);
            }
        });
        return new NetworkState(
                new RouteTable(nodeId, now.nodes().keySet(), reports), timings, fencedBy, isSettled, stalled);
    }

    private Probe probeFor(int node) {
        MetadataImage now = image.get();
        Probe.Builder probe = common.toBuilder().setClockMs(systemMs());
        probe.setIsStalled(isStalled.getAsBoolean());
        if (now.isLive(nodeId) && isHeard.getAsBoolean()) {
            now.node(node).filter(NodeInfo::fenced).ifPresent(fenced -> probe.setFencedEpoch(fenced.epoch()));
        }
        return probe.build();
    }

    @Override
    public Optional<ByteBuffer> answer(int node, ByteBuffer probe) {
        PeerProbes probes = peers.get(node);
        if (probes != null) {
            PeerProbes.parse(probe).ifPresent(probes::reported);
        }
        return Optional.of(PeerProbes.bytes(probeFor(node)));
    }

    @Override
    public void stalled(int node) {
        troubleTicks.set(TROUBLE_TICKS);
        PeerProbes probes = peers.get(node);
        if (probes != null) {
            probes.stalled();
        }
    }

    private void receiveWith(Probes receiver) {
        ofMetadata.setProbes(receiver);
        ofPartitions.setProbes(receiver);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        receiveWith(Probes.NONE);
        peers.values().forEach(PeerProbes::close);
        peers.clear();
    }
}
