package io.barnabas.net.admin.report;

import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStatus.Cause;
import io.barnabas.net.admin.report.StorageCondition.Backup;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;

/**
 * The condition of a cluster's remote storage, put together from its nodes' DescribeLogDirs responses. {@code barnabas status}
 * and the console both show it.
 *
 * @param nodes the nodes that have answered and have a remote storage, by id
 * @param partitions the tiered partitions that these nodes lead
 */
public record StorageReport(SortedMap<Integer, StorageCondition> nodes, SortedMap<TopicPartition, Led> partitions) {

    /** A tiered partition, as its leader describes it. */
    public record Led(int leader, RemoteCondition condition) {}

    /**
     * Sums over tiered partitions.
     *
     * @param unknown partitions whose leader has not read the manifest; remote and pending bytes leave them out
     * @param troubled partitions whose uploads or reads are held up
     * @param lagMs the greatest lag
     */
    public record Totals(
            int partitions,
            int unknown,
            int troubled,
            long localBytes,
            long remoteBytes,
            long pendingBytes,
            long lagMs) {
        private static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0);

        public static Totals of(Stream<RemoteCondition> conditions) {
            return conditions.map(Totals::ofOne).reduce(NONE, Totals::plus);
        }

        private static Totals ofOne(RemoteCondition one) {
            RemoteStatus status = one.status();
            int troubled = status.trouble().isPresent() ? 1 : 0;
            return one.hasManifest()
                    ? new Totals(
                            1, 0, troubled, one.localBytes(), status.bytes(), status.pendingBytes(), status.lagMs())
                    : new Totals(1, 1, troubled, one.localBytes(), 0, 0, status.lagMs());
        }

