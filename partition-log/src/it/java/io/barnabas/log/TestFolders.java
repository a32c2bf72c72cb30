package io.barnabas.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Copies and deletes folders, and says what is in them. */
final class TestFolders {

    private TestFolders() {}

    /**
     * Copies a folder as it was at one moment, so that the copy of a running node is what a killed process leaves. A plain copy
     * can have a segment from before a checkpoint and a recovery point from after it.
     */
    static void copy(Path from, Path to) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!copyUnchanged(from, to)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException(from + " is missing, or changes during every copy");
            }
            if (Files.exists(to)) {
                delete(to);
            }
        }
    }

    /** Copies a folder, and returns whether the copy still equals it afterwards. */
    private static boolean copyUnchanged(Path from, Path to) throws IOException {
        try {
            List<Path> paths = pathsOf(from);
            for (Path path : paths) {
                Files.copy(from.resolve(path), to.resolve(path));
            }
            for (Path path : paths) {
                if (Files.isRegularFile(to.resolve(path))
                        && Files.mismatch(from.resolve(path), to.resolve(path)) >= 0) {
                    return false;
                }
            }
            return Set.copyOf(paths).equals(Set.copyOf(pathsOf(from)));
        } catch (NoSuchFileException | UncheckedIOException removedMeanwhile) {
            return false;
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
