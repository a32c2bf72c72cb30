package io.barnabas.net.feature.share.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.metadata.rules.group.OffsetRanges;
import io.barnabas.metadata.rules.group.OffsetRanges.Range;
import io.barnabas.net.feature.share.rules.DeliveryState.Done;
import io.barnabas.net.feature.share.rules.ShareLedger.KnownRun;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records of a {@link ShareLedger} may be delivered under {@code share.order=key}: those whose earlier records with
 * the same key are all durably finished. The first record of a key that is not durably finished is its head.
 *
 * <p>Nothing here is stored. A new leader scans the keys of the unfinished records again. An offset at which it finds no record
 * could have any key on another replica, which compacts at other times. So all later records wait until that offset is durably
 * finished.
 */
public final class KeyOrder {

    /** Scanning pauses while this many records wait behind heads. */
    public static final int MAX_WAITING = 100_000;

    /** The heap for a head with its key, which is the most that a scanned record can take. */
    public static final int HEAD_BYTES = 400;

    private static final int WAITING_BYTES = 24;
    private static final int FEW_HEADS = 8;

    /**
     * A record's key. Two keys with the same hash only wait for each other.
     *
     * @param prefix its first bytes, for people
     */
    @SuppressWarnings("ArrayRecordComponent") // Only the hash is compared.
    public record Key(long hash, byte[] prefix, boolean isWhole) {}

    /** A record that was found in the log. */
    public record Scanned(long offset, @Nullable Key key) {}

    /** A key with records that have waited behind its present head since a time. */
    public record Blocked(Key key, long head, int records, long sinceMs) {}

    /** The offsets of one key, from its head on. */
    private static final class Chain {
        private final @Nullable Key key;
        private Deque<Long> offsets = new ArrayDeque<>(1);
        private int removed;
        private long blockedSinceMs;

        Chain(@Nullable Key key) {
            this.key = key;
        }

        Long removeHead() {
            Long head = offsets.removeFirst();
            if (++removed > offsets.size() / 3 + 8) {
                // A deque never shrinks by itself.
                offsets = new ArrayDeque<>(offsets);
                removed = 0;
            }
            return head;
        }
    }

    private final ShareLedger ledger;
    private final RecordStates states;
    /** All collections are trees, since a hash table would keep its largest size. */
    private final Map<Long, Chain> byKey = new TreeMap<>();

    private final NavigableMap<Long, Chain> byHead = new TreeMap<>();
    private final NavigableSet<Long> undeliveredHeads = new TreeSet<>();
    private final Set<Chain> blocked = new TreeSet<>(
            Comparator.comparingLong(chain -> requireNonNull(chain.key).hash()));
    /** The scanned offsets without a record that are not durably finished. */
    private final OffsetRanges<Boolean> unknown = new OffsetRanges<>();

    private long scannedBelow;
    private int waiting;

    public KeyOrder(ShareLedger ledger) {
        this.ledger = ledger;
        this.states = ledger.states();
    }

    /** The offset at which scanning continues. */
    public long scanOffset() {
        return states.nextUnfinished(scannedBelow);
    }

    /** Whether little work is left among the scanned records, or records that take locks are not scanned yet. */
    public boolean needsScan() {
        return undeliveredHeads.size() < FEW_HEADS || states.nextDelivered(scannedBelow) != OffsetRanges.NONE;
    }

    /** Returns the first unfinished offsets from one on, in order. */
    public long[] unfinished(long from, int count) {
        long[] offsets = new long[count];
        long next = from;
        for (int i = 0; i < count; ) {
            Range<DeliveryState> range = states.from(next);
            for (; !(range.value() instanceof Done) && next <= range.last() && i < count; next++) {
                offsets[i++] = next;
            }
            next = range.last() + 1;
        }
        return offsets;
    }

    /**
     * Takes the result of a read, and skips the offsets that have no record for members.
     *
     * @param from at most the {@link #scanOffset}; a lower one reads records again
     * @param records at least all unfinished ones between the bounds, in order
     */
    public void read(long from, long below, List<Scanned> records, long nowMs) {
        long next = from;
        for (Scanned record : records) {
            skip(next, record.offset());
            next = record.offset() + 1;
            if (record.offset() >= scannedBelow) {
                scannedBelow = next;
                add(record, nowMs);
            }
        }
        skip(next, below);
    }

    private void skip(long from, long below) {
        ledger.skip(from, below - 1);
        if (below > scannedBelow) {
            states.notDurablyDone(scannedBelow, below - 1)
                    .forEach(range -> unknown.put(range.first(), range.last(), true));
            scannedBelow = below;
        }
    }

    private void add(Scanned record, long nowMs) {
        if (isDurablyDone(record.offset())) {
            return;
        }
        Key key = record.key();
        Chain chain = key == null ? new Chain(null) : byKey.computeIfAbsent(key.hash(), _ -> new Chain(key));
        chain.offsets.add(record.offset());
        if (chain.offsets.size() == 1) {
            addHead(chain);
        } else {
            waiting++;
            if (blocked.add(chain)) {
                chain.blockedSinceMs = nowMs;
            }
        }
    }

    private boolean isDurablyDone(long offset) {
        return states.nextNotDurablyDone(offset) != offset;
    }

