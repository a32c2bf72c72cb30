package io.barnabas.cli.restore.aside.rules;

import io.barnabas.net.admin.message.SetAsideMessages.Batches;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** The undamaged batches of successive files, which are read a part at a time. */
final class FileBatches {

    /** @param fault the damage between the previous batch and this one */
    private record Item(RecordBatch batch, @Nullable String fault) {}

    private final LogFiles source;
    private final Deque<Map.Entry<Long, String>> files;
    private final Deque<Item> items = new ArrayDeque<>();
    private long position;
    private long readTo;
    private long takenTo;
    private @Nullable String lastFault;

    /** @param files their names by base offset, in order */
    FileBatches(LogFiles source, Map<Long, String> files, long startOffset) {
        this.readTo = startOffset;
        this.source = source;
        this.files = new ArrayDeque<>(files.entrySet());
        this.takenTo = files.keySet().stream().findFirst().orElse(0L);
    }

    /** Returns the next batch without taking it; null at the end. */
    @Nullable
    RecordBatch peek() {
        while (items.size() < 2 && !files.isEmpty()) {
            readPart();
        }
        return items.isEmpty() ? null : items.getFirst().batch();
    }

    /** The same for segments, whose offsets must ascend. The CRC does not cover a base offset, so its neighbors check it. */
    @Nullable
    RecordBatch peekInOrder() {
        for (RecordBatch batch = peek(); batch != null; batch = peek()) {
            long following = items.stream()
                    .skip(1)
                    .mapToLong(item -> item.batch().baseOffset())
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
            if (batch.baseOffset() == takenTo
                    || (batch.baseOffset() > takenTo && (following >= batch.nextOffset() || following < takenTo))) {
                return batch;
            }
            items.removeFirst();
            String fault = "a batch has the wrong offset " + batch.baseOffset();
            if (items.isEmpty()) {
                lastFault = fault;
            } else {
                items.addFirst(new Item(items.removeFirst().batch(), fault));
            }
        }
        return null;
    }

    /** Returns the damage before the batch that was peeked, or before the end. */
    @Nullable
    String fault() {
        return items.isEmpty() ? lastFault : items.getFirst().fault();
    }

    RecordBatch take() {
        RecordBatch batch = items.removeFirst().batch();
        takenTo = batch.nextOffset();
        return batch;
    }

    private void readPart() {
        Map.Entry<Long, String> file = files.getFirst();
        if (position == 0 && file.getKey() > readTo && lastFault == null) {
            lastFault = "the data before " + file.getValue() + " is missing";
        }
        Batches part = source.read(file.getValue(), position);
        for (RecordBatch batch : MemoryRecords.readableRecords(part.batches()).batches()) {
            items.add(new Item(batch, lastFault));
            lastFault = null;
            readTo = batch.nextOffset();
        }
        if (lastFault == null && part.content().fault() != null) {
            lastFault = file.getValue() + ": " + part.content().fault();
        }
        position = Math.max(0, part.content().next());
        if (position == 0) {
            files.removeFirst();
        }
    }
}
