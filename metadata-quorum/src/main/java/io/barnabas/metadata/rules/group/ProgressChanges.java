package io.barnabas.metadata.rules.group;

import io.barnabas.metadata.rules.group.GroupRecord.ChangedRun;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import java.util.ArrayList;
import java.util.List;

/** Applies {@link GroupRecord.ShareChanges} to the progress of a share group. */
public final class ProgressChanges {

    private record State(int deliveries, boolean done) {}

    private final OffsetRanges<State> changed = new OffsetRanges<>();
    private final List<ShareRun> runs = new ArrayList<>();
    private long startOffset;

    private ProgressChanges(long startOffset) {
        this.startOffset = startOffset;
    }

    /** Later changes replace earlier ones. Offsets between the progress and a change beyond it were never delivered. */
    public static ShareProgress apply(ShareProgress progress, List<ChangedRun> changes) {
        if (changes.isEmpty()) {
            return progress;
        }
        ProgressChanges result = new ProgressChanges(progress.startOffset());
        long last = -1;
        for (ChangedRun change : changes) {
            result.changed.put(
                    change.firstOffset(), change.lastOffset(), new State(change.deliveries(), change.done()));
            last = Math.max(last, change.lastOffset());
        }
        long first = progress.startOffset();
        for (ShareRun run : progress.runs()) {
            result.appendChanged(first, first + run.length() - 1, new State(run.deliveries(), run.done()));
            first += run.length();
        }
        result.appendChanged(first, last, new State(0, false));
        return new ShareProgress(
                progress.group(), progress.topic(), progress.partition(), result.startOffset, result.runs);
    }

    private void appendChanged(long first, long last, State unchanged) {
        long next = first;
        for (OffsetRanges.Range<State> range : changed.within(first, last)) {
            append(range.first() - next, unchanged);
            append(range.length(), range.value());
            next = range.last() + 1;
        }
        append(last - next + 1, unchanged);
    }

    private void append(long length, State state) {
        if (length <= 0) {
            return;
        }
        if (runs.isEmpty() && state.done()) {
            startOffset += length;
            return;
        }
        boolean joins = !runs.isEmpty()
                && state.equals(
                        new State(runs.getLast().deliveries(), runs.getLast().done()));
        runs.add(ShareRun.of(length + (joins ? runs.removeLast().length() : 0), state.deliveries(), state.done()));
    }
}
