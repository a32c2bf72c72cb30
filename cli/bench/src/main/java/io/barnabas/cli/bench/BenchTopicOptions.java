package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.shared.ClusterClient;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the topic that a measurement uses. */
final class BenchTopicOptions {

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Use this topic, create it if it does not exist, and keep it (default: a temporary"
                    + " topic that is deleted afterwards).")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--partitions",
            defaultValue = "1",
            description = "The number of partitions, if the topic is created (default: ${DEFAULT-VALUE}).")
    private int partitions;

    @Option(
            names = "--replication-factor",
            defaultValue = "-1",
            description = "The replication factor, or -1 for the cluster's default (default: ${DEFAULT-VALUE}).")
    private short replicationFactor;

    BenchTopic open(ClusterClient cluster) {
        return name.map(present -> BenchTopic.named(cluster, present, partitions, replicationFactor))
                .orElseGet(() -> new BenchTopic(cluster, partitions, replicationFactor));
    }
}
