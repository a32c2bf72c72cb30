package io.barnabas.log.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one idempotent producer on one partition.
 *
 * @param producerId the producer's id
 * @param epoch the producer's newest epoch in the log
 * @param batches the producer's last batches of that epoch, oldest first, at most {@link #REMEMBERED}
 * @param transactionStart offset of the first batch of its open transaction, or {@link #NONE}
 * @param markerOffset offset of the last marker that ended one of its transactions here, or {@link #NONE}
 * @param endNumber number of the last transaction of its epoch that ended here, see {@link io.barnabas.log.rules.TransactionEnd}
 * @param seenMs when its last batch or marker was seen, in milliseconds since 1970
 * @param former its last batches of that epoch under former leaders
 */
public record ProducerEntry(
        long producerId,
        short epoch,
        List<Sent> batches,
        long transactionStart,
        long markerOffset,
        int endNumber,
        long seenMs,
        FormerBatches former) {

    /**
     * The number of batches remembered: an idempotent producer has at most five requests in flight to a node, so a retry is
     * one of the last five that a leader has stored.
     */
    public static final int REMEMBERED = 5;

    /** No offset. */
    public static final long NONE = -1;

    /**
     * One stored batch.
     *
     * @param firstSequence sequence of its first record
     * @param lastSequence sequence of its last record
     * @param firstOffset offset of its first record
     * @param lastOffset offset of its last record
     */
    public record Sent(int firstSequence, int lastSequence, long firstOffset, long lastOffset) {

        static Sent of(BatchHeader header) {
            return new Sent(header.baseSequence(), header.lastSequence(), header.baseOffset(), header.lastOffset());
        }

        /** Returns the newest batches of two lists, oldest first. */
        static List<Sent> union(List<Sent> some, List<Sent> others, int most) {
            List<Sent> all = Stream.concat(some.stream(), others.stream())
                    .distinct()
                    .sorted(Comparator.comparingLong(Sent::firstOffset))
                    .toList();
            return all.subList(Math.max(0, all.size() - most), all.size());
        }
    }

    public ProducerEntry {
        batches = List.copyOf(batches);
        if (batches.size() > REMEMBERED || batches.isEmpty() && markerOffset == NONE) {
            throw new IllegalArgumentException(
                    "a producer is known by 1 to " + REMEMBERED + " batches, or by a marker, not by " + batches.size());
        }
    }

    /** Creates the entry of an unknown producer from its first batch. */
    static ProducerEntry first(BatchHeader batch, long seenMs) {
        return new ProducerEntry(
                batch.producerId(),
                batch.producerEpoch(),
                List.of(Sent.of(batch)),
                batch.isTransactional() ? batch.baseOffset() : NONE,
                NONE,
                0,
                seenMs,
                new FormerBatches(batch.partitionLeaderEpoch(), List.of()));
    }

    /** Creates the entry of an unknown producer from a transaction marker. */
    static ProducerEntry firstEnd(BatchHeader marker, int number, long seenMs) {
        return new ProducerEntry(
                marker.producerId(),
                marker.producerEpoch(),
                List.of(),
                NONE,
                marker.lastOffset(),
                number,
                seenMs,
                FormerBatches.NONE);
    }

    /** Returns the entry with one more batch. */
    ProducerEntry plus(BatchHeader batch, long seenMs) {
        boolean isSameEpoch = batch.producerEpoch() == epoch;
        List<Sent> next = new ArrayList<>(isSameEpoch ? batches : List.of());
        if (next.size() == REMEMBERED) {
            next.removeFirst();
        }
        next.add(Sent.of(batch));
        return new ProducerEntry(
                producerId,
                batch.producerEpoch(),
                next,
                batch.isTransactional() && !isInTransaction() ? batch.baseOffset() : transactionStart,
                markerOffset,
                isSameEpoch ? endNumber : 0,
                seenMs,
                isSameEpoch
                        ? former.next(batch.partitionLeaderEpoch(), batches)
                        : new FormerBatches(batch.partitionLeaderEpoch(), List.of()));
    }

    /** Returns the entry after the end of the producer's transaction. */
    ProducerEntry ended(BatchHeader marker, int number, long seenMs) {
        return new ProducerEntry(
                producerId,
                marker.producerEpoch(),
                marker.producerEpoch() == epoch ? batches : List.of(),
                NONE,
                marker.lastOffset(),
                number,
                seenMs,
                FormerBatches.NONE);
    }

    /** Combines any number of entries of one producer, given in any order; empty when there are none. */
    public static Optional<ProducerEntry> joinAll(Stream<ProducerEntry> entries) {
        // Oldest first. Otherwise each part of a former leader's batches counts as its last, and displaces those of
        // earlier leaders.
        return entries.sorted(Comparator.comparingLong(ProducerEntry::newestOffset))
                .reduce(ProducerEntry::join);
    }

    /**
     * Combines two entries of one producer that describe different or overlapping parts of a log, in any order. A producer has
     * several entries if it was evicted from the heap and has continued. For more than two, use {@link #joinAll}.
     */
    public ProducerEntry join(ProducerEntry other) {
        if (other.newestOffset() > newestOffset()) {
            return other.join(this);
        }
        boolean isSameEpoch = other.epoch == epoch;
        List<Sent> all = isSameEpoch ? Sent.union(other.batches, batches, REMEMBERED) : batches;
        return new ProducerEntry(
                producerId,
                epoch,
                all,
                transactionStart,
                Math.max(markerOffset, other.markerOffset),
                isSameEpoch && other.markerOffset > markerOffset ? other.endNumber : endNumber,
                Math.max(seenMs, other.seenMs),
                // A marker ends all retries.
                isSameEpoch && markerOffset <= other.markerOffset ? former.after(other.former, other.batches) : former);
    }

    /** The offset of the producer's newest record or marker. */
    public long newestOffset() {
        return Math.max(lastOffset(), markerOffset);
    }

    /** Whether the producer has an open transaction on this partition. */
    public boolean isInTransaction() {
        return transactionStart != NONE;
    }

    /** The sequence of the producer's last batch; empty when it has sent none in its epoch. */
    public Optional<Integer> lastSequence() {
        return batches.isEmpty()
                ? Optional.empty()
                : Optional.of(batches.getLast().lastSequence());
    }

    /** Returns the entry as it was when the log ended at an offset; empty when nothing from before is remembered. */
    public Optional<ProducerEntry> before(long offset) {
        List<Sent> earlier =
                batches.stream().filter(sent -> sent.lastOffset() < offset).toList();
        long marker = markerOffset < offset ? markerOffset : NONE;
        long start = transactionStart < offset ? transactionStart : NONE;
        return earlier.isEmpty() && marker == NONE
                ? Optional.empty()
                : Optional.of(new ProducerEntry(
                        producerId, epoch, earlier, start, marker, endNumber, seenMs, FormerBatches.NONE));
    }

    /** The last offset of the producer's newest batch, or of its marker: compaction keeps at least the header there. */
    public long lastOffset() {
        return batches.isEmpty() ? markerOffset : batches.getLast().lastOffset();
    }

    Optional<Sent> find(int firstSequence, int lastSequence) {
        return batches.stream()
                .filter(sent -> sent.firstSequence() == firstSequence && sent.lastSequence() == lastSequence)
                .findFirst();
    }
}
