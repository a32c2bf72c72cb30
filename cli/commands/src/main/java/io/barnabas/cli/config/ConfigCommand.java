package io.barnabas.cli.config;

import picocli.CommandLine.Command;

/** The group of config commands. */
@Command(
        name = "config",
        description = "Show and change settings of topics, groups and nodes.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ConfigDescribeCommand.class, ConfigSetCommand.class, ConfigUnsetCommand.class})
public final class ConfigCommand {}
