package io.barnabas.log.segment;

import io.barnabas.log.LogRemains;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads all segments of a damaged log to find out how much a {@link LogSalvage} would keep. Changes no file. */
public final class LogSurvey {

    private final long startOffset;
    private final SpareBatches spares;
    /** The base offset of the segment that is read. */
    private long base;

    private long next;
    private int epoch = -1;
    private long lost;

    private LogSurvey(long startOffset, SpareBatches spares) {
        this.spares = spares;
        this.startOffset = startOffset;
    }

    /**
     * Returns what can be read of a log.
     *
     * @param startOffset the log start offset, as far as that is known; batches that are missing below it are not lost
     */
    public static LogRemains run(SegmentFiles files, Path directory, long startOffset, SpareBatches spares)
            throws IOException {
        LogSurvey survey = new LogSurvey(startOffset, spares);
        List<Long> bases = SegmentRecovery.bases(files, directory);
        for (int i = 0; i < bases.size(); i++) {
            long following = i + 1 < bases.size() ? bases.get(i + 1) : Long.MAX_VALUE;
            survey.base = bases.get(i);
            try (SegmentWalk walk = new SegmentWalk(SegmentRecovery.fileOf(directory, survey.base))) {
                new UndamagedBatches(survey.next, survey.epoch, following, survey::count).read(walk);
            }
        }
        return survey.next == 0 ? LogRemains.NOTHING : new LogRemains(survey.epoch, survey.next, survey.lost);
    }

    /** Compaction leaves gaps between batches too, so a gap counts as lost only after damage or a missing segment. */
    private void count(SegmentWalk.Batch batch, boolean followsDamage) throws IOException {
        long from = Math.max(next, startOffset);
        long to = batch.header().baseOffset();
        if ((followsDamage || base > next) && from < to) {
            lost += to - from;
            for (Pending spare : spares.forGap(from, to, epoch, batch.header().partitionLeaderEpoch())) {
                lost -= spare.header().nextOffset() - spare.header().baseOffset();
            }
        }
        next = batch.header().nextOffset();
        epoch = batch.header().partitionLeaderEpoch();
    }
}
