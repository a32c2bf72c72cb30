package io.barnabas.cli.access;

import picocli.CommandLine.Command;

/** The group of acl commands. */
@Command(
        name = "acl",
        description = "List, add and remove ACLs, which control what each user may do.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {AclListCommand.class, AclAddCommand.class, AclRemoveCommand.class})
public final class AclCommand {}
