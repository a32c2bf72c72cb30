package io.barnabas.net.feature.share.rules;

import static io.barnabas.net.feature.share.rules.RecordStates.DONE;

import io.barnabas.metadata.rules.group.OffsetRanges;
import io.barnabas.metadata.rules.group.OffsetRanges.Range;
import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.message.share.GivenUp.Reason;
import io.barnabas.net.admin.message.share.UnfinishedRecords;
import io.barnabas.net.feature.share.rules.DeliveryState.Held;
import io.barnabas.net.feature.share.rules.DeliveryState.Leaving;
import io.barnabas.net.feature.share.rules.DeliveryState.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Tracks the records of one partition that a share group has begun and not finished: which member holds which records until
 * when, and which records are to be delivered again.
 *
 * <p>A record that no member can finish holds up no other: finished records behind it take no memory, however many they are.
 */
public final class ShareLedger {

    /** The heap for a range of unfinished records. */
    public static final int RANGE_BYTES = 80;
    /** The further heap for a range that was delivered, which has a state of its own. */
    private static final int STATE_BYTES = 24;

    private final RecordStates states;
    /** The log start offset: the log has no records below it any more. */
    private long goneBelow;

    /**
     * Restores a share group's state.
     *
     * @param known the delivery states of the records from the start offset on, in order. Records that a member held when
     *     the former leader was lost are held by no member now; those that had their last delivery then do not get another.
     */
    public ShareLedger(long startOffset, List<KnownRun> known, DeliveryLimits limits) {
        this.states = new RecordStates(startOffset);
        for (KnownRun run : known) {
            DeliveryState unfinished = run.rejected()
                    ? new Leaving(run.deliveries(), Reason.REJECTED)
                    : back(run.deliveries(), Long.MIN_VALUE, limits);
            states.restore(run.firstOffset(), run.lastOffset(), run.done() ? DONE : unfinished);
        }
    }

    RecordStates states() {
        return states;
    }

    /** Returns the delivery states that the next leader needs to continue. */
    List<KnownRun> known() {
        return states.known();
    }

    /** Returns the next write. The one before must have {@link #endWrite ended}. */
    public ProgressWrite beginWrite() {
        return states.beginWrite();
    }

    /** Notes that the write is durable, and returns the records that it has finished. */
    public List<KnownRun> endWrite() {
        return states.endWrite();
    }

    /** Whether a record was finished or skipped since the last write began. */
    public boolean hasUnwrittenFinish() {
        return states.hasUnwrittenFinish();
    }

    /** An estimate of the heap in use. */
    public long bytes() {
        return (long) states.ranges() * RANGE_BYTES + (long) states.delivered().size() * STATE_BYTES;
    }

    /** The offset below which every record is done. */
    public long startOffset() {
        return states.startOffset();
    }

    /** Returns the offset to read next; empty while no record is available and the limits allow no new ones. */
    public OptionalLong nextOffset(DeliveryLimits limits, long nowMs) {
        long next = states.deliveredCount() < limits.maxOpen() ? states.nextUndelivered(0) : OffsetRanges.NONE;
        for (Range<DeliveryState> run : states.delivered()) {
            if (run.value().isReady(nowMs)) {
                return OptionalLong.of(Math.min(next, run.first()));
            }
        }
        return next == OffsetRanges.NONE ? OptionalLong.empty() : OptionalLong.of(next);
    }

    /**
     * Returns how many undelivered records may be delivered from an offset on. The first unfinished record always may, since
     * those that take the locks can be waiting for it.
     */
    long freeLocks(long offset, DeliveryLimits limits) {
        long free = limits.maxOpen() - states.deliveredCount();
        return free <= 0 && offset == startOffset() ? 1 : free;
    }

    /** Returns the number of unfinished records below the end of the log. */
    public long unfinished(long logEnd) {
        return states.unfinishedCount() + Math.max(0, logEnd - states.endOffset());
    }

