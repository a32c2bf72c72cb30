package io.barnabas.cli.profile;

import picocli.CommandLine.Command;

/** The group of profile commands. */
@Command(
        name = "profile",
        description = {
            "Give names to clusters, and choose the one that commands use.",
            "A profile replaces --bootstrap-server and --client-config. It is ignored by a command that has one of them, and while $BARNABAS_BOOTSTRAP is set, unless the command names it with --profile."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ProfileAddCommand.class,
            ProfileUseCommand.class,
            ProfileListCommand.class,
            ProfileRemoveCommand.class
        })
public final class ProfileCommand {}
