package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Transfers leadership of partitions to their preferred replicas. */
@Command(
        name = "elect",
        description = {
            "Make the preferred replica of each partition its leader.",
            "The preferred replica is the first replica that 'topic describe' lists. If a preferred"
                    + " replica is not in sync, the command fails, but the other partitions are still processed."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas partition elect orders:0", "  barnabas partition elect --all"})
final class PartitionElectCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @ArgGroup(multiplicity = "1")
    private Which which;

    /** The options that select partitions. */
    static final class Which {

        @Parameters(
                paramLabel = "TOPIC[:P]",
                converter = PartitionRef.Converter.class,
                description = "A topic, or a single partition as TOPIC:PARTITION.")
        private PartitionRef wanted;

        @Option(names = "--all", description = "Elect the preferred leader of every partition in the cluster.")
        private boolean all;
    }

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            Map<TopicPartition, Optional<Throwable>> outcomes = cluster.get(admin.electLeaders(
                            ElectionType.PREFERRED,
                            which.all ? null : Set.copyOf(which.wanted.partitions(cluster, admin)))
                    .partitions());
            List<Map<String, Object>> rows = new ArrayList<>();
            outcomes.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(PartitionRef.ORDER))
                    .forEach(outcome -> rows.add(row(outcome.getKey(), outcome.getValue())));
            output.rows(spec.commandLine().getOut(), rows);
            long failed = outcomes.values().stream()
                    .filter(error -> error.filter(e -> !(e instanceof ElectionNotNeededException))
                            .isPresent())
                    .count();
            if (failed > 0) {
                throw new CommandFailedException(failed + " of " + outcomes.size()
                        + " partitions are not led by their preferred replicas; 'partition describe' shows"
                        + " how far those replicas are behind");
            }
        }
    }

    private static Map<String, Object> row(TopicPartition partition, Optional<Throwable> error) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", PartitionRef.name(partition));
        row.put(
                "outcome",
                error.map(e -> e instanceof ElectionNotNeededException ? "led already" : "failed: " + Failures.line(e))
                        .orElse("elected"));
        return row;
    }
}
