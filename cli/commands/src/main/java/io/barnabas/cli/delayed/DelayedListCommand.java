package io.barnabas.cli.delayed;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.message.ScheduleMessages.Entry;
import io.barnabas.net.admin.message.ScheduleMessages.Page;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Lists the records that wait for their delivery to a topic. */
@Command(
        name = "list",
        description = "List the records that are waiting for delivery to a topic, earliest first.",
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas delayed list orders", "  barnabas delayed list orders --key remind"})
final class DelayedListCommand extends ClientCommand implements Runnable {

    private static final int CELL_CHARACTERS = 60;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TOPIC", description = "The topic that the records will be delivered to.")
    private String topic;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "List only records with this key. Use base64:... for a binary key.")
    private @Nullable String key;

    @Option(
            names = "--max",
            paramLabel = "N",
            defaultValue = "100",
            description = "The maximum number of records to show (default: ${DEFAULT-VALUE}).")
    private int max;

    /**
     * The result.
     *
     * @param waiting the number of the selected records, of which {@code records} has the first
     * @param incomplete whether an open transaction hides the newest records
     */
    private record Document(long waiting, boolean incomplete, List<Map<String, Object>> records) {}

    @Override
    public void run() {
        if (max < 0) {
            throw new ParameterException(spec.commandLine(), "--max cannot be negative");
        }
        Page page;
        try (Admin admin = cluster.admin()) {
            ScheduleClient schedule = new ScheduleClient(cluster, admin, topic);
            page = schedule.list(key == null ? null : schedule.resolve(key), max);
        }
        if (output.isJson()) {
            Output.json(
                    spec.commandLine().getOut(),
                    new Document(
                            page.matching(),
                            page.isIncomplete(),
                            page.records().stream()
                                    .map(DelayedListCommand::object)
                                    .toList()));
            return;
        }
        if (!page.records().isEmpty()) {
            boolean anyRefused =
                    page.records().stream().anyMatch(record -> !record.refusal().isEmpty());
            output.rows(
                    spec.commandLine().getOut(),
                    page.records().stream()
                            .map(record -> row(record, anyRefused))
                            .toList());
        }
        output.messages()
                .println(Counts.of(page.matching(), "record") + " waiting"
                        + (page.records().size() < page.matching()
                                ? "; use --max to show more than these "
                                        + page.records().size()
                                : ""));
        if (page.isIncomplete()) {
            output.messages().println("An open transaction hides the records that were scheduled since it started");
        }
    }

    private static Map<String, Object> object(Entry record) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("dueMs", record.dueMs());
        fields.put("offset", record.position().offset());
        fields.put("key", record.key());
        fields.put("value", record.value());
        fields.put("cut", record.isCut());
        fields.put("refusal", record.refusal().isEmpty() ? null : record.refusal());
        return fields;
    }

    private static Map<String, Object> row(Entry record, boolean withRefusal) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("due", Instant.ofEpochMilli(record.dueMs()));
        row.put("key", record.key() == null ? null : BytesText.ofKeyInTable(BytesText.bytes(record.key())));
        row.put("value", record.value() == null ? "(tombstone)" : cell(record.value()));
        if (withRefusal) {
            row.put("refusal", record.refusal().isEmpty() ? null : record.refusal());
        }
        return row;
    }

    private static String cell(String text) {
        String shown = Controls.line(text);
        return Words.shortened(shown, CELL_CHARACTERS);
    }
}
