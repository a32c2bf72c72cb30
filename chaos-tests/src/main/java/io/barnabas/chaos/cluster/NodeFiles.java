package io.barnabas.chaos.cluster;

import io.barnabas.cli.shared.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Damages the files of a node that is not running. Each method returns a description of what it has done. */
final class NodeFiles {

    private static final String JOURNAL = "journal";
    private static final String PARTITIONS = "partitions";

    /** A journal that was written this recently is in use, and not left over from before a restart. */
    private static final Duration IN_USE = Duration.ofSeconds(2);

    /** Less than the smallest size of a journal file. */
    private static final int TRUNCATED_BYTES = 100_000;

    private final Path data;
    private final SplittableRandom random;

    /** @param data the node's log directory, which also has its metadata */
    NodeFiles(Path data, SplittableRandom random) {
        this.data = data;
        this.random = random;
    }

    /** Deletes a random file or directory. Each top-level entry is equally likely, however many files it has. */
    @SuppressWarnings("StreamResourceLeak") // The callee closes the stream.
    String deleteAny() throws IOException {
        return delete(any(sorted(Files.walk(any(sorted(Files.list(data)))))));
    }

    /** Deletes, truncates or zeroes the journal, in a way that no power cut explains. Does nothing unless it is in use. */
    Optional<String> damageJournal() throws IOException {
        Path journal = data.resolve(JOURNAL);
        List<Path> files = entriesOf(journal);
        long inUseSince = Instant.now().minus(IN_USE).toEpochMilli();
        if (files.stream().noneMatch(file -> file.toFile().lastModified() > inUseSince)) {
            return Optional.empty();
        }
        return Optional.of(
                switch (random.nextInt(4)) {
                    case 0 -> delete(journal);
                    case 1 -> delete(any(files));
                    case 2 -> truncate(any(files));
                    default -> zero(files);
                });
    }

    /**
     * Deletes about half of the replicas' directories of which no byte has survived a power cut. Their logs were never synced,
     * so they may vanish. ext4 nearly always keeps them, because the sync of any file commits all names.
     */
    @SuppressWarnings("StreamResourceLeak") // The callee closes the stream.
    List<String> deleteUnsyncedReplicas() throws IOException {
        List<String> deleted = new ArrayList<>();
        for (Path replica : entriesOf(data.resolve(PARTITIONS))) {
            boolean isEmpty = sorted(Files.walk(replica)).stream()
                    .filter(Files::isRegularFile)
                    .allMatch(file -> file.toFile().length() == 0 && !isNamedAfterAnOffset(file));
            if (isEmpty && random.nextBoolean()) {
                deleted.add(delete(replica));
            }
        }
        return deleted;
    }

    /** An empty segment that begins after offset 0 is the rest of a log whose records were deleted, which was synced. */
    private static boolean isNamedAfterAnOffset(Path file) {
        return file.getFileName().toString().matches("0*[1-9].*");
    }

    private static String delete(Path path) {
        FileTree.delete(path);
        return path + " vanishes";
    }

    private static String truncate(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(TRUNCATED_BYTES);
        }
        return file + " is truncated";
    }

    private static String zero(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.write(file, new byte[Math.toIntExact(Files.size(file))]);
        }
        return files + " are overwritten with zeros";
    }

    private Path any(List<Path> paths) {
        return paths.get(random.nextInt(paths.size()));
    }

    @SuppressWarnings("StreamResourceLeak") // The callee closes the stream.
    private static List<Path> entriesOf(Path directory) throws IOException {
        return Files.isDirectory(directory) ? sorted(Files.list(directory)) : List.of();
    }

    private static List<Path> sorted(Stream<Path> paths) {
        try (paths) {
            return paths.sorted().toList();
        }
    }
}
