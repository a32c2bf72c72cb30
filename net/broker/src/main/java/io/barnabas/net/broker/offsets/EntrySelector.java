package io.barnabas.net.broker.offsets;

import io.barnabas.metadata.GroupLog.Entry;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Selects the first entries from a position on, up to a number of bytes, from a scan that finds them in no order. */
final class EntrySelector implements Consumer<Entry> {

    private static final Comparator<Entry> BY_OFFSET = Comparator.comparingLong(Entry::offset);

    private final Position from;
    private final long maxBytes;
    private final PriorityQueue<Entry> highestFirst = new PriorityQueue<>(BY_OFFSET.reversed());
    private long bytes;

    /** The lowest offset that did not fit. No later one may be taken, or the page would have a hole. */
    private long limit = Long.MAX_VALUE;

    EntrySelector(Position from, long maxBytes) {
        this.from = from;
        this.maxBytes = maxBytes;
    }

    Position from() {
        return from;
    }

    @Override
    public void accept(Entry entry) {
        if (entry.offset() < from.offset() || entry.offset() >= limit) {
            return;
        }
        highestFirst.add(entry);
        bytes += entry.sizeInBytes();
        while (bytes > maxBytes && highestFirst.size() > 1) {
            Entry dropped = highestFirst.remove();
            bytes -= dropped.sizeInBytes();
            limit = dropped.offset();
        }
    }

    List<OffsetsBatch> batches() {
        return OffsetsBatch.of(from, highestFirst.stream().sorted(BY_OFFSET).toList());
    }
}
