package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the records of one committed intent to their partition, exactly once, however many leaders try it at the same time.
 *
 * <p>All of them write with the intent's producer id and epoch, and use as sequence the number of the intent's records that they
 * know to be in the partition. So the partition stores a batch only if no other was stored since its sender last looked.
 * Whenever an answer leaves a doubt, the partition's log decides, which also covers a producer state that has expired.
 */
public final class Delivery {

    private static final int MAX_REASON_LENGTH = 300;
    private static final long MIN_RETRY_MS = 5_000;
    private static final long MAX_RETRY_MS = 600_000;

    /** A record without its content, which is loaded only while a batch is sent. */
    public record Item(long id, long appendMs, long dueMs, long memory) {

        static Item of(Scheduled record) {
            return new Item(record.id(), record.appendMs(), record.dueMs(), record.memory());
        }

        RecordOrigin origin() {
            return new RecordOrigin(id, appendMs);
        }
    }

    /** The next thing to do. */
    public sealed interface Step {

        /** Appends a batch, and reports {@link #stored}, {@link #outOfSequence}, {@link #refused} or {@link #unanswered}. */
        record Send(List<Item> records, int sequence) implements Step {

            public List<Long> ids() {
                return records.stream().map(Item::id).toList();
            }

            public long memory() {
                return records.stream().mapToLong(Item::memory).sum();
            }
        }

        /** Reads the partition from an offset to its high watermark, and reports {@link #scanned}. */
        record Scan(long fromOffset) implements Step {}

        /** Every record is delivered or refused. */
        record Finish() implements Step {}
    }

    private final Note.Intent intent;
    private final List<Item> records;
    private final List<Long> delivered = new ArrayList<>();
    private final Map<Long, String> refused = new HashMap<>();
    private final List<Item> unsent;

    /** The records of the last batch, if the partition has said that their sequence is used. */
    private List<Item> unconfirmed = List.of();

    private int batchSize;
    private boolean needsScan;
    private long scannedTo;
    private boolean hasGap;
    private long fromOffset;

    /** @param isInherited whether an earlier leader may have sent the records */
    Delivery(Note.Intent intent, List<Item> records, boolean isInherited) {
        this.intent = intent;
        this.records = records;
        this.unsent = new ArrayList<>(records);
        this.batchSize = records.size();
        this.needsScan = isInherited;
        this.scannedTo = intent.fromOffset();
        this.fromOffset = intent.fromOffset();
    }

    public Note.Writer writer() {
        return intent.writer();
    }

    /** The number of records that are not known to be in the partition. */
    public int missing() {
        return records.size() - delivered.size();
    }

    public Step next() {
        if (needsScan) {
            return new Step.Scan(scannedTo);
        }
        return unsent.isEmpty() ? new Step.Finish() : new Step.Send(batch(), delivered.size());
    }

    private List<Item> batch() {
        return List.copyOf(unsent.subList(0, Math.min(batchSize, unsent.size())));
    }

    /** The partition has a batch with these sequences. Unless it has all records, it may be another leader's selection. */
    public void stored(long baseOffset) {
        List<Item> batch = batch();
        if (batch.size() == records.size()) {
            batch.forEach(this::confirm);
            unsent.clear();
            fromOffset = Math.max(fromOffset, baseOffset);
        } else {
            outOfSequence();
            batchSize = Math.min(2 * batchSize, records.size());
        }
    }

    /** The partition expects another sequence. */
    public void outOfSequence() {
        unconfirmed = batch();
        needsScan = true;
    }

    /** The batch may or may not be stored. */
    public void unanswered() {
        needsScan = true;
    }

    /** The topic does not accept the batch's content. Halving it finds the records at fault. */
    public void refused(String reason) {
        int size = batch().size();
        if (size > 1) {
            batchSize = size / 2;
            return;
        }
        refused.put(unsent.removeFirst().id(), reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
        // The content is checked before the sequence, so an earlier attempt may have been stored all the same.
        needsScan = unsent.isEmpty();
    }

    /**
     * Takes the result of a scan.
     *
     * @param found the records in the batches of this intent's writer
     * @param sawGap whether compaction or retention has removed records in the range
     */
    public void scanned(Set<RecordOrigin> found, long toOffset, boolean sawGap) {
        int before = delivered.size();
        records.stream().filter(record -> found.contains(record.origin())).forEach(this::confirm);
        hasGap |= sawGap;
        if (hasGap && delivered.size() == before) {
            // The producer state proves that they were stored, and the log has lost them since.
            unconfirmed.forEach(this::confirm);
        }
        Set<Long> done = new HashSet<>(delivered);
        unsent.removeIf(record -> done.contains(record.id()));
        unconfirmed = List.of();
        scannedTo = toOffset;
        needsScan = false;
    }

    private void confirm(Item record) {
        if (!delivered.contains(record.id())) {
            delivered.add(record.id());
            refused.remove(record.id());
        }
    }

    /** Returns the outcome. A refused record is tried again after as long as it is overdue, so the pauses double. */
    Note.Outcome outcome(long nowMs) {
        List<Note.Refusal> refusals = new ArrayList<>();
        for (Item record : records) {
            String reason = refused.get(record.id());
            if (reason != null) {
                long overdueMs = nowMs - Math.max(record.dueMs(), record.appendMs());
                long retryMs = Math.max(nowMs, record.dueMs()) + Math.clamp(overdueMs, MIN_RETRY_MS, MAX_RETRY_MS);
                refusals.add(new Note.Refusal(record.id(), retryMs, reason));
            }
        }
        return new Note.Outcome(intent.writer(), fromOffset, List.copyOf(delivered), refusals);
    }
}
