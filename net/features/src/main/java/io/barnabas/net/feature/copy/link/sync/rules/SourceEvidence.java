package io.barnabas.net.feature.copy.link.sync.rules;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.admin.message.link.PartitionReport;
import io.barnabas.net.feature.copy.link.status.rules.LinkLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * Decides whether a source is shown to be undamaged. A source that came back with older state lacks groups, users and
 * settings just as if they were deleted, and only its logs reveal the difference.
 */
public final class SourceEvidence {

    /** Partitions with these problems cannot be compared until an operator acts, and are no sign of damage. */
    private static final Set<Kind> NOT_COMPARED = Set.of(Kind.TOPIC_DELETED, Kind.TOPIC_RECREATED, Kind.AUTHORIZATION);

    private SourceEvidence() {}

    /**
     * Returns a time within which every mirror partition with records has agreed with the source; empty if one has diverged,
     * or has never been compared by its leader.
     */
    public static OptionalLong agreedWithinMs(LinkLayout layout, List<PartitionReport> reports) {
        if (layout.link().hasDiverged()) {
            return OptionalLong.empty();
        }
        record Key(UUID topicId, int partition) {}
        Map<Key, PartitionReport> leaders = new HashMap<>();
        reports.forEach(report -> leaders.merge(
                new Key(report.topicId(), report.partition()),
                report,
                (one, other) -> one.leaderEpoch() >= other.leaderEpoch() ? one : other));
        long oldestMs = 0;
        for (LinkLayout.Topic topic : layout.topics()) {
            for (int number = 0; number < topic.partitions(); number++) {
                PartitionReport report = leaders.get(new Key(topic.id(), number));
                if (report == null) {
                    return OptionalLong.empty();
                }
                Kind kind = Optional.ofNullable(report.problem())
                        .map(LinkProblem::kind)
                        .orElse(Kind.OTHER);
                if (report.end() != 0 && !NOT_COMPARED.contains(kind)) {
                    if (kind == Kind.DIVERGED || report.contactAgeMs() == PartitionReport.UNKNOWN) {
                        return OptionalLong.empty();
                    }
                    oldestMs = Math.max(oldestMs, report.contactAgeMs());
                }
            }
        }
        return OptionalLong.of(oldestMs);
    }

    /** Whether a change of a topic's settings can delete records that the present settings keep. */
    public static boolean keepsLess(LogConfig before, LogConfig after) {
        LogConfig.Retention retention = after.retention();
        LogConfig.Compaction compaction = after.compaction();
        // A limit of -1 means none, and is the largest when compared without sign.
        boolean expiresMore = !before.retention().enabled()
                || Long.compareUnsigned(retention.ms(), before.retention().ms()) < 0
                || Long.compareUnsigned(retention.bytes(), before.retention().bytes()) < 0;
        boolean compactsMore = !before.compaction().enabled()
                || compaction.minLagMs() < before.compaction().minLagMs()
                || compaction.deleteRetentionMs() < before.compaction().deleteRetentionMs();
        return (retention.enabled() && expiresMore) || (compaction.enabled() && compactsMore);
    }
}
