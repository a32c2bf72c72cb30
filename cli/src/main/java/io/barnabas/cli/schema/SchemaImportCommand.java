package io.barnabas.cli.schema;

import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Controls;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.compare.rules.Comparison;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command that copies another registry into this one. */
@Command(
        name = "import",
        description = {
            "Copy another registry with its ids, versions, references, soft-deleted versions, configs, aliases, modes"
                    + " and associations, and compare the two. Exit code 1 if they differ.",
            "Run again, it copies what is new. Clients cannot register schemas here while it runs."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas schema import http://old-registry:8081",
            "  barnabas schema import https://registry.example.com --source-config registry.properties"
        })
final class SchemaImportCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private RegistryOptions registry;

    @Parameters(paramLabel = "URL", description = "The other registry, which is only read.")
    private String url;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "How to log in there, as for serializers: basic.auth.user.info=USER:PASSWORD, and ssl.*.")
    private Optional<Path> sourceConfig = Optional.empty();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (RegistryClient source = RegistryClient.of(
                        url, sourceConfig.map(ClusterClient::read).orElse(Map.of()));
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
                    comparison, "the import is not complete. Remove the causes and run it again; it copies the rest");
            if (!copying.failures().isEmpty()) {
                throw new CommandFailedException("the import is not complete: "
                        + Counts.of(copying.failures().size(), "failure"));
            }
            out.println("Compared with the other registry: all that it lists is here");
            if (!content.hasAllSettings()) {
                out.println("It does not list the configs and modes of subjects without versions, apart from aliases;"
                        + " set any such with 'barnabas schema config SUBJECT'");
            }
        }
    }
}
