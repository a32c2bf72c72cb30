package io.barnabas.cli.bench;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option for the directory of a comparison that starts its own nodes. */
final class WorkDirectory {

    @Option(
            names = "--work",
            paramLabel = "DIR",
            description = "The directory for Kafka's jars and the nodes' data, on the disk to measure (default:"
                    + " barnabas in $XDG_CACHE_HOME, otherwise in ~/.cache).")
    private Path work = Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
            .filter(home -> !home.isEmpty())
            .map(Path::of)
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"))
            .resolve("barnabas");

    Path path() {
        return work;
    }

    /** Creates a new directory in it for the data of one run. */
    Path forRun() {
        try {
            return Files.createTempDirectory(Files.createDirectories(work), "compare-");
        } catch (IOException e) {
            throw new CommandFailedException("cannot create a directory in " + work + ": " + Failures.line(e), e);
        }
    }
}
