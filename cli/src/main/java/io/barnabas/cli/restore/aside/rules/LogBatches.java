package io.barnabas.cli.restore.aside.rules;

import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.feature.backup.read.Gap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** The batches of a set-aside log in the order of their offsets: those of its segments, completed by those from the journal. */
final class LogBatches {

    private final FileBatches segments;
    private final FileBatches journal;
    private final Consumer<Gap> gaps;
    private final long startOffset;
    private final Contents contents;
    private long endOffset;
    private int epoch = -1;
    private boolean endsInJournal;

    /** @param gaps is given the offsets that are lost, before the batch that follows them is returned */
    LogBatches(Contents contents, LogFiles files, Consumer<Gap> gaps) {
        this.gaps = gaps;
        this.journal =
                new FileBatches(files, contents.journaled() == null ? Map.of() : Map.of(0L, contents.journaled()), 0);
        RecordBatch journaled = journal.peek();
        long first = Stream.concat(
                        contents.segments().keySet().stream(),
                        Stream.ofNullable(journaled).map(RecordBatch::baseOffset))
                .min(Long::compare)
                .orElse(0L);
        boolean isFirstLost = contents.segments().isEmpty() && journal.fault() != null;
        this.startOffset = contents.startOffset() > 0 || isFirstLost ? contents.startOffset() : first;
        this.segments = new FileBatches(files, contents.segments(), startOffset);
        this.contents = contents;
        this.endOffset = startOffset;
    }

    long startOffset() {
        return startOffset;
    }

    /** The offset after the last batch that was returned. */
    long endOffset() {
        return endOffset;
    }

    /** Returns the next batch; null at the end. The first one may begin below the start offset. */
    @Nullable
    RecordBatch next() {
        while (true) {
            RecordBatch stored = segments.peekInOrder();
            RecordBatch journaled = journal.peek();
            if (stored == null && journaled == null) {
                checkEnd();
                return null;
            }
            boolean isJournaled = journaled != null && (stored == null || journaled.baseOffset() < stored.baseOffset());
            String fault = segments.fault();
            RecordBatch batch = (isJournaled ? journal : segments).take();
            // Offsets that undamaged segments skip were removed by compaction.
            boolean isObsolete =
                    isJournaled && (batch.partitionLeaderEpoch() < epoch || (stored != null && fault == null));
            if (batch.nextOffset() <= startOffset) {
                continue;
            }
            if (Math.max(batch.baseOffset(), startOffset) < endOffset) {
                if (batch.partitionLeaderEpoch() > epoch) {
                    lose(batch.baseOffset(), batch.nextOffset(), "a later leader wrote other records at these offsets");
                }
            } else if (!isObsolete) {
                if (batch.baseOffset() > endOffset && (fault != null || isJournaled)) {
                    lose(
                            endOffset,
                            batch.baseOffset(),
                            Objects.requireNonNullElse(fault, "no file has these records intact"));
                }
                endOffset = batch.nextOffset();
                epoch = batch.partitionLeaderEpoch();
                endsInJournal = isJournaled;
                return batch;
            }
        }
    }

    private void checkEnd() {
        // The journal has the newest writes, so it replaces a torn end of the segments.
        String fault = endsInJournal || journal.fault() != null ? journal.fault() : segments.fault();
        if (fault != null) {
            lose(endOffset, Gap.UNKNOWN, fault);
        } else if (contents.segments().isEmpty() && contents.journaled() == null) {
            lose(endOffset, Gap.UNKNOWN, "the log has no files");
        } else if (contents.reachedOffset() > endOffset) {
            lose(
                    endOffset,
                    Gap.UNKNOWN,
                    "the files end here, but the log had reached offset " + contents.reachedOffset());
        }
    }

    private void lose(long from, long to, String reason) {
        gaps.accept(new Gap(from, to, Gap.Kind.LOST, reason));
    }
}
