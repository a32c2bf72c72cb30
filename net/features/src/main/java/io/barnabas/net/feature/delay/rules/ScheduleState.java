package io.barnabas.net.feature.delay.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import io.barnabas.net.common.schedule.ScheduleRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that the committed records of a schedule topic add up to. Only the log changes it, in the order of the log, so every
 * leader comes to the same result: a cancellation before an intent wins, and one behind it is too late.
 *
 * <pre>
 *   request --> queued --Intent--> in an open intent --Outcome--> delivered
 *                |  ^                     |
 *        cancel  v  +------Outcome--------+  refused, or not sent
 * </pre>
 */
public final class ScheduleState {

    private static final int MAX_LISTED_BYTES = 1 << 20;

    private final SortedStore store;
    private final MemoryAccount account;
    private final WaitingRecords waiting;

    /** The open intents, each with only the records that it has taken. */
    private final OpenIntents open = new OpenIntents();

    /** The places of these records, by id. */
    private final Map<Long, DeliveryPosition> taken = new HashMap<>();

    /** Records that were cancelled while in an open intent. They do not wait again. */
    private final Set<Long> cancelledLate = new HashSet<>();

    private boolean keepsDelivered;
    private String lineage = "";
    private long checkpointOffset = -1;
    private long bytesBeforeCheckpoint;
    private long bytesRead;
    private long lastNoteMs = -1;

    /**
     * @param store an empty store
     * @param partitions the number of the target's partitions
     * @param keepsDelivered whether delivered records are kept for a {@link Takeover}
     */
    public ScheduleState(SortedStore store, int partitions, boolean keepsDelivered, MemoryAccount account) {
        this.store = store;
        this.account = account;
        this.waiting = new WaitingRecords(store, partitions, account);
        this.keepsDelivered = keepsDelivered;
    }

    /** Applies the next committed record of the log. */
    public void apply(StoredRecord entry) {
        Optional<Note> note = Note.in(entry);
        // A takeover that was interrupted while it noted its findings has to search the same range again.
        boolean isFinding = note.orElse(null) instanceof Note.Outcome finding && finding.isOfTakeover();
        if ((note.isPresent() && !isFinding) || lastNoteMs < 0) {
            lastNoteMs = entry.timestampMs();
        }
        if (note.isEmpty()) {
            request(entry);
            return;
        }
        switch (note.get()) {
            case Note.Intent intent -> begin(intent);
            case Note.Outcome outcome -> {
                end(outcome);
                if (keepsDelivered) {
                    store.put(Table.OUTCOMES.key(Long.MAX_VALUE - 1 - entry.offset()), outcome.encode());
                }
            }
            case Note.Carried(Scheduled record) -> carry(entry.offset(), record);
            case Note.Checkpoint checkpoint -> {
                lineage = checkpoint.lineage();
                checkpointOffset = entry.offset();
                bytesBeforeCheckpoint = bytesRead;
            }
        }
        bytesRead += Fields.size(entry.value());
    }

    /** Counts bytes of the log that have no effect, such as those of aborted transactions. */
    public void skip(long bytes) {
        bytesRead += bytes;
    }

    private void request(StoredRecord entry) {
        byte[] key = entry.key();
        ScheduleRequest request = ScheduleHeaders.parse(entry.headers(), key != null, entry.timestampMs());
        if (request instanceof ScheduleRequest.Deliver(long dueMs, boolean replace)) {
            if (replace) {
                cancel(requireNonNull(key), entry.offset());
            }
            Scheduled record = Scheduled.of(entry, dueMs);
            waiting.add(entry.offset(), record);
            bytesRead += record.size();
            return;
        }
        // Invalid requests are refused before they are stored.
        if (request instanceof ScheduleRequest.Cancel) {
            cancel(requireNonNull(key), entry.offset());
        }
        bytesRead += Fields.size(key) + Fields.size(entry.value());
    }

