package io.barnabas.cli.schema;

import picocli.CommandLine.Command;

/** The group of schema commands. */
@Command(
        name = "schema",
        description = "Manage the schemas in the schema registry.",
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
