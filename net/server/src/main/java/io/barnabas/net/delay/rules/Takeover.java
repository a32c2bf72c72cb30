package io.barnabas.net.delay.rules;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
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

    private final Schedule schedule;
    private final SortedStore store;
    private final String lineage;
    private final Map<Integer, Long> completeFrom = new HashMap<>();
    private long nextFoundId;
    private long nextDeliveredId;
    private boolean isFinished;

    /** @param schedule a schedule that keeps delivered records and has applied the whole log */
    public Takeover(Schedule schedule, String lineage) {
        this.schedule = schedule;
        this.store = schedule.store();
        this.lineage = lineage;
    }

    /**
     * Returns the timestamp from which each partition has to be scanned; empty when no record can have been delivered. A delivery
     * that the schedule does not know came after its last note, and after the record was due.
     */
    public OptionalLong scanFromMs(long nowMs) {
        long firstDueMs = IntStream.range(0, schedule.waiting().partitions())
                .boxed()
                .flatMap(partition -> schedule.waiting().queue(partition, Place.FIRST, 1).stream())
                .mapToLong(Place::timeMs)
                .min()
                .orElse(Long.MAX_VALUE);
        boolean hasDelivered = !schedule.openIntents().all().isEmpty()
                || !Table.DELIVERED.ids(store, 0, Long.MAX_VALUE, 1).isEmpty();
        // The scan for missing records must begin before those that clients have written since the failover.
        long fromMs = hasDelivered ? Math.min(firstDueMs, nowMs) : firstDueMs;
        return fromMs == Long.MAX_VALUE
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, Math.max(schedule.lastNoteMs(), fromMs) - MARGIN_MS));
    }

    /** Returns the offset from which a partition has to be scanned, given the first offset of {@link #scanFromMs}. */
    public long scanFromOffset(int partition, long offsetOfTime) {
        return schedule.openIntents().of(partition).stream()
                .mapToLong(Note.Intent::fromOffset)
                .reduce(offsetOfTime, Math::min);
    }

    /** Takes a delivered record that the scan has found. */
    public void found(Origin origin, int partition, long offset) {
        if (schedule.waiting()
                .find(origin.id())
                .filter(stored -> stored.record().origin().equals(origin))
                .isPresent()) {
            store.put(
                    Table.FOUND.key(origin.id()),
                    ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                            .putInt(partition)
                            .putLong(offset)
                            .array());
        }
        if (delivered(origin.id())
                .filter(known -> known.record().origin().equals(origin))
                .isPresent()) {
            store.delete(Table.DELIVERED.key(origin.id()));
        }
    }

    /** Notes that the scan has seen every record that was ever stored in a partition from an offset on. */
    public void scanned(int partition, long fromOffset) {
        completeFrom.put(partition, fromOffset);
    }

    /** Returns the next batch of notes, after all scans; none at the end. The schedule must not apply them before then. */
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
                if (known.fromOffset() >= completeFrom.getOrDefault(known.partition(), Long.MAX_VALUE)) {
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
