package io.barnabas.cli.bench.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A temporary file that is synced after each write. It grows, or is recycled. Closing it deletes it. */
final class SyncedFile implements Closeable {

    private static final int FILL_BYTES = 1 << 20;

    private final Path path;
    private final FileChannel channel;
    private final long recycledBytes;
    private long position;

    /** @param recycledBytes see {@link TopicOptions} */
    SyncedFile(Path directory, long recycledBytes) throws IOException {
        this.path = Files.createTempFile(directory, "topic-", ".log");
        this.channel = FileChannel.open(path, StandardOpenOption.WRITE);
        this.recycledBytes = recycledBytes;
        try {
            ByteBuffer zeros = ByteBuffer.allocate(FILL_BYTES);
            for (long left = recycledBytes; left > 0; ) {
                left -= channel.write(zeros.clear().limit((int) Math.min(left, FILL_BYTES)));
            }
            channel.force(true);
            channel.position(0);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Writes and syncs {@code bytes} bytes, which is the size of all buffers together. */
    void write(List<ByteBuffer> buffers, long bytes) throws IOException {
        if (recycledBytes > 0 && position + bytes > recycledBytes) {
            channel.position(0);
            position = 0;
        }
        Sockets.write(channel, buffers);
        position += bytes;
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(path);
    }
}
