package io.barnabas.cli.access;

import picocli.CommandLine.Command;

/** The group of access commands. */
@Command(
        name = "access",
        description = "Explain which ACL allows or denies an operation.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {AccessExplainCommand.class})
public final class AccessCommand {}
