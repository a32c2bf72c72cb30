package io.barnabas.log.upkeep;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives each periodic task of a node the replicas that have changed since its last run, so that idle replicas cost nearly
 * nothing. What becomes due by time alone is found by a sweep of all replicas. Sweeps are the further apart the more replicas
 * there are: a task visits a thousand idle replicas a second at most.
 */
public final class Worklists<R> {

    private static final long SWEEP_NS_PER_REPLICA = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<UUID, R> replicas;
    private final Supplier<? extends Collection<UUID>> changes;
    private final LongSupplier nanoTime;
    /** The lists of the tasks that have run; others would only collect changes. */
    private final List<Worklist> inUse = new ArrayList<>();

    /**
     * @param replicas the replicas of the node, by partition
     * @param changes returns the partitions that have changed since its last call
     */
    public Worklists(Map<UUID, R> replicas, Supplier<? extends Collection<UUID>> changes, LongSupplier nanoTime) {
        this.replicas = replicas;
        this.changes = changes;
        this.nanoTime = nanoTime;
    }

    /** Returns the worklist of one task, which supplies the replicas for each of its runs. The first run gets all. */
    public Supplier<List<R>> newList() {
        return new Worklist();
    }

    private final class Worklist implements Supplier<List<R>> {

        // Guarded by the outer object.
        private Set<UUID> changed = new HashSet<>();
        private long sweptAtNs;

        @Override
        public List<R> get() {
            Set<UUID> taken;
            boolean sweeps;
            synchronized (Worklists.this) {
                Collection<UUID> fresh = changes.get();
                inUse.forEach(list -> list.changed.addAll(fresh));
                taken = changed;
                changed = new HashSet<>();
                sweeps = beginsSweep();
            }
            return sweeps
                    ? List.copyOf(replicas.values())
                    : taken.stream().map(replicas::get).filter(Objects::nonNull).toList();
        }

        private boolean beginsSweep() {
            long nowNs = nanoTime.getAsLong();
            if (!inUse.contains(this)) {
                inUse.add(this);
            } else if (nowNs - sweptAtNs < replicas.size() * SWEEP_NS_PER_REPLICA) {
                return false;
            }
            sweptAtNs = nowNs;
            return true;
        }
    }
}
