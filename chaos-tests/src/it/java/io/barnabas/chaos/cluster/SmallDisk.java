package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.HostRights;
import java.nio.file.Path;
import java.util.Optional;

/** A {@link MemoryDisk} for the tests of other packages. */
public final class SmallDisk implements AutoCloseable {

    private final MemoryDisk disk;

    private SmallDisk(MemoryDisk disk) {
        this.disk = disk;
    }

    /** Mounts a disk on a directory; empty when the host does not allow it. */
    public static Optional<SmallDisk> mount(Path directory, int megabytes) {
        try {
            return HostRights.isRoot()
                    ? Optional.of(new SmallDisk(MemoryDisk.mount(directory, megabytes)))
                    : Optional.empty();
        } catch (HostCommandException e) {
            return Optional.empty();
        }
    }

    /** Writes a file until the disk is full. */
    public void fill() {
        disk.fill();
    }

    /** Deletes that file. */
    public void free() {
        disk.free();
    }

    @Override
    public void close() {
        disk.close();
    }
}
