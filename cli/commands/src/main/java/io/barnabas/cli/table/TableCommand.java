package io.barnabas.cli.table;

import io.barnabas.cli.shared.Counts;
import io.barnabas.net.admin.message.TableMessages.Summary;
import picocli.CommandLine.Command;

/** The group of table commands. */
@Command(
        name = "table",
        description = {
            "Show, check, rebuild and delete the Iceberg tables of topics, and erase keys from them.",
            "A tiered topic gets one with table.mode=append or table.mode=latest."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TableListCommand.class,
            TableDescribeCommand.class,
            TableVerifyCommand.class,
            TableRebuildCommand.class,
            TableEraseCommand.class,
            TableDeleteCommand.class
        })
public final class TableCommand {
    static final String NAME = "The table: the topic's name, or TOPIC@N for another build.";

    /** A table whose metadata cannot be read has no totals, but may have rows. */
    static String rowsOf(Summary table) {
        return table.totals().files() == 0 && !table.problem().isEmpty()
                ? "an unknown number of rows"
                : Counts.of(table.totals().rows(), "row");
    }
}
