package io.barnabas.log.directory;

import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.filter.FilterFile;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentFiles;
import java.io.File;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Copies a replica's files: the parts that no longer change while the replica runs, and the rest once it is stopped. For one
 * thread.
 */
final class ReplicaCopy {

    private static final int CHUNK_BYTES = 64 << 10;
    private static final Pattern SEGMENT = Pattern.compile("\\d{20}\\.log");

    /** Other files than segments are left for the end unless they are larger than this, since some change in place. */
    private static final long SMALL_FILE_BYTES = 256 << 10;

    private final Path from;
    private final Path to;
    private final SegmentFiles files;

    private final Supplier<VolumeSpace> space;
    private final Map<Path, Version> copied = new HashMap<>();
    private final Map<Path, FilePrefix> begun = new HashMap<>();
    private volatile long copiedBytes;
    private volatile long copiedOffset;
    private volatile boolean cancelled;

    /** The version of a file, which changes when the file is replaced or written to. */
    private record Version(Object key, long size, FileTime modified) {
        static Version of(Path file) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Version(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
        }
    }

    /** @param space returns the free space of the volume to which the files are copied */
    ReplicaCopy(Path from, Path to, SegmentFiles files, Supplier<VolumeSpace> space) {
        this.from = from;
        this.to = to;
        this.files = files;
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
        begun.clear();
        copiedBytes = 0;
        copiedOffset = 0;
    }

    /**
     * Copies the closed segments, their filters and the log's other large files; the replica may run.
     *
     * @param growing the files to which the log appends. Their copies are continued later
     * @return the number of bytes copied
     */
    long copyClosed(List<FilePrefix> growing, IoThrottle throttle) throws IOException {
        failIfCancelled();
        long before = copiedBytes;
        List<Path> all = logFiles();
        List<Path> segments = all.stream().filter(ReplicaCopy::isSegment).toList();
        for (int i = 0; i + 1 < segments.size(); i++) {
            copyIfPresent(segments.get(i), throttle);
            copiedOffset = baseOffset(segments.get(i + 1));
            copyIfPresent(FilterFile.of(segments.get(i)), throttle);
        }
        for (Path file : all) {
            Optional<FilePrefix> prefix = growing.stream()
                    .filter(one -> one.file().endsWith(file.getFileName()))
                    .findAny();
            if (prefix.isPresent()) {
                copyPrefix(file, prefix.get(), throttle);
            } else if (!isSegment(file) && file.toFile().length() > SMALL_FILE_BYTES) {
                copyIfPresent(file, throttle);
            }
        }
        deleteRemoved();
        forgetIncomplete();
        return copiedBytes - before;
    }

    private void copyPrefix(Path file, FilePrefix prefix, IoThrottle throttle) throws IOException {
        try {
            if (!Version.of(file).equals(copied.get(file))
                    && transfer(file, prefix.bytes(), throttle) == prefix.bytes()) {
                begun.put(file, prefix);
            }
        } catch (NoSuchFileException _) {
            // It was trimmed or truncated away meanwhile.
        }
    }

    /** Notes that the log is opened again, after which the earlier one cannot tell of changes. */
    void forgetPrefixes() {
        begun.clear();
    }

    private long bytesKept(Path file) {
        FilePrefix prefix = begun.get(file);
        return prefix != null && prefix.isUnchanged().getAsBoolean() ? prefix.bytes() : 0;
    }

    /**
     * Returns the bytes that are left to copy. Each file counts as a small one at least, for its sync. Snapshots count no more: the
     * stop writes a new one, whose size the memory for producers limits.
     */
    long bytesLeft() throws IOException {
        long left = 0;
        for (Path file : logFiles()) {
            try {
                Version version = Version.of(file);
                long bytes = file.toString().endsWith(".snapshot") ? 0 : version.size() - bytesKept(file);
                left += version.equals(copied.get(file)) ? 0 : Math.max(SMALL_FILE_BYTES, bytes);
            } catch (NoSuchFileException _) {
                // It was trimmed or compacted away meanwhile.
            }
        }
        return left;
    }

    private List<Path> logFiles() throws IOException {
        try (Stream<Path> entries = Files.list(from.resolve(LogDirectory.LOG_NAME))) {
            return entries.filter(Files::isRegularFile)
                    .filter(ReplicaCopy::isNeeded)
                    .sorted()
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private static boolean isSegment(Path file) {
        return SEGMENT.matcher(file.getFileName().toString()).matches();
    }

    /** The output of an unfinished compaction is not needed: a log deletes it when it opens. */
    private static boolean isNeeded(Path file) {
        return !file.toString().endsWith(".log.cleaned");
    }

    private void copyIfPresent(Path file, IoThrottle throttle) throws IOException {
        try {
            copy(file, throttle);
        } catch (NoSuchFileException _) {
            // It was trimmed or compacted away meanwhile, or is the filter of a segment that has none.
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
        if (Files.notExists(to) && Files.notExists(from)) {
            return;
        }
        forgetIncomplete();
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
                if (isNeeded(file)) {
                    copy(file, IoThrottle.NONE);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        deleteRemoved();
        for (Path directory : directories) {
            LogDirectory.sync(directory);
        }
        LogDirectory.sync(LogDirectory.parentOf(to));
        if (forgetIncomplete()) {
            throw new IOException("another process has deleted or changed files in " + to);
        }
    }

    /** Forgets the copies that are missing or have a wrong size, as after an operator's cleanup. Returns whether there were any. */
    private boolean forgetIncomplete() {
        return copied.entrySet()
                .removeIf(one -> !hasCopy(one.getKey(), one.getValue().size()));
    }

    private boolean hasCopy(Path file, long bytes) {
        File copy = to.resolve(from.relativize(file)).toFile();
        return copy.length() == bytes && (bytes > 0 || copy.exists());
    }

    /** Deletes the copies of files that are gone from the original. They stay if its whole directory is gone. */
    private void deleteRemoved() throws IOException {
        if (Files.notExists(to) || !Files.exists(from)) {
            return;
        }
        try (Stream<Path> present = Files.walk(to)) {
            for (Path file : present.filter(Files::isRegularFile).toList()) {
                Path original = from.resolve(to.relativize(file));
                if (Files.notExists(original)) {
                    copied.remove(original);
                    begun.remove(original);
                    Files.delete(file);
                }
            }
        }
    }

    private void failIfCancelled() throws IOException {
        if (cancelled) {
            throw new IOException("the move was abandoned");
        }
    }

    private void copy(Path file, IoThrottle throttle) throws IOException {
        Version version = Version.of(file);
        if (version.equals(copied.get(file))) {
            return;
        }
        transfer(file, Long.MAX_VALUE, throttle);
        copied.put(file, version);
    }

    /** Copies a file up to a position or to its end, durably; returns the size of the copy. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
    private long transfer(Path file, long end, IoThrottle throttle) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        long kept = bytesKept(file);
        long position = hasCopy(file, kept) ? kept : 0;
        copied.remove(file);
        begun.remove(file);
        Path target = to.resolve(from.relativize(file));
        Files.createDirectories(target.getParent());
        try (FileChannel source = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel copy = files.open(target)) {
            copy.truncate(position).position(position);
            long size = Math.min(end, source.size());
            while (position < size) {
                failIfCancelled();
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
            // Records without a timestamp age by this time.
            Files.setLastModifiedTime(target, modified);
            copy.force(true);
        }
        return position;
    }
}
