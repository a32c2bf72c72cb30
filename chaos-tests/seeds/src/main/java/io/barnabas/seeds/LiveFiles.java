package io.barnabas.seeds;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists a directory in which a running node deletes and renames files, which makes {@link Files#walk} fail. */
public final class LiveFiles {

    private static final int ATTEMPTS = 100;

    private LiveFiles() {}

    /** Returns the directory and everything below it. Starts again if a file disappears, since it may have been renamed. */
    public static List<Path> in(Path directory) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (Stream<Path> files = Files.walk(directory)) {
                return files.toList();
            } catch (UncheckedIOException e) {
                if (attempt == ATTEMPTS || !(e.getCause() instanceof NoSuchFileException)) {
                    throw e.getCause();
                }
            }
        }
    }
}
