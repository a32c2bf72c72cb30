package io.barnabas.cli.access;

import picocli.CommandLine.Command;

/** The group of user commands. */
@Command(
        name = "user",
        description = "Add, list and remove users, and change their passwords.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {UserAddCommand.class, UserListCommand.class, UserPasswdCommand.class, UserRemoveCommand.class})
public final class UserCommand {}