    private void cancel(byte[] key, long offset) {
        waiting.forEachOf(key, cancelledBefore(key), id -> {
            if (taken.containsKey(id)) {
                cancelledLate.add(id);
            } else {
                Scheduled record = waiting.get(id);
                waiting.dequeue(record);
                waiting.remove(record);
            }
        });
        store.put(
                cancellation(key),
                ByteBuffer.allocate(Long.BYTES).putLong(offset).array());
    }

    private long cancelledBefore(byte[] key) {
        byte[] offset = store.get(cancellation(key));
        return offset == null ? 0 : ByteBuffer.wrap(offset).getLong();
    }

    private static byte[] cancellation(byte[] key) {
        return Table.CANCELLATIONS.begin(key.length).put(key).array();
    }

    /** A record may be cancelled while it is being carried forward, and the log may begin behind its first copy. */
    private void carry(long offset, Scheduled record) {
        Optional<WaitingRecords.Stored> known = waiting.find(record.id());
        if (known.isPresent()) {
            waiting.move(offset, known.get().record());
        } else if (record.key() == null || record.id() >= cancelledBefore(record.key())) {
            waiting.add(offset, record);
        }
    }

    private void begin(Note.Intent intent) {
        boolean isFirst = open.of(intent.writer().partition()).isEmpty();
        List<Long> ids = new ArrayList<>();
        for (long id : intent.ids()) {
            Optional<WaitingRecords.Stored> stored = waiting.find(id);
            if (stored.isPresent()
                    && taken.putIfAbsent(id, stored.get().record().place()) == null) {
                waiting.dequeue(stored.get().record());
                if (isFirst) {
                    waiting.pin(stored.get());
                }
                ids.add(id);
            }
        }
        if (!ids.isEmpty()) {
            open.add(new Note.Intent(intent.writer(), intent.fromOffset(), ids));
        }
    }

    private void end(Note.Outcome outcome) {
        for (long id : outcome.delivered()) {
            waiting.find(id)
                    .ifPresentOrElse(stored -> delivered(stored.record(), outcome), () -> relocate(id, outcome));
        }
        Note.Intent intent = open.remove(outcome.writer()).orElse(null);
        if (intent == null) {
            return;
        }
        Map<Long, Note.Refusal> refusals = new HashMap<>();
        outcome.refused().forEach(refusal -> refusals.put(refusal.id(), refusal));
        for (long id : intent.ids()) {
            if (taken.remove(id) != null) {
                giveBack(waiting.find(id).orElseThrow(), refusals.get(id));
            }
        }
    }

