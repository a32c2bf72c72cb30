package io.barnabas.cli.compare;

import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.common.compare.RangeReader;

/** Shows the progress of reading a known number of offsets, in any number of partitions and clusters. Thread-safe. */
public final class ReadProgress implements RangeReader.Listener {

    private final Progress progress;
    private final String activity;
    private final long totalOffsets;
    private long readOffsets;
    private long readBytes;

    public ReadProgress(Progress progress, String activity, long totalOffsets) {
        this.progress = progress;
        this.activity = activity;
        this.totalOffsets = totalOffsets;
    }

    @Override
    public synchronized void advanced(long offsets, long bytes) {
        readOffsets += offsets;
        readBytes += bytes;
        progress.show(activity, Work.ofOffsets(readOffsets, totalOffsets, readBytes));
    }
}
