package io.barnabas.net.feature.share.rules;

import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.message.share.GivenUp.Reason;
import io.barnabas.net.admin.message.share.UnfinishedRecords;
import io.barnabas.net.feature.share.rules.DeliveryState.Done;
import io.barnabas.net.feature.share.rules.DeliveryState.Held;
import io.barnabas.net.feature.share.rules.DeliveryState.Leaving;
import io.barnabas.net.feature.share.rules.DeliveryState.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Tracks the records of one partition that a share group has begun and not finished: which member holds which records until
 * when, and which records are to be delivered again. All records below the start offset are done, none from the end offset
 * on was ever delivered, and the runs between them follow each other without gaps.
 *
 * <p>A record that no member can finish holds up no other: finished records behind it take one run, however many they are.
 */
public final class ShareLedger {

    /** Neighbouring records with the same delivery state, from the key of {@link #runs} on. */
    private record Run(long lastOffset, DeliveryState delivery) {}

    private final TreeMap<Long, Run> runs = new TreeMap<>();
    private long startOffset;
    private long endOffset;
    /** The log start offset: the log has no records below it any more. */
    private long goneBelow;
    /** How many delivered records are not done. */
    private long open;

    /**
     * Restores a share group's state.
     *
     * @param known the delivery states of the records from the start offset on, in order. Records that a member held when
     *     the former leader was lost are held by no member now; those that had their last delivery then do not get another.
     */
    public ShareLedger(long startOffset, List<KnownRun> known, DeliveryLimits limits) {
        this.startOffset = startOffset;
        this.endOffset = startOffset;
        for (KnownRun run : known) {
            DeliveryState unfinished =
                    run.rejected() ? new Leaving(run.deliveries(), Reason.REJECTED) : back(run.deliveries(), 0, limits);
            append(endOffset + run.length() - 1, run.done() ? new Done(run.deliveries()) : unfinished);
        }
        settle();
    }

    /** Returns the delivery states that the next leader needs to continue. */
    public List<KnownRun> known() {
        List<KnownRun> known = new ArrayList<>(runs.size());
        runs.forEach((first, run) -> known.add(new KnownRun(
                run.lastOffset() - first + 1,
                run.delivery().deliveries(),
                run.delivery() instanceof Done,
                run.delivery() instanceof Leaving leaving && leaving.reason() == Reason.REJECTED)));
        return known;
    }

    /** The offset below which every record is done. */
    public long startOffset() {
        return startOffset;
    }

    /** Returns the offset to read next; empty while no record is available and the limits allow no new ones. */
    public OptionalLong nextOffset(DeliveryLimits limits, long nowMs) {
        for (Map.Entry<Long, Run> entry : runs.entrySet()) {
            if (isReady(entry.getValue().delivery(), nowMs)) {
                return OptionalLong.of(entry.getKey());
            }
        }
        return open < limits.maxOpen() ? OptionalLong.of(endOffset) : OptionalLong.empty();
    }

    private static boolean isReady(DeliveryState delivery, long nowMs) {
        return delivery instanceof Waiting waiting && waiting.fromMs() <= nowMs;
    }

