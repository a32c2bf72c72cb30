package io.barnabas.log.directory;

import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.Inodes;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds the shortages that a volume's free bytes do not show. Inodes are counted. Any other shortage, such as a quota, begins
 * with a write that fails for lack of space, and lasts until a test file can be written.
 */
public final class FileRoom {

    /** More than the usual batches, so that producers do not fail again at once. */
    private static final int TEST_BYTES = 4 << 20;

    private static final int BLOCK_BYTES = 64 << 10;

    private final SegmentFiles files;
    private final Path directory;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private volatile SpaceStage stage = SpaceStage.AMPLE;

    FileRoom(SegmentFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    /** Notes that a write has failed for lack of space. May be called by any thread. */
    public void writeFailed() {
        hasFailed.set(true);
    }

    Inodes inodes() {
        return files.inodes(directory);
    }

    /** The stage that these shortages impose. */
    SpaceStage stage() {
        return stage;
    }

    /** Updates the {@link #stage}. For one thread at a time. */
    void measure() {
        Inodes inodes = inodes();
        if (hasFailed.getAndSet(false) && lacksRoomFor(TEST_BYTES)) {
            hasFailed.set(true);
            stage = SpaceStage.EXHAUSTED;
        } else if (inodes.free() > 0) {
            stage = SpaceLimits.ofInodes(inodes.total()).stage(stage, inodes.free());
        } else {
            // Some network file systems always report that no inode is free.
            stage = inodes.free() == 0 && lacksRoomFor(0) ? SpaceStage.EXHAUSTED : SpaceStage.AMPLE;
        }
    }

    private boolean lacksRoomFor(int bytes) {
        Path test = directory.resolve(".room");
        try {
            try (FileChannel channel = files.open(test)) {
                ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
                for (long at = 0; at < bytes; ) {
                    at += channel.write(block.clear(), at);
                }
            } finally {
                files.delete(test);
            }
            return false;
        } catch (IOException e) {
            return SpaceLimits.isLackOfSpace(DiskFault.reasonOf(e));
        }
    }
}
