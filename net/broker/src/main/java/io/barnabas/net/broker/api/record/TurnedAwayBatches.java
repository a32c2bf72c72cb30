package io.barnabas.net.broker.api.record;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/**
 * Remembers for a short time which batches of idempotent producers this node has refused although the producers will send
 * them again, for example because the node was not the leader yet. A producer sends several batches ahead, so later ones may
 * arrive after the node has begun to accept them, but before the first one arrives again.
 *
 * <p>Producers retry in order. So when the lowest refused batch arrives again, no batch before it is unanswered, also not at
 * another node. Only then may a producer that a partition does not know begin at a sequence other than 0.
 */
final class TurnedAwayBatches {

    /**
     * How long a refused batch is remembered: as long as clients wait for a response, and so as long as batches sent ahead
     * can be under way to a busy node.
     */
    private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(30);

    /** The age from which an entry gives way to a new one: twice the default of {@code retry.backoff.max.ms}. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int MOST = 10_000;

    private final LongSupplier clockNs;
    private final Map<Writer, TurnedAway> lowest = new LinkedHashMap<>();
    /** When the latest batch was refused. Usually that is long ago, and no thread needs the lock. */
    private volatile long newestNs;

    /**
     * A producer that writes to a partition.
     *
     * @param topicId the topic's id, if the request names the topic by id
     */
    record Writer(Uuid topicId, String topic, int partition, long producerId, short epoch) {}

    private record TurnedAway(int sequence, long atNs) {}

    TurnedAwayBatches(LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.newestNs = clockNs.getAsLong() - MEMORY_NS - 1;
    }

    /** Remembers a refused batch that the producer has to send again. */
    synchronized void add(Writer writer, int sequence) {
        long now = clockNs.getAsLong();
        TurnedAway before = lowest.remove(writer);
        boolean isLowest = before == null || isPast(before, now) || !isBefore(before.sequence(), sequence);
        // Later batches, which are refused because of the lowest one, do not extend its time.
        lowest.put(writer, isLowest ? new TurnedAway(sequence, now) : before);
        // Only the oldest entries are checked: when leadership moves, thousands of producers have batches refused at
        // once.
        Iterator<TurnedAway> eldest = lowest.values().iterator();
        while (now - eldest.next().atNs() > (lowest.size() > MOST ? RETRY_NS : MEMORY_NS)) {
            eldest.remove();
        }
        if (lowest.size() > MOST) {
            // If new entries displaced those whose retry is due, no retry would ever be recognized.
            lowest.remove(writer);
        }
        newestNs = now;
    }

    /**
     * Forgets a producer's refused batch when that batch or a later one was accepted: the partition then knows the next
     * sequence. A batch that was sent before the refused ones may be acknowledged after them, and changes nothing.
     */
    void taken(Writer writer, int lastSequence) {
        if (isQuiet()) {
            return;
        }
        synchronized (this) {
            TurnedAway found = lowest.get(writer);
            if (found != null && !isBefore(lastSequence, found.sequence())) {
                lowest.remove(writer);
            }
        }
    }

    /** Whether a batch with a lower sequence was refused and has to arrive first. */
    boolean isEarlierMissing(Writer writer, int sequence) {
        if (isQuiet()) {
            return false;
        }
        synchronized (this) {
            TurnedAway found = lowest.get(writer);
            return found != null && !isPast(found, clockNs.getAsLong()) && isBefore(found.sequence(), sequence);
        }
    }

    /** Whether a batch has been refused before, and no batch with a lower sequence has. */
    synchronized boolean isOldest(Writer writer, int sequence) {
        TurnedAway found = lowest.get(writer);
        return found != null && found.sequence() == sequence;
    }

    private boolean isQuiet() {
        return clockNs.getAsLong() - newestNs > MEMORY_NS;
    }

    private static boolean isPast(TurnedAway turnedAway, long nowNs) {
        return nowNs - turnedAway.atNs() > MEMORY_NS;
    }

    /** Compares sequences, which wrap around: 0 follows {@link Integer#MAX_VALUE}. */
    private static boolean isBefore(int one, int other) {
        int distance = (other - one) & Integer.MAX_VALUE;
        return distance != 0 && distance < 1 << 30;
    }
}
