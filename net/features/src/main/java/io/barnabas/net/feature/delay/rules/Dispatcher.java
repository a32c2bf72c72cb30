package io.barnabas.net.feature.delay.rules;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Decides what one leader of a schedule topic does, once its {@link ScheduleState} has all notes of earlier leaders. Each target
 * partition goes through these steps on its own:
 *
 * <pre>
 *   a record is due -> prepare: ask for the end offset -> Intent appended and read back -> Delivery -> Outcome appended
 * </pre>
 *
 * <p>An open transaction delays the reading back until it ends. A partition then proposes intents for all its due records at
 * once, and delivers them one after the other.
 *
 * <p>Notes are appended one batch at a time. {@code nowMs} is the time of day, {@code elapsedMs} that of a monotonic clock.
 */
public final class Dispatcher {

    static final int MAX_INTENT_RECORDS = 500;

    private static final int MAX_BATCH_BYTES = 256 << 10;

    /** The intents that all partitions together may propose beyond their first. Only their ids are in memory. */
    private static final int MAX_QUEUED_INTENTS = 200;

    /** The records that an intent may have even if the {@link MemoryAccount} has no room for them. */
    static final int MIN_INTENT_RECORDS = 20;

    /**
     * The size of all deliveries, of which each partition has an equal share. A record that exceeds the share has an intent to
     * itself.
     */
    private static final int MAX_OPEN_BYTES = 4 << 20;

    private final ScheduleState schedule;
    private final WaitingRecords waiting;
    private final Trimmer trimmer;
    private final Set<Integer> preparing = new HashSet<>();
    private final Map<Integer, Proposal> proposed = new HashMap<>();
    private final Map<Integer, Note.Writer> lastProposed = new HashMap<>();
    private final Map<Integer, Note.Writer> started = new HashMap<>();

    /** The intent behind the last one that this leader has delivered to each partition. No earlier leader has begun it. */
    private final Map<Integer, Note.Writer> successors = new HashMap<>();

    /** The part of {@link #MAX_QUEUED_INTENTS} that each busy partition uses. */
    private final Map<Integer, Integer> queued = new HashMap<>();

    /** The partitions whose due records did not fit into one intent at their last proposal. */
    private final BitSet backlogs = new BitSet();

    private final BooleanSupplier queuesIntents;
    private final int maxIntentRecords;
    private final Deque<Note> outbox = new ArrayDeque<>();
    private List<Note> appending = List.of();
    private boolean wasTrimmersTurn;
    private long trimmersEndOffset;
    private long position;
    private long producerId = -1;

    /** The intents of a partition, until the last one has been read back. */
    private static final class Proposal {
        private final Set<Long> ids = new HashSet<>();
        private long endOffset = Long.MAX_VALUE;
    }

    /** @param queuesIntents whether a partition may propose several intents now */
    public Dispatcher(ScheduleState schedule, Trimmer.Limits limits, BooleanSupplier queuesIntents) {
        this(schedule, limits, queuesIntents, MAX_INTENT_RECORDS);
    }

    Dispatcher(ScheduleState schedule, Trimmer.Limits limits, BooleanSupplier queuesIntents, int maxIntentRecords) {
        this.maxIntentRecords = maxIntentRecords;
        this.queuesIntents = queuesIntents;
        this.schedule = schedule;
        this.waiting = schedule.waiting();
        this.trimmer = new Trimmer(schedule, limits);
    }

    public Trimmer trimmer() {
        return trimmer;
    }

    /** Whether no intent can be made before {@link #useProducerId}: at first, and when the epochs of the last id are used up. */
    public boolean needsProducerId() {
        return producerId < 0;
    }

    public void useProducerId(long id) {
        producerId = id;
    }

    /** Notes that the schedule has applied the log below an offset. */
    public void appliedTo(long offset) {
        position = offset;
        proposed.values().removeIf(proposal -> proposal.endOffset <= offset);
        queued.keySet().removeIf(partition -> !isBusy(partition));
    }

