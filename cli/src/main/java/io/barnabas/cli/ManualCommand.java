package io.barnabas.cli;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.feature.console.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the manual for a browser or a web server. */
@Command(
        name = "manual",
        description = {
            "Write the manual as a static website.",
            "Each node also serves the manual at /manual/ on the console's port."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas manual site"})
final class ManualCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "The target directory, which is created if it does not exist.")
    private Path directory;

    @Override
    public void run() {
        try {
            Manual manual = new Manual();
            for (String name : manual.names()) {
                Path file = directory.resolve(name);
                Files.createDirectories(file.getParent());
                Files.write(file, manual.file(name).orElseThrow());
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write to " + directory + ": " + Failures.line(e), e);
        }
        spec.commandLine().getOut().println("open " + directory.resolve(Manual.START));
    }
}
