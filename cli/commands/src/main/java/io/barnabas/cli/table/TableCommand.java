package io.barnabas.cli.table;

import io.barnabas.cli.shared.Counts;
import io.barnabas.net.admin.message.TableMessages.Summary;
import picocli.CommandLine.Command;

/** The group of table commands. */
@Command(
        name = "table",
        description = {
            "Show, check, rebuild and delete the Iceberg tables of topics.",
            "A tiered topic gets one with table.mode=append."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TableListCommand.class,
            TableDescribeCommand.class,
            TableVerifyCommand.class,
            TableRebuildCommand.class,
            TableDeleteCommand.class
        })
public final class TableCommand {
    static final String NAME = "The table: the topic's name, or TOPIC@N for an earlier build.";

    /** A table whose metadata cannot be read has no totals, but may have rows. */
    static String rowsOf(Summary table) {
        return table.totals().files() == 0 && !table.problem().isEmpty()
                ? "an unknown number of rows"
                : Counts.of(table.totals().rows(), "row");
    }
}
