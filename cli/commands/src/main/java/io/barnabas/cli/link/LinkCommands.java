package io.barnabas.cli.link;

import picocli.CommandLine.Command;

/** The group of link commands. */
@Command(
        name = "link",
        description = "Manage links, which make this cluster the standby of another cluster.",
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
