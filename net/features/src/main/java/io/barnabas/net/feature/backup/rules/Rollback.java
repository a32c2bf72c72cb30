package io.barnabas.net.feature.backup.rules;

import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Raft index that goes back from one metadata backup to a later one, as when a clone or a reverted disk writes to the
 * original's directory.
 *
 * @param lastUnaffected the newest backup that no rollback puts in doubt
 */
public record Rollback(Point from, Point to, BackupName lastUnaffected) {
    /** Two nodes of one cluster can take backups at once, by clocks that differ this much. */
    static final long SKEW_MS = 60_000;

    /** A backup with its Raft index. */
    public record Point(BackupName name, long index) {

        private boolean fallsBehind(Point earlier) {
            // A recovery skips indexes, and a rejoin may give that history up again.
            return index < earlier.index
                    && index / QuorumRecoveryRules.SKIPPED_INDEXES
                            == earlier.index / QuorumRecoveryRules.SKIPPED_INDEXES
                    && (name.term() > earlier.name.term() || name.timeMs() - earlier.name.timeMs() > SKEW_MS);
        }
    }

    private record Step(Point from, Point to) {

        /** The copy's index may have caught up since. A step to an earlier term may be the last backup of a deposed leader. */
        boolean mayLeadTo(Point later) {
            return to.equals(later) || (from.name.term() <= to.name.term() && to.name.term() <= later.name.term());
        }
    }

    /**
     * Returns a rollback from which the newest backup may descend.
     *
     * @param backups oldest first
     */
    public static Optional<Rollback> in(List<Point> backups) {
        List<Step> steps = new ArrayList<>();
        Optional<Step> doubt = Optional.empty();
        int unaffected = 0;
        for (int i = 0; i < backups.size(); i++) {
            Point backup = backups.get(i);
            backups.subList(0, i).reversed().stream()
                    .filter(backup::fallsBehind)
                    .findFirst()
                    .ifPresent(earlier -> steps.add(new Step(earlier, backup)));
            doubt = steps.stream().filter(step -> step.mayLeadTo(backup)).findFirst();
            unaffected = doubt.isEmpty() ? i : unaffected;
        }
        return doubt.isEmpty()
                ? Optional.empty()
                : Optional.of(new Rollback(doubt.get().from, doubt.get().to, backups.get(unaffected).name));
    }
}
