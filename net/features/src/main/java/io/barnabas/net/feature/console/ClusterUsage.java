package io.barnabas.net.feature.console;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Traffic;
import io.barnabas.net.feature.console.NodeTopicUsage.Share;
import io.barnabas.net.feature.console.UsageMeter.Selection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Adds up the usage of all nodes. Traffic is counted where it is served, so the sum stays right when leaders change. Sizes come
 * from leaders, and are null unless each partition has exactly one: a part would look like the whole.
 *
 * @param nodes the usage of the nodes that have answered
 * @param silent the other nodes
 */
record ClusterUsage(SortedMap<Integer, NodeTopicUsage> nodes, Collection<Integer> silent) {

    /** Returns the fields of the JSON that the API serves. */
    Map<String, Object> fields(Selection wanted, long nowMs) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("silent", silent);
        fields.put(
                "nodes",
                nodes.entrySet().stream()
                        .map(node -> Map.of(
                                "node",
                                node.getKey(),
                                "sinceMs",
                                nowMs - node.getValue().ageMs()))
                        .toList());
        fields.put("topics", wanted.topics().stream().map(this::topic).toList());
        fields.put(
                "partitions",
                IntStream.range(wanted.first(), wanted.first() + wanted.count())
                        .mapToObj(this::partition)
                        .toList());
        fields.put("history", history(nowMs));
        return fields;
    }

    private Map<String, Object> topic(TopicInfo topic) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", topic.name());
        fields.put("partitions", topic.partitions().size());
        fields.put(
                "replicas",
                topic.partitions().stream()
                        .mapToInt(partition -> partition.wanted().size())
                        .min()
                        .orElse(0));
        addSum(fields, NodeTopicUsage::topics, topic.name(), topic.partitions().size());
        return fields;
    }

    private Map<String, Object> partition(int number) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("partition", number);
        addSum(fields, NodeTopicUsage::partitions, number, 1);
        return fields;
    }

    private <K> void addSum(
            Map<String, Object> fields, Function<NodeTopicUsage, Map<K, Share>> shares, K key, int partitions) {
        Share sum = nodes.values().stream()
                .map(node -> shares.apply(node).getOrDefault(key, Share.NONE))
                .reduce(Share.NONE, Share::plus);
        boolean isKnown = sum.led() == partitions;
        fields.put("records", isKnown ? sum.records() : null);
        fields.put("bytes", isKnown ? sum.bytes() : null);
        fields.put("remoteBytes", isKnown ? sum.remoteBytes() : null);
        fields.put("diskBytes", sum.diskBytes());
        Traffic rates = Objects.requireNonNullElse(sum.rates(), Traffic.NONE);
        addRates(fields, part -> rounded(part.applyAsDouble(rates)));
    }

    /** The histories of all nodes end now, whatever their clocks say, and begin when each node has started. */
    private Map<String, Object> history(long nowMs) {
        int steps = nodes.values().stream()
                .mapToInt(node -> node.history().size())
                .max()
                .orElse(0);
        List<Traffic> sums = new ArrayList<>(Collections.nCopies(steps, Traffic.NONE));
        for (NodeTopicUsage node : nodes.values()) {
            int step = steps - node.history().size();
            for (Traffic rates : node.history()) {
                sums.set(step, sums.get(step).plus(rates));
                step++;
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("at", TrafficHistory.times(nowMs, steps));
        addRates(
                fields,
                part -> sums.stream()
                        .map(rates -> rounded(part.applyAsDouble(rates)))
                        .toList());
        return fields;
    }

    private static void addRates(Map<String, Object> fields, Function<ToDoubleFunction<Traffic>, Object> value) {
        fields.put("bytesIn", value.apply(Traffic::bytesIn));
        fields.put("bytesOut", value.apply(Traffic::bytesOut));
        fields.put("recordsIn", value.apply(Traffic::recordsIn));
        fields.put("recordsOut", value.apply(Traffic::recordsOut));
    }

    private static double rounded(double rate) {
        return Math.round(rate * 1_000) / 1_000.0;
    }
}
