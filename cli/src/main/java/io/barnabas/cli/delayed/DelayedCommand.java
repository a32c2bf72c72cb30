package io.barnabas.cli.delayed;

import picocli.CommandLine.Command;

/** The group of commands about delayed delivery. */
@Command(
        name = "delayed",
        description = "Show and cancel records that wait for their delivery; 'produce --at' schedules them.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DelayedListCommand.class, DelayedCancelCommand.class})
public final class DelayedCommand {}
