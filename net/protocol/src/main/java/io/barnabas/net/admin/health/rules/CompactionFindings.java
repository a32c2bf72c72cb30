package io.barnabas.net.admin.health.rules;

import io.barnabas.net.common.text.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reports the partitions that keep tombstones and transaction markers beyond their time, for a replica that lacks them. */
final class CompactionFindings {

    private CompactionFindings() {}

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
