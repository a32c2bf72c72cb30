package io.barnabas.cli.topic;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Counts;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds partitions to a topic. */
@Command(
        name = "add-partitions",
        description = "Add partitions to a topic, which may change the partition that a key maps to.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas topic add-partitions orders --total 12"})
final class TopicAddPartitionsCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "NAME", description = "The topic's name.")
    private String name;

    @Option(names = "--total", paramLabel = "N", required = true, description = "The new total number of partitions.")
    private int total;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            cluster.get(admin.createPartitions(Map.of(name, NewPartitions.increaseTo(total)))
                    .all());
            spec.commandLine().getOut().println("Topic " + name + " has " + Counts.of(total, "partition"));
        }
    }
}
