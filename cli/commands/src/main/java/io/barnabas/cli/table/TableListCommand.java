package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.TableMessages.Summary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the tables. */
@Command(
        name = "list",
        description = "List the tables, including those of deleted topics.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas table list"})
final class TableListCommand extends ClientCommand implements Runnable {
    @Mixin
    private Output output;

    @Override
    public void run() {
        List<Summary> tables = AdminApiClient.ask(cluster, AdminApis.TABLE_LIST, Nothing.INSTANCE)
                .tables();
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), tables);
        } else {
            output.rows(
                    spec.commandLine().getOut(),
                    tables.stream().map(TableListCommand::row).toList());
        }
    }

    private static Map<String, Object> row(Summary table) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("name", table.name());
        row.put("state", table.state());
        row.put("rows", table.totals().rows());
        row.put("badRows", table.totals().badRows());
        row.put("gapOffsets", table.totals().gapOffsets());
        row.put("size", Sizes.inWords(table.totals().bytes()));
        return row;
    }
}