    /**
     * Returns the number of records to divide among the members now. Those that are held count as half finished.
     *
     * @param candidates unfinished records, with all delivered ones
     */
    public long work(long candidates, DeliveryLimits limits, long nowMs) {
        long held = 0;
        long blocked = 0;
        for (Range<DeliveryState> run : states.delivered()) {
            if (run.value() instanceof Held) {
                held += run.length();
            } else if (!run.value().isReady(nowMs)) {
                blocked += run.length();
            }
        }
        return Math.max(0, Math.min(candidates - held / 2, limits.maxOpen()) - blocked);
    }

    /** Returns the first offset from this one on that is ready for a delivery. It may be beyond the end of the log. */
    public long nextReady(long from, long nowMs) {
        long next = from;
        for (Range<DeliveryState> run = states.from(next); !run.value().isReady(nowMs); run = states.from(next)) {
            next = run.last() + 1;
        }
        return next;
    }

    /** Returns when a record next becomes available, if no member does anything. */
    public OptionalLong nextChangeMs(long nowMs) {
        long earliestMs = Long.MAX_VALUE;
        for (Range<DeliveryState> run : states.delivered()) {
            if (run.value() instanceof Held held) {
                earliestMs = Math.min(earliestMs, held.untilMs());
            } else if (run.value() instanceof Waiting waiting && waiting.fromMs() > nowMs) {
                earliestMs = Math.min(earliestMs, waiting.fromMs());
            }
        }
        return earliestMs == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(earliestMs);
    }

    /**
     * The number of records that a member wants.
     *
     * @param strictly whether the member takes no more; otherwise the batch that reaches the number is delivered whole
     * @param rangeRecords the length from which an acquired range ends with its batch: the request's BatchSize
     * @param portion the most that the member gets, also of one batch
     */
    public record Demand(int records, boolean strictly, int rangeRecords, long portion) {

        public Demand(int records, boolean strictly, int rangeRecords) {
            this(records, strictly, rangeRecords, Long.MAX_VALUE);
        }

        /** A demand for ranges of any length. */
        public Demand(int records, boolean strictly) {
            this(records, strictly, Integer.MAX_VALUE);
        }

        public Demand within(long most) {
            return new Demand((int) Math.min(records, most), strictly, rangeRecords, most);
        }

        /** The most records that the member gets. */
        public long most() {
            return strictly ? records : portion;
        }
    }

    /**
     * Acquires records for a member.
     *
     * @param from the offset from which the log was read, an earlier {@link #nextOffset}
     * @param batches the batches that were read there, in order
     */
    public List<Acquired> acquire(
            String member, long from, List<ReadBatch> batches, Demand demand, DeliveryLimits limits, long nowMs) {
        Grant grant = new Grant(member, demand, limits, nowMs);
        long expected = from;
        for (ReadBatch batch : batches) {
            if (expected > states.endOffset()) {
                break;
            }
            // Compaction has removed the records between two batches.
            skip(expected, batch.isForMembers() ? batch.firstOffset() - 1 : batch.lastOffset());
            expected = batch.lastOffset() + 1;
            if (batch.isForMembers() && !grant.take(batch, from)) {
                break;
            }
        }
        return grant.acquired;
    }

    /** Acquires single records, in order. Those between them stay as they are. */
    List<Acquired> acquireEach(String member, List<Long> offsets, Demand demand, DeliveryLimits limits, long nowMs) {
        Grant grant = new Grant(member, demand, limits, nowMs);
        for (long offset : offsets) {
            if (!grant.take(new ReadBatch(offset, offset, true), offset)) {
                break;
            }
        }
        return grant.acquired;
    }

    /** Collects the records that a member acquires, batch by batch. */
    private final class Grant {
        private final String member;
        private final Demand demand;
        private final DeliveryLimits limits;
        private final long nowMs;
        private final List<Acquired> acquired = new ArrayList<>();
        private long taken;
        private long most;

        private Grant(String member, Demand demand, DeliveryLimits limits, long nowMs) {
            this.member = member;
            this.demand = demand;
            this.limits = limits;
            this.nowMs = nowMs;
            this.most = demand.most();
        }

