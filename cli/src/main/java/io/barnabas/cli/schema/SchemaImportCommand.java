package io.barnabas.cli.schema;

import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Controls;
import io.barnabas.cli.shared.Counts;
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
            "Copy another registry with its ids, versions, references, soft-deleted versions and configs.",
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
        try (RegistryClient source = RegistryClient.of(
                        url, sourceConfig.map(ClusterClient::read).orElse(Map.of()));
                RegistryClient target = registry.open(cluster);
                ImportMode mode = new ImportMode(
                        registry.open(cluster), spec.commandLine().getErr())) {
            RegistryContent content = RegistryContent.read(source);
            mode.enter(content.contexts(), content.subjects());
            RegistryImport copying = new RegistryImport(content, target);
            copying.run();
            out.println("Imported " + Counts.of(copying.copied(), "version") + " and "
                    + Counts.of(copying.configured(), "config")
                    + "; " + copying.present() + " of "
                    + Counts.of(content.versions().size(), "version") + " in "
                    + Counts.of(content.subjects().size(), "subject") + " were here already");
            copying.failures().forEach(failure -> spec.commandLine().getErr().println(Controls.shown(failure)));
            if (!copying.failures().isEmpty()) {
                throw new CommandFailedException("the import is not complete: "
                        + Counts.of(copying.failures().size(), "failure"));
            }
        }
    }
}
