package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * An ext4 file system on a loop device whose blocks are in memory. As with any disk, a write goes to the kernel's page
 * cache first, and reaches the device only with a sync or a writeback. So a power cut can be simulated: data that is
 * not on the device is lost. Needs root, {@code mkfs.ext4} (e2fsprogs), and {@code fsfreeze}, {@code losetup} and
 * {@code mountpoint} (util-linux).
 */
final class BlockDisk extends NodeDisk {

    private static final String BESIDE = "-device";
    private static final String IMAGE = "image";
    /** The extra size of the tmpfs that holds the image, for file system metadata. */
    private static final int OVERHEAD_MB = 32;

    /** The kernel may hold files for a moment after the process that had them open has ended. */
    private static final Duration RELEASE = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(50);

    private static final int PAGE = 4096;
    private static final int PAGES_WRITTEN_BACK = 3;
    private static final int LAST_PAGES = 4;

    private static final Duration CRAWL_FROZEN = Duration.ofMillis(250);
    private static final Duration CRAWL_THAWED = Duration.ofMillis(15);

    private final Path memory;
    private volatile boolean crawls;
    private volatile CompletableFuture<Void> crawling = CompletableFuture.completedFuture(null);

    private BlockDisk(Path directory, Path memory) {
        super(directory);
        this.memory = memory;
    }

    /**
     * Creates a disk and mounts it on a directory.
     *
     * @throws HostCommandException when the host does not allow it; nothing stays mounted then
     */
    static BlockDisk mount(Path directory, int megabytes) {
        Path memory = directory.resolveSibling(directory.getFileName() + BESIDE);
        mountMemory(memory, megabytes + OVERHEAD_MB);
        BlockDisk disk = new BlockDisk(directory, memory);
        try {
            HostCommand.run("truncate", "-s", megabytes + "m", disk.image());
            HostCommand.run("mkfs.ext4", "-q", "-F", "-m", "0", "-E", "lazy_itable_init=1,nodiscard", disk.image());
            makeDirectory(directory);
            disk.mount();
            return disk;
        } catch (HostCommandException e) {
            disk.close();
            throw e;
        }
    }

    /** Unmounts the block disk whose image is on the given tmpfs, if there is one. */
    static void unmountAbove(Path memory) {
        String name = memory.getFileName().toString();
        if (name.endsWith(BESIDE)) {
            String directory = memory.resolveSibling(name.substring(0, name.length() - BESIDE.length()))
                    .toString();
            HostCommand.attempt("fsfreeze", "--unfreeze", directory);
            HostCommand.attempt("umount", "-l", directory);
        }
    }

    private String image() {
        return memory.resolve(IMAGE).toString();
    }

    private void mount() {
        HostCommand.run(
                "mount",
                "-t",
                "ext4",
                "-o",
                "loop,discard",
                image(),
                directory().toString());
    }

    /** Discards the data that was not synced. Nothing can be read or written until {@link #reconnect}. */
    void cutPower() {
        FileSystemCalls.shutDown(directory(), FileSystemCalls.Metadata.IS_LOST);
    }

    /**
     * As {@link #cutPower}, but the kernel has just written a few random pages of each file and committed the metadata. So
     * unsynced appends leave holes, and unsynced overwrites are torn. No process may be changing the files.
     */
    void cutPowerDuringWriteback(SplittableRandom random) throws IOException {
        try (Stream<Path> paths = Files.walk(directory())) {
            for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
                long pages = Math.ceilDiv(Files.size(file), PAGE);
                for (int i = 0; i < PAGES_WRITTEN_BACK && pages > 0; i++) {
                    // Unsynced appends are at the end of a file, and overwrites anywhere.
                    long page = pages - 1 - random.nextLong(i == 0 ? pages : Math.min(pages, LAST_PAGES));
                    if (random.nextBoolean()) {
                        FileSystemCalls.writeBack(file, page * PAGE, PAGE);
                    }
                }
            }
        }
        FileSystemCalls.shutDown(directory(), FileSystemCalls.Metadata.IS_KEPT);
    }

    /** Makes every read and write fail until {@link #reconnect}. */
    void breakDown() {
        FileSystemCalls.shutDown(directory(), FileSystemCalls.Metadata.IS_KEPT);
    }

    /** Mounts the disk again, with the data that reached the device. No file of it may be open. May be retried. */
    void reconnect() {
        if (isMounted()) {
            await(() -> HostCommand.attempt("umount", directory().toString()));
        }
        // While another mount namespace holds the file system, mounting would return it in its failed state.
        await(() -> HostCommand.run("losetup", "--associated", image()).isEmpty());
        mount();
    }

    private boolean isMounted() {
        return HostCommand.attempt("mountpoint", "-q", directory().toString());
    }

    private void await(BooleanSupplier released) {
        if (!Waits.UNCHECKED.until(RELEASE, POLL, released::getAsBoolean)) {
            throw new HostCommandException("a process still uses " + directory());
        }
    }

    /** Blocks every write and sync until {@link #goOn}. */
    void stall() {
        HostCommand.run("fsfreeze", "--freeze", directory().toString());
    }

    /** Resumes the blocked writes and syncs. */
    void goOn() {
        HostCommand.run("fsfreeze", "--unfreeze", directory().toString());
    }

    /** Lets writes pass only about four times a second, until {@link #stopCrawling}. */
    void crawl() {
        if (!isMounted()) {
            throw new HostCommandException(directory() + " is not mounted");
        }
        crawls = true;
        crawling = CompletableFuture.runAsync(
                () -> FileSystemCalls.stutter(directory(), CRAWL_FROZEN, CRAWL_THAWED, () -> crawls),
                task -> Thread.ofPlatform().daemon().start(task));
    }

    /** @throws CompletionException when the disk could not be slowed down */
    void stopCrawling() {
        crawls = false;
        crawling.join();
    }

    /** Makes every write and sync fail until {@link #reconnect}, as ext4 does after an error of its device. Reads still work. */
    void turnReadOnly() {
        HostCommand.run(
                "mount", "-o", "remount,errors=remount-ro,abort", directory().toString());
    }

    @Override
    public void close() {
        crawls = false;
        crawling.exceptionally(_ -> null).join();
        unmountAbove(memory);
        HostCommand.attempt("umount", "-l", memory.toString());
    }
}
