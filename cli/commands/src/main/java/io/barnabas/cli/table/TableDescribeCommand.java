package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.TableMessages.Description;
import io.barnabas.net.admin.message.TableMessages.Details;
import io.barnabas.net.admin.message.TableMessages.Gap;
import io.barnabas.net.admin.message.TableMessages.Partition;
import io.barnabas.net.admin.message.TableMessages.Summary;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows one table. */
@Command(
        name = "describe",
        description = "Show a table's rows, freshness, gaps and columns, and how to query it.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas table describe orders"})
final class TableDescribeCommand extends ClientCommand implements Runnable {
    @Mixin
    private Output output;

    @Parameters(paramLabel = "TABLE", description = TableCommand.NAME)
    private String name;

    @Override
    public void run() {
        Description table = AdminApiClient.ask(cluster, AdminApis.TABLE_DESCRIBE, name);
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(out, table);
            return;
        }
        output.one(out, fields(table));
        if (table.details() instanceof Details details && !details.notices().isEmpty()) {
            out.println();
            details.notices().forEach(notice -> out.println("The table " + Controls.line(notice) + "."));
        }
        for (List<Map<String, Object>> rows : List.of(gaps(table), columns(table))) {
            if (!rows.isEmpty()) {
                out.println();
                output.rows(out, rows);
            }
        }
        if (!table.columns().isEmpty() && !table.catalog().isEmpty()) {
            out.println();
            out.print(Controls.shown(readers(table.catalog(), table.summary().name())));
        }
    }

    private static Map<String, Object> fields(Description table) {
        Summary summary = table.summary();
        Totals totals = summary.totals();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", summary.name());
        fields.put("state", summary.state());
        Details details = table.details();
        if (details != null && !details.mode().isEmpty()) {
            fields.put("mode", details.mode());
        }
        if (details != null && details.rebuild() instanceof Summary rebuild) {
            fields.put(
                    "rebuild",
                    rebuild.name() + " has " + Counts.of(rebuild.totals().rows(), "row")
                            + (rebuild.problem().isEmpty()
                                    ? " so far"
                                    : ", and waits for 'barnabas table rebuild "
                                            + table.summary().name() + "': " + rebuild.problem()));
        }
        if (table.isOfDeletedTopic()) {
            fields.put("topic", "deleted");
        }
        if (!summary.problem().isEmpty()) {
            fields.put("problem", summary.problem());
        }
        fields.put(
                "rows",
                totals.rows()
                        + (totals.badRows() > 0
                                ? ", of which " + Math.min(totals.badRows(), totals.rows()) + " have a _kafka.error"
                                : ""));
        fields.put("size", Sizes.inWords(totals.bytes()) + " in " + Counts.of(totals.files(), "file"));
        fields.put("last rows", time(summary.updatedMs()));
        if (!summary.state().equals("off")) {
            fields.put(
                    "caught up",
                    time(table.completeMs()) + (table.completeMs() > 0 ? ", with the uploaded records" : ""));
            fields.put("behind", behind(table.partitions()));
        }
        fields.put("gaps", totals.gapOffsets() == 0 ? "none" : Counts.of(totals.gapOffsets(), "offset"));
        if (!table.location().isEmpty()) {
            fields.put("location", table.location());
        }
        return fields;
    }

    private static String time(long ms) {
        return ms == 0
                ? "-"
                : Instant.ofEpochMilli(ms).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String behind(List<Partition> partitions) {
        long offsets = 0;
        for (Partition partition : partitions) {
            Long end = partition.logEndOffset();
            if (end == null) {
                return "unknown";
            }
            offsets += Math.max(0, end - partition.nextOffset());
        }
        return partitions.isEmpty() ? "unknown" : Counts.of(offsets, "offset");
    }

    private static List<Map<String, Object>> gaps(Description table) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Partition partition : table.partitions()) {
            for (Gap gap : partition.gaps()) {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("partition", partition.partition());
                row.put("gap", gap.fromOffset() + " to " + (gap.toOffset() - 1));
                row.put("found", time(gap.foundMs()));
                row.put("reason", gap.reason());
                rows.add(row);
            }
        }
        return rows;
    }

    private static List<Map<String, Object>> columns(Description table) {
        List<Map<String, Object>> rows = new ArrayList<>();
        Map<String, String> types = new LinkedHashMap<>(table.columns());
        if (table.details() instanceof Details details) {
            details.fields().keySet().forEach(path -> types.putIfAbsent(path, "struct"));
        }
        types.forEach((path, type) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("column", path);
            row.put("type", type);
            if (table.details() instanceof Details details && !details.fields().isEmpty()) {
                row.put("field", details.fields().getOrDefault(path, ""));
            }
            rows.add(row);
        });
        return rows;
    }

    private static String readers(String catalog, String table) {
        String login = catalog.startsWith("https:") ? "For the login and the CA, see docs/use/tables.md#logins\n" : "";
        return login + """
                PyIceberg and Polars:
                  from pyiceberg.catalog import load_catalog
                  table = load_catalog(uri="%1$s").load_table(("topics", "%2$s"))
                  print(table.scan(limit=5).to_polars())
                Spark:
                  spark.sql.catalog.barnabas=org.apache.iceberg.spark.SparkCatalog
                  spark.sql.catalog.barnabas.type=rest
                  spark.sql.catalog.barnabas.uri=%1$s
                  SELECT * FROM barnabas.topics.`%2$s`
                """.formatted(catalog, table);
    }
}
