package io.barnabas.net.admin.health.rules;

import io.barnabas.log.rules.SpaceStage;
import io.barnabas.net.admin.health.rules.Finding.Kind;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The findings about log directories: one for each that is offline, slow, nearly full, full, or has been full. */
final class DiskFindings {

    private static final int MOST_TOPICS_NAMED = 3;

    /** Deleting records is worth advising only for a topic that has at least a quarter of what the disk holds. */
    private static final int WORTHWHILE_SHARE = 4;

    private final Observation seen;
    private final int node;
    private final NodeReport report;
    private final Disk disk;

    private DiskFindings(Observation seen, int node, NodeReport report, Disk disk) {
        this.seen = seen;
        this.node = node;
        this.report = report;
        this.disk = disk;
    }

    static List<Finding> of(Observation seen) {
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(seen.reports())
                .forEach((node, report) -> report.disks()
                        .forEach(disk -> findings.addAll(new DiskFindings(seen, node, report, disk).findings())));
        return findings;
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (disk.isOffline()) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    Kind.DIRECTORY_OFFLINE,
                    "The log directory " + disk.path() + " of node " + node + " is offline.",
                    "Check the node's log for the cause. Mount or repair the disk, then restart the node",
                    List.of(node),
                    List.of()));
        } else if (disk.isSlow()) {
            findings.add(new Finding(
                    Severity.DEGRADED,
                    Kind.DISK_SLOW,
                    "The disk of " + disk.path() + " on node " + node + " is slow or hangs, which can stall producers.",
                    "Check the disk's load and the kernel's log. If the disk is failing, stop the node",
                    List.of(node),
                    List.of()));
        }
        List<Map.Entry<TopicPartition, NodeReport.Replica>> stopped = replicas()
                .filter(replica -> report.isOutOfSpace(replica.getValue()))
                .sorted(Comparator.comparing(replica -> name(replica.getKey())))
                .toList();
        if (disk.isFull() || !stopped.isEmpty()) {
            findings.add(full(stopped));
        } else if (disk.stage() == SpaceStage.LOW) {
            findings.add(new Finding(
                    Severity.WARNING,
                    Kind.DISK_NEARLY_FULL,
                    describe("is nearly full") + ".",
                    "Free disk space before writes are rejected" + remedies(),
                    List.of(node),
                    List.of()));
        }
        return findings;
    }

    private Finding full(List<Map.Entry<TopicPartition, NodeReport.Replica>> stopped) {
        List<String> names =
                stopped.stream().map(replica -> name(replica.getKey())).toList();
        List<String> refusing = replicas()
                .map(Map.Entry::getKey)
                .filter(id -> disk.refusesProducers() && refusesProducers(id))
                .map(DiskFindings::name)
                .sorted()
                .toList();
        StringBuilder text = new StringBuilder(describe(disk.isFull() ? "is full" : "was full"));
        if (!refusing.isEmpty()) {
            text.append(". Writes to " + Words.some(refusing) + " are rejected; reads and deletions still work");
        }
        if (disk.refusesProducers() && disk.stage() == SpaceStage.EXHAUSTED) {
            text.append(". Half of the disk's reserve is used, so replication to its followers is paused too");
        }
        if (!stopped.isEmpty()) {
            text.append(". Stopped replicas: " + Words.some(names) + "; the first error is \""
                    + stopped.getFirst().getValue().failure().orElseThrow() + "\"");
        }
        String advice = (disk.isFull() ? "Free disk space" : "If disk space is still low")
                + remedies()
                + (disk.refusesProducers() && !disk.lacksFiles()
                        ? ". Writes resume automatically when " + Words.size(disk.resumeBytes()) + " are free"
                        : "")
                + (stopped.isEmpty()
                        ? ""
                        : ". The stopped replicas restart with their records; if they are still stopped"
                                + " after a minute, restart node " + node);
        return new Finding(
                refusing.isEmpty() ? Severity.DEGRADED : Severity.ERROR,
                Kind.DISK_FULL,
                text + ".",
                advice,
                List.of(node),
                Stream.concat(names.stream(), refusing.stream()).distinct().toList());
    }

    /** Whether too few voters of a partition have room to commit. With enough of them, a leader on a full disk hands over. */
    private boolean refusesProducers(TopicPartition id) {
        PartitionHealth health = seen.partitions().get(id);
        if (health == null || health.state() != PartitionHealth.State.ONLINE) {
            return false;
        }
        long withRoom = health.replicas().stream()
                .filter(replica -> replica.voter() && replica.state() == ReplicaHealth.State.WORKING)
                .filter(replica -> reportOf(replica.node())
                        .filter(other -> !other.isOnFullDisk(id))
                        .isPresent())
                .count();
        return reportOf(health.leader())
                .map(leader -> leader.replicas().get(id))
                .flatMap(NodeReport.Replica::leadership)
                .filter(leadership -> withRoom < leadership.required())
                .isPresent();
    }

    private Optional<NodeReport> reportOf(int other) {
        return Optional.ofNullable(seen.reports().get(other));
    }

    private String describe(String state) {
        List<Map.Entry<String, Long>> largest = largestTopics();
        StringBuilder text = new StringBuilder("The disk of " + disk.path() + " on node " + node + " " + state);
        if (disk.totalBytes() > 0) {
            text.append(" (" + Words.size(disk.usableBytes()) + " of " + Words.size(disk.totalBytes()) + " free)");
        }
        if (disk.lacksFiles()) {
            text.append(": it has too few free inodes, or a quota is exhausted");
        }
        if (!largest.isEmpty()) {
            text.append(largest.stream()
                    .map(topic -> topic.getKey() + " (" + Words.size(topic.getValue()) + ")")
                    .collect(Collectors.joining(", ", ". Largest topics: ", "")));
        }
        return text.toString();
    }

    private String remedies() {
        if (disk.lacksFiles()) {
            return ": check 'df -i' and the quotas of the node's user, then remove files from the disk or raise the quota";
        }
        return ": enlarge the disk, remove other files from it, or move partitions to other nodes with 'barnabas partition move'"
                + shorterRetention();
    }

    private String shorterRetention() {
        return largestTopics().stream()
                .limit(1)
                .filter(topic -> disk.stage() != SpaceStage.AMPLE
                        && topic.getValue() >= (disk.totalBytes() - disk.usableBytes()) / WORTHWHILE_SHARE)
                .map(Map.Entry::getKey)
                .filter(name -> seen.layout().topics().stream()
                        .anyMatch(topic -> topic.name().equals(name) && topic.expires()))
                .map(name -> ". If you no longer need the older records of " + name
                        + ", you can delete them on all nodes by lowering the retention, for example with"
                        + " 'barnabas config set topic:" + name + " retention.ms=1d'")
                .findFirst()
                .orElse("");
    }

    private List<Map.Entry<String, Long>> largestTopics() {
        Map<String, Long> sizes = new TreeMap<>();
        replicas().forEach(replica -> sizes.merge(replica.getKey().topic(), sizeOf(replica), Long::sum));
        return sizes.entrySet().stream()
                .filter(topic -> topic.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MOST_TOPICS_NAMED)
                .toList();
    }

    /** A replica that could not be opened reports no size; the other replicas of its partition are about as large. */
    private long sizeOf(Map.Entry<TopicPartition, NodeReport.Replica> replica) {
        if (replica.getValue().sizeInBytes() > 0 || replica.getValue().failure().isEmpty()) {
            return replica.getValue().sizeInBytes();
        }
        return seen.reports().values().stream()
                .flatMap(other -> Stream.ofNullable(other.replicas().get(replica.getKey())))
                .mapToLong(NodeReport.Replica::sizeInBytes)
                .max()
                .orElse(0);
    }

    private Stream<Map.Entry<TopicPartition, NodeReport.Replica>> replicas() {
        return report.replicas().entrySet().stream()
                .filter(replica -> replica.getValue().directory().equals(disk.path()));
    }

    private static String name(TopicPartition partition) {
        return partition.topic() + ":" + partition.partition();
    }
}
