package io.barnabas.log.replication;

import io.barnabas.log.LostDataException;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file in a replica's log directory that says that the files may have lost records which the replica has acknowledged.
 * Some faults leave no trace: after a failed sync the system shows bytes that the disk does not have. So a replica that
 * meets such a fault writes the mark, and does not start again until its files were fetched anew.
 */
final class RepairMark {

    private static final String NAME = "needs-repair";
    private static final int MAX_BYTES = 1 << 14;

    /** The log's directory, the replica's, and {@code partitions/}. */
    private static final int LEVELS = 3;

    private RepairMark() {}

    /** Whether a fault may have lost records that the replica has acknowledged. */
    static boolean isDue(@Nullable Throwable cause) {
        for (Throwable e = cause; e != null; e = e.getCause()) {
            if (e instanceof LostDataException || e instanceof DiskFault fault && fault.isLoss()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the reason in the mark; empty when there is none. */
    static Optional<String> read(SegmentFiles files, Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        files.createDirectory(directory);
        if (!files.list(directory).contains(path)) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
        try (FileChannel channel = files.open(path)) {
            int read = 0;
            while (read >= 0 && bytes.hasRemaining()) {
                read = channel.read(bytes, bytes.position());
            }
        }
        return Optional.of(StandardCharsets.UTF_8.decode(bytes.flip()).toString());
    }

    /** Writes the mark with a reason, durable on return; an earlier mark stays. */
    static void write(SegmentFiles files, Path directory, String reason) throws IOException {
        Path path = directory.resolve(NAME);
        byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes = ByteBuffer.wrap(text, 0, Math.min(text.length, MAX_BYTES));
        try (FileChannel channel = files.open(path)) {
            if (channel.size() > 0) {
                return;
            }
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        // The fault may have been that of the log's first sync, before which its directories are not durable.
        Path named = directory;
        for (int level = 0; level < LEVELS && named != null; level++) {
            files.syncDirectory(named);
            named = named.getParent();
        }
    }
}
