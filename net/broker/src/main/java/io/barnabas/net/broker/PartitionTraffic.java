package io.barnabas.net.broker;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts what clients write to and read from each partition on this node. The console's history {@link #take takes} the
 * counts, and the balancer reads moving averages of the bytes. An average outlasts the node's leadership and fades while that
 * on the new leader grows, so the averages of all nodes add up to the partition's. An idle partition has no meter.
 */
public final class PartitionTraffic {

    /** The weight of a moment halves this many times within the window. */
    private static final int HALF_LIVES = 4;

    private final Map<UUID, Meter> meters = new ConcurrentHashMap<>();

    /** The share of the averages that comes from samples; the rest is the zero that they began with. */
    private double sampledShare;

    private static final class Meter {
        // Since the last take.
        private long bytesIn;
        private long bytesOut;
        private long recordsIn;
        private long recordsOut;

        // Since the last sample.
        private long unsampledIn;
        private long unsampledOut;

        // Guarded by the PartitionTraffic.
        double inPerSecond;
        double outPerSecond;

        synchronized void written(long bytes, long records) {
            bytesIn += bytes;
            recordsIn += records;
            unsampledIn += bytes;
        }

        synchronized void read(long bytes, long records) {
            bytesOut += bytes;
            recordsOut += records;
            unsampledOut += bytes;
        }

        synchronized void sample(double kept, double perByte) {
            inPerSecond = inPerSecond * kept + unsampledIn * perByte;
            outPerSecond = outPerSecond * kept + unsampledOut * perByte;
            unsampledIn = 0;
            unsampledOut = 0;
        }

        synchronized boolean hasCounts() {
            return bytesIn + bytesOut > 0;
        }

        synchronized Traffic counts(boolean resets) {
            Traffic counts = new Traffic((double) bytesIn, (double) bytesOut, (double) recordsIn, (double) recordsOut);
            if (resets) {
                bytesIn = 0;
                bytesOut = 0;
                recordsIn = 0;
                recordsOut = 0;
            }
            return counts;
        }
    }

    /** Receives the averages of one partition, in bytes per second. */
    public interface RateConsumer {
        void accept(UUID partitionId, long in, long out);
    }

    public void written(UUID partitionId, long bytes, long records) {
        meter(partitionId).written(bytes, records);
    }

    public void read(UUID partitionId, long bytes, long records) {
        if (bytes > 0) {
            meter(partitionId).read(bytes, records);
        }
    }

    private Meter meter(UUID partitionId) {
        Meter known = meters.get(partitionId);
        return known != null ? known : meters.computeIfAbsent(partitionId, _ -> new Meter());
    }

    /** Returns the counts since the last call, of the partitions that have any. */
    public Map<UUID, Traffic> take() {
        return counts(true);
    }

    /** Returns what {@link #take} would, and leaves the counts as they are. */
    public Map<UUID, Traffic> peek() {
        return counts(false);
    }

    private Map<UUID, Traffic> counts(boolean resets) {
        Map<UUID, Traffic> counts = new HashMap<>();
        meters.forEach((id, meter) -> {
            if (meter.hasCounts()) {
                counts.put(id, meter.counts(resets));
            }
        });
        return counts;
    }

    /** Takes the bytes since the last call into the averages, and forgets partitions that have been idle for long. */
    public synchronized void sample(long elapsedMs, long windowMs) {
        double kept = Math.pow(0.5, (double) HALF_LIVES * elapsedMs / windowMs);
        double perByte = (1 - kept) * 1_000 / elapsedMs;
        sampledShare = sampledShare * kept + 1 - kept;
        meters.values().removeIf(meter -> {
            meter.sample(kept, perByte);
            return hasFaded(meter) && !meter.hasCounts();
        });
    }

    /** Whether the averages are below one byte per second. */
    private boolean hasFaded(Meter meter) {
        return meter.inPerSecond + meter.outPerSecond < sampledShare;
    }

    public synchronized void forEachRate(RateConsumer consumer) {
        meters.forEach((id, meter) -> {
            if (sampledShare > 0 && !hasFaded(meter)) {
                consumer.accept(
                        id,
                        Math.round(meter.inPerSecond / sampledShare),
                        Math.round(meter.outPerSecond / sampledShare));
            }
        });
    }
}