    /** Returns the partitions for which records have become due. Each needs a call of {@link #prepared}. */
    public List<Integer> prepare(long nowMs) {
        List<Integer> due = idlePartitions()
                .filter(partition -> !waiting.due(partition, nowMs, 1).isEmpty())
                .boxed()
                .toList();
        preparing.addAll(due);
        return due;
    }

    /** Returns the time before which {@link #prepare} has nothing, unless something else happens. */
    public long nextDueMs() {
        return idlePartitions().mapToLong(waiting::notDueBeforeMs).min().orElse(Long.MAX_VALUE);
    }

    private IntStream idlePartitions() {
        return IntStream.range(0, needsProducerId() ? 0 : waiting.partitions()).filter(partition -> !isBusy(partition));
    }

    private boolean isBusy(int partition) {
        return preparing.contains(partition)
                || proposed.containsKey(partition)
                || !schedule.openIntents().of(partition).isEmpty();
    }

    /** Takes the end offset of a target partition, and proposes intents for its records that are due. */
    public void prepared(int partition, long endOffset, long nowMs) {
        preparing.remove(partition);
        propose(partition, endOffset, nowMs);
    }

    private void propose(int partition, long fromOffset, long nowMs) {
        if (needsProducerId() || partition >= waiting.partitions() || proposed.containsKey(partition)) {
            return;
        }
        queued.remove(partition);
        List<DeliveryPosition> due = waiting.due(partition, nowMs, maxIntentRecords);
        List<DeliveryPosition> places = fit(due, true);
        backlogs.set(partition, places.size() < due.size() || places.size() == maxIntentRecords);
        while (!places.isEmpty()) {
            addIntent(
                    partition,
                    fromOffset,
                    places.stream().map(DeliveryPosition::id).toList());
            if (!mayQueue()) {
                return;
            }
            List<DeliveryPosition> next = waiting.queue(partition, places.getLast(), nowMs, maxIntentRecords);
            places = fit(next, false);
            if (!places.isEmpty()) {
                queued.merge(partition, 1, Integer::sum);
            }
        }
    }

    private boolean mayQueue() {
        return !needsProducerId()
                && queuesIntents.getAsBoolean()
                && queued.values().stream().mapToInt(Integer::intValue).sum() < MAX_QUEUED_INTENTS;
    }

    /** Returns the first places whose records fit into one intent. */
    private List<DeliveryPosition> fit(List<DeliveryPosition> due, boolean pins) {
        List<DeliveryPosition> places = new ArrayList<>();
        long room = Math.min(MAX_BATCH_BYTES, MAX_OPEN_BYTES / waiting.partitions());
        for (DeliveryPosition place : due) {
            WaitingRecords.Stored stored = waiting.find(place.id()).orElseThrow();
            room -= stored.record().memory();
            if (room < 0 && !places.isEmpty()) {
                break;
            }
            if (pins && !waiting.pin(stored) && places.size() >= MIN_INTENT_RECORDS) {
                break;
            }
            places.add(place);
        }
        return places;
    }

    private void addIntent(int partition, long fromOffset, List<Long> ids) {
        Note.Writer last = lastProposed.get(partition);
        short epoch = last == null || last.producerId() != producerId ? 0 : (short) (last.epoch() + 1);
        Note.Writer writer = new Note.Writer(partition, producerId, epoch);
        lastProposed.put(partition, writer);
        proposed.computeIfAbsent(partition, _ -> new Proposal()).ids.addAll(ids);
        outbox.add(new Note.Intent(writer, fromOffset, ids));
        if (epoch == Short.MAX_VALUE - 1) {
            producerId = -1;
        }
    }

