package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster. Its components are the fields of the JSON that nodes and {@code barnabas status} give out.
 *
 * @param status the severity of the most urgent finding
 * @param findings the most urgent first
 * @param unavailable the partitions that are not online
 * @param storage the figures of the remote storage; null when the cluster has none
 */
public record Verdict(
        Severity status,
        Nodes nodes,
        Partitions partitions,
        List<Finding> findings,
        List<PartitionHealth> unavailable,
        @Nullable Storage storage) {

    /** The numbers of nodes: those that answer are live, fenced ones are down, and the others are unknown. */
    public record Nodes(int total, int live, int down, int unknown) {}

    /** The numbers of partitions. Those that are under-replicated count as online too. */
    public record Partitions(int total, int online, int underReplicated, int offline, int unknown) {

        /** The numbers when no node could be asked. */
        public static final Partitions NOT_COUNTED = new Partitions(-1, -1, -1, -1, -1);
    }

    /**
     * The figures of the remote storage.
     *
     * @param backupMs when the metadata was last saved: 0 when this quorum leader has not saved it, null when that is not known
     * @param requests the requests since the nodes started, by method
     */
    public record Storage(
            String url,
            StorageReport.Totals totals,
            @Nullable Long backupMs,
            Map<StorageCondition.Method, StorageCondition.Requests> requests) {}

    /** Returns the state of a partition that is not online; empty when it is online or does not exist. */
    public Optional<PartitionHealth> unavailable(String topic, int partition) {
        return unavailable.stream()
                .filter(health -> health.topic().equals(topic) && health.partition() == partition)
                .findFirst();
    }

    /** Whether the node that made the verdict knows a leader of the metadata quorum. */
    public boolean hasQuorum() {
        return findings.stream().noneMatch(finding -> finding.kind() == Finding.Kind.NO_QUORUM);
    }

    /** Returns this verdict with further findings, and the status that results. */
    public Verdict with(List<Finding> more) {
        List<Finding> all =
                FindingOrder.of(Stream.concat(findings.stream(), more.stream()).toList(), unavailable);
        return new Verdict(
                all.isEmpty() ? Severity.OK : all.getFirst().severity(), nodes, partitions, all, unavailable, storage);
    }
}