    private void addHead(Chain chain) {
        Long head = chain.offsets.getFirst();
        byHead.put(head, chain);
        if (states.nextUndelivered(head) == head) {
            undeliveredHeads.add(head);
        }
    }

    /** Skips the records that the log no longer has. One that a member holds keeps its lock, and so its key. */
    public void trim(long logStartOffset) {
        ledger.skip(ledger.startOffset(), logStartOffset - 1);
        Range<Boolean> first = unknown.at(unknown.next(0));
        if (first != null) {
            ledger.skip(first.first(), first.last());
        }
    }

    /** Returns the first offsets that may be delivered now, in order. */
    public List<Long> available(int most, DeliveryLimits limits, long nowMs) {
        long below = unknown.next(0);
        List<Long> offsets = new ArrayList<>();
        for (long head : undeliveredHeads) {
            if (offsets.size() >= Math.min(most, ledger.freeLocks(head, limits))) {
                break;
            }
            if (states.nextUndelivered(head) == head) {
                offsets.add(head);
            }
        }
        for (Range<DeliveryState> range : states.delivered()) {
            if (range.value().isReady(nowMs)) {
                offsets.addAll(byHead.subMap(range.first(), range.last() + 1).keySet());
            }
        }
        offsets.removeIf(offset -> offset >= below);
        offsets.sort(null);
        return offsets.subList(0, Math.min(most, offsets.size()));
    }

    /** Acquires the first of some {@link #available} offsets for a member: at least one, and all unless they have often failed. */
    public List<ShareLedger.Acquired> acquire(
            String member, List<Long> offsets, ShareLedger.Demand demand, DeliveryLimits limits, long nowMs) {
        List<ShareLedger.Acquired> acquired = ledger.acquireEach(member, offsets, demand, limits, nowMs);
        acquired.forEach(run ->
                undeliveredHeads.subSet(run.firstOffset(), run.lastOffset() + 1).clear());
        return acquired;
    }

    /**
     * Lets the next records of keys follow those that a write has finished.
     *
     * @param finished the result of {@link ShareLedger#endWrite}
     * @return the offsets that are no longer tracked
     */
    public List<Long> stored(List<KnownRun> finished, long nowMs) {
        List<Long> removed = new ArrayList<>();
        for (KnownRun run : finished) {
            unknown.remove(run.firstOffset(), run.lastOffset());
            for (Chain chain : List.copyOf(
                    byHead.subMap(run.firstOffset(), run.lastOffset() + 1).values())) {
                advance(chain, removed, nowMs);
            }
        }
        return removed;
    }

    private void advance(Chain chain, List<Long> removed, long nowMs) {
        byHead.remove(chain.offsets.getFirst());
        undeliveredHeads.remove(chain.offsets.getFirst());
        waiting -= chain.offsets.size() - 1;
        while (!chain.offsets.isEmpty() && isDurablyDone(chain.offsets.getFirst())) {
            removed.add(chain.removeHead());
        }
        chain.blockedSinceMs = nowMs;
        if (chain.key != null && chain.offsets.size() < 2) {
            blocked.remove(chain);
        }
        if (!chain.offsets.isEmpty()) {
            waiting += chain.offsets.size() - 1;
            addHead(chain);
        } else if (chain.key != null) {
            byKey.remove(chain.key.hash());
        }
    }

    /** The number of scanned records that wait for no other. */
    public int heads() {
        return byHead.size();
    }

    /** Whether a record is the next of its key, and waits only for a member. */
    public boolean isDue(long offset, long nowMs) {
        return byHead.containsKey(offset) && states.from(offset).value().isReady(nowMs);
    }

    /** The number of scanned records that wait behind a head. */
    public int waiting() {
        return waiting;
    }

    public Stream<Blocked> blocked() {
        return blocked.stream()
                .map(chain -> new Blocked(
                        requireNonNull(chain.key),
                        chain.offsets.getFirst(),
                        chain.offsets.size() - 1,
                        chain.blockedSinceMs));
    }

    /** Returns how much longer a record waits for its backoff; 0 if it does not. */
    public long backoffMs(long offset, long nowMs) {
        return states.from(offset).value() instanceof DeliveryState.Waiting released && released.fromMs() > nowMs
                ? released.fromMs() - nowMs
                : 0;
    }

    /** Whether further keys get no lock, because records that have failed take them all, and most of those wait for their backoff. */
    public boolean isBlockedByBackoffs(DeliveryLimits limits, long nowMs) {
        long failed = states.delivered().stream()
                .filter(range -> !(range.value() instanceof DeliveryState.Held held && held.deliveries() == 1))
                .mapToLong(Range::length)
                .sum();
        return !undeliveredHeads.isEmpty() && failed >= limits.maxOpen() && inBackoff(nowMs) > failed / 2;
    }

    /** Returns the number of released records that wait for their backoff. */
    public long inBackoff(long nowMs) {
        return states.delivered().stream()
                .filter(range -> backoffMs(range.first(), nowMs) > 0)
                .mapToLong(Range::length)
                .sum();
    }

    /** An estimate of the heap in use, without the ledger's. */
    public long bytes() {
        return (long) byHead.size() * HEAD_BYTES + (long) waiting * WAITING_BYTES;
    }
}
