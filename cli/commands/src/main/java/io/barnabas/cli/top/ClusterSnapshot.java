package io.barnabas.cli.top;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.LogStarts;
import io.barnabas.cli.shared.TrailingMarkers;
import io.barnabas.cli.shared.TrailingMarkers.Unread;
import io.barnabas.cli.shared.Verdicts;
import io.barnabas.net.admin.health.rules.Verdict;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a cluster at one moment.
 *
 * @param atNs the time, by {@link System#nanoTime}
 * @param nodes all nodes, fenced ones too
 * @param leaders the leaders of the partitions that are online
 * @param ends the end offsets of these partitions
 * @param lags the number of records that each group has yet to read
 */
record ClusterSnapshot(
        long atNs,
        Collection<Node> nodes,
        Verdict verdict,
        Map<TopicPartition, Integer> leaders,
        Map<TopicPartition, Long> ends,
        Map<String, Long> lags) {

    private static final int GROUPS_AT_ONCE = 1_000;

    static ClusterSnapshot at(ClusterClient cluster, Admin admin, TrailingMarkers markers) {
        Collection<Node> nodes = Verdicts.nodes(cluster, admin);
        Verdict verdict = Verdicts.ask(cluster, admin);
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        cluster.allTopics(admin)
                .forEach((name, topic) -> topic.partitions().stream()
                        .filter(partition -> partition.leader() != null)
                        .forEach(partition -> leaders.put(
                                new TopicPartition(name, partition.partition()),
                                partition.leader().id())));
        verdict.unavailable().forEach(health -> leaders.remove(new TopicPartition(health.topic(), health.partition())));
        Map<TopicPartition, Long> ends = new HashMap<>();
        cluster.offsetsOfLed(admin, leaders.keySet(), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return new ClusterSnapshot(
                System.nanoTime(), nodes, verdict, leaders, ends, lags(unread(cluster, admin, ends), markers));
    }

    private static Map<String, Long> lags(Map<String, List<Unread>> unread, TrailingMarkers markers) {
        markers.check(unread.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        Map<String, Long> lags = new TreeMap<>();
        unread.forEach((group, all) -> lags.put(
                group,
                all.stream()
                        .filter(one -> !markers.areAllOf(one))
                        .mapToLong(one -> one.end() - one.from())
                        .sum()));
        return lags;
    }

    private static Map<String, List<Unread>> unread(
            ClusterClient cluster, Admin admin, Map<TopicPartition, Long> ends) {
        Map<String, List<Unread>> unread = new HashMap<>();
        for (List<String> page : cluster.get(admin.listGroups().valid()).stream()
                .map(GroupListing::groupId)
                .gather(Gatherers.windowFixed(GROUPS_AT_ONCE))
                .toList()) {
            Map<String, ListConsumerGroupOffsetsSpec> groups = page.stream()
                    .collect(Collectors.toMap(Function.identity(), group -> new ListConsumerGroupOffsetsSpec()));
            Map<String, Map<TopicPartition, OffsetAndMetadata>> committed =
                    cluster.get(admin.listConsumerGroupOffsets(groups).all());
            Map<TopicPartition, Long> starts = LogStarts.known(
                    cluster,
                    admin,
                    committed.values().stream()
                            .flatMap(offsets -> offsets.keySet().stream())
                            .filter(ends::containsKey)
                            .collect(Collectors.toSet()));
            committed.forEach((group, offsets) -> unread.put(group, unread(offsets, starts, ends)));
        }
        return unread;
    }

    private static List<Unread> unread(
            Map<TopicPartition, OffsetAndMetadata> offsets,
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends) {
        return offsets.entrySet().stream()
                .filter(offset -> offset.getValue() != null && ends.containsKey(offset.getKey()))
                .map(offset -> new Unread(
                        offset.getKey(),
                        Math.max(offset.getValue().offset(), starts.getOrDefault(offset.getKey(), 0L)),
                        Objects.requireNonNull(ends.get(offset.getKey()))))
                .filter(one -> one.from() < one.end())
                .toList();
    }

    /** Returns the records written to each topic in a second since an earlier snapshot. */
    Map<String, Double> rates(ClusterSnapshot before) {
        double seconds = (atNs - before.atNs) / 1e9;
        Map<String, Double> rates = new TreeMap<>();
        ends.forEach((partition, end) -> {
            Long earlier = before.ends.get(partition);
            rates.merge(partition.topic(), earlier == null ? 0 : Math.max(0, end - earlier) / seconds, Double::sum);
        });
        return rates;
    }

    /** Returns the number of partitions that a node leads. */
    long leads(Node node) {
        return leaders.values().stream().filter(leader -> leader == node.id()).count();
    }
}
