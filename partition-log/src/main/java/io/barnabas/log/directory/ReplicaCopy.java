package io.barnabas.log.directory;

import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.filter.FilterFile;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Copies a replica's files: segments that no longer change while the replica runs, and the rest once it is stopped. For one
 * thread.
 */
final class ReplicaCopy {

    private static final int CHUNK_BYTES = 64 << 10;
    private static final String SEGMENT = "\\d{20}\\.log";

    private final Path from;
    private final Path to;
    private final SegmentFiles files;
    private final IoThrottle throttle;
    private final Supplier<VolumeSpace> space;
    private final Map<Path, Version> copied = new HashMap<>();
    private volatile long copiedBytes;
    private volatile long copiedOffset;
    private volatile boolean cancelled;

    /** The version of a file, which changes when the file is replaced or written to. */
    private record Version(Object key, long size, FileTime modified) {
        Version(BasicFileAttributes attributes) {
            this(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
        }
    }

    /** @param space returns the free space of the volume to which the files are copied */
    ReplicaCopy(Path from, Path to, SegmentFiles files, IoThrottle throttle, Supplier<VolumeSpace> space) {
        this.from = from;
        this.to = to;
        this.files = files;
        this.throttle = throttle;
        this.space = space;
    }

    long copiedBytes() {
        return copiedBytes;
    }

    long copiedOffset() {
        return copiedOffset;
    }

    /** Cancels the copying, which then throws soon. */
    void cancel() {
        cancelled = true;
    }

    /** Deletes the copy. */
    void clear() throws IOException {
        Utils.delete(to.toFile());
        copied.clear();
        copiedBytes = 0;
        copiedOffset = 0;
    }

    /**
     * Copies the closed segments and their filter files; the replica may run.
     *
     * @return the number of bytes copied
     */
    long copyClosed() throws IOException {
        if (Files.notExists(from.resolve(LogDirectory.LOG_NAME))) {
            return 0;
        }
        long before = copiedBytes;
        List<Path> segments;
        try (Stream<Path> entries = Files.list(from.resolve(LogDirectory.LOG_NAME))) {
            segments = entries.filter(file -> file.getFileName().toString().matches(SEGMENT))
                    .sorted()
                    .toList();
        }
        for (int i = 0; i + 1 < segments.size(); i++) {
            try {
                copy(segments.get(i));
                copiedOffset = baseOffset(segments.get(i + 1));
                copyFilter(FilterFile.of(segments.get(i)));
            } catch (NoSuchFileException e) {
                // The segment was trimmed or compacted away meanwhile.
                continue;
            }
        }
        return copiedBytes - before;
    }

    private void copyFilter(Path file) throws IOException {
        if (Files.exists(file)) {
            copy(file);
        }
    }

    private static long baseOffset(Path segment) {
        return Long.parseLong(segment.getFileName().toString().substring(0, 20));
    }

    /**
     * Copies all new and changed files, and deletes those that are gone from the original; the replica must be stopped. The
     * copy is durable on return. Of a replica without files there is no copy.
     */
    void copyRest() throws IOException {
        if (copied.isEmpty() && Files.notExists(from)) {
            return;
        }
        Set<Path> directories = new TreeSet<>();
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                Path target = to.resolve(from.relativize(directory));
                Files.createDirectories(target);
                directories.add(target);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                copy(file);
                return FileVisitResult.CONTINUE;
            }
        });
        try (Stream<Path> present = Files.walk(to)) {
            for (Path file : present.filter(Files::isRegularFile).toList()) {
                if (!Files.exists(from.resolve(to.relativize(file)))) {
                    Files.delete(file);
                }
            }
        }
        for (Path directory : directories) {
            LogDirectory.sync(directory);
        }
        LogDirectory.sync(LogDirectory.parentOf(to));
    }

    private void copy(Path file) throws IOException {
        Version version = new Version(Files.readAttributes(file, BasicFileAttributes.class));
        if (version.equals(copied.get(file))) {
            return;
        }
        Path target = to.resolve(from.relativize(file));
        Files.createDirectories(target.getParent());
        try (FileChannel source = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel copy = files.open(target)) {
            copy.truncate(0);
            long size = source.size();
            long position = 0;
            while (position < size) {
                if (cancelled) {
                    throw new IOException("the move was abandoned");
                }
                long chunk = Math.min(CHUNK_BYTES, size - position);
                space.get().takeBefore(SpaceStage.FULL, chunk);
                long moved = source.transferTo(position, chunk, copy);
                if (moved <= 0) {
                    throw new IOException(file + " ended at " + position + " of " + size + " bytes");
                }
                position += moved;
                copiedBytes += moved;
                throttle.used(moved);
            }
            copy.force(true);
        }
        copied.put(file, version);
    }
}
