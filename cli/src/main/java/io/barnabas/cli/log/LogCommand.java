package io.barnabas.cli.log;

import picocli.CommandLine.Command;

/** The group of commands that look at a log's files. */
@Command(
        name = "log",
        description = "Inspect the log files of partitions on this machine, whether or not a node is running.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {LogDumpCommand.class, LogVerifyCommand.class})
public final class LogCommand {}
