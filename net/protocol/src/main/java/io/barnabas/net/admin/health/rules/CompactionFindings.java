package io.barnabas.net.admin.health.rules;

import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reports compaction that is far behind, or that keeps tombstones and transaction markers for a replica that lacks them. */
final class CompactionFindings {

    private static final Duration FAR_BEHIND = Duration.ofHours(1);

    private CompactionFindings() {}

    static Optional<Finding> behind(int node, CompactionBacklog backlog) {
        if (backlog.delayMs() < FAR_BEHIND.toMillis()) {
            return Optional.empty();
        }
        // A short round says nothing about a long one.
        CatchUp.Trend trend = backlog.earlierMs() < FAR_BEHIND.toMillis()
                ? CatchUp.Trend.NONE
                : new CatchUp.Trend(
                        backlog.dirtyBytes(), backlog.earlierBytes() - backlog.dirtyBytes(), backlog.earlierMs());
        return Optional.of(new Finding(
                Severity.WARNING,
                Finding.Kind.COMPACTION_BEHIND,
                "Compaction on node " + node + " is " + Words.duration(Duration.ofMillis(backlog.delayMs()))
                        + " behind (" + Words.size(backlog.dirtyBytes()) + " to compact; " + trend.inWords() + ").",
                "If the gap is growing, raise log.cleaner.dedupe.buffer.size or log.cleaner.io.max.bytes.per.second, or"
                        + " add nodes",
                List.of(node),
                List.of()));
    }

    static Optional<Finding> of(Collection<NodeReport> reports) {
        SortedSet<Integer> nodes = new TreeSet<>();
        SortedSet<String> partitions = new TreeSet<>();
        for (NodeReport report : reports) {
            report.replicas()
                    .forEach((id, replica) -> replica.leadership()
                            .filter(leader -> !leader.delayRemovals().isEmpty())
                            .ifPresent(leader -> {
                                nodes.addAll(leader.delayRemovals());
                                partitions.add(id.topic() + ":" + id.partition());
                            }));
        }
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Severity.WARNING,
                Finding.Kind.COMPACTION_WAITS,
                "Compaction keeps the expired tombstones and transaction markers of "
                        + Words.count(partitions.size(), "partition") + " (for example, " + partitions.first()
                        + ") until they have reached " + Wording.nodes(nodes) + ". Disk usage grows meanwhile.",
                "Bring those replicas back, or use 'barnabas node decommission'. After 'barnabas upgrade finish',"
                        + " compaction does not wait for absent replicas outside the ISR",
                List.copyOf(nodes),
                List.copyOf(partitions)));
    }
}
