package io.barnabas.cli.link;

import picocli.CommandLine.Command;

/** The group of link commands. */
@Command(
        name = "link",
        description = "Make this cluster the standby of another one, and fail over to it.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            LinkCreateCommand.class,
            LinkListCommand.class,
            LinkStatusCommand.class,
            LinkFailoverCommand.class,
            LinkReverseCommand.class,
            LinkUpdateCommand.class,
            LinkPauseCommand.class,
            LinkResumeCommand.class,
            LinkClearGapsCommand.class,
            LinkDeleteCommand.class
        })
public final class LinkCommands {}
