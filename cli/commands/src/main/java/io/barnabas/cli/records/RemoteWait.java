package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.ReplicaConditions;
import io.barnabas.net.admin.report.RemoteCondition;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A watch on a consumer that tells on standard error when its records wait for the remote storage, and why. The Fetch response
 * has no room for that, so the leaders are asked once the consumer has stood still for some seconds.
 */
public final class RemoteWait implements AutoCloseable {

    /** How long a consumer stands still before the leaders are asked. */
    private static final Duration STALL = Duration.ofSeconds(3);

    /** The position of a consumer that is still looking up its first offset. */
    private static final long UNKNOWN = -1;

    private final Function<Map<TopicPartition, Long>, Optional<String>> diagnosis;
    private final PrintWriter err;
    private final Duration stall;
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private Map<TopicPartition, Long> behind = Map.of();
    private long checkedNanos = System.nanoTime();
    private CompletableFuture<?> asking = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;

    public RemoteWait(ClusterClient cluster, PrintWriter err) {
        this(positions -> diagnose(cluster, positions), err, STALL);
    }

    RemoteWait(Function<Map<TopicPartition, Long>, Optional<String>> diagnosis, PrintWriter err, Duration stall) {
        this.diagnosis = diagnosis;
        this.err = err;
        this.stall = stall;
    }

    /** Returns a watch for topics that are not tiered. */
    static RemoteWait none() {
        return new RemoteWait(positions -> Optional.empty(), new PrintWriter(Writer.nullWriter()), STALL);
    }

    /** Notes the consumer's positions; called between polls. The leaders are asked on another thread. */
    void check(Consumer<?, ?> consumer) {
        if (System.nanoTime() - checkedNanos < stall.toNanos()) {
            return;
        }
        checkedNanos = System.nanoTime();
        Map<TopicPartition, Long> stalled = new HashMap<>(behind);
        behind = behind(consumer);
        stalled.entrySet().retainAll(behind.entrySet());
        if (!stalled.isEmpty() && asking.isDone()) {
            asking = CompletableFuture.runAsync(() -> explain(stalled), Thread::startVirtualThread);
        }
    }

    /** Tells at once if a consumer that is about to end has unread records in the remote storage. */
    void checkNow(Consumer<?, ?> consumer) {
        explain(behind(consumer));
    }

    /** Returns the positions that are not known to be at the end of their partition. */
    private static Map<TopicPartition, Long> behind(Consumer<?, ?> consumer) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        for (TopicPartition partition : consumer.assignment()) {
            try {
                long position = consumer.position(partition, Duration.ZERO);
                if (consumer.currentLag(partition).orElse(1) > 0) {
                    positions.put(partition, position);
                }
            } catch (TimeoutException e) {
                positions.put(partition, UNKNOWN);
            }
        }
        return positions;
    }

    /**
     * Runs a lookup of offsets, and repeats it after a timeout if it has waited for the remote storage. That includes a storage
     * that came back too late for this attempt.
     */
    <T> T lookUp(Collection<TopicPartition> partitions, Supplier<T> lookup) {
        Map<TopicPartition, Long> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, UNKNOWN));
        while (true) {
            CompletableFuture<Boolean> hasWaited = CompletableFuture.supplyAsync(
                    () -> explain(positions),
                    CompletableFuture.delayedExecutor(
                            stall.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread));
            try {
                return lookup.get();
            } catch (TimeoutException e) {
                if (!hasWaited.join() && !explain(positions)) {
                    throw e;
                }
            } finally {
                hasWaited.cancel(false);
            }
        }
    }

    /** Returns whether any of the positions waits for the remote storage, and tells each cause once. */
    boolean explain(Map<TopicPartition, Long> positions) {
        Optional<String> cause = positions.isEmpty() ? Optional.empty() : diagnosis.apply(positions);
        cause.filter(line -> !isClosed && told.add(line)).ifPresent(line -> {
            err.println(line);
            err.flush();
        });
        return cause.isPresent();
    }

    private static Optional<String> diagnose(ClusterClient cluster, Map<TopicPartition, Long> positions) {
        try (Admin admin = cluster.admin()) {
            // Unlike the cause, the local start offset is told to users who may not describe the cluster.
            List<TopicPartition> remote = cluster
                    .offsetsOfLed(
                            admin, positions.keySet(), OffsetSpec.earliestLocal(), IsolationLevel.READ_UNCOMMITTED)
                    .entrySet()
                    .stream()
                    .filter(local -> Math.max(0, positions.getOrDefault(local.getKey(), UNKNOWN))
                            < local.getValue().offset())
                    .map(Map.Entry::getKey)
                    .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                    .toList();
            return ReplicaConditions.remoteTrouble(cluster, admin, remote, RemoteCondition::readTrouble)
                    .or(() -> remote.stream()
                            .filter(partition -> positions.getOrDefault(partition, UNKNOWN) != UNKNOWN)
                            .findFirst()
                            .map(partition ->
                                    PartitionRef.name(partition) + " waits for a download from the remote storage"));
        } catch (CommandFailedException e) {
            // The cluster is away, or too old to know tiers; the consumer reports the first itself.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
