package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchGroup;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long a group of stock consumers takes to rebalance, until every partition has one of them again. */
@Command(
        name = "rebalance",
        description = {
            "Measure how long a consumer group takes to form, and to rebalance when a member joins or leaves.",
            "A measurement ends when every partition is assigned to exactly one member and every member"
                    + " has its share."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench rebalance --members 3,30,100 --protocol consumer"})
final class BenchRebalanceCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(
            names = "--members",
            split = ",",
            defaultValue = "3,30,100",
            description = "The group sizes to measure (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes;

    @Option(
            names = "--protocol",
            defaultValue = "classic",
            description = "The group protocol: classic or consumer (default: ${DEFAULT-VALUE}).")
    private String protocol;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "The number of times that a member joins and leaves (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--partitions",
            defaultValue = "120",
            description = "The number of partitions (default: ${DEFAULT-VALUE}).")
    private int partitions;

    @Override
    public void run() {
        List<Map<String, Object>> rows = new ArrayList<>();
        // One replica: groups are measured, not the log.
        try (BenchTopic topic = new BenchTopic(cluster, partitions, (short) 1)) {
            for (int size : sizes) {
                rows.add(measure(topic, size));
            }
        }
        output.rows(spec.commandLine().getOut(), rows);
    }

    private Map<String, Object> measure(BenchTopic topic, int size) {
        try (BenchGroup group = new BenchGroup(cluster, topic, protocol, consumer -> {})) {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("members", size);
            row.put("gather ms", group.grow(size).toMillis());
            List<Duration> joins = new ArrayList<>();
            List<Duration> leaves = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                joins.add(group.grow(size + 1));
                leaves.add(group.shrink());
            }
            row.put("one joins ms", median(joins));
            row.put("one leaves ms", median(leaves));
            return row;
        }
    }

    private static long median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2).toMillis();
    }
}
