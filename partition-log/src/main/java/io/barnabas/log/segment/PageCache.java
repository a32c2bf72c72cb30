package io.barnabas.log.segment;

import io.barnabas.log.LogSlice;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Loads parts of files into the operating system's page cache. */
public final class PageCache {

    private static final Path NULL_DEVICE = Path.of("/dev/null");

    private PageCache() {}

    /** Waits until the disk has delivered all of a slice. A transfer to the null device does that without copying a byte. */
    public static void load(LogSlice slice) throws IOException {
        int inFile = slice.bytesInFile();
        if (inFile == 0) {
            return;
        }
        try (WritableByteChannel sink = openSink()) {
            long end = slice.position() + inFile;
            for (long at = slice.position(); at < end; ) {
                long loaded = slice.channel().transferTo(at, end - at, sink);
                if (loaded <= 0) {
                    throw new EOFException("the segment file ends at byte " + at + ", expected at least " + end);
                }
                at += loaded;
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static WritableByteChannel openSink() {
        try {
            return FileChannel.open(NULL_DEVICE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            // The system has no such device, or the process has no file descriptor left. The bytes are then copied.
            return Channels.newChannel(OutputStream.nullOutputStream());
        }
    }
}
