package io.barnabas.cli.client;

import picocli.CommandLine.Command;

/** The group of commands about clients. */
@Command(
        name = "client",
        description = "Show which clients use the cluster.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = ClientListCommand.class)
public final class ClientCommands {}
