package io.barnabas.net.node.data;

import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.node.rules.OldDiskRule.Mark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file with a data directory's {@link Mark}: one line with its {@code directory.id}, the id in the mark, and the number. */
public final class DiskMarkFile {

    private static final String NAME = "disk-mark";
    private static final Pattern LINE =
            Pattern.compile("(\\S+) (\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}) (\\d{1,18})\\n");

    private final DataDirectory directory;
    private volatile Mark durable;

    private DiskMarkFile(DataDirectory directory, Mark durable) {
        this.directory = directory;
        this.durable = durable;
    }

    /** A file that is missing, damaged or from before the directory was formatted again counts as older than all marks. */
    public static DiskMarkFile read(DataDirectory directory) throws IOException {
        Matcher line = LINE.matcher(textOf(directory.path().resolve(NAME)));
        return new DiskMarkFile(
                directory,
                line.matches() && line.group(1).equals(directory.id())
                        ? new Mark(UUID.fromString(line.group(2)), Long.parseLong(line.group(3)))
                        : new Mark(UUID.nameUUIDFromBytes(directory.id().getBytes(StandardCharsets.UTF_8)), 0));
    }

    private static String textOf(Path file) throws IOException {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** The directory. */
    public Path path() {
        return directory.path();
    }

    public Mark mark() {
        return durable;
    }

    /** Replaces the mark, durably. For one thread at a time. */
    public void write(Mark next) throws IOException {
        // A mark in the mount point of a disk that was unmounted would make that disk look old when it returns.
        Optional<String> present;
        try {
            present = DataDirectory.metaOf(path()).flatMap(meta -> meta.directoryId());
        } catch (DataDirectoryException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (!present.equals(Optional.of(directory.id()))) {
            throw new IOException(path() + " is no longer the directory that this node has opened");
        }
        DurableFile.replace(path().resolve(NAME), directory.id() + " " + next.directory() + " " + next.number() + "\n");
        durable = next;
    }
}