        /** Acquires the available records of a batch from an offset on; returns whether the next batch may follow. */
        private boolean take(ReadBatch batch, long from) {
            long offset = Math.max(batch.firstOffset(), from);
            long left = demand.portion() - taken;
            if (taken >= left && batch.lastOffset() - offset >= left) {
                // The portion is half full, and the batch would have to be sent again for its other records.
                return false;
            }
            while (taken < demand.records() && offset <= batch.lastOffset()) {
                Range<DeliveryState> run = states.from(offset);
                long last = Math.min(run.last(), batch.lastOffset());
                if (run.value().isReady(nowMs)) {
                    int deliveries = run.value().deliveries();
                    most = Math.min(most, limits.together(deliveries, demand.records()));
                    long locks = deliveries == 0 ? freeLocks(offset, limits) : Long.MAX_VALUE;
                    long room = Math.min(locks, most - taken);
                    if (room <= 0) {
                        return false;
                    }
                    last = offset + Math.min(last - offset, room - 1);
                    hold(offset, last, deliveries + 1, offset == batch.firstOffset());
                }
                offset = last + 1;
            }
            return taken < demand.records();
        }

        private void hold(long first, long last, int deliveries, boolean beginsBatch) {
            states.change(first, last, _ -> new Held(deliveries, member, nowMs + limits.lockMs()));
            taken += last - first + 1;
            Acquired before = acquired.isEmpty() ? null : acquired.getLast();
            if (before != null
                    && before.lastOffset() + 1 == first
                    && before.deliveries() == deliveries
                    && !(beginsBatch && first - before.firstOffset() >= demand.rangeRecords())) {
                acquired.removeLast();
                acquired.add(new Acquired(before.firstOffset(), last, deliveries));
            } else {
                acquired.add(new Acquired(first, last, deliveries));
            }
        }
    }

    /** Marks offsets that hold nothing for members as done. */
    void skip(long first, long last) {
        states.change(first, last, delivery -> delivery instanceof Waiting ? DONE : delivery);
    }

    /** Why a member's acknowledgements are refused. */
    public enum Refusal {
        /** They name records that were never delivered, or are not in order. */
        UNKNOWN_RECORDS,
        /** The member does not hold the records, or not any more. */
        NOT_HELD
    }

    /** Applies a member's acknowledgements: all of them, or none when one is refused. */
    public Optional<Refusal> acknowledge(String member, List<Acknowledgement> said, DeliveryLimits limits, long nowMs) {
        long after = Long.MIN_VALUE;
        for (Acknowledgement one : said) {
            if (one.firstOffset() <= after
                    || one.lastOffset() < one.firstOffset()
                    || one.lastOffset() >= states.endOffset()) {
                return Optional.of(Refusal.UNKNOWN_RECORDS);
            }
            after = one.lastOffset();
            if (!isHeld(member, Math.max(goneBelow, one.firstOffset()), one.lastOffset())) {
                return Optional.of(Refusal.NOT_HELD);
            }
        }
        for (Acknowledgement one : said) {
            if (one.lastOffset() >= goneBelow) {
                states.change(
                        Math.max(goneBelow, one.firstOffset()),
                        one.lastOffset(),
                        delivery -> after(delivery, one.kind(), limits, nowMs));
            }
        }
        return Optional.empty();
    }

    private boolean isHeld(String member, long first, long last) {
        for (long next = first; next <= last; ) {
            Range<DeliveryState> run = states.from(next);
            if (!(run.value() instanceof Held held && held.member().equals(member))) {
                return false;
            }
            next = run.last() + 1;
        }
        return true;
    }

    private static DeliveryState after(
            DeliveryState held, Acknowledgement.Kind kind, DeliveryLimits limits, long nowMs) {
        int deliveries = held.deliveries();
        return switch (kind) {
            case GAP, ACCEPT -> DONE;
            case RELEASE -> back(deliveries, nowMs + limits.waitMs(deliveries), limits);
            case REJECT -> new Leaving(deliveries, Reason.REJECTED);
            case RENEW -> new Held(deliveries, ((Held) held).member(), nowMs + limits.lockMs());
        };
    }

    private static DeliveryState back(int deliveries, long fromMs, DeliveryLimits limits) {
        return deliveries >= limits.maxDeliveries()
                ? new Leaving(deliveries, Reason.DELIVERED_TOO_OFTEN)
                : new Waiting(deliveries, fromMs);
    }

