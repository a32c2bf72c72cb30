package io.barnabas.cli.restore.aside.rules;

import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.backup.read.Gap;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import io.barnabas.net.feature.copy.batch.RecordSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * The records that can be restored from a set-aside log. The log is read once in advance, because only a later marker shows
 * whether a transaction was committed. A transaction that spans damage is left out, since its marker may have been there.
 */
public final class RestorableLog implements RecordSource {

    private static final int REQUEST_BYTES = 1 << 20;

    /** @param to the offset after its last batch */
    private record Transaction(long from, long to, long records) {}

    private final Contents contents;
    private final LogFiles files;
    private final Set<Gap> gaps = new LinkedHashSet<>();
    private final Map<Long, Transaction> open = new TreeMap<>();

    /** By producer, the first and the end offsets of the transactions that are not restored. */
    private final Map<Long, NavigableMap<Long, Long>> leftOut = new HashMap<>();

    private final long startOffset;
    private final long endOffset;
    private long records;
    private long bytes;
    private int largestBatch;

    /** Reads the whole log. */
    public RestorableLog(Contents contents, LogFiles files) {
        this.contents = contents;
        this.files = files;
        LogBatches batches = new LogBatches(contents, files, gap -> {
            giveUpOpen("whose outcome may be in the damaged part");
            gaps.add(gap);
        });
        this.startOffset = batches.startOffset();
        for (RecordBatch batch = batches.next(); batch != null; batch = batches.next()) {
            add(batch);
        }
        giveUpOpen("that is still open at the end of the log");
        this.endOffset = batches.endOffset();
    }

    /** Returns the source of a partition that has no set-aside log. */
    public static RestorableLog empty() {
        return new RestorableLog(new Contents(new TreeMap<>(), null, 0, 0), (file, _) -> {
            throw new IllegalArgumentException(file);
        });
    }

    private void add(RecordBatch batch) {
        if (batch.isControlBatch()) {
            Transaction ended = open.remove(batch.producerId());
            Iterator<Record> marker = batch.iterator();
            if (ended != null
                    && marker.hasNext()
                    && ControlRecordType.parse(marker.next().key()) == ControlRecordType.ABORT) {
                leaveOut(batch.producerId(), ended);
            }
            return;
        }
        long count = count(batch);
        records += count;
        bytes += batch.sizeInBytes();
        largestBatch = Math.max(largestBatch, batch.sizeInBytes());
        if (batch.isTransactional() && count > 0) {
            open.merge(
                    batch.producerId(),
                    new Transaction(batch.baseOffset(), batch.nextOffset(), count),
                    (first, last) -> new Transaction(first.from(), last.to(), first.records() + last.records()));
        }
    }

    private long count(RecordBatch batch) {
        return batch.baseOffset() >= startOffset
                ? Objects.requireNonNull(batch.countOrNull())
                : StreamSupport.stream(batch.spliterator(), false)
                        .filter(record -> record.offset() >= startOffset)
                        .count();
    }

    private void giveUpOpen(String why) {
        open.forEach((producer, transaction) -> {
            leaveOut(producer, transaction);
            gaps.add(new Gap(
                    transaction.from(),
                    transaction.to(),
                    Gap.Kind.LOST,
                    Words.count(transaction.records(), "record") + " of a transaction of producer " + producer + " "
                            + why));
        });
        open.clear();
    }

    private void leaveOut(long producer, Transaction transaction) {
        leftOut.computeIfAbsent(producer, _ -> new TreeMap<>()).put(transaction.from(), transaction.to());
        records -= transaction.records();
    }

    /** The number of records that are restored. */
    public long records() {
        return records;
    }

    public int largestBatch() {
        return largestBatch;
    }

    /** The records that cannot be restored, apart from aborted ones. */
    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    @Override
    public long bytesFrom(long offset) {
        return (long) (bytes * Math.clamp((double) (endOffset - offset) / Math.max(1, endOffset - startOffset), 0, 1));
    }

    /** Reads both logs, and returns the first offset of a batch that only the other one would restore. */
    public OptionalLong firstMissingOf(RestorableLog other) {
        LogBatches own = readAgain();
        LogBatches others = other.readAgain();
        RecordBatch mine = nextRestored(own);
        for (RecordBatch batch = other.nextRestored(others); batch != null; batch = other.nextRestored(others)) {
            while (mine != null && mine.baseOffset() < batch.baseOffset()) {
                mine = nextRestored(own);
            }
            if (mine == null || mine.baseOffset() != batch.baseOffset() || mine.checksum() != batch.checksum()) {
                return OptionalLong.of(batch.baseOffset());
            }
        }
        return OptionalLong.empty();
    }

    private LogBatches readAgain() {
        return new LogBatches(contents, files, gap -> {
            if (!gaps.contains(gap)) {
                throw changed(gap.from());
            }
        });
    }

    private static ClusterException changed(long offset) {
        return new ClusterException(
                "a set-aside log has changed at offset " + offset + " while it was read; check the node's disk");
    }

    private @Nullable RecordBatch nextRestored(LogBatches batches) {
        for (RecordBatch batch = batches.next(); batch != null; batch = batches.next()) {
            Map.Entry<Long, Long> last = leftOut.getOrDefault(batch.producerId(), Collections.emptyNavigableMap())
                    .floorEntry(batch.baseOffset());
            if (!batch.isControlBatch()
                    && count(batch) > 0
                    && (last == null || last.getValue() <= batch.baseOffset())) {
                return batch;
            }
        }
        if (batches.endOffset() != endOffset) {
            throw changed(batches.endOffset());
        }
        return null;
    }

    @Override
    public Reader reader(long copyEnd) {
        LogBatches batches = readAgain();
        return new Reader() {
            private long end = copyEnd;

            @Override
            public Optional<CopiedBatches> next() {
                if (end >= endOffset) {
                    return Optional.empty();
                }
                CopiedBatches copied = copyFrom(batches, end);
                end = copied.endOffset();
                return Optional.of(copied);
            }
        };
    }

    private CopiedBatches copyFrom(LogBatches batches, long from) {
        List<RecordBatch> taken = new ArrayList<>();
        int size = 0;
        while (size < REQUEST_BYTES && taken.size() < CopiedBatches.MOST / 2) {
            RecordBatch batch = nextRestored(batches);
            if (batch == null) {
                break;
            }
            if (batch.nextOffset() > from) {
                taken.add(batch);
                size += batch.sizeInBytes();
            }
        }
        ByteBuffer all = ByteBuffer.allocate(size);
        taken.forEach(batch -> batch.writeTo(all));
        return taken.isEmpty() ? CopiedBatches.gap(from, endOffset) : CopiedBatches.of(all.flip(), List.of(), from);
    }
}
