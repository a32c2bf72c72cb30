package io.barnabas.net.delay.rules;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntPredicate;

/**
 * Limits the memory of the large records that are being delivered. Without it, one such record for each partition of a large
 * topic could exhaust the heap of every node that takes over. Partitions that find no room wait in a queue.
 */
final class LargeRecords {

    /** Another record is admitted while the others take less. */
    static final long MAX_BYTES = 16 << 20;

    /** The size of the largest record of each partition, which delivers one at a time. */
    private final Map<Integer, Long> admitted = new HashMap<>();

    private final SequencedMap<Integer, Long> queue = new LinkedHashMap<>();

    /** Returns whether a partition may deliver a large record now; if not, it joins the queue. */
    boolean admit(int partition, long bytes) {
        boolean hasRoom = bytes <= admitted.getOrDefault(partition, 0L) || room() > 0;
        (hasRoom ? admitted : queue).merge(partition, bytes, Math::max);
        return hasRoom;
    }

    boolean isAdmitted(int partition) {
        return admitted.containsKey(partition);
    }

    boolean isQueued(int partition) {
        return queue.containsKey(partition);
    }

    /** Frees the room of the partitions that are done, and reserves it for the first ones of the queue until the next call. */
    void release(IntPredicate isBusy) {
        admitted.keySet().removeIf(partition -> !isBusy.test(partition));
        while (!queue.isEmpty() && room() > 0) {
            Map.Entry<Integer, Long> next = queue.pollFirstEntry();
            admitted.put(next.getKey(), next.getValue());
        }
    }

    private long room() {
        return MAX_BYTES - admitted.values().stream().mapToLong(Long::longValue).sum();
    }
}
