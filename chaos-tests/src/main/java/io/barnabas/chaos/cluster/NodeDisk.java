package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.conditions.RunTag;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A node's own disk, which is small enough to be filled completely. Needs root. */
abstract sealed class NodeDisk implements AutoCloseable permits MemoryDisk, BlockDisk {

    private static final String SOURCE = "barnabas-chaos-";
    private static final String FILLING = "filling";
    private static final int MIB = 1 << 20;

    private final Path directory;

    /** @param directory the mount point */
    NodeDisk(Path directory) {
        this.directory = directory;
    }

    Path directory() {
        return directory;
    }

    /** Mounts a tmpfs on a directory, under a name by which a later run recognises it. */
    static void mountMemory(Path directory, int megabytes) {
        makeDirectory(directory);
        HostCommand.run(
                "mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", SOURCE + RunTag.next(), directory.toString());
    }

    static void makeDirectory(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
    }

    /** Unmounts the disks of runs whose process has ended. */
    static void removeLeftovers() {
        List<String> mounts;
        try {
            mounts = Files.readAllLines(Path.of("/proc/mounts"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read /proc/mounts", e);
        }
        for (String mount : mounts) {
            String[] words = mount.split(" ");
            if (words[0].startsWith(SOURCE)
                    && RunTag.in(words[0]).filter(RunTag::isDead).isPresent()) {
                BlockDisk.unmountAbove(Path.of(words[1]));
                HostCommand.attempt("umount", "-l", words[1]);
            }
        }
    }

    /** Writes a file until the disk is full. */
    void fill() {
        byte[] block = new byte[MIB];
        try (OutputStream out = Files.newOutputStream(directory.resolve(FILLING))) {
            for (int size = block.length; size > 0; ) {
                try {
                    out.write(block, 0, size);
                } catch (IOException e) {
                    size /= 2;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot fill " + directory, e);
        }
    }

    /** Deletes the file that has filled the disk. */
    void free() {
        try {
            Files.deleteIfExists(directory.resolve(FILLING));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot empty " + directory, e);
        }
    }

    @Override
    public abstract void close();
}
