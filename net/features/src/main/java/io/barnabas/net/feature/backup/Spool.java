package io.barnabas.net.feature.backup;

import io.barnabas.log.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a backup, written once and then read any number of times. All but the last part are in a file without a name, so
 * nothing is left when the process ends.
 */
final class Spool implements ObjectStore.Content, AutoCloseable {

    private final Path directory;
    private final ByteArrayOutputStream tail = new ByteArrayOutputStream();
    private @Nullable FileChannel file;
    private long fileBytes;

    Spool(Path directory) {
        this.directory = directory;
    }

    /** Returns a stream that appends, and that need not be closed. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                tail.write(bytes, offset, length);
                if (tail.size() >= PartStream.PART_BYTES) {
                    spill();
                }
            }
        };
    }

    private void spill() throws IOException {
        // The metadata log may be on the same disk.
        if (Files.getFileStore(directory).getUsableSpace() < size()) {
            throw new IOException("the backup would take more than half of the free space in " + directory);
        }
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile(directory, "backup-", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        ByteBuffer bytes = ByteBuffer.wrap(tail.toByteArray());
        while (bytes.hasRemaining()) {
            fileBytes += file.write(bytes, fileBytes);
        }
        tail.reset();
    }

    @Override
    public long size() {
        return fileBytes + tail.size();
    }

    @Override
    public InputStream open() {
        InputStream last = new ByteArrayInputStream(tail.toByteArray());
        FileChannel spilled = file;
        return spilled == null
                ? last
                : new SequenceInputStream(
                        new PartStream(fileBytes, (position, length) -> read(spilled, position, length)), last);
    }

    private static byte[] read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(length);
        while (part.hasRemaining()) {
            if (file.read(part, position + part.position()) < 0) {
                throw new IOException("the temporary file of a backup is too short");
            }
        }
        return part.array();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
