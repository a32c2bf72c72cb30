package io.barnabas.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Copies and deletes folders, and says what is in them. */
final class TestFolders {

    private TestFolders() {}

    static void copy(Path from, Path to) throws IOException {
        for (Path path : pathsOf(from)) {
            Files.copy(from.resolve(path), to.resolve(path));
        }
    }

    /** The folder itself, then what it holds, as seen from it. */
    static List<Path> pathsOf(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.map(folder::relativize).toList();
        }
    }

    static void delete(Path what) throws IOException {
        try (Stream<Path> paths = Files.walk(what)) {
            paths.sorted(Comparator.reverseOrder()).forEach(path -> {
                try {
                    Files.delete(path);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
