package io.barnabas.log.directory;

import io.barnabas.log.rules.ReserveFileRule;
import io.barnabas.log.rules.SpaceStage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of a log directory that holds space for the time when another program has filled the volume. For one thread. */
final class ReserveFile {

    private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);
    private static final int BLOCK_BYTES = 256 << 10;

    private final Path file;
    private boolean isFirstAdjustment = true;

    ReserveFile(Path directory) {
        this.file = directory.resolve(".reserve");
    }

    /** The size of the file; 0 when it is missing. */
    long size() {
        return file.toFile().length();
    }

    /** Releases all space; returns false when there was none. */
    boolean release() throws IOException {
        boolean hasSpace = size() > 0;
        if (hasSpace) {
            resize(0);
        }
        return hasSpace;
    }

    /** Enlarges or shortens the file as {@link ReserveFileRule#nextSize} says. */
    void adjust(long reserveBytes, long usableBytes, SpaceStage stage) {
        boolean isNeeded = isFirstAdjustment || usableBytes <= ReserveFileRule.AMPLE_BYTES;
        isFirstAdjustment = false;
        long size = size();
        long next = ReserveFileRule.nextSize(size, reserveBytes, usableBytes, stage);
        // A missing file may mean that the directory is being emptied, so it is created again only when space is short.
        if (next == size || size == 0 && !isNeeded) {
            return;
        }
        if (next < size) {
            LOG.warn("the disk of {} has no space left, so {} bytes of that file are released", file, size - next);
        }
        try {
            resize(next);
        } catch (IOException e) {
            LOG.debug("cannot resize {}; retrying later", file, e);
        }
    }

    private void resize(long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(size);
            byte[] block = new byte[BLOCK_BYTES];
            for (long at = channel.size(); at < size; ) {
                // Zeros would take no space on a file system that compresses.
                ThreadLocalRandom.current().nextBytes(block);
                at += channel.write(ByteBuffer.wrap(block, 0, (int) Math.min(BLOCK_BYTES, size - at)), at);
            }
        }
    }
}
