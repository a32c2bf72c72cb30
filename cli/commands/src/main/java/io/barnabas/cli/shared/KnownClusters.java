package io.barnabas.cli.shared;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the {@code client.properties} of secure clusters that were created on this machine, by address:
 * {@code ~/.config/barnabas/clusters} has a file for each address, with the path of the properties.
 */
public final class KnownClusters {

    private KnownClusters() {}

    /** Returns {@code ~/.config/barnabas}. */
    static Path configDirectory() {
        Path config = Optional.ofNullable(System.getenv("XDG_CONFIG_HOME"))
                .filter(home -> !home.isEmpty())
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".config"));
        return config.resolve("barnabas");
    }

    private static Path directory() {
        return configDirectory().resolve("clusters");
    }

    private static List<Path> files(String bootstrap) {
        return Stream.of(bootstrap.split(","))
                .map(address -> directory().resolve(address.strip().replaceAll("[^\\w.-]", "_")))
                .toList();
    }

    /**
     * Records the file for these addresses, so that commands find it; not for a user without a home directory, as services
     * have none.
     */
    public static void remember(String bootstrap, Path clientSettings) throws IOException {
        try {
            Files.createDirectories(directory());
            for (Path file : files(bootstrap)) {
                Files.writeString(file, clientSettings.toAbsolutePath() + "\n");
            }
        } catch (FileSystemException e) {
            // Such users name the file with --client-config.
        }
    }

    /** Removes the record of these addresses, which another cluster without such a file has now. */
    public static void forget(String bootstrap) throws IOException {
        for (Path file : files(bootstrap)) {
            Files.deleteIfExists(file);
        }
    }

    /** Returns the recorded file of the cluster at one of these addresses; empty when there is none. */
    public static Optional<Path> find(String bootstrap) {
        return files(bootstrap).stream()
                .filter(Files::exists)
                .map(KnownClusters::target)
                .filter(Files::isReadable)
                .findFirst();
    }

    private static Path target(Path file) {
        try {
            return Path.of(Files.readString(file).strip());
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + file + ": " + Failures.line(e), e);
        }
    }
}
