package io.barnabas.cli.upgrade;

import picocli.CommandLine.Command;

/** The group of upgrade commands. */
@Command(
        name = "upgrade",
        description = "Show which release each node runs, and finish an upgrade.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {UpgradeStatusCommand.class, UpgradeFinishCommand.class})
public final class UpgradeCommand {}