    /** Returns the deliveries that can begin now. Each needs a call of {@link #finished}. */
    public List<Delivery> start() {
        List<Delivery> deliveries = new ArrayList<>();
        schedule.openIntents().current().forEach(intent -> {
            if (!intent.writer().equals(started.put(intent.writer().partition(), intent.writer()))) {
                deliveries.add(new Delivery(
                        intent,
                        intent.ids().stream()
                                .map(waiting::get)
                                .map(Delivery.Item::of)
                                .toList(),
                        isInherited(intent.writer())));
            }
        });
        return deliveries;
    }

    /** Whether more records were due than the intent of a writer has taken. */
    boolean hasBacklog(Note.Writer writer) {
        return backlogs.get(writer.partition())
                || schedule.openIntents().after(writer).isPresent();
    }

    private boolean isInherited(Note.Writer writer) {
        return writer.producerId() != producerId && !writer.equals(successors.get(writer.partition()));
    }

    /** Notes the outcome of a delivery, and returns it. If no intent is queued, the partition's next ones follow it. */
    public Note.Outcome finished(Delivery delivery, long nowMs) {
        Note.Outcome outcome = delivery.outcome(nowMs);
        outbox.add(outcome);
        int partition = outcome.writer().partition();
        Optional<Note.Intent> successor = schedule.openIntents().after(outcome.writer());
        if (successor.isPresent()) {
            successors.put(partition, successor.get().writer());
        } else {
            propose(partition, outcome.fromOffset(), nowMs);
        }
        return outcome;
    }

    /**
     * Returns the next batch of notes; none while the last has no answer. It has to be appended until that succeeds, or until the
     * log refuses it for good. The trimmer's notes have batches of their own, which take turns with the others.
     */
    public List<Note> nextBatch(long elapsedMs) {
        if (!appending.isEmpty()) {
            return List.of();
        }
        boolean mayTrim = position >= trimmersEndOffset && (!wasTrimmersTurn || outbox.isEmpty());
        appending = mayTrim ? trimmer.next(elapsedMs, this::isProposed, MAX_BATCH_BYTES) : List.of();
        wasTrimmersTurn = !appending.isEmpty();
        schedule.account().take(carriedBytes());
        if (!wasTrimmersTurn) {
            appending = new ArrayList<>();
            for (int bytes = 0;
                    bytes < MAX_BATCH_BYTES && !outbox.isEmpty();
                    bytes += appending.getLast().encode().length) {
                appending.add(outbox.remove());
            }
        }
        return List.copyOf(appending);
    }

    /** The memory of the carried records that are being appended, as notes and as a batch. */
    private long carriedBytes() {
        return appending.stream()
                .mapToLong(note -> note instanceof Note.Carried(Scheduled record) ? 2 * record.memory() : 0)
                .sum();
    }

    private boolean isProposed(long id) {
        return proposed.values().stream().anyMatch(proposal -> proposal.ids.contains(id));
    }

    /** Whether {@link #nextBatch} has work left although it has returned nothing. */
    public boolean hasWork(long elapsedMs) {
        return appending.isEmpty() && position >= trimmersEndOffset && trimmer.isCarrying(elapsedMs);
    }

    /** Notes that the batch is committed, and ends before an offset. */
    public void appended(long endOffset) {
        for (Note note : appending) {
            if (note instanceof Note.Outcome outcome) {
                schedule.openIntents().complete(outcome.writer());
            } else if (note instanceof Note.Intent intent
                    && intent.writer().equals(lastProposed.get(intent.writer().partition()))) {
                requireNonNull(proposed.get(intent.writer().partition())).endOffset = endOffset;
            }
        }
        trimmersEndOffset = wasTrimmersTurn ? endOffset : trimmersEndOffset;
        schedule.account().give(carriedBytes());
        appending = List.of();
        appliedTo(position);
    }

    /** Drops a batch that the log refuses for good; returns false when delivery cannot go on without it. */
    public boolean dropBatch(long elapsedMs) {
        if (wasTrimmersTurn) {
            trimmer.abandon(elapsedMs);
            schedule.account().give(carriedBytes());
            appending = List.of();
        }
        return wasTrimmersTurn;
    }
}
