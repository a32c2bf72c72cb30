package io.barnabas.log.replication;

import io.barnabas.log.metrics.LogMetrics;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The {@link Lane}s of a node, each with its {@link Ticker}. A partition keeps its lane as long as the process runs. */
final class Lanes {

    /** Spreads ids that differ in a few bits only, as those of one topic's partitions do. */
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final Wakeups wakeups = new Wakeups();
    private final List<Lane> lanes;
    private final List<Ticker> tickers;

    Lanes(PartitionHostConfig config, LogMetrics metrics) {
        this.lanes = config.network().loops().stream()
                .map(loop -> wakeups.newLane(loop, new Outbox(loop, metrics)))
                .toList();
        long electionTimeoutNs = TimeUnit.MILLISECONDS.toNanos(config.peerTimeoutMs());
        this.tickers =
                lanes.stream().map(lane -> new Ticker(lane, electionTimeoutNs)).toList();
    }

    private int indexOf(UUID partition) {
        return (int) ((partition.hashCode() * MIX >>> 33) % lanes.size());
    }

    Lane of(UUID partition) {
        return lanes.get(indexOf(partition));
    }

    Ticker tickerOf(UUID partition) {
        return tickers.get(indexOf(partition));
    }

    /** Wakes the lanes that have tasks. */
    void wake() {
        wakeups.wakeLanes();
    }

    /** Ticks the replicas that wait for time to pass. */
    void tick() {
        wakeups.tick();
        tickers.forEach(Ticker::tick);
    }

    /** Lets the streams of a lane go on that have waited for a node. */
    void ready(int node, int index) {
        Lane lane = lanes.get(index);
        lane.execute(() -> lane.outbox().ready(node));
    }

    int size() {
        return lanes.size();
    }
}
