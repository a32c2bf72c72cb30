package io.barnabas.net.common.record;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Searches the partitions of a topic, from their ends back or from their beginnings on. It goes in steps, so that early
 * matches can be shown early, and returns the records of each step in the order of time.
 *
 * @param <T> the form in which records are returned
 */
public final class RecordSearch<T> {

    private static final long WINDOW = 5_000;

    /** The factor by which the records of one step may exceed the memory before they are passed to the sink. */
    private static final int OVERRUN = 4;

    private final List<? extends Partition<T>> partitions;
    private final long limit;
    private final long mostHeld;
    private final Sink<T> sink;
    private long given;

    /**
     * Creates a search; nothing is read before {@link #newest} or {@link #oldest} is called.
     *
     * @param limit the number of records wanted
     * @param mostHeld the bytes of records that may be held in memory at once
     */
    public RecordSearch(List<? extends Partition<T>> partitions, long limit, long mostHeld, Sink<T> sink) {
        this.partitions = partitions;
        this.limit = limit;
        this.mostHeld = mostHeld;
        this.sink = sink;
    }

    /** A partition that is searched. */
    public interface Partition<T> {

        /** The first offset that is searched. */
        long start();

        /** The offset after the last one that is searched. */
        long end();

        /**
         * Passes the matching records from an offset on, below another, to {@code take}, until that returns false. Returns
         * the offset to go on from; the same offset when there are no more records.
         */
        long read(long from, long below, Predicate<Found<T>> take) throws IOException;
    }

    /**
     * A record that matches.
     *
     * @param size its approximate size in memory
     */
    public record Found<T>(int partition, long offset, long timestamp, long size, T record) {

        private static final Comparator<Found<?>> BY_TIME = Comparator.<Found<?>>comparingLong(Found::timestamp)
                .thenComparingLong(Found::offset)
                .thenComparingInt(Found::partition);
    }

    /** Receives the records that are found. */
    public interface Sink<T> {

        void take(T record) throws IOException;

        /** Called after each read. */
        default void progress() throws IOException {}

        /** Called after each step. */
        default void flush() throws IOException {}
    }

    /** Finds the newest records, newest first, until there are enough, or no more can be held in memory. */
    public void newest() throws IOException {
        Map<Partition<T>, Long> ends = new HashMap<>();
        partitions.forEach(partition -> ends.put(partition, partition.end()));
        boolean more = true;
        for (long step = Math.clamp(limit, 1, WINDOW); more && given < limit; step = Math.min(4 * step, 16 * WINDOW)) {
            more = false;
            Newest<T> found = new Newest<>(limit - given, mostHeld);
            for (Partition<T> partition : partitions) {
                long end = Objects.requireNonNull(ends.get(partition));
                long begin = Math.max(partition.start(), end - step);
                read(partition, begin, end, found::add);
                ends.put(partition, begin);
                more |= begin > partition.start();
            }
            give(found.records.stream().sorted(Found.BY_TIME.reversed()).toList());
            // Older records must not be shown without those that were left out.
            more &= !found.isFull;
        }
    }

    /** Finds the oldest records, oldest first. */
    public void oldest() throws IOException {
        Map<Partition<T>, Long> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, partition.start()));
        long share = mostHeld / Math.max(1, partitions.size());
        boolean more = true;
        for (long step = Math.clamp(limit, 1, WINDOW); more && given < limit; step = Math.min(4 * step, 16 * WINDOW)) {
            more = false;
            List<Found<T>> found = new ArrayList<>();
            long heldInAll = 0;
            for (Partition<T> partition : partitions) {
                long from = Objects.requireNonNull(positions.get(partition));
                long below = Math.min(partition.end(), from + step);
                long[] held = {0};
                long next = read(partition, from, below, one -> {
                    found.add(one);
                    held[0] += one.size();
                    return held[0] < share;
                });
                positions.put(partition, next);
                more |= next < partition.end();
                heldInAll += held[0];
                // Each partition adds at least one record, so large records of many partitions cannot all be sorted.
                if (heldInAll / OVERRUN > mostHeld) {
                    found.sort(Found.BY_TIME);
                    give(found);
                    found.clear();
                    heldInAll = 0;
                }
            }
            found.sort(Found.BY_TIME);
            give(found);
        }
    }

    /** Returns the offset to go on from, which is below {@code below} only after {@code take} has returned false. */
    private long read(Partition<T> partition, long from, long below, Predicate<Found<T>> take) throws IOException {
        boolean[] goesOn = {true};
        long next = from;
        while (next < below && goesOn[0]) {
            long after = partition.read(next, below, one -> goesOn[0] = take.test(one));
            sink.progress();
            if (after == next) {
                return below;
            }
            // A batch may extend beyond the limit.
            next = Math.min(after, below);
        }
        return next;
    }

    private void give(List<Found<T>> found) throws IOException {
        for (Found<T> one : found.subList(0, (int) Math.min(found.size(), limit - given))) {
            sink.take(one.record());
            given++;
        }
        sink.flush();
    }

    /** Keeps the newest of the records that are added: as many as are wanted, or as fit into memory. */
    private static final class Newest<T> {
        private final PriorityQueue<Found<T>> records = new PriorityQueue<>(Found.BY_TIME);
        private final long most;
        private final long mostHeld;
        private long held;
        private boolean isFull;

        Newest(long most, long mostHeld) {
            this.most = most;
            this.mostHeld = mostHeld;
        }

        /** @return always true, since a newer record may follow */
        boolean add(Found<T> record) {
            records.add(record);
            held += record.size();
            while (records.size() > most || held > mostHeld && records.size() > 1) {
                held -= records.remove().size();
                isFull = true;
            }
            return true;
        }
    }
}
