package io.barnabas.net.feature.share.rules;

import io.barnabas.metadata.rules.group.GroupRecord.ChangedRun;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.group.ProgressChanges;
import io.barnabas.net.feature.share.rules.ShareLedger.KnownRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Keeps the writes of a ledger as the group store does. */
final class StoredProgress {

    private final List<ChangedRun> changes = new ArrayList<>();
    private long startOffset;

    void apply(ProgressWrite write) {
        if (write.isWhole()) {
            startOffset = write.startOffset();
            changes.clear();
        }
        write.runs()
                .forEach(run ->
                        changes.add(new ChangedRun(run.firstOffset(), run.lastOffset(), run.deliveries(), run.done())));
    }

    int size() {
        return changes.size();
    }

    private ShareProgress progress() {
        return ProgressChanges.apply(new ShareProgress("g", "t", 0, startOffset, List.of()), changes);
    }

    private static List<KnownRun> runs(ShareProgress progress) {
        List<KnownRun> known = new ArrayList<>();
        long first = progress.startOffset();
        for (ShareRun run : progress.runs()) {
            known.add(new KnownRun(first, first + run.length() - 1, run.deliveries(), run.done(), false));
            first += run.length();
        }
        return known;
    }

    ShareLedger open(DeliveryLimits limits) {
        ShareProgress progress = progress();
        return new ShareLedger(progress.startOffset(), runs(progress), limits);
    }

    List<Long> unfinished(long below) {
        ShareProgress progress = progress();
        return LongStream.concat(
                        runs(progress).stream()
                                .filter(run -> !run.done())
                                .flatMapToLong(run -> LongStream.rangeClosed(run.firstOffset(), run.lastOffset())),
                        LongStream.range(progress.endOffset(), below))
                .boxed()
                .toList();
    }
}
