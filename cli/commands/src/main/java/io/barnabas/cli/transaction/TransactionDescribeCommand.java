package io.barnabas.cli.transaction;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows one transactional id. */
@Command(
        name = "describe",
        description = "Show the producer of a transactional id, and the start time and partitions of its open"
                + " transaction.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas transaction describe orders-writer"})
final class TransactionDescribeCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TRANSACTIONAL_ID", description = "The producer's transactional.id.")
    private String id;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            TransactionDescription described =
                    cluster.get(admin.describeTransactions(List.of(id)).description(id));
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("transactionalId", id);
            fields.put("state", described.state().toString());
            fields.put("producer", described.producerId());
            fields.put("producerEpoch", described.producerEpoch());
            fields.put("coordinator", described.coordinatorId());
            fields.put("timeout", Duration.ofMillis(described.transactionTimeoutMs()));
            if (output.isJson()) {
                fields.put("timeoutMs", described.transactionTimeoutMs());
            }
            fields.put(
                    "openSince",
                    described.transactionStartTimeMs().isPresent()
                            ? Instant.ofEpochMilli(
                                    described.transactionStartTimeMs().getAsLong())
                            : null);
            fields.put(
                    "partitions",
                    described.topicPartitions().stream()
                            .map(PartitionRef::name)
                            .sorted()
                            .collect(Collectors.joining(" ")));
            fields.replaceAll((name, value) -> value == null || value instanceof Number ? value : value.toString());
            output.one(spec.commandLine().getOut(), fields);
        }
    }
}
