package io.barnabas.log.upkeep;

import io.barnabas.log.HangGuard;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the key filters of a node's replicas on a thread of its own. Replicas take turns, one filter each. The thread rests as
 * long as it has worked, so it takes at most half of one processor, and half of the time of a disk.
 */
final class FilterBuilding implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FilterBuilding.class);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<? extends Collection<? extends KeptReplica>> replicas;
    private final UpkeepThread thread = new UpkeepThread();
    private final HangGuard guard = new HangGuard("log-key-filters");
    private final Map<KeptReplica, Long> failedAtNs = new ConcurrentHashMap<>();

    FilterBuilding(Supplier<? extends Collection<? extends KeptReplica>> replicas) {
        this.replicas = replicas;
    }

    void start() {
        thread.start("log-key-filters", this::run);
    }

    private void run() {
        Set<KeptReplica> busy = ConcurrentHashMap.newKeySet();
        while (!thread.waits(busy.isEmpty() ? IDLE_NS : 0)) {
            busy.addAll(replicas.get());
            failedAtNs.values().removeIf(atNs -> System.nanoTime() - atNs >= RETRY_NS);
            List<KeptReplica> due = List.copyOf(busy);
            busy.clear();
            guard.forEach(due, KeptReplica::isDiskHung, replica -> {
                if (thread.isOpen() && !failedAtNs.containsKey(replica) && step(replica)) {
                    busy.add(replica);
                }
            });
        }
    }

    /** Returns whether a filter was built. */
    private boolean step(KeptReplica replica) {
        long begunNs = System.nanoTime();
        try {
            return replica.updateFilters() && !thread.waits(System.nanoTime() - begunNs);
        } catch (IOException | RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("building a key filter of " + replica, e)) {
                LOG.warn("{}: building a key filter failed; retrying in a minute", replica, e);
            }
            failedAtNs.put(replica, System.nanoTime());
            return false;
        }
    }

    /** Ends the thread after the filter that is being built. */
    @Override
    public void close() {
        thread.close();
    }
}
