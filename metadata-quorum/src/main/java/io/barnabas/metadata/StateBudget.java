package io.barnabas.metadata;

import io.barnabas.metadata.rules.MetadataFootprint;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateSizes;
import io.barnabas.metadata.rules.limit.StateUsage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits new entries while their {@link StateLimit} has room on this node, and knows the usage for the health check. The
 * metadata is measured here; the owners of other state {@link #report} its size. Safe for several threads.
 */
public final class StateBudget {

    private static final Logger LOG = LoggerFactory.getLogger(StateBudget.class);
    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MEASURE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<MetadataImage> image;
    private final long heapBytes;
    private final StateSizes sizes;
    private final Map<StateLimit, Long> loggedNs = new EnumMap<>(StateLimit.class);

    /** The index of the image whose sizes are known. */
    private long measuredIndex = Long.MIN_VALUE;

    private long measuredNs = System.nanoTime() - MEASURE_INTERVAL_NS;

    public StateBudget(long heapBytes, Supplier<MetadataImage> image) {
        this.heapBytes = heapBytes;
        this.image = image;
        this.sizes = new StateSizes(heapBytes);
    }

    /** The heap that this node has for entries. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Admits no more than a node with this heap does, since every node has to hold the entries. */
    public synchronized void limitTo(long otherHeapBytes) {
        sizes.resize(Math.min(heapBytes, otherHeapBytes));
    }

    /** Notes the present size of state that is not in the metadata. */
    public synchronized void report(StateLimit kind, long bytes) {
        sizes.set(kind, bytes);
    }

    /** Returns why a kind of state may not grow; empty when it may. Many responses have no message, so it is logged too. */
    public synchronized Optional<String> refusal(MetadataFootprint.Growth growth) {
        StateLimit kind = growth.kind();
        // Measuring visits all entries, and one request may have thousands of commands.
        if (System.nanoTime() - measuredNs >= MEASURE_INTERVAL_NS
                || sizes.exceeded(kind, growth.bytes(), growth.isEssential()).isPresent()) {
            measure();
        }
        Optional<String> refusal =
                sizes.exceeded(kind, growth.bytes(), growth.isEssential()).map(usage -> usage.refusal(growth.bytes()));
        Long lastNs = loggedNs.get(kind);
        if (refusal.isPresent() && (lastNs == null || System.nanoTime() - lastNs >= LOG_INTERVAL_NS)) {
            loggedNs.put(kind, System.nanoTime());
            LOG.warn("new {} are rejected. {}", kind.noun(), refusal.get());
        }
        return refusal;
    }

    /**
     * Reserves room for a command until {@link #release}, so that concurrent commands cannot exceed a limit together.
     *
     * @return why there is no room; empty when it is reserved
     */
    public synchronized Optional<String> reserve(MetadataFootprint.Growth growth) {
        Optional<String> refusal = refusal(growth);
        if (refusal.isEmpty()) {
            sizes.reserve(growth.kind(), growth.bytes());
        }
        return refusal;
    }

    /** Ends the reservation for a command that is answered. Its bytes count as used until the next measurement. */
    public synchronized void release(MetadataFootprint.Growth growth) {
        sizes.use(growth.kind(), growth.bytes());
        measuredIndex = Long.MIN_VALUE;
    }

    /** Returns the usage of every limit. */
    public synchronized List<StateUsage> usages() {
        measure();
        return sizes.usages();
    }

    private void measure() {
        MetadataImage now = image.get();
        if (now.index() != measuredIndex) {
            MetadataFootprint.of(now).forEach(sizes::set);
            measuredIndex = now.index();
            measuredNs = System.nanoTime();
        }
    }
}
