package io.barnabas.log.segment;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;

/** The file system of this machine, by {@link Files}. */
record DirectSegmentFiles(OpenSegments openSegments, boolean evicts) implements SegmentFiles {

    static final SegmentFiles INSTANCE = new DirectSegmentFiles(OpenSegments.UNLIMITED, true);

    @Override
    public void createDirectory(Path directory) throws IOException {
        // For a directory that is there, createDirectories throws and catches an exception.
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Override
    public FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public FileChannel openExisting(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public FileChannel openUncached(Path file, int blockBytes) throws IOException {
        FileChannel cached = open(file);
        try {
            if (blockBytes % Files.getFileStore(file).getBlockSize() != 0) {
                return cached;
            }
            FileChannel uncached = FileChannel.open(file, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT);
            cached.close();
            return uncached;
        } catch (IOException | UnsupportedOperationException e) {
            // The file system has no direct I/O.
            return cached;
        }
    }

    @Override
    public void evict(Path file, long bytes) {
        if (evicts) {
            FileAdvice.dontNeed(file, bytes);
        }
    }

    @Override
    public long createdMs(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class)
                .creationTime()
                .toMillis();
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
