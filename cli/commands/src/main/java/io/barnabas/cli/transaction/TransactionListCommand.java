package io.barnabas.cli.transaction;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists transactional ids. */
@Command(
        name = "list",
        description = "List transactional ids with their producer and state.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas transaction list", "  barnabas transaction list --open-for 1m"})
final class TransactionListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Option(names = "--open", description = "List only ids with an open transaction.")
    private boolean open;

    @Option(
            names = "--open-for",
            paramLabel = "TIME",
            converter = Durations.Converter.class,
            description = "List only ids whose transaction has been open for at least this time, such as 30s or 5m.")
    private @Nullable Duration openFor;

    @Override
    public void run() {
        ListTransactionsOptions options = new ListTransactionsOptions();
        if (open || openFor != null) {
            options.filterStates(Set.of(TransactionState.ONGOING));
        }
        if (openFor != null) {
            options.filterOnDuration(openFor.toMillis());
        }
        try (Admin admin = cluster.admin()) {
            // Two nodes list an id that has just moved.
            Map<String, Map<String, Object>> rows = new TreeMap<>();
            cluster.get(admin.listTransactions(options).all())
                    .forEach(listing -> rows.put(listing.transactionalId(), row(listing)));
            output.rows(spec.commandLine().getOut(), List.copyOf(rows.values()));
        }
    }

    private static Map<String, Object> row(TransactionListing listing) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("transactionalId", listing.transactionalId());
        row.put("producer", listing.producerId());
        row.put("state", listing.state().toString());
        return row;
    }
}
