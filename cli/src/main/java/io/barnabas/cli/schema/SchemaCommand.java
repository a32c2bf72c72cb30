package io.barnabas.cli.schema;

import picocli.CommandLine.Command;

/** The group of schema commands. */
@Command(
        name = "schema",
        description = "Show, register, check and delete the schemas of records.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            SchemaListCommand.class,
            SchemaGetCommand.class,
            SchemaDescribeCommand.class,
            SchemaRegisterCommand.class,
            SchemaCheckCommand.class,
            SchemaDiffCommand.class,
            SchemaConfigCommand.class,
            SchemaDeleteCommand.class,
            SchemaImportCommand.class
        })
public final class SchemaCommand {}