        private Totals plus(Totals other) {
            return new Totals(
                    partitions + other.partitions,
                    unknown + other.unknown,
                    troubled + other.troubled,
                    localBytes + other.localBytes,
                    remoteBytes + other.remoteBytes,
                    pendingBytes + other.pendingBytes,
                    Math.max(lagMs, other.lagMs));
        }
    }

    /** How urgent a finding is, the most urgent first. */
    public enum Severity {
        /** Clients are held up. */
        ERROR,
        /** The bucket falls behind. */
        WARNING,
        /** The result of an operator's own action. */
        NOTE
    }

    /** One cause of trouble, for all partitions that have it, and what to do about it. */
    public record Finding(Severity severity, String text, String advice) {
        /** Ends the text as a sentence; a cause may be a question. */
        public Finding {
            text = text.endsWith("?") || text.endsWith(".") ? text : text + ".";
        }
    }

    /** Creates the report from the responses of nodes, by their id. */
    public static StorageReport of(Map<Integer, DescribeLogDirsResponseData> responses) {
        SortedMap<Integer, StorageCondition> nodes = new TreeMap<>();
        SortedMap<TopicPartition, Led> partitions =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        responses.forEach((node, response) -> {
            StorageCondition.in(response).ifPresent(condition -> nodes.put(node, condition));
            RemoteCondition.in(response).forEach((id, condition) -> partitions.put(id, new Led(node, condition)));
        });
        return new StorageReport(nodes, partitions);
    }

    /** Returns {@code storage.url}; empty when the cluster has none. */
    public Optional<String> url() {
        return nodes.values().stream().findFirst().map(StorageCondition::url);
    }

    public Totals totals() {
        return Totals.of(partitions.values().stream().map(Led::condition));
    }

    /** Returns the requests of all nodes, of one kind. */
    public Requests requests(Method method) {
        return nodes.values().stream().map(node -> node.of(method)).reduce(Requests.NONE, Requests::plus);
    }

    /** The metadata backup; empty when the leader of the metadata quorum has not answered. */
    public Optional<Backup> backup() {
        return nodes.values().stream()
                .flatMap(node -> node.backup().stream())
                .max(Comparator.comparingLong(Backup::atMs));
    }

    /** Returns the findings of the partitions, the nodes and the metadata backup, the most urgent first. */
    public List<Finding> findings() {
        Stream<Finding> ofBackup = backup().flatMap(Backup::failure).stream()
                .map(failure -> new Finding(
                        Severity.WARNING,
                        "The metadata backup is failing: " + failure,
                        "Until it succeeds again, 'barnabas restore' restores outdated topics, users and"
                                + " group offsets"));
        Stream<Finding> ofNodes = nodes.entrySet().stream()
                .flatMap(node -> node.getValue().unseen().map(unseen -> finding(node.getKey(), unseen)).stream());
        return Stream.of(findingsOfPartitions().stream(), ofNodes, ofBackup)
                .flatMap(findings -> findings)
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    private static Finding finding(int node, StorageCondition.Unseen unseen) {
        return new Finding(
                Severity.WARNING,
                "Node " + node + " cannot see the uploads of " + unseen.partitions()
                        + ", and keeps their records on its disk: " + unseen.cause(),
                "Check that all nodes reach the same bucket or mount at storage.url, and watch the disks with"
                        + " 'barnabas node log-dirs'");
    }

    /** Returns one finding for each cause that partitions have, the most urgent first. */
    public List<Finding> findingsOfPartitions() {
        Map<Cause, List<Map.Entry<TopicPartition, Led>>> byCause = new EnumMap<>(Cause.class);
        partitions.entrySet().stream()
                .filter(one -> status(one).trouble().isPresent())
                .forEach(one -> byCause.computeIfAbsent(status(one).cause(), cause -> new ArrayList<>())
                        .add(one));
        return byCause.entrySet().stream()
                .map(cause -> finding(cause.getKey(), cause.getValue()))
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    private static RemoteStatus status(Map.Entry<TopicPartition, Led> partition) {
        return partition.getValue().condition().status();
    }

    private Finding finding(Cause cause, List<Map.Entry<TopicPartition, Led>> affected) {
        List<Map.Entry<TopicPartition, Led>> refusing =
                affected.stream().filter(one -> status(one).refusesProducers()).toList();
        Map.Entry<TopicPartition, Led> shown = (refusing.isEmpty() ? affected : refusing).getFirst();
        String topic = shown.getKey().topic();
        List<String> leaders = affected.stream()
                .map(one -> one.getValue().leader())
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        int others = affected.size() - 1;
        String text = headline(cause) + " for " + topic + ":" + shown.getKey().partition()
                + (others == 0 ? "" : " and " + others + (others == 1 ? " more partition" : " more partitions"))
                + ", led by " + (leaders.size() == 1 ? "node " : "nodes ") + String.join(", ", leaders)
                + (refusing.isEmpty() ? "" : "; writes are rejected in " + refusing.size())
                + ": " + status(shown).trouble().orElseThrow() + (cause == Cause.SLOW_UPLOADS ? catchUp() : "");
        boolean holdsUpReads = affected.stream()
                .anyMatch(one -> !one.getValue().condition().knowsStart()
                        || status(one).readFailure().isPresent());
        Severity severity = switch (cause) {
            case PAUSED, ABANDONED_SEGMENTS, NONE -> Severity.NOTE;
            case MISSING_SEGMENTS, READ_FAILURE -> Severity.ERROR;
            case STORE_FAILURE, OPEN_TRANSACTION, SLOW_UPLOADS -> holdsUpReads ? Severity.ERROR : Severity.WARNING;
        };
        return new Finding(refusing.isEmpty() ? severity : Severity.ERROR, text, advice(cause, topic));
    }

    private String catchUp() {
        CatchUp.Trend all =
                nodes.values().stream().map(StorageCondition::catchUp).reduce(CatchUp.Trend.NONE, CatchUp.Trend::plus);
        return all.gap() == 0 ? "" : " (" + Words.size(all.gap()) + " to upload; " + all.inWords() + ")";
    }

    private static String headline(Cause cause) {
        return switch (cause) {
            case STORE_FAILURE -> "Remote storage is failing";
            case MISSING_SEGMENTS, READ_FAILURE -> "Reads of old records are delayed";
            case OPEN_TRANSACTION, SLOW_UPLOADS, PAUSED, NONE -> "Uploads are delayed";
            case ABANDONED_SEGMENTS -> "Remote storage has records that are missing from the log";
        };
    }

    private static String advice(Cause cause, String topic) {
        return switch (cause) {
            case STORE_FAILURE, READ_FAILURE ->
                "Check that the leaders can access the bucket or mount. They keep retrying, and records"
                        + " stay on the disks until they are uploaded";
            case OPEN_TRANSACTION -> "'barnabas transaction hanging' shows the transaction";
            case SLOW_UPLOADS ->
                "Check the network to the bucket and remote.log.manager.copy.max.bytes.per.second, and watch the disks with 'barnabas node log-dirs'";
            case PAUSED -> "'barnabas config unset topic:" + topic + " remote.log.copy.disable' resumes the uploads";
            case MISSING_SEGMENTS, ABANDONED_SEGMENTS, NONE ->
                "'barnabas partition describe " + topic + "' shows each partition";
        };
    }
}