    /** Releases all records that a member holds, for other members. Returns whether it held any. */
    public boolean release(String member, DeliveryLimits limits) {
        return takeBack(held -> held.member().equals(member), limits);
    }

    public boolean holdsAny(String member) {
        return states.delivered().stream()
                .anyMatch(
                        run -> run.value() instanceof Held held && held.member().equals(member));
    }

    /** Releases records whose acquisition lock has expired. Returns whether there were any. */
    public boolean expire(DeliveryLimits limits, long nowMs) {
        return takeBack(held -> held.untilMs() <= nowMs, limits);
    }

    /** Shortens the running backoffs that are longer than the limits now allow. */
    public void limitBackoffs(DeliveryLimits limits, long nowMs) {
        for (Range<DeliveryState> run : List.copyOf(states.delivered())) {
            if (run.value() instanceof Waiting(int deliveries, long fromMs)) {
                states.restore(
                        run.first(),
                        run.last(),
                        new Waiting(deliveries, Math.min(fromMs, nowMs + limits.waitMs(deliveries))));
            }
        }
    }

    private boolean takeBack(Predicate<Held> which, DeliveryLimits limits) {
        List<Range<DeliveryState>> taken = new ArrayList<>();
        for (Range<DeliveryState> run : states.delivered()) {
            if (run.value() instanceof Held held && which.test(held)) {
                taken.add(run);
            }
        }
        taken.forEach(
                run -> states.change(run.first(), run.last(), held -> back(held.deliveries(), Long.MIN_VALUE, limits)));
        return !taken.isEmpty();
    }

    /** Returns the delivered records that are not done. */
    public List<UnfinishedRecords> underWay() {
        return states.delivered().stream()
                .map(run -> new UnfinishedRecords(
                        run.first(),
                        run.last(),
                        run.value().deliveries(),
                        run.value() instanceof Held held ? Optional.of(held.member()) : Optional.empty()))
                .toList();
    }

    /** Returns the records that are given up and not yet reported by {@link #told}. */
    public List<GivenUp> givenUp() {
        List<GivenUp> all = new ArrayList<>();
        for (Range<DeliveryState> run : states.delivered()) {
            if (run.value() instanceof Leaving(int deliveries, Reason reason)) {
                all.add(new GivenUp(run.first(), run.last(), deliveries, reason));
            }
        }
        return all;
    }

    /** Marks given-up records as done, once they are written to the dead letter topic or need not be. */
    public void told(GivenUp records) {
        states.change(
                records.firstOffset(), records.lastOffset(), delivery -> delivery instanceof Leaving ? DONE : delivery);
    }

    /**
     * Finishes the records below the log start offset, except given-up ones, which still get their dead letters. A member that
     * holds deleted records may acknowledge them.
     */
    public void trim(long logStartOffset) {
        goneBelow = Math.max(goneBelow, logStartOffset);
        states.change(startOffset(), logStartOffset - 1, delivery -> delivery instanceof Leaving ? delivery : DONE);
    }

    /**
     * Neighbouring records that a member has acquired.
     *
     * @param deliveries how often the records were delivered, this delivery included
     */
    public record Acquired(long firstOffset, long lastOffset, int deliveries) {

        public static long count(List<Acquired> runs) {
            return runs.stream()
                    .mapToLong(run -> run.lastOffset() - run.firstOffset() + 1)
                    .sum();
        }
    }

    /**
     * The delivery state of neighbouring records, as the partition's next leader needs it.
     *
     * @param deliveries how often the records were delivered
     * @param done whether they are finished, so that they are not delivered again
     * @param rejected whether a member has rejected them, and their dead letters are not written yet
     */
    public record KnownRun(long firstOffset, long lastOffset, int deliveries, boolean done, boolean rejected) {}

    /**
     * A batch that was read from the log.
     *
     * @param isForMembers whether the batch holds records that members may see; not those of aborted transactions, nor control
     *     records
     */
    public record ReadBatch(long firstOffset, long lastOffset, boolean isForMembers) {}
}
