package io.barnabas.cli.node;

import picocli.CommandLine.Command;

/** The group of commands about a whole cluster, under the names that rpk has for them. */
@Command(
        name = "cluster",
        description = "Show the cluster's id and its nodes.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = ClusterInfoCommand.class)
public final class ClusterCommand {}
