package io.barnabas.cli.transaction;

import picocli.CommandLine.Command;

/** The group of commands about transactions. */
@Command(
        name = "transaction",
        description = "Inspect transactions, find those that block consumers, and abort them.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            TransactionListCommand.class,
            TransactionDescribeCommand.class,
            TransactionHangingCommand.class,
            TransactionAbortCommand.class
        })
public final class TransactionCommand {}
