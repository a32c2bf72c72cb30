package io.barnabas.cli.space;

import picocli.CommandLine.Command;

/** The group of commands for spaces. */
@Command(
        name = "space",
        description = "Give a team a prefix with its own rights and limits.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            SpaceCreateCommand.class,
            SpaceListCommand.class,
            SpaceAlterCommand.class,
            SpaceDeleteCommand.class
        })
public final class SpaceCommand {

    static final String PREFIX = "The start of the names of the space's topics, groups and transactional ids.";
}
