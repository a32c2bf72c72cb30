package io.barnabas.cli;

import io.barnabas.cli.node.NodeDecommissionCommand;
import io.barnabas.cli.node.NodeDescribeCommand;
import io.barnabas.cli.node.NodeDrainCommand;
import io.barnabas.cli.node.NodeListCommand;
import io.barnabas.cli.node.NodeLogDirsCommand;
import io.barnabas.cli.start.NodeStartCommand;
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
