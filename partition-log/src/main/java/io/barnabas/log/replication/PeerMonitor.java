package io.barnabas.log.replication;

import io.barnabas.log.NetworkCondition;
import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.replication.MessageCodec.Envelope;
import io.barnabas.log.replication.rules.FailureDetector;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects which other nodes are alive, once for all replicas of this node, and hands incoming messages to the replicas. Each
 * node sends a few heartbeats a second, however many partitions there are.
 */
final class PeerMonitor implements ReplicaNetwork.Receiver, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);
    private static final long TICK_MS = 25;
    private static final int TICKS_PER_BEAT = 8;

    private final int nodeId;
    private final ReplicaNetwork network;
    private final Lanes lanes;
    private final long configuredTimeoutMs;
    private final Map<UUID, LocalReplica> replicas;
    private final FailureDetector watch;
    private final FullPeers fullPeers = new FullPeers();
    /** The nodes that are alive by {@link #watch}, for readers that must not wait for its lock. */
    private final Set<Integer> alive = ConcurrentHashMap.newKeySet();

    /** The nodes whose last heartbeat said that their disks are responsive. */
    private final Set<Integer> responsive = ConcurrentHashMap.newKeySet();

    private final BooleanSupplier areDisksResponsive;
    private final LearnerCopies copies;
    private final FailoverLog failovers;
    private final ByteBuffer beat;
    private final Set<Integer> connected = ConcurrentHashMap.newKeySet();
    /** The nodes of which a connection has ended since the last tick. A node has one for each lane, which mostly end together. */
    private final Set<Integer> disconnected = ConcurrentHashMap.newKeySet();

    /** When the last frame from each node was read. */
    private final Map<Integer, Long> readMs = new ConcurrentHashMap<>();
    /** Kinds of messages that only newer releases know; each is logged once. */
    private final Set<Byte> passedOver = ConcurrentHashMap.newKeySet();

    /** After a longer pause the other nodes may have taken this one for gone, and elected other leaders. */
    private volatile long longestNapNs;

    private volatile NetworkCondition condition = NetworkCondition.GOOD;
    private volatile long lookedNs = System.nanoTime();
    private final ScheduledExecutorService timer = TaskRunner.newThreads("replica-clock", 1);
    private int ticks;

    PeerMonitor(
            int nodeId,
            ReplicaNetwork network,
            Lanes lanes,
            long peerTimeoutMs,
            Map<UUID, LocalReplica> replicas,
            BooleanSupplier areDisksResponsive,
            LearnerCopies copies,
            FailoverLog failovers) {
        this.copies = copies;
        this.failovers = failovers;
        this.nodeId = nodeId;
        this.network = network;
        this.lanes = lanes;
        this.configuredTimeoutMs = peerTimeoutMs;
        this.replicas = replicas;
        this.areDisksResponsive = areDisksResponsive;
        this.watch = new FailureDetector(peerTimeoutMs, TICK_MS, nowMs());
        this.beat = MessageCodec.beat(UUID.randomUUID()).asReadOnlyBuffer();
        adaptTimeout();
    }

    private void adaptTimeout() {
        long timeoutMs = FailureDetector.timeoutMs(configuredTimeoutMs, replicas.size());
        watch.setTimeout(timeoutMs);
        longestNapNs = TimeUnit.MILLISECONDS.toNanos(Math.max(timeoutMs - TICKS_PER_BEAT * TICK_MS, timeoutMs / 2));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    void start(TaskRunner tasks) throws IOException {
        network.start(this);
        tasks.start(
                new Task("exchanging heartbeats with the other nodes", Duration.ofMillis(TICK_MS), this::tick)
                        .delayed()
                        .atFixedRate(),
                timer);
    }

    NetworkCondition condition() {
        return condition;
    }

    void setCondition(NetworkCondition next) {
        NetworkCondition before = condition;
        condition = next;
        synchronized (watch) {
            next.roundTripsMs().forEach(watch::setRoundTrip);
        }
        boolean isChanged =
                next.isFenced() != before.isFenced() || !next.severed().equals(before.severed());
        if (isChanged && !next.severed().isEmpty() || before.isHeard() && !next.isHeard()) {
            // Idle leaders may have to step down.
            postToAll(ReplicaDriver::requestTick);
        }
    }

    /** Whether a node is alive, as far as it is heard; this one always is. */
    boolean isAlive(int node) {
        return node == nodeId || alive.contains(node);
    }

    /** Whether another node is alive, and reports that its disks are responsive. */
    boolean hasResponsiveDisks(int node) {
        return alive.contains(node) && responsive.contains(node);
    }

    /**
     * Whether this process has been running of late. After a pause it believes for a moment that it still leads partitions
     * that have elected other leaders since.
     */
    boolean isAwake() {
        return System.nanoTime() - lookedNs < longestNapNs;
    }

    private void tick() {
        if (!isAwake()) {
            postToAll(ReplicaDriver::wokeFromPause);
        }
        lookedNs = System.nanoTime();
        for (int node : List.copyOf(disconnected)) {
            disconnected.remove(node);
            postToAll(running -> running.inbox().disconnected(node));
        }
        ticks++;
        if (ticks % TICKS_PER_BEAT == 0) {
            connected.forEach(this::beat);
        }
        Map<Integer, Long> silentMs = new HashMap<>();
        synchronized (watch) {
            adaptTimeout();
            readMs.forEach(watch::read);
            watch.silent(nowMs()).forEach(node -> silentMs.put(node, watch.timeoutOf(node)));
            alive.removeAll(silentMs.keySet());
        }
        silentMs.forEach((node, forMs) -> {
            LOG.warn("node {} has stopped sending heartbeats", node);
            network.redial(node);
            lost(node, FailoverCause.NO_HEARTBEATS, forMs);
        });
        failovers.writeDue(System.nanoTime());
        if (fullPeers.expire(System.nanoTime())) {
            postToAll(ReplicaDriver::fullPeersChanged);
        }
        copies.tick();
        lanes.tick();
    }

    private void beat(int node) {
        network.beat(
                node, areDisksResponsive.getAsBoolean() ? MessageCodec.withResponsiveDisks(beat) : beat.duplicate());
    }

    /** The other nodes' replicas that are on full disks. */
    FullPeers fullPeers() {
        return fullPeers;
    }

    /** Sends a notice to all nodes that are connected. */
    void announce(FullDiskNotice notice) {
        ByteBuffer encoded = notice.encode();
        connected.forEach(node -> network.beat(node, encoded.duplicate()));
    }

    private void postToAll(Consumer<ReplicaDriver> event) {
        replicas.values().forEach(replica -> replica.post(event));
        lanes.wake();
    }

    private void lost(int node, FailoverCause cause, long agoMs) {
        FailoverLog.Loss loss =
                new FailoverLog.Loss(node, cause, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(agoMs));
        postToAll(running -> running.nodeLost(loss, System.nanoTime()));
    }

    @Override
    public void connected(int node) {
        connected.add(node);
        beat(node);
        postToAll(running -> running.inbox().connected(node));
        for (int lane = 0; lane < lanes.size(); lane++) {
            ready(node, lane);
        }
    }

    @Override
    public void disconnected(int node) {
        disconnected.add(node);
    }

    @Override
    public void died(int node) {
        connected.remove(node);
        synchronized (watch) {
            watch.gone(node);
            alive.remove(node);
        }
        LOG.info("the process of node {} has ended", node);
        lost(node, FailoverCause.PROCESS_ENDED, 0);
    }

    @Override
    public void ready(int node, int lane) {
        lanes.ready(node, lane);
    }

    @Override
    public void received(int from, ByteBuffer frame, Runnable release) {
        Optional<UUID> process = MessageCodec.processOf(frame);
        if (process.isPresent()) {
            if (MessageCodec.hasResponsiveDisks(frame)) {
                responsive.add(from);
            } else {
                responsive.remove(from);
            }
            release.run();
            heard(from, process.get());
            return;
        }
        readMs.put(from, nowMs());
        FrameHolders holders = new FrameHolders(release);
        Runnable read = holders.hold();
        try {
            for (ByteBuffer message : MessageCodec.messagesOf(frame)) {
                deliver(from, message, holders);
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent {}", from, e.getMessage());
        } finally {
            read.run();
        }
    }

    private void deliver(int from, ByteBuffer message, FrameHolders holders) {
        if (FullDiskNotice.isIn(message)) {
            if (fullPeers.received(from, FullDiskNotice.decode(message), System.nanoTime())) {
                postToAll(ReplicaDriver::fullPeersChanged);
            }
            return;
        }
        if (!MessageCodec.knows(message)) {
            byte kind = message.get(message.position());
            if (passedOver.add(kind)) {
                LOG.warn("ignoring messages of kind {} from node {}: this node runs an older release", kind, from);
            }
            return;
        }
        Envelope letter = MessageCodec.decode(from, nodeId, message);
        LocalReplica replica = replicas.get(letter.partition());
        if (replica != null && replica.self().filter(letter.to()::equals).isPresent()) {
            Runnable release = letter.rest().hasRemaining() ? holders.hold() : () -> {};
            replica.onLane(running -> running.inbox().receive(letter.from(), letter.message(), letter.rest(), release));
        }
    }

    private void heard(int from, UUID process) {
        boolean another;
        synchronized (watch) {
            another = watch.heard(from, process, nowMs());
            alive.add(from);
        }
        if (another) {
            LOG.info("node {} has restarted", from);
            lost(from, FailoverCause.PROCESS_ENDED, 0);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
