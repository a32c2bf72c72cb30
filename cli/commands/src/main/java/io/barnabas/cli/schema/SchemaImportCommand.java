package io.barnabas.cli.schema;

import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClientFile;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that copies another registry into this one. */
@Command(
        name = "import",
        description = {
            "Import another schema registry, and compare the two registries afterwards.",
            "The import copies ids, versions, references, soft-deleted versions, configs, aliases, modes"
                    + " and associations. Run it again to copy what has been added since. Clients cannot register"
                    + " schemas in this registry during the import. The exit code is 1 if the registries differ."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas schema import http://old-registry:8081",
            "  barnabas schema import https://registry.example.com --source-config registry.properties"
        })
final class SchemaImportCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Parameters(paramLabel = "URL", description = "The URL of the source registry, which is not modified.")
    private String url;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "A properties file with the settings for the source registry, as for serializers:"
                    + " basic.auth.user.info=USER:PASSWORD and ssl.*.")
    private Optional<Path> sourceConfig = Optional.empty();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (RegistryClient source = RegistryClient.of(
                        url,
                        sourceConfig
                                .map(file -> ClientFile.read(file, err::println))
                                .orElse(Map.of()));
                RegistryClient target = registry.open(cluster)) {
            RegistryContent content = RegistryContent.read(source);
            RegistryImport copying = new RegistryImport(content, target);
            try (ImportMode mode = new ImportMode(registry.open(cluster), err)) {
                mode.enter(content.contexts(), content.subjectsWithConfigs());
                copying.run();
            }
            copying.copyModes();
            out.println(copying.summary());
            copying.failures().forEach(failure -> err.println(Controls.shown(failure)));
            // The source is read again, since its clients may have registered schemas meanwhile.
            Comparison comparison = new RegistryComparison(RegistryContent.read(source), target).compare();
            ComparisonReport.print(comparison, out);
            ComparisonReport.requireEqual(
                    comparison, "the import is not complete. Fix the causes and run it again to copy the rest");
            if (!copying.failures().isEmpty()) {
                throw new CommandFailedException("the import is not complete: "
                        + Counts.of(copying.failures().size(), "failure"));
            }
            out.println("Compared with the source registry: everything that it lists is present");
            if (!content.hasAllSettings()) {
                out.println("The source registry does not list the configs and modes of subjects that have no"
                        + " versions, except for aliases; set those with 'barnabas schema config SUBJECT'");
            }
        }
    }
}
