package io.barnabas.cli.access;

import picocli.CommandLine.Command;

/** The group of quota commands. */
@Command(
        name = "quota",
        description = "List, set and remove client quotas.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {QuotaListCommand.class, QuotaSetCommand.class, QuotaUnsetCommand.class})
public final class QuotaCommand {}
