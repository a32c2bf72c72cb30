package io.barnabas.cli.delayed;

import picocli.CommandLine.Command;

/** The group of commands about delayed delivery. */
@Command(
        name = "delayed",
        description = "List and cancel delayed records, which are scheduled with 'produce --at'.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DelayedListCommand.class, DelayedCancelCommand.class})
public final class DelayedCommand {}
