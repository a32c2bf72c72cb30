package io.barnabas.cli.partition;

import picocli.CommandLine.Command;

/** The group of partition commands. */
@Command(
        name = "partition",
        description = "Read, inspect, move, trim and repair partitions.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            PartitionTailCommand.class,
            PartitionDescribeCommand.class,
            PartitionMoveCommand.class,
            PartitionMoveDirCommand.class,
            PartitionElectCommand.class,
            PartitionTrimCommand.class,
            PartitionVerifyCommand.class,
            PartitionRepairCommand.class,
            PartitionRecoverCommand.class
        })
public final class PartitionCommand {}
