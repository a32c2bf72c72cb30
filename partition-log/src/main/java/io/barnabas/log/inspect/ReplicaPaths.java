package io.barnabas.log.inspect;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.segment.SegmentWalk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The locations of one replica's files, as far as they are there.
 *
 * @param segments the directory of the segment files
 * @param only the one segment file to inspect, empty for all
 * @param root the replica's directory, when the segments are in one
 * @param partitionId the partition's id, when the directory is named after it
 * @param dataDirectory the log directory that holds the replica, when there is one
 */
public record ReplicaPaths(
        Path segments,
        Optional<Path> only,
        Optional<Path> root,
        Optional<UUID> partitionId,
        Optional<Path> dataDirectory) {

    static final Pattern SEGMENT = Pattern.compile("(\\d{20})\\.log");
    static final Pattern SWAP = Pattern.compile("(\\d{20})\\.log\\.swap");

    /**
     * A segment file.
     *
     * @param baseOffset the base offset in its name
     */
    record SegmentPath(long baseOffset, Path file) {}

    /**
     * Finds the replicas at a path: a segment file, a directory of segments, a replica's directory, or a node's log
     * directory.
     *
     * @throws IOException when the path is none of these
     */
    public static List<ReplicaPaths> at(Path given) throws IOException {
        Path path = given.toAbsolutePath().normalize();
        if (Files.isRegularFile(path)) {
            if (!SEGMENT.matcher(path.getFileName().toString()).matches()) {
                throw new IOException(given + " is not a segment file; expected a name of 20 digits followed by .log");
            }
            // Only a root has no parent, and this is a file.
            return List.of(ofSegments(Objects.requireNonNull(path.getParent()), Optional.of(path)));
        }
        if (!Files.exists(path) && isReplicaDirectory(path)) {
            throw new IOException(
                    "the directory " + given
                            + " does not exist. A replica gets its directory after its first write, on a busy node up to minutes"
                            + " later. After a crash its records may exist only in the journal: specify the log directory instead");
        }
        if (!Files.exists(path)) {
            throw new NoSuchFileException(given.toString());
        }
        if (!Files.isDirectory(path)) {
            throw new NotDirectoryException(given.toString());
        }
        Optional<Path> logDirectory = logDirectoryAt(path);
        if (logDirectory.isPresent()) {
            return inDirectory(logDirectory.get().resolve("partitions"));
        }
        if (Files.isDirectory(path.resolve("log")) || isReplicaDirectory(path) || isSetAside(path)) {
            return List.of(ofSegments(path.resolve("log"), Optional.empty()));
        }
        boolean holdsSegments = ReadOnlyFiles.INSTANCE.list(path).stream()
                .anyMatch(file -> SEGMENT.matcher(file.getFileName().toString()).matches());
        if (!holdsSegments && !path.endsWith("log")) {
            throw new IOException(
                    given + " contains no segments: specify a segment file, a directory of segments, a partition's"
                            + " directory or a directory in log.dirs");
        }
        return List.of(ofSegments(path, Optional.empty()));
    }

    /** Returns the log directory that a path names, by itself or by its {@code partitions/}. */
    static Optional<Path> logDirectoryAt(Path given) {
        Path path = given.toAbsolutePath().normalize();
        if (Files.isDirectory(path.resolve("partitions"))) {
            return Optional.of(path);
        }
        return path.endsWith("partitions") ? Optional.ofNullable(path.getParent()) : Optional.empty();
    }

    /** Returns where a log directory has a replica's files, whether or not they are there. */
    static ReplicaPaths in(Path logDirectory, UUID partitionId) {
        return ofSegments(logDirectory.resolve("partitions", partitionId.toString(), "log"), Optional.empty());
    }

    private static boolean isReplicaDirectory(Path path) {
        Path parent = path.getParent();
        return parent != null
                && parent.endsWith("partitions")
                && partitionId(path).isPresent();
    }

    private static boolean isSetAside(Path directory) {
        return directory.toString().endsWith(".aside") || Files.exists(directory.resolve(SetAsideLog.JOURNALED));
    }

    /** Whether the files were set aside. Such a log may begin at any offset. */
    boolean isSetAside() {
        return root.filter(ReplicaPaths::isSetAside).isPresent();
    }

    /** The file with the batches that were set aside from the journal, if there is one. */
    Optional<Path> journaled() {
        return root.filter(_ -> only.isEmpty())
                .map(directory -> directory.resolve(SetAsideLog.JOURNALED))
                .filter(Files::exists);
    }

    private static List<ReplicaPaths> inDirectory(Path partitions) throws IOException {
        List<ReplicaPaths> found = new ArrayList<>();
        for (Path root : ReadOnlyFiles.INSTANCE.list(partitions)) {
            if (partitionId(root).isPresent() && Files.isDirectory(root.resolve("log"))) {
                found.add(ofSegments(root.resolve("log"), Optional.empty()));
            }
        }
        return found;
    }

    private static ReplicaPaths ofSegments(Path segments, Optional<Path> only) {
        Path parent = segments.getParent();
        if (!segments.endsWith("log")
                || parent == null
                || !(isReplicaDirectory(parent)
                        || isSetAside(parent)
                        || Files.exists(parent.resolve("partition.properties")))) {
            return new ReplicaPaths(segments, only, Optional.empty(), Optional.empty(), Optional.empty());
        }
        Optional<UUID> partitionId = partitionId(parent);
        Optional<Path> partitions =
                partitionId.map(id -> parent.getParent()).filter(directory -> directory.endsWith("partitions"));
        return new ReplicaPaths(segments, only, Optional.of(parent), partitionId, partitions.map(Path::getParent));
    }

    private static Optional<UUID> partitionId(Path directory) {
        String name = directory.getFileName().toString();
        try {
            UUID id = UUID.fromString(name);
            return id.toString().equals(name) ? Optional.of(id) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The valid segments, in the order of their names, including a replacement that was being put in place. */
    List<SegmentPath> segmentFiles() throws IOException {
        if (only.isPresent()) {
            return List.of(named(only.get(), SEGMENT).orElseThrow());
        }
        List<Path> files = ReadOnlyFiles.INSTANCE.list(segments);
        List<SegmentPath> found = new ArrayList<>(
                files.stream().flatMap(file -> named(file, SEGMENT).stream()).toList());
        for (SegmentPath swap :
                files.stream().flatMap(file -> named(file, SWAP).stream()).toList()) {
            long end = endOf(swap);
            found.removeIf(each -> each.baseOffset() >= swap.baseOffset() && each.baseOffset() < end);
            found.add(swap);
        }
        found.sort((a, b) -> Long.compare(a.baseOffset(), b.baseOffset()));
        return found;
    }

    private static Optional<SegmentPath> named(Path file, Pattern pattern) {
        Matcher name = pattern.matcher(file.getFileName().toString());
        return name.matches() ? Optional.of(new SegmentPath(Long.parseLong(name.group(1)), file)) : Optional.empty();
    }

    private static long endOf(SegmentPath swap) throws IOException {
        long end = swap.baseOffset() + 1;
        try (SegmentWalk walk = new SegmentWalk(swap.file())) {
            for (SegmentWalk.Step step = walk.next(end - 1); step != null; step = walk.next(end)) {
                if (step instanceof SegmentWalk.Batch batch) {
                    end = Math.max(end, batch.header().nextOffset());
                }
            }
        }
        return end;
    }

    /** The index with the replica's entries, when the log directory has one. */
    Optional<Path> index() {
        return dataDirectory.map(directory -> directory.resolve("index")).filter(Files::isDirectory);
    }

    /** Whether a node has the log directory open now. */
    boolean isInUse() throws IOException {
        return dataDirectory.isPresent() && isInUse(dataDirectory.get());
    }

    static boolean isInUse(Path logDirectory) throws IOException {
        Path lock = logDirectory.resolve(".lock");
        if (!Files.exists(lock)) {
            return false;
        }
        // A shared lock needs no write access, and is not granted while the node holds its own.
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    @Override
    public String toString() {
        return only.orElse(root.orElse(segments)).toString();
    }
}
