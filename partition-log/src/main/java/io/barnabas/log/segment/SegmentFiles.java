package io.barnabas.log.segment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The file system under a log: the real one, or in tests one that fails. Bytes flow through the {@link FileChannel}s
 * that it opens.
 */
public interface SegmentFiles {

    /** The file system of this machine. */
    static SegmentFiles direct() {
        return DirectSegmentFiles.INSTANCE;
    }

    /**
     * The file system of this machine, with a limit for the number of open segment files.
     *
     * @param evicts whether {@link #evict} has an effect
     */
    static SegmentFiles direct(int openSegments, boolean evicts) {
        return new DirectSegmentFiles(new OpenSegments(openSegments), evicts);
    }

    /** The limit of open segment files, which all logs on this file system share. */
    default OpenSegments openSegments() {
        return OpenSegments.UNLIMITED;
    }

    /** Whether a new log has no segment file until its first batch is written. */
    default boolean createsOnFirstWrite() {
        return false;
    }

    /** Notes that a log has accepted its first batch, so that space is kept for its files. Never blocks. */
    default void expectFirstWrite() {}

    /** Makes a directory and its parents unless it is there. */
    void createDirectory(Path directory) throws IOException;

    /** All files of a directory, in no order. */
    List<Path> list(Path directory) throws IOException;

    /** Opens a file for reading and writing; makes it when it is missing. */
    FileChannel open(Path file) throws IOException;

    /**
     * Opens a file for reading and writing, and never creates it.
     *
     * @throws NoSuchFileException when it is missing
     */
    default FileChannel openExisting(Path file) throws IOException {
        Path directory = file.getParent();
        if (directory == null || !list(directory).contains(file)) {
            throw new NoSuchFileException(file.toString());
        }
        return open(file);
    }

    /**
     * Opens a file as {@link #open} does, to be written past the page cache where the file system allows that. The address,
     * position and size of each write must be multiples of {@code blockBytes}.
     */
    default FileChannel openUncached(Path file, int blockBytes) throws IOException {
        return open(file);
    }

    /** Removes the first bytes of a file from the page cache, if the system can. They must be synced. */
    default void evict(Path file, long bytes) {}

    /** Reads the size and the free space of a directory's volume. */
    default VolumeSize volume(Path directory) {
        return VolumeSize.of(directory);
    }

    /** Reads the inodes of a directory's volume. */
    default Inodes inodes(Path directory) {
        return Inodes.of(directory);
    }

    /** When a file was created, in milliseconds since 1970, as well as the file system knows. */
    long createdMs(Path file) throws IOException;

    /** When a file was last written, in milliseconds since 1970. */
    long modifiedMs(Path file) throws IOException;

    /** Renames a file within its directory, atomically; a file that has the new name is replaced. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file if it is there. */
    void delete(Path file) throws IOException;

    /** Syncs a directory, so that the names in it are durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Returns the fsyncs of {@link #syncDirectory}, which may run side by side. */
    default List<Syncs.Sync> syncsOf(Path directory) {
        return List.of(() -> syncDirectory(directory));
    }
}
