package io.barnabas.net.feature.delay.rules;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Makes a schedule agree with its topic after a failover or a restore, which cut the two logs at different moments. The topic's
 * log decides: a waiting record that is in it counts as delivered, and a delivered record that is missing from it waits again.
 * Intents of the other cluster are not repeated, since their producer ids may belong to other producers here.
 *
 * <p>The last note is a checkpoint with the new lineage, so a leader that finds none repeats the whole takeover.
 */
public final class Takeover {

    /** The difference between clocks that the scan allows for. */
    private static final long MARGIN_MS = 60_000;

    private static final int MAX_BATCH_BYTES = 256 << 10;
    private static final long MAX_SEARCH_BYTES = 1L << 30;
    private static final long FIRST_WINDOW = 1_000;

    private final ScheduleState schedule;
    private final SortedStore store;
    private final String lineage;
    private final Map<Integer, Search> searches = new TreeMap<>();
    private long nextFoundId;
    private long nextDeliveredId;
    private boolean isFinished;

    /** @param schedule a schedule that keeps delivered records and has applied the whole log */
    public Takeover(ScheduleState schedule, String lineage) {
        this.schedule = schedule;
        this.store = schedule.store();
        this.lineage = lineage;
    }

    /** Searches the topic, and returns the partitions in which the search stopped at its limit of 1 GiB. */
    public List<Integer> search(TargetLogs logs, long nowMs) throws InterruptedException {
        OptionalLong fromMs = scanFromMs(nowMs);
        for (int partition = 0;
                fromMs.isPresent() && partition < schedule.waiting().partitions();
                partition++) {
            Search search = new Search(logs, partition);
            searches.put(partition, search);
            search.findUnknownDeliveries(fromMs.getAsLong());
        }
        List<Long> keys;
        for (long next = 0;
                !(keys = Table.OUTCOMES.ids(store, next, Long.MAX_VALUE, WaitingRecords.PAGE)).isEmpty();
                next = keys.getLast() + 1) {
            for (long key : keys) {
                Note.Outcome outcome =
                        (Note.Outcome) Note.decode(requireNonNull(store.get(Table.OUTCOMES.key(key))), "an outcome");
                Search search = searches.get(outcome.writer().partition());
                if (search != null) {
                    search.verify(outcome);
                }
            }
        }
        return searches.values().stream()
                .filter(Search::isExhausted)
                .map(search -> search.partition)
                .toList();
    }

    /** The search of one partition, from its end backwards. */
    private final class Search {
        private final TargetLogs logs;
        private final int partition;

        /** The log has been read from this offset to its end. */
        private long readFrom;

        /** Below this offset, retention or compaction may explain a missing record. */
        private long removedBelow;

        private long bytes;
        private boolean isRestPresent;

        Search(TargetLogs logs, int partition) throws InterruptedException {
            this.logs = logs;
            this.partition = partition;
            this.readFrom = logs.endOffset(partition);
        }

        /** Deliveries have the cluster's timestamps, so those of producers can lengthen this range, but hide no delivery. */
        void findUnknownDeliveries(long fromMs) throws InterruptedException {
            long first = schedule.openIntents().of(partition).stream()
                    .mapToLong(Note.Intent::fromOffset)
                    .reduce(logs.offsetAt(partition, fromMs), Math::min);
            for (long window = FIRST_WINDOW; readFrom > first && !isExhausted(); window *= 2) {
                extendTo(Math.max(first, readFrom - window), () -> true);
            }
        }

        /** Looks for records at the offset of their outcome. A log loses only its end, so the newest that is present suffices. */
        void verify(Note.Outcome outcome) throws InterruptedException {
            BooleanSupplier isOpen = () -> outcome.fromOffset() >= removedBelow && lacksRecordsOf(outcome);
            if (!isRestPresent && isOpen.getAsBoolean()) {
                extendTo(outcome.fromOffset(), isOpen);
                // The outcomes of an earlier takeover are not in the order of the topic.
                isRestPresent = !lacksRecordsOf(outcome) && !outcome.isOfTakeover();
            }
        }

        private void extendTo(long from, BooleanSupplier goesOn) throws InterruptedException {
            for (long next = from; next < readFrom; ) {
                if (isExhausted() || !goesOn.getAsBoolean()) {
                    return;
                }
                TargetLogs.Chunk chunk =
                        logs.read(partition, next, (origin, offset) -> found(origin, partition, offset));
                if (chunk.completeFrom() > next) {
                    removedBelow = Math.max(removedBelow, chunk.completeFrom());
                }
                bytes += chunk.bytes();
                next = chunk.next();
            }
            readFrom = Math.min(readFrom, from);
        }

        boolean isExhausted() {
            return bytes >= MAX_SEARCH_BYTES;
        }

        /** Whether the search has seen every record that this log has stored from an offset on. */
        boolean covers(long offset) {
            return offset >= Math.max(readFrom, removedBelow);
        }
    }

