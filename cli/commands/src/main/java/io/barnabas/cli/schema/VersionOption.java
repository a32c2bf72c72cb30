package io.barnabas.cli.schema;

import io.barnabas.cli.registry.VersionRef;
import io.barnabas.cli.shared.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that names a version of a subject, with the help option: the standard ones have a {@code --version} too. */
final class VersionOption {
    @Option(names = "--version", paramLabel = "N", description = "A version of the subject: its number, or latest.")
    private Optional<String> version = Optional.empty();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    boolean help;

    Optional<VersionRef> of(String subject) {
        // An empty one would leave the path of all versions.
        if (version.filter(text -> !text.matches("\\d+|" + VersionRef.LATEST)).isPresent()) {
            throw new CommandFailedException("--version takes a number or latest, not '" + version.get() + "'");
        }
        return version.map(number -> new VersionRef(subject, number));
    }
}