    private void delivered(Scheduled record, Note.Outcome outcome) {
        if (taken.remove(record.id()) == null) {
            waiting.dequeue(record);
        }
        cancelledLate.remove(record.id());
        waiting.remove(record);
        if (keepsDelivered) {
            ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + Long.BYTES + record.size())
                    .putInt(outcome.writer().partition())
                    .putLong(outcome.fromOffset());
            store.put(Table.DELIVERED.key(record.id()), record.write(out).array());
        }
    }

    /** Updates the place of a delivered record that a takeover has found. */
    private void relocate(long id, Note.Outcome outcome) {
        byte[] known = keepsDelivered && outcome.isOfTakeover() ? store.get(Table.DELIVERED.key(id)) : null;
        if (known != null) {
            store.put(
                    Table.DELIVERED.key(id),
                    ByteBuffer.wrap(known.clone())
                            .putInt(outcome.writer().partition())
                            .putLong(outcome.fromOffset())
                            .array());
        }
    }

    private void giveBack(WaitingRecords.Stored stored, Note.@Nullable Refusal refusal) {
        Scheduled record = stored.record();
        waiting.remove(record);
        if (!cancelledLate.remove(record.id())) {
            waiting.add(
                    stored.offset(), refusal == null ? record : record.refused(refusal.reason(), refusal.retryMs()));
        }
    }

    /** The lineage of the last checkpoint; empty when there is none. */
    public String lineage() {
        return lineage;
    }

    public long waitingCount() {
        return waiting.count();
    }

    public long refusedCount() {
        return waiting.refused();
    }

    /** Returns for how long the first record of a queue or an intent has been due, at most; 0 when none is due. */
    public long overdueMs(long nowMs) {
        Stream<DeliveryPosition> queued = IntStream.range(0, waiting.partitions())
                .boxed()
                .flatMap(partition -> waiting.due(partition, nowMs, 1).stream());
        Stream<DeliveryPosition> begun = open.current()
                .flatMap(intent -> waiting.find(intent.ids().getFirst()).stream())
                .map(stored -> stored.record().place());
        long overdueMs = 0;
        for (DeliveryPosition place : Stream.concat(queued, begun).sorted().toList()) {
            // Records may be large, so only those are read that can raise the result.
            if (nowMs - place.timeMs() > overdueMs) {
                // A record that was scheduled for the past is not overdue since then.
                long sinceMs = Math.max(place.timeMs(), waiting.get(place.id()).appendMs());
                overdueMs = Math.max(overdueMs, nowMs - sinceMs);
            }
        }
        return overdueMs;
    }

    /** Counts the records that are due and not delivered, up to a limit. */
    public int dueCount(long nowMs, int limit) {
        int count = open.remainingRecords();
        for (int partition = 0; partition < waiting.partitions() && count < limit; partition++) {
            count += waiting.due(partition, nowMs, limit - count).size();
        }
        return Math.min(count, limit);
    }

    /** Returns the page of waiting records behind a place: of one key, or of all. */
    public Listing list(byte @Nullable [] key, DeliveryPosition after, int limit) {
        TreeMap<DeliveryPosition, Long> first = new TreeMap<>();
        long[] seen = {0};
        Consumer<DeliveryPosition> offer = place -> {
            seen[0]++;
            if (place.compareTo(after) > 0) {
                first.put(place, place.id());
            }
            if (first.size() > limit) {
                first.pollLastEntry();
            }
        };
        if (key == null) {
            taken.values().forEach(offer);
            for (int partition = 0; partition < waiting.partitions(); partition++) {
                waiting.queue(partition, after, Long.MAX_VALUE, limit).forEach(offer);
            }
        } else {
            waiting.forEachOf(key, 0, id -> offer.accept(waiting.get(id).place()));
        }
        List<Scheduled> records = new ArrayList<>();
        for (long bytes = 0;
                !first.isEmpty() && bytes < MAX_LISTED_BYTES;
                bytes += records.getLast().size()) {
            records.add(waiting.get(first.pollFirstEntry().getValue()));
        }
        return new Listing(waiting.count(), waiting.refused(), key == null ? waiting.count() : seen[0], records, false);
    }

    /** Returns records of an open intent. */
    public List<Scheduled> records(List<Long> ids) {
        return ids.stream().map(waiting::get).toList();
    }

    MemoryAccount account() {
        return account;
    }

    SortedStore store() {
        return store;
    }

    WaitingRecords waiting() {
        return waiting;
    }

    OpenIntents openIntents() {
        return open;
    }

    boolean isTaken(long id) {
        return taken.containsKey(id);
    }

    /** The time of the last note, or else of the first record. */
    long lastNoteMs() {
        return lastNoteMs;
    }

    long checkpointOffset() {
        return checkpointOffset;
    }

    /** The uncompressed bytes in the log that belong to no waiting record, roughly. */
    long garbageBytes() {
        return bytesRead - waiting.bytes();
    }

    /** Forgets what only the log before the last checkpoint needed. No carried record may be on its way. */
    void trimmed() {
        bytesRead -= bytesBeforeCheckpoint;
        bytesBeforeCheckpoint = 0;
        Table.CANCELLATIONS.clear(store);
    }

    void forgetDelivered() {
        keepsDelivered = false;
        Table.DELIVERED.clear(store);
        Table.FOUND.clear(store);
        Table.OUTCOMES.clear(store);
    }
}
