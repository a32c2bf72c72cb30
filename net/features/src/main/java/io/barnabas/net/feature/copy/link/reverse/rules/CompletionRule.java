package io.barnabas.net.feature.copy.link.reverse.rules;

import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.ReverseMessages.Stage;

/** Decides when a reverse is complete for a partition whose link has become active. */
public final class CompletionRule {

    private CompletionRule() {}

    /**
     * Returns the stage of a partition. One that was truncated below its fork offset lacks records that both clusters had before
     * the reverse, and that only the new primary has now.
     */
    public static Stage stage(LinkStatus.Partition partition, long forkOffset) {
        Long end = partition.end();
        // A leader reports the end of its source only after it has verified the overlap.
        Long sourceEnd = partition.sourceEnd();
        if (end == null || sourceEnd == null) {
            return Stage.VERIFYING;
        }
        return end < Math.min(forkOffset, sourceEnd) ? Stage.COPYING : Stage.FOLLOWING;
    }
}
