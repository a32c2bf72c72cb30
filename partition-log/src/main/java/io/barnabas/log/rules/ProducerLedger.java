package io.barnabas.log.rules;

import io.barnabas.log.rules.SequenceCheck.Duplicate;
import io.barnabas.log.rules.SequenceCheck.Fenced;
import io.barnabas.log.rules.SequenceCheck.Next;
import io.barnabas.log.rules.SequenceCheck.NotInTransaction;
import io.barnabas.log.rules.SequenceCheck.OutOfOrder;
import io.barnabas.log.rules.SequenceCheck.OutsideTransaction;
import io.barnabas.log.rules.SequenceCheck.TransactionBefore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks the idempotent producers of one partition: {@link #check} compares a batch with its producer's earlier ones, {@link
 * #record} remembers it. Not for several threads at once. A {@link #copy} shares everything until one of the two changes.
 *
 * <p>The rules are those of KIP-98 and KIP-360:
 *
 * <ul>
 *   <li>within an epoch the sequence follows the last one, and 0 follows {@link Integer#MAX_VALUE};
 *   <li>a higher epoch begins at sequence 0, a lower one is fenced;
 *   <li>a batch equal in sequences to one of the last five, or to one of the {@link FormerBatches}, is a duplicate;
 *   <li>an unknown producer may begin at any sequence: it was idle for long, or the topic was created anew under it. So may
 *       a producer of which only the end of a transaction is known, unless that transaction is the first of its epoch.
 * </ul>
 *
 * <p>A transaction begins with its first batch here and ends with a marker. While it is open, or its marker may still be
 * lost, {@code read_committed} consumers do not see the log from the transaction's first batch on.
 *
 * <p>Producers without an open transaction can be {@linkplain #evict evicted}. Batches can still be recorded for them, but a
 * check is right only after {@link #recall}.
 */
public final class ProducerLedger {

    private static final Next NEXT = new Next(true);
    private static final Next BEGINNING = new Next(false);

    private Map<Long, ProducerEntry> entries;
    private boolean shared;

    /** The first offsets of open transactions, and of those in {@link #ended}. */
    private final TreeSet<Long> unstable = new TreeSet<>();

    /** Transactions whose marker was not committed when {@link #stableOffset} was last called. */
    private final Deque<Ended> ended = new ArrayDeque<>();

    /** The producers whose entries include all that was evicted of them. */
    private Set<Long> recalled = new HashSet<>();

    private record Ended(long start, long markerOffset) {}

    /** Creates a ledger without producers. */
    public ProducerLedger() {
        this(new HashMap<>(), false);
    }

    private ProducerLedger(Map<Long, ProducerEntry> entries, boolean shared) {
        this.entries = entries;
        this.shared = shared;
    }

    /** Creates a ledger with entries, for example from a snapshot. */
    public static ProducerLedger of(Collection<ProducerEntry> entries) {
        Map<Long, ProducerEntry> byId = HashMap.newHashMap(entries.size());
        entries.forEach(entry -> byId.put(entry.producerId(), entry));
        ProducerLedger ledger = new ProducerLedger(byId, false);
        entries.stream()
                .filter(ProducerEntry::isInTransaction)
                .forEach(entry -> ledger.unstable.add(entry.transactionStart()));
        return ledger;
    }

    /** Checks whether a batch outside of transactions is its producer's next one. */
    public SequenceCheck check(BatchHeader header) {
        return check(header, Optional.empty());
    }

    /**
     * Checks whether a client's batch is its producer's next one; always so when the producer is not idempotent.
     *
     * @param permit the current leader's permit, when the coordinator has noted the partition in the batch's transaction
     */
    public SequenceCheck check(BatchHeader header, Optional<TransactionPermit> permit) {
        if (!header.isIdempotent()) {
            return NEXT;
        }
        Optional<ProducerEntry> known = Optional.ofNullable(entries.get(header.producerId()));
        if (known.isPresent()) {
            ProducerEntry entry = known.get();
            if (header.producerEpoch() < entry.epoch()) {
                return new Fenced("producer " + header.producerId() + " sent epoch " + header.producerEpoch()
                        + ", but its current epoch is " + entry.epoch());
            }
            Optional<ProducerEntry.Sent> twin = header.producerEpoch() == entry.epoch()
                    ? entry.find(header.baseSequence(), header.lastSequence())
                    : Optional.empty();
            if (twin.isPresent()) {
                return new Duplicate(twin.get().firstOffset(), twin.get().lastOffset());
            }
        }
        return checkTransaction(header, known, permit).orElseGet(() -> checkSequence(header, known));
    }

    private static Optional<SequenceCheck> checkTransaction(
            BatchHeader header, Optional<ProducerEntry> known, Optional<TransactionPermit> permit) {
        Optional<ProducerEntry> open = known.filter(ProducerEntry::isInTransaction);
        if (!header.isTransactional()) {
            return open.map(entry -> new OutsideTransaction("producer " + header.producerId()
                    + " has a transaction open here and sent a batch that does not belong to it"));
        }
        if (open.isPresent()) {
            return open.get().epoch() == header.producerEpoch()
                    ? Optional.empty()
                    : Optional.of(new TransactionBefore("the transaction of producer " + header.producerId()
                            + " with epoch " + open.get().epoch() + " has not ended here yet"));
        }
        long ended = known.map(ProducerEntry::markerOffset).orElse(ProducerEntry.NONE);
        return permit.filter(given -> ended < given.endOffset()).isPresent()
                ? Optional.empty()
                : Optional.of(new NotInTransaction());
    }

    private static SequenceCheck checkSequence(BatchHeader header, Optional<ProducerEntry> known) {
        int first = header.baseSequence();
        if (known.isEmpty()) {
            return BEGINNING;
        }
        boolean isSameEpoch = header.producerEpoch() == known.get().epoch();
        Optional<Integer> last = isSameEpoch ? known.get().lastSequence() : Optional.empty();
        if (last.isEmpty() && isSameEpoch && known.get().endNumber() > 1) {
            // With the older protocol sequences go on from one transaction to the next.
            return BEGINNING;
        }
        if (last.isEmpty()) {
            return first == 0
                    ? NEXT
                    : new OutOfOrder("producer " + header.producerId() + " started epoch " + header.producerEpoch()
                            + " at sequence " + first + " instead of 0");
        }
        int expected = (last.get() + 1) & Integer.MAX_VALUE;
        if (first == expected) {
            return NEXT;
        }
        Optional<ProducerEntry.Sent> twin =
                known.get().former().find(header, known.get().lastOffset());
        return twin.isPresent()
                ? new Duplicate(twin.get().firstOffset(), twin.get().lastOffset())
                : new OutOfOrder("producer " + header.producerId() + " sent sequences " + first + " to "
                        + header.lastSequence() + ", but sequence " + expected + " was expected");
    }

    /**
     * Checks whether a transaction marker is to be written. It is also written where the producer has no open transaction,
     * so that the epoch of a late batch is fenced.
     */
    public SequenceCheck checkEnd(TransactionEnd end) {
        ProducerEntry entry = entries.get(end.producerId());
        if (entry == null || end.producerEpoch() > entry.epoch()) {
            return NEXT;
        }
        boolean isSameEpoch = end.producerEpoch() == entry.epoch();
        boolean isRepeated = switch (end.toldBy()) {
            case EPOCH -> true;
            // Numbers wrap around.
            case NUMBER -> isSameEpoch && end.number() - entry.endNumber() <= 0;
            case NOTHING -> false;
        };
        if (isRepeated) {
            return new Duplicate(entry.markerOffset(), entry.markerOffset());
        }
        return isSameEpoch
                ? NEXT
                : new Fenced("producer " + end.producerId() + " has epoch " + entry.epoch()
                        + " here, its transaction of epoch " + end.producerEpoch() + " has ended");
    }

    /** The first offset of the producer's open transaction, or {@link ProducerEntry#NONE}. */
    public long transactionStart(long producerId) {
        ProducerEntry entry = entries.get(producerId);
        return entry == null ? ProducerEntry.NONE : entry.transactionStart();
    }

    /** The last stable offset: every transaction below has ended, by a committed marker. At most the high watermark. */
    public long stableOffset(long highWatermark) {
        while (!ended.isEmpty() && ended.getFirst().markerOffset() < highWatermark) {
            unstable.remove(ended.removeFirst().start());
        }
        return Math.min(highWatermark, firstUnstable(highWatermark));
    }

    /**
     * The first offset of all transactions that have not ended by a committed marker; {@code otherwise} when there are none.
     */
    public long firstUnstable(long otherwise) {
        return unstable.isEmpty() ? otherwise : unstable.first();
    }

    /**
     * Records a batch that is in the log, with its final offset. The batch is not checked, so that a replay ends where the
     * first run did. Its largest timestamp counts as the time at which it was seen.
     */
    public void record(BatchHeader header) {
        record(header, header.maxTimestamp());
    }

    /**
     * Records a batch that is in the log.
     *
     * @param seenMs the time of day, by which {@link #expire} counts. Better than the records' own timestamps: a producer
     *     that replays old records is not idle
     */
    public void record(BatchHeader header, long seenMs) {
        if (!header.isIdempotent()) {
            return;
        }
        own();
        ProducerEntry before = entries.get(header.producerId());
        ProducerEntry after = before == null ? ProducerEntry.first(header, seenMs) : before.plus(header, seenMs);
        entries.put(header.producerId(), after);
        if (after.isInTransaction()) {
            unstable.add(after.transactionStart());
        }
    }

    /** Records a transaction marker that is in the log, with the number of the transaction that it ends. */
    public void recordEnd(BatchHeader marker, int number, long seenMs) {
        own();
        ProducerEntry before = entries.get(marker.producerId());
        if (before == null) {
            entries.put(marker.producerId(), ProducerEntry.firstEnd(marker, number, seenMs));
            return;
        }
        entries.put(marker.producerId(), before.ended(marker, number, seenMs));
        if (before.isInTransaction()) {
            ended.add(new Ended(before.transactionStart(), marker.lastOffset()));
        }
    }

    /**
     * Forgets producers that were last seen more than {@code idleMs} ago, unless they have a transaction open.
     *
     * @param nowMs the time of day to measure from
     */
    public void expire(long nowMs, long idleMs) {
        long oldest = nowMs - idleMs;
        if (entries.values().stream().anyMatch(entry -> isIdle(entry, oldest))) {
            own();
            entries.values().removeIf(entry -> isIdle(entry, oldest));
            recalled.retainAll(entries.keySet());
        }
    }

    /** Adds an entry of a snapshot. */
    public void put(ProducerEntry entry) {
        own();
        entries.put(entry.producerId(), entry);
        if (entry.isInTransaction()) {
            unstable.add(entry.transactionStart());
        }
    }

    /** Adds a transaction that has ended before a snapshot, by a marker that may still be lost; in the order of the markers. */
    public void putEnded(long firstOffset, long markerOffset) {
        unstable.add(firstOffset);
        ended.add(new Ended(firstOffset, markerOffset));
    }

    public Optional<ProducerEntry> entry(long producerId) {
        return Optional.ofNullable(entries.get(producerId));
    }

    /** The number of producers without an open transaction. */
    public int evictable() {
        return entries.size() - (unstable.size() - ended.size());
    }

    /** Removes and returns the producers without an open transaction, except for a number that have written last. */
    public List<ProducerEntry> evict(int kept) {
        long[] offsets = entries.values().stream()
                .filter(entry -> !entry.isInTransaction())
                .mapToLong(ProducerEntry::newestOffset)
                .sorted()
                .toArray();
        if (offsets.length <= kept) {
            return List.of();
        }
        long newestEvicted = offsets[offsets.length - kept - 1];
        List<ProducerEntry> evicted = new ArrayList<>(offsets.length - kept);
        // A new map, since a table never shrinks.
        Map<Long, ProducerEntry> left = new HashMap<>();
        entries.forEach((id, entry) -> {
            if (entry.isInTransaction() || entry.newestOffset() > newestEvicted) {
                left.put(id, entry);
            } else {
                evicted.add(entry);
            }
        });
        entries = left;
        shared = false;
        recalled = recalled.stream().filter(left::containsKey).collect(Collectors.toCollection(HashSet::new));
        return evicted;
    }

    /**
     * Adds what was evicted of a producer, and runs the checks that have waited for it. A producer that is still unknown after
     * them leaves no trace.
     */
    public void recall(long producerId, Optional<ProducerEntry> evicted, Runnable checks) {
        evicted.ifPresent(
                found -> put(entry(producerId).map(known -> known.join(found)).orElse(found)));
        recalled.add(producerId);
        checks.run();
        if (!entries.containsKey(producerId)) {
            recalled.remove(producerId);
        }
    }

    /** Whether a producer has not been evicted since its {@link #recall}. */
    public boolean isRecalled(long producerId) {
        return recalled.contains(producerId);
    }

    private static boolean isIdle(ProducerEntry entry, long oldest) {
        return entry.seenMs() < oldest && !entry.isInTransaction();
    }

    /**
     * Returns the ledger as it was when the log ended at an offset, as far as that is remembered.
     *
     * @param most the most producers to return; those seen last are preferred
     */
    public ProducerLedger before(long offset, int most) {
        return of(entries.values().stream()
                .flatMap(entry -> entry.before(offset).stream())
                .sorted(Comparator.comparingLong(ProducerEntry::seenMs).reversed())
                .limit(most)
                .toList());
    }

    /** Returns a copy that changes independently from here on. */
    public ProducerLedger copy() {
        shared = true;
        ProducerLedger copy = new ProducerLedger(entries, true);
        copy.unstable.addAll(unstable);
        copy.ended.addAll(ended);
        return copy;
    }

    /** The entries, in no order; those of a {@link #copy} stay as they are now. */
    public Collection<ProducerEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /** The number of known producers. */
    public int size() {
        return entries.size();
    }

    private void own() {
        if (shared) {
            entries = new HashMap<>(entries);
            shared = false;
        }
    }
}
