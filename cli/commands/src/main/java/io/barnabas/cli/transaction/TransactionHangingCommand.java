package io.barnabas.cli.transaction;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the open transactions that hold back consumers of committed records. */
@Command(
        name = "hanging",
        description = {
            "List the open transactions that block read_committed consumers.",
            "The output shows each transaction's partition, last write, producer and transactional id, and"
                    + " what will end the transaction."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas transaction hanging"})
final class TransactionHangingCommand extends ClientCommand implements Runnable {

    /** As Kafka has it, for users who may not see the nodes' settings. */
    private static final Duration USUAL_LONGEST = Duration.ofMinutes(15);

    @Mixin
    private Output output;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            Duration longest = cluster.nodeSetting(admin, "transaction.max.timeout.ms")
                    .map(ms -> Duration.ofMillis(Long.parseLong(ms)))
                    .orElse(USUAL_LONGEST);
            List<Map<String, Object>> rows = new OpenTransactions(cluster, admin)
                    .find().stream()
                            .sorted(Comparator.comparing((OpenTransactions.Open open) ->
                                            open.partition().toString())
                                    .thenComparing(OpenTransactions.Open::startOffset))
                            .map(open -> row(open, longest))
                            .toList();
            output.rows(spec.commandLine().getOut(), rows);
        }
    }

    private static Map<String, Object> row(OpenTransactions.Open open, Duration longest) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", PartitionRef.name(open.partition()));
        row.put("fromOffset", open.startOffset());
        row.put("heldBack", open.heldBack());
        row.put("producer", open.producer().producerId());
        row.put(
                "lastWrite",
                Instant.ofEpochMilli(open.producer().lastTimestamp()).toString());
        row.put(
                "transactionalId",
                open.owner().map(OpenTransactions.Owner::transactionalId).orElse(null));
        row.put(
                "endsBy",
                open.owner()
                        .map(owner -> end(owner.transaction()))
                        .orElseGet(() -> withoutOwner(open, longest, Instant.now())));
        return row;
    }

    private static String end(TransactionDescription transaction) {
        return transaction.transactionStartTimeMs().isPresent()
                ? "its producer, or its timeout at "
                        + Instant.ofEpochMilli(
                                transaction.transactionStartTimeMs().getAsLong() + transaction.transactionTimeoutMs())
                : "its coordinator, at once";
    }

    /** Until no transaction can be that old, its coordinator may only be moving to another node. */
    static String withoutOwner(OpenTransactions.Open open, Duration longest, Instant now) {
        Instant certain = Instant.ofEpochMilli(open.producer().lastTimestamp()).plus(longest);
        return now.isBefore(certain)
                ? "not known: no coordinator knows it at the moment, and it may still commit until " + certain
                : "only this command: barnabas transaction abort --partition "
                        + PartitionRef.name(open.partition()) + " --producer "
                        + open.producer().producerId();
    }
}
