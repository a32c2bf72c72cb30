package io.barnabas.cli.storage;

import picocli.CommandLine.Command;

/** The group of storage commands. */
@Command(
        name = "storage",
        description = "Decide which copy of a cluster owns its directory in the remote storage.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {StorageTakeOverCommand.class, StorageForkCommand.class})
public final class StorageCommand {}
