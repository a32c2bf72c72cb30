package io.barnabas.cli.group;

import picocli.CommandLine.Command;

/** The group of commands about groups of consumers. */
@Command(
        name = "group",
        description = "Inspect and delete groups, reset their offsets, and redrive their dead letters.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            GroupListCommand.class,
            GroupDescribeCommand.class,
            GroupLagCommand.class,
            GroupResetOffsetsCommand.class,
            GroupDeleteCommand.class,
            GroupDeadLettersCommand.class,
            GroupRedriveCommand.class
        })
public final class GroupCommand {}
