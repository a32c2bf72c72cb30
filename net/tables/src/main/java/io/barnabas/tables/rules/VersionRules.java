package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.TableState.Checkpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Decides which snapshots and earlier versions of a table are kept. */
public final class VersionRules {
    /** A query may take this long after its snapshot was replaced. */
    public static final Duration SNAPSHOT_KEPT = Duration.ofHours(1);

    private static final int MAX_CHECKPOINTS = 20;

    private VersionRules() {}

    /**
     * Returns how many of the oldest snapshots have expired. The age of a snapshot does not count: in a quiet table, a query may
     * begin on one from last week.
     *
     * @param committedMs when each snapshot was committed, oldest first
     */
    public static int expired(List<Long> committedMs, long expiryMs) {
        int count = 0;
        while (count + 1 < committedMs.size() && committedMs.get(count + 1) + SNAPSHOT_KEPT.toMillis() <= expiryMs) {
            count++;
        }
        return count;
    }

    /**
     * Returns the checkpoints of the next version. Nothing is deleted during an undo period, so their files remain.
     *
     * @param undoPeriod the newest undo period of the remote storage; 0 without one
     * @param version the version that the next one replaces
     */
    public static List<Checkpoint> checkpoints(List<Checkpoint> present, long undoPeriod, String version) {
        if (undoPeriod == 0) {
            return List.of();
        } else if (!present.isEmpty() && present.getLast().undoPeriod() == undoPeriod) {
            return present;
        }
        List<Checkpoint> next = new ArrayList<>(present);
        if (next.size() >= MAX_CHECKPOINTS) {
            next.remove(1);
        }
        next.add(new Checkpoint(undoPeriod, version));
        return next;
    }
}
