package io.barnabas.cli.apply;

import io.barnabas.cli.apply.rules.ClusterState;
import io.barnabas.cli.apply.rules.Configuration;
import io.barnabas.cli.apply.rules.ConfigurationWriter;
import io.barnabas.cli.apply.rules.Export;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Controls;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes the configuration of a cluster as one file. */
@Command(
        name = "export",
        description = {
            "Export topics, settings, ACLs, quotas and schemas as a YAML file for 'apply'.",
            "The file contains no records, users or secrets. The command fails if it cannot read"
                    + " everything in the selected sections."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas export cluster.yaml", "  barnabas export --only topics,acls"})
public final class ExportCommand extends ClientCommand implements Runnable {

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private SectionOption only;

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file to write, which is replaced atomically (default: standard output).")
    private String path = "-";

    @Override
    public void run() {
        ClusterState state;
        try (Clients clients = Clients.open(cluster, registry)) {
            state = StateReader.all(clients, only.sections());
        }
        state.unreadable().forEach((resource, reason) -> warn("cannot read " + resource + ": " + reason));
        if (!state.unreadable().isEmpty() || (only.isGiven() && !state.absent().isEmpty())) {
            state.absent().forEach((section, reason) -> warn("cannot export section " + section + ": " + reason));
            throw new CommandFailedException(
                    "nothing was written, because the export would be incomplete; use --only to select sections");
        }
        state.absent()
                .forEach((section, reason) -> spec.commandLine()
                        .getErr()
                        .println("Note: the export has no section " + section + ", because " + reason + "."));
        Export export = export(state);
        export.warnings().forEach(this::warn);
        write(export);
    }

    private static Export export(ClusterState state) {
        try {
            return Export.of(state.configuration());
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(
                    "nothing was written: " + Causes.message(e) + "; use --only to select sections", e);
        }
    }

    private void warn(String message) {
        spec.commandLine().getErr().println("barnabas: " + Controls.shown(message));
    }

    private void write(Export export) {
        String text = export.yaml();
        if (output.isJson()) {
            StringWriter json = new StringWriter();
            Output.json(new PrintWriter(json), ConfigurationWriter.tree(export.configuration()));
            text = json.toString();
        }
        if (path.equals("-")) {
            StandardOutput.write(spec.commandLine().getOut(), text.getBytes(StandardCharsets.UTF_8));
            return;
        }
        try {
            Path file = Path.of(path);
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw new CommandFailedException(path + " is not a regular file; omit FILE to print the export");
            }
            // A link stays a link.
            DurableFile.replace(Files.exists(file) ? file.toRealPath() : file, text);
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + path + ": " + Failures.line(e), e);
        }
        Configuration content = export.configuration();
        output.messages()
                .println("Wrote " + path + ": " + Counts.of(content.topics().size(), "topic") + ", "
                        + Counts.of(content.acls().size(), "ACL") + ", "
                        + Counts.of(content.configured(Section.QUOTAS).size(), "quota") + ", "
                        + Counts.of(content.schemas().size(), "subject")
                        + (content.spaces().isEmpty()
                                ? ""
                                : ", " + Counts.of(content.spaces().size(), "space")));
    }
}
