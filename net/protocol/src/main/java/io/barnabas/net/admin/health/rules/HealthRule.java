package io.barnabas.net.admin.health.rules;

import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageReport;
import io.barnabas.net.common.config.Follows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes the verdict on a cluster from an observation. */
public final class HealthRule {

    /** The advice for a cluster without a majority of its voters. */
    public static final String LOST_QUORUM_ADVICE =
            "If their disks are lost, see docs/operate/recover/majority-lost.md";

    private HealthRule() {}

    public static Verdict verdict(Observation seen) {
        ClusterLayout layout = seen.layout();
        List<Integer> unanswered = layout.nodes().stream()
                .filter(node -> !seen.reports().containsKey(node))
                .toList();
        List<Integer> down =
                unanswered.stream().filter(layout.fenced()::contains).toList();
        List<Integer> silent =
                unanswered.stream().filter(node -> !down.contains(node)).toList();
        Collection<PartitionHealth> partitions = seen.partitions().values();

        List<Finding> findings = new ArrayList<>();
        if (!layout.hasQuorum()) {
            findings.add(noQuorum(unanswered));
        }
        findings.addAll(PartitionFindings.unavailable(partitions));
        findings.addAll(nodes(down, silent));
        findings.addAll(DiskFindings.of(seen));
        findings.addAll(PartitionFindings.stoppedReplicas(partitions));
        findings.addAll(BacklogFindings.of(
                PartitionFindings.underReplicated(partitions), seen.reports().values()));
        findings.addAll(restores(layout));
        seen.storage().findings().stream().map(HealthRule::ofStorage).forEach(findings::add);
        findings.addAll(SetAsideFindings.of(seen.reports()));
        SetAsideFindings.inBucket(seen.storage()).ifPresent(findings::add);
        CompactionFindings.of(seen.reports().values()).ifPresent(findings::add);
        new TreeMap<>(seen.reports())
                .forEach((node, report) ->
                        CompactionFindings.behind(node, report.compaction()).ifPresent(findings::add));
        findings.addAll(LimitFindings.of(seen.reports()));
        findings.addAll(RedundancyFindings.of(layout));
        int total = layout.nodes().size();
        return new Verdict(
                        Severity.OK,
                        new Verdict.Nodes(total, total - unanswered.size(), down.size(), silent.size()),
                        count(partitions),
                        List.of(),
                        partitions.stream()
                                .filter(partition -> partition.state() != PartitionHealth.State.ONLINE)
                                .toList(),
                        storage(seen.storage()).orElse(null))
                .with(findings);
    }

    private static Verdict.Partitions count(Collection<PartitionHealth> partitions) {
        Map<PartitionHealth.State, Integer> byState = new EnumMap<>(PartitionHealth.State.class);
        partitions.forEach(partition -> byState.merge(partition.state(), 1, Integer::sum));
        return new Verdict.Partitions(
                partitions.size(),
                byState.getOrDefault(PartitionHealth.State.ONLINE, 0),
                (int) partitions.stream()
                        .filter(PartitionHealth::underReplicated)
                        .count(),
                byState.getOrDefault(PartitionHealth.State.OFFLINE, 0),
                byState.getOrDefault(PartitionHealth.State.UNKNOWN, 0));
    }

    private static Finding noQuorum(List<Integer> unanswered) {
        return new Finding(
                Severity.ERROR,
                Kind.NO_QUORUM,
                "The metadata quorum has no leader, according to the node that answered: topics and"
                        + " groups cannot be changed, and this report may be out of date.",
                "Start the voters that are down, and check the network between the nodes. " + LOST_QUORUM_ADVICE,
                unanswered,
                List.of());
    }

    private static List<Finding> nodes(List<Integer> down, List<Integer> silent) {
        List<Finding> findings = new ArrayList<>();
        if (!down.isEmpty()) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    Kind.NODE_DOWN,
                    (down.size() == 1 ? "1 node is" : down.size() + " nodes are") + " down or unreachable: "
                            + Wording.nodes(down) + " (fenced).",
                    "Start the nodes that are down. If a node stopped unexpectedly, check its log. To"
                            + " remove a node permanently, use 'barnabas node decommission'",
                    down,
                    List.of()));
        }
        if (!silent.isEmpty()) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    Kind.NODE_SILENT,
                    "No response from " + Wording.nodes(silent) + ", so the state of the replicas there is unknown.",
                    "Check that the node is running and that the other nodes can reach it",
                    silent,
                    List.of()));
        }
        return findings;
    }

    private static List<Finding> restores(ClusterLayout layout) {
        Map<String, List<ClusterLayout.Topic>> byAdvice = new TreeMap<>();
        layout.topics()
                .forEach(topic -> Follows.parse(topic.follows())
                        .restore()
                        .ifPresent(mark -> byAdvice.computeIfAbsent(mark.advice(), _ -> new ArrayList<>())
                                .add(topic)));
        return byAdvice.entrySet().stream()
                .map(restore -> restore(restore.getKey(), restore.getValue()))
                .toList();
    }

    private static Finding restore(String advice, List<ClusterLayout.Topic> topics) {
        return new Finding(
                Severity.ERROR,
                Kind.RESTORE_UNFINISHED,
                "The restore of " + topics.size() + (topics.size() == 1 ? " topic" : " topics")
                        + " is not finished (for example, " + topics.getFirst().name()
                        + "): records are missing, and clients cannot write.",
                advice,
                List.of(),
                topics.stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(partition -> topic.name() + ":" + partition.number()))
                        .toList());
    }

    private static Finding ofStorage(StorageReport.Finding finding) {
        Severity severity = switch (finding.severity()) {
            case ERROR -> Severity.ERROR;
            case WARNING -> Severity.DEGRADED;
            case NOTE -> Severity.OK;
        };
        return Finding.of(severity, Kind.REMOTE_STORAGE, finding.text(), finding.advice());
    }

    private static Optional<Verdict.Storage> storage(StorageReport report) {
        Map<StorageCondition.Method, StorageCondition.Requests> requests = new EnumMap<>(StorageCondition.Method.class);
        for (StorageCondition.Method method : StorageCondition.Method.values()) {
            requests.put(method, report.requests(method));
        }
        return report.url()
                .map(url -> new Verdict.Storage(
                        url,
                        report.totals(),
                        report.backup().map(StorageCondition.Backup::atMs).orElse(null),
                        requests));
    }
}
