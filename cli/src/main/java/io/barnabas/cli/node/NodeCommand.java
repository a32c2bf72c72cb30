package io.barnabas.cli.node;

import picocli.CommandLine.Command;

/** The group of node commands. */
@Command(
        name = "node",
        description = "Start, inspect, drain and decommission nodes.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            NodeStartCommand.class,
            NodeListCommand.class,
            NodeDescribeCommand.class,
            NodeLogDirsCommand.class,
            NodeDrainCommand.class,
            NodeDecommissionCommand.class
        })
public final class NodeCommand {}
