package io.barnabas.net.broker.offsets;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;

/** Keeps the batches that were added last, up to a number of bytes. Their ranges may overlap. Not thread-safe. */
final class BatchCache {

    /** The memory of the objects around a batch's bytes. */
    private static final int OVERHEAD_BYTES = 220;

    private final long maxBytes;
    private final NavigableMap<Position, OffsetsBatch> byStart = new TreeMap<>();
    private final SequencedSet<Position> byAge = new LinkedHashSet<>();
    private long bytes;

    BatchCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds a batch. The newest one is kept whatever its size. */
    void add(OffsetsBatch batch) {
        remove(batch.from());
        byStart.put(batch.from(), batch);
        byAge.addLast(batch.from());
        bytes += OVERHEAD_BYTES + batch.sizeInBytes();
        while (bytes > maxBytes && byAge.size() > 1) {
            remove(byAge.getFirst());
        }
    }

    private void remove(Position start) {
        OffsetsBatch removed = byStart.remove(start);
        if (removed != null) {
            byAge.remove(start);
            bytes -= OVERHEAD_BYTES + removed.sizeInBytes();
        }
    }

    /** Returns the batch that starts last at or before a position, if its range has the position. */
    Optional<OffsetsBatch> find(Position position) {
        return Optional.ofNullable(byStart.floorEntry(position))
                .map(Map.Entry::getValue)
                .filter(batch -> batch.from().partition() == position.partition() && position.offset() < batch.to());
    }

    long sizeInBytes() {
        return bytes;
    }

    void clear() {
        byStart.clear();
        byAge.clear();
        bytes = 0;
    }
}
