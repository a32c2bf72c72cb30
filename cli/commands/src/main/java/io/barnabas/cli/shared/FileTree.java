package io.barnabas.cli.shared;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Deletes a directory with all that is below it, such as that of a temporary cluster. */
public final class FileTree {

    private FileTree() {}

    /** @throws CommandFailedException when a file cannot be deleted */
    public static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailedException("cannot delete " + directory + ": " + Failures.line(e), e);
        }
    }
}