    private boolean lacksRecordsOf(Note.Outcome outcome) {
        return outcome.delivered().stream().anyMatch(id -> store.get(Table.DELIVERED.key(id)) != null);
    }

    /**
     * Returns the earliest timestamp of a delivery that the schedule does not know; empty when no record can have been
     * delivered. Such a delivery came after the last note, and after the record was due.
     */
    private OptionalLong scanFromMs(long nowMs) {
        long firstDueMs = IntStream.range(0, schedule.waiting().partitions())
                .boxed()
                .flatMap(partition ->
                        schedule.waiting().queue(partition, DeliveryPosition.FIRST, Long.MAX_VALUE, 1).stream())
                .mapToLong(DeliveryPosition::timeMs)
                .min()
                .orElse(Long.MAX_VALUE);
        boolean hasDelivered = !schedule.openIntents().all().isEmpty()
                || !Table.DELIVERED.ids(store, 0, Long.MAX_VALUE, 1).isEmpty();
        // A takeover whose notes were lost may have delivered records again.
        long fromMs = hasDelivered ? Math.min(firstDueMs, nowMs) : firstDueMs;
        return fromMs == Long.MAX_VALUE
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, Math.max(schedule.lastNoteMs(), fromMs) - MARGIN_MS));
    }

    /**
     * Takes a record that the scan has found. Its place is noted even if the schedule has an outcome for it, since a takeover
     * whose notes were lost may have delivered it again at another offset.
     */
    private void found(RecordOrigin origin, int partition, long offset) {
        boolean waits = schedule.waiting()
                .find(origin.id())
                .filter(stored -> stored.record().origin().equals(origin))
                .isPresent();
        boolean hasOutcome = delivered(origin.id())
                .filter(known -> known.record().origin().equals(origin))
                .isPresent();
        if (waits || hasOutcome) {
            store.put(
                    Table.FOUND.key(origin.id()),
                    ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                            .putInt(partition)
                            .putLong(offset)
                            .array());
        }
        if (hasOutcome) {
            store.delete(Table.DELIVERED.key(origin.id()));
        }
    }

    /** Returns the next batch of notes, after the search; none at the end. The schedule must not apply them before then. */
    public List<Note> nextBatch() {
        List<Long> found = Table.FOUND.ids(store, nextFoundId, Long.MAX_VALUE, WaitingRecords.PAGE);
        if (!found.isEmpty()) {
            nextFoundId = found.getLast() + 1;
            return outcomes(found);
        }
        List<Note> notes = nextMissing();
        if (notes.isEmpty() && !isFinished) {
            isFinished = true;
            schedule.forgetDelivered();
            schedule.openIntents()
                    .all()
                    .forEach(intent -> notes.add(new Note.Outcome(intent.writer(), -1, List.of(), List.of())));
            notes.add(new Note.Checkpoint(lineage));
        }
        return notes;
    }

    /** Notes where records were found, since the next takeover may miss them there. */
    private List<Note> outcomes(List<Long> found) {
        Map<Integer, List<Long>> ids = new TreeMap<>();
        Map<Integer, Long> fromOffsets = new HashMap<>();
        for (long id : found) {
            ByteBuffer place = ByteBuffer.wrap(requireNonNull(store.get(Table.FOUND.key(id))));
            int partition = place.getInt();
            ids.computeIfAbsent(partition, _ -> new ArrayList<>()).add(id);
            fromOffsets.merge(partition, place.getLong(), Math::min);
        }
        List<Note> notes = new ArrayList<>();
        ids.forEach((partition, delivered) -> notes.add(new Note.Outcome(
                Note.Writer.none(partition), requireNonNull(fromOffsets.get(partition)), delivered, List.of())));
        return notes;
    }

    private List<Note> nextMissing() {
        List<Note> notes = new ArrayList<>();
        long bytes = 0;
        List<Long> ids;
        do {
            ids = Table.DELIVERED.ids(store, nextDeliveredId, Long.MAX_VALUE, WaitingRecords.PAGE);
            for (long id : ids) {
                Delivered known = delivered(id).orElseThrow();
                Search search = searches.get(known.partition());
                if (search != null && search.covers(known.fromOffset())) {
                    bytes += known.record().size();
                    if (bytes > MAX_BATCH_BYTES && !notes.isEmpty()) {
                        return notes;
                    }
                    notes.add(new Note.Carried(known.record()));
                }
                nextDeliveredId = id + 1;
            }
        } while (!ids.isEmpty());
        return notes;
    }

    private record Delivered(int partition, long fromOffset, Scheduled record) {}

    private Optional<Delivered> delivered(long id) {
        return Optional.ofNullable(store.get(Table.DELIVERED.key(id)))
                .map(ByteBuffer::wrap)
                .map(in -> new Delivered(in.getInt(), in.getLong(), Scheduled.read(in)));
    }
}
