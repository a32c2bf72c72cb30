package io.barnabas.cli.top;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/** One line of {@code barnabas top --output json}. Unlike the screen, it has all topics and groups. */
record TopJson(
        String time,
        @Nullable Integer partitions,
        int unavailable,
        @Nullable Integer underReplicated,
        List<NodeRow> nodes,
        List<TopicRow> topics,
        List<GroupRow> groups) {

    record NodeRow(int id, String address, boolean fenced, long leads) {}

    record TopicRow(String name, double recordsPerSecond) {}

    record GroupRow(String group, long lag) {}

    static TopJson of(Instant time, ClusterSnapshot now, Map<String, Double> rates) {
        return new TopJson(
                time.truncatedTo(ChronoUnit.SECONDS).toString(),
                counted(now.verdict().partitions().total()),
                now.verdict().unavailable().size(),
                counted(now.verdict().partitions().underReplicated()),
                now.nodes().stream()
                        .sorted(Comparator.comparingInt(Node::id))
                        .map(node -> new NodeRow(
                                node.id(), node.host() + ":" + node.port(), node.isFenced(), now.leads(node)))
                        .toList(),
                rates.entrySet().stream()
                        .map(topic -> new TopicRow(topic.getKey(), topic.getValue()))
                        .toList(),
                now.lags().entrySet().stream()
                        .map(group -> new GroupRow(group.getKey(), group.getValue()))
                        .toList());
    }

    private static @Nullable Integer counted(int number) {
        return number < 0 ? null : number;
    }
}