    /** Returns when a record next becomes available, if no member does anything. */
    public OptionalLong nextChangeMs(long nowMs) {
        long earliestMs = Long.MAX_VALUE;
        for (Run run : runs.values()) {
            if (run.delivery() instanceof Held held) {
                earliestMs = Math.min(earliestMs, held.untilMs());
            } else if (run.delivery() instanceof Waiting waiting && waiting.fromMs() > nowMs) {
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
     */
    public record Demand(int records, boolean strictly, int rangeRecords) {

        /** A demand for ranges of any length. */
        public Demand(int records, boolean strictly) {
            this(records, strictly, Integer.MAX_VALUE);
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
            if (expected > endOffset) {
                break;
            }
            // Compaction has removed the records between two batches.
            pass(expected, batch.isForMembers() ? batch.firstOffset() - 1 : batch.lastOffset());
            expected = batch.lastOffset() + 1;
            if (batch.isForMembers() && !grant.take(batch)) {
                break;
            }
        }
        settle();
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
            this.most = demand.strictly() ? demand.records() : Long.MAX_VALUE;
        }

        /** Acquires the available records of a batch; returns whether the next batch may follow. */
        private boolean take(ReadBatch batch) {
            long offset = Math.max(batch.firstOffset(), startOffset);
            while (taken < demand.records() && offset <= batch.lastOffset()) {
                Run run = offset < endOffset ? runs.floorEntry(offset).getValue() : fresh();
                long last = Math.min(run.lastOffset(), batch.lastOffset());
                if (last < offset) {
                    return false;
                }
                if (isReady(run.delivery(), nowMs)) {
                    most = Math.min(most, limits.together(run.delivery().deliveries(), demand.records()));
                    if (taken >= most) {
                        return false;
                    }
                    last = offset + Math.min(last - offset, most - taken - 1);
                    hold(offset, last, run.delivery().deliveries() + 1, offset == batch.firstOffset());
                }
                offset = last + 1;
            }
            return taken < demand.records();
        }

        /** Returns a run of new records from the end offset on, as long as the limits allow. */
        private Run fresh() {
            return new Run(endOffset + limits.maxOpen() - open - 1, new Waiting(0, nowMs));
        }

        private void hold(long first, long last, int deliveries, boolean beginsBatch) {
            Held held = new Held(deliveries, member, nowMs + limits.lockMs());
            if (first == endOffset) {
                append(last, held);
            } else {
                change(first, last, delivery -> held);
            }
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
    private void pass(long first, long last) {
        if (last >= first) {
            change(first, last, delivery -> delivery instanceof Waiting ? new Done(delivery.deliveries()) : delivery);
            if (last >= endOffset) {
                append(last, new Done(0));
            }
        }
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
            if (one.firstOffset() <= after || one.lastOffset() < one.firstOffset() || one.lastOffset() >= endOffset) {
                return Optional.of(Refusal.UNKNOWN_RECORDS);
            }
            after = one.lastOffset();
            if (!isHeld(member, Math.max(goneBelow, one.firstOffset()), one.lastOffset())) {
                return Optional.of(Refusal.NOT_HELD);
            }
        }
        for (Acknowledgement one : said) {
            if (one.lastOffset() >= goneBelow) {
                change(
                        Math.max(goneBelow, one.firstOffset()),
                        one.lastOffset(),
                        delivery -> after(delivery, one.kind(), limits, nowMs));
            }
        }
        settle();
        return Optional.empty();
    }

    private boolean isHeld(String member, long first, long last) {
        if (last < first) {
            return true;
        }
        return first >= startOffset
                && runs.subMap(runs.floorKey(first), true, last, true).values().stream()
                        .allMatch(run -> run.delivery() instanceof Held held
                                && held.member().equals(member));
    }

    private static DeliveryState after(
            DeliveryState held, Acknowledgement.Kind kind, DeliveryLimits limits, long nowMs) {
        int deliveries = held.deliveries();
        return switch (kind) {
            case GAP, ACCEPT -> new Done(deliveries);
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

    /** Releases records whose acquisition lock has expired. Returns whether there were any. */
    public boolean expire(DeliveryLimits limits, long nowMs) {
        return takeBack(held -> held.untilMs() <= nowMs, limits);
    }

    private boolean takeBack(Predicate<Held> which, DeliveryLimits limits) {
        boolean[] any = {false};
        runs.replaceAll((first, run) -> {
            if (run.delivery() instanceof Held held && which.test(held)) {
                any[0] = true;
                return new Run(run.lastOffset(), back(held.deliveries(), 0, limits));
            }
            return run;
        });
        settle();
        return any[0];
    }

    /** Returns the delivered records that are not done. */
    public List<UnfinishedRecords> underWay() {
        List<UnfinishedRecords> all = new ArrayList<>();
        runs.forEach((first, run) -> {
            if (!(run.delivery() instanceof Done)) {
                all.add(new UnfinishedRecords(
                        first,
                        run.lastOffset(),
                        run.delivery().deliveries(),
                        run.delivery() instanceof Held held ? Optional.of(held.member()) : Optional.empty()));
            }
        });
        return all;
    }

    /** Returns the records that are given up and not yet reported by {@link #told}. */
    public List<GivenUp> givenUp() {
        List<GivenUp> all = new ArrayList<>();
        runs.forEach((first, run) -> {
            if (run.delivery() instanceof Leaving(int deliveries, Reason reason)) {
                all.add(new GivenUp(first, run.lastOffset(), deliveries, reason));
            }
        });
        return all;
    }

    /** Marks given-up records as done, once they are written to the dead letter topic or need not be. */
    public void told(GivenUp records) {
        change(
                records.firstOffset(),
                records.lastOffset(),
                delivery -> delivery instanceof Leaving ? new Done(delivery.deliveries()) : delivery);
        settle();
    }

    /**
     * Finishes the records below the log start offset, except given-up ones, which still get their dead letters. A member that
     * holds deleted records may acknowledge them.
     */
    public void trim(long logStartOffset) {
        goneBelow = Math.max(goneBelow, logStartOffset);
        if (logStartOffset > startOffset) {
            change(
                    startOffset,
                    logStartOffset - 1,
                    delivery -> delivery instanceof Leaving ? delivery : new Done(delivery.deliveries()));
            if (logStartOffset > endOffset) {
                append(logStartOffset - 1, new Done(0));
            }
            settle();
        }
    }

    private void append(long last, DeliveryState delivery) {
        runs.put(endOffset, new Run(last, delivery));
        open += delivery instanceof Done ? 0 : last - endOffset + 1;
        endOffset = last + 1;
    }

    private void change(long first, long last, UnaryOperator<DeliveryState> change) {
        cut(first);
        cut(last + 1);
        runs.subMap(first, true, last, true)
                .replaceAll((at, run) -> new Run(run.lastOffset(), change.apply(run.delivery())));
    }

    /** Splits the run that holds an offset, so that a run begins there. */
    private void cut(long offset) {
        Map.Entry<Long, Run> before = runs.lowerEntry(offset);
        if (before != null && before.getValue().lastOffset() >= offset) {
            Run run = before.getValue();
            runs.put(before.getKey(), new Run(offset - 1, run.delivery()));
            runs.put(offset, run);
        }
    }

    /** Joins neighbouring runs of the same state, and drops finished ones at the beginning. */
    private void settle() {
        TreeMap<Long, Run> settled = new TreeMap<>();
        open = 0;
        for (Map.Entry<Long, Run> entry : runs.entrySet()) {
            Run run = entry.getValue();
            boolean done = run.delivery() instanceof Done;
            if (done && settled.isEmpty()) {
                startOffset = run.lastOffset() + 1;
                continue;
            }
            open += done ? 0 : run.lastOffset() - entry.getKey() + 1;
            Map.Entry<Long, Run> before = settled.lastEntry();
            if (before != null && isSameFate(before.getValue().delivery(), run.delivery())) {
                settled.put(
                        before.getKey(),
                        new Run(run.lastOffset(), before.getValue().delivery()));
            } else {
                settled.put(entry.getKey(), run);
            }
        }
        runs.clear();
        runs.putAll(settled);
    }

    /** Whether two runs can be joined. For finished records the number of deliveries does not matter. */
    private static boolean isSameFate(DeliveryState one, DeliveryState other) {
        return one instanceof Done && other instanceof Done || one.equals(other);
    }

    /**
     * Neighbouring records that a member has acquired.
     *
     * @param deliveries how often the records were delivered, this delivery included
     */
    public record Acquired(long firstOffset, long lastOffset, int deliveries) {}

    /**
     * The delivery state of neighbouring records, as the partition's next leader needs it.
     *
     * @param length how many offsets the run covers
     * @param deliveries how often the records were delivered
     * @param done whether they are finished, so that they are not delivered again
     * @param rejected whether a member has rejected them, and their dead letters are not written yet
     */
    public record KnownRun(long length, int deliveries, boolean done, boolean rejected) {}

    /**
     * A batch that was read from the log.
     *
     * @param isForMembers whether the batch holds records that members may see; not those of aborted transactions, nor control
     *     records
     */
    public record ReadBatch(long firstOffset, long lastOffset, boolean isForMembers) {}
}
