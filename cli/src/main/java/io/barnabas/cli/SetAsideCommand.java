package io.barnabas.cli;

import io.barnabas.cli.aside.SetAsideDeleteCommand;
import io.barnabas.cli.aside.SetAsideListCommand;
import io.barnabas.cli.restore.aside.SetAsideRestoreCommand;
import picocli.CommandLine.Command;

/** The group of commands for logs that are set aside. */
@Command(
        name = "set-aside",
        description = "List, restore or delete the logs that nodes have set aside instead of erasing them.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SetAsideListCommand.class, SetAsideRestoreCommand.class, SetAsideDeleteCommand.class})
public final class SetAsideCommand {}
