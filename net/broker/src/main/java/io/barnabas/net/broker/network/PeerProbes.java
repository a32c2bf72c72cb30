package io.barnabas.net.broker.network;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.network.rules.NetworkState.Timing;
import io.barnabas.net.broker.network.rules.PortSilence;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.proto.Probe;
import io.barnabas.net.raft.ProbeLink;
import io.barnabas.net.raft.RaftTransport;
import io.barnabas.tasks.Callbacks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Probes one registration of another node, and keeps the results and the node's last report. For any thread. */
final class PeerProbes implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SILENCE_TO_RECONNECT = Duration.ofSeconds(3);

    /** Longer than the transport takes to reset a stalled connection on a long route. */
    private static final Duration LARGE_TIMEOUT = Duration.ofSeconds(8);

    /** More than a jumbo frame holds. */
    private static final ByteString PADDING = ByteString.copyFrom(new byte[9_000]);

    private static final int TICKS_PER_LARGE_PROBE = 40;
    private static final int TICKS_PER_LARGE_PROBE_IN_TROUBLE = 4;
    private static final int LARGE_DOUBTFUL_TICKS = 2;
    private static final int REPORT_TICKS = 6;
    private static final int FEWEST_TIMINGS = 8;
    private static final int MOST_TIMINGS = 32;

    private final NodeInfo node;
    private final Port metadata;
    private final Port replication;

    /** Large probes have their own connection, because one that is dropped holds up all that follows. */
    private final ProbeLink large;

    private final Deque<Timing> timings = new ArrayDeque<>();
    private int ticks;
    private int ticksSinceLarge = TICKS_PER_LARGE_PROBE;
    private boolean awaitsLarge;
    private boolean hasStalled;
    private boolean dropsLarge;
    private @Nullable Probe report;
    private int reportAge;

    private record Port(ProbeLink link, PortSilence silence) {}

    PeerProbes(NodeInfo node, RaftTransport ofMetadata, RaftTransport ofPartitions) {
        this.node = node;
        this.metadata = new Port(new ProbeLink(ofMetadata, node.id(), node.metadataAddress()), new PortSilence());
        this.replication = new Port(new ProbeLink(ofPartitions, node.id(), node.partitionAddress()), new PortSilence());
        this.large = new ProbeLink(ofPartitions, node.id(), node.partitionAddress());
    }

    long epoch() {
        return node.epoch();
    }

    /**
     * Sends the probes that are due.
     *
     * @param isInTrouble whether large packets may be lost somewhere, so that large probes are worth their bandwidth
     */
    synchronized void tick(Probe probe, boolean isInTrouble) {
        boolean isDue = ticks++ % PortSilence.TICKS_PER_PROBE == 0;
        tick(metadata, probe, isDue);
        tick(replication, probe, isDue);
        if (report != null && ++reportAge > REPORT_TICKS) {
            report = null;
        }
        ticksSinceLarge = Math.min(ticksSinceLarge + 1, TICKS_PER_LARGE_PROBE);
        if (replication.silence().state() == RouteState.BAD) {
            // Without small packets the size is not the cause, or not the only one.
            dropsLarge = false;
            timings.clear();
        } else if (replication.silence().hasAnswered()
                && !awaitsLarge
                && ticksSinceLarge >= (isInTrouble ? TICKS_PER_LARGE_PROBE_IN_TROUBLE : TICKS_PER_LARGE_PROBE)) {
            ticksSinceLarge = 0;
            awaitsLarge = true;
            hasStalled = false;
            Callbacks.whenComplete(
                    large.send(bytes(probe.toBuilder().setPadding(PADDING).build()), LARGE_TIMEOUT),
                    (answer, error) -> largeEnded(error == null));
        }
    }

    private void tick(Port port, Probe probe, boolean isDue) {
        port.silence().tick(port.link().isOpen());
        if (!isDue) {
            return;
        }
        if (port.silence().hasAnswered()) {
            port.link().closeIfSilent(SILENCE_TO_RECONNECT);
        }
        long sentNs = System.nanoTime();
        Callbacks.whenComplete(port.link().send(bytes(probe), TIMEOUT), (answer, error) -> {
            if (error == null) {
                long roundTripNs = System.nanoTime() - sentNs;
                long clockMs = NetworkMonitor.systemMs() - TimeUnit.NANOSECONDS.toMillis(roundTripNs / 2);
                parse(answer).ifPresent(parsed -> answered(port, parsed, roundTripNs, clockMs));
            }
        });
    }

    static ByteBuffer bytes(Probe probe) {
        return ByteBuffer.wrap(probe.toByteArray());
    }

    static Optional<Probe> parse(ByteBuffer bytes) {
        try {
            return Optional.of(Probe.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    private synchronized void answered(Port port, Probe answer, long roundTripNs, long ownClockMs) {
        port.silence().answered();
        timings.add(new Timing(roundTripNs, answer.getClockMs() - ownClockMs));
        if (timings.size() > MOST_TIMINGS) {
            timings.remove();
        }
        reported(answer);
    }

    /** A probe that fails without a stall may have met a busy node, and proves nothing. */
    private synchronized void largeEnded(boolean isAnswered) {
        awaitsLarge = false;
        dropsLarge = !isAnswered && (dropsLarge || hasStalled);
    }

    synchronized void stalled() {
        hasStalled = true;
    }

    /** Takes the node's own probe, or its answer to one. */
    synchronized void reported(Probe probe) {
        report = probe;
        reportAge = 0;
    }

    synchronized Route route() {
        boolean isLate = awaitsLarge && ticksSinceLarge >= LARGE_DOUBTFUL_TICKS;
        return new Route(
                metadata.silence().state(),
                replication.silence().state(),
                dropsLarge ? RouteState.BAD : isLate ? RouteState.DOUBTFUL : RouteState.GOOD);
    }

    synchronized Optional<Timing> timing() {
        return timings.size() < FEWEST_TIMINGS
                ? Optional.empty()
                : timings.stream().min(Comparator.comparingLong(Timing::roundTripNs));
    }

    /** The node's own routes, if it has reported them lately. */
    synchronized Optional<Map<Integer, Route>> reportedRoutes() {
        return Optional.ofNullable(report).map(probe -> {
            Map<Integer, Route> routes = new HashMap<>();
            probe.getRoutesList()
                    .forEach(route -> routes.put(
                            route.getNode(),
                            new Route(
                                    state(route.getMetadata()),
                                    state(route.getReplication()),
                                    state(route.getLargePackets()))));
            return routes;
        });
    }

    private static RouteState state(int code) {
        RouteState[] states = RouteState.values();
        return code >= 0 && code < states.length ? states[code] : RouteState.DOUBTFUL;
    }

    /** Whether the node has said lately that a registration of this node is fenced. */
    synchronized boolean reportsFenced(long ownEpoch) {
        return report != null && report.hasFencedEpoch() && report.getFencedEpoch() == ownEpoch;
    }

    /** Whether the node has said lately that its metadata disk has stalled. */
    synchronized boolean reportsStall() {
        return report != null && report.getIsStalled();
    }

    @Override
    public void close() {
        metadata.link().close();
        replication.link().close();
        large.close();
    }
}
