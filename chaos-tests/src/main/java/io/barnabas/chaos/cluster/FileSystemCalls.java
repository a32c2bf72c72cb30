package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The system calls that simulate a power cut or a slow disk. No command of Debian's base system makes them, so libc is called. */
final class FileSystemCalls {

    /** _IOR('X', 125, __u32) of linux/fs.h. */
    private static final long SHUTDOWN = 0x8004_587DL;

    /** FIFREEZE and FITHAW of linux/fs.h. */
    private static final long FREEZE = 0xC004_5877L;

    private static final long THAW = 0xC004_5878L;
    /** SYNC_FILE_RANGE_WAIT_BEFORE, _WRITE and _WAIT_AFTER. */
    private static final int WRITE_AND_WAIT = 7;

    private static final int READ_ONLY = 0;

    private FileSystemCalls() {}

    /** The fate of names and file sizes that were not synced. File contents that are only in the page cache are always lost. */
    enum Metadata {
        /** The file system commits its journal first (EXT4_GOING_FLAGS_LOGFLUSH). */
        IS_KEPT(1),
        /** Nothing is flushed (EXT4_GOING_FLAGS_NOLOGFLUSH). */
        IS_LOST(2);

        private final int flag;

        Metadata(int flag) {
            this.flag = flag;
        }
    }

    /**
     * Disconnects a mounted file system from its device: every later read or write fails with EIO until it is mounted
     * again. The tests of file systems simulate power cuts in the same way ({@code ioctl EXT4_IOC_SHUTDOWN}, which has the
     * same number in ext4, xfs and f2fs). Needs root.
     *
     * @throws HostCommandException when the kernel refuses
     */
    static void shutDown(Path mountPoint, Metadata metadata) {
        call(mountPoint, "shut down", (file, arena) ->
                (int) Libc.IOCTL.invokeExact(file, SHUTDOWN, arena.allocateFrom(ValueLayout.JAVA_INT, metadata.flag)));
    }

    /**
     * Writes a range of a file to the device, as the kernel may do at any time. Unlike a sync, this writes no metadata.
     *
     * @throws HostCommandException when the kernel refuses
     */
    static void writeBack(Path path, long position, long length) {
        call(path, "write back", (file, _) ->
                (int) Libc.SYNC_FILE_RANGE.invokeExact(file, position, length, WRITE_AND_WAIT));
    }

    /**
     * Freezes and thaws a mounted file system in turn, while a condition holds. Needs root.
     *
     * @throws HostCommandException when the kernel refuses
     */
    static void stutter(Path mountPoint, Duration frozen, Duration thawed, BooleanSupplier continues) {
        call(mountPoint, "freeze", (file, _) -> {
            int result = 0;
            while (result == 0 && continues.getAsBoolean()) {
                result = (int) Libc.IOCTL.invokeExact(file, FREEZE, MemorySegment.NULL);
                LockSupport.parkNanos(frozen.toNanos());
                result |= (int) Libc.IOCTL.invokeExact(file, THAW, MemorySegment.NULL);
                LockSupport.parkNanos(thawed.toNanos());
            }
            return result;
        });
    }

    /** A system call on an open file, which returns 0 on success. */
    @FunctionalInterface
    private interface Call {
        int on(int file, Arena arena) throws Throwable;
    }

    private static void call(Path path, String action, Call call) {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) Libc.OPEN.invokeExact(arena.allocateFrom(path.toString()), READ_ONLY);
            if (file < 0) {
                throw new HostCommandException("cannot open " + path);
            }
            try {
                if (call.on(file, arena) != 0) {
                    throw new HostCommandException("cannot " + action + " " + path);
                }
            } finally {
                int closed = (int) Libc.CLOSE.invokeExact(file);
                assert closed == 0 : path;
            }
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new HostCommandException("libc cannot be called", e);
        }
    }
}
