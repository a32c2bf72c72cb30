package io.barnabas.cli.bench.floor;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * The floor of reading: a thread that answers each request with one {@code sendfile} from the page cache. Its reader has the
 * receive buffer of the stock consumer, asks for as much as that does for a partition, and drops the bytes.
 */
public final class BareSendfile implements AutoCloseable {

    private static final int RECEIVE_BUFFER_BYTES = 64 << 10;
    private static final int FETCH_BYTES = 1 << 20;

    /** A request is the position to read from. This one asks for the sender's CPU time instead. */
    private static final long CPU_TIME = -1;

    private final FileChannel file;
    private final ByteBuffer received = ByteBuffer.allocateDirect(FETCH_BYTES);

    /** The time of one scan, and the CPU time that the sender took for it. */
    public record Scan(long bytes, Duration time, Duration cpu) {}

    /** Creates an empty file, which is deleted when this is closed. */
    public BareSendfile(Path path) throws IOException {
        this.file = FileChannel.open(
                path,
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Appends in writes of one batch, as a node does: their size can decide that of the pages in the cache. */
    public void fill(long bytes, int batchBytes) throws IOException {
        List<ByteBuffer> batch = List.of(ByteBuffer.allocateDirect(batchBytes));
        for (long written = 0; written < bytes; written += batchBytes) {
            Sockets.write(file, batch);
        }
    }

    /** Reads the whole file through a new connection. */
    public Scan scan() throws IOException {
        try (ServerSocketChannel server = Sockets.listen(0, this::serve);
                SocketChannel sender = SocketChannel.open()) {
            sender.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                    .setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .connect(server.getLocalAddress());
            long size = file.size();
            long cpuBefore = cpuNanos(sender);
            long begun = System.nanoTime();
            for (long position = 0; position < size; position += FETCH_BYTES) {
                Sockets.writeLong(sender, position);
                received.clear().limit((int) Math.min(FETCH_BYTES, size - position));
                while (received.hasRemaining()) {
                    if (sender.read(received) < 0) {
                        throw new EOFException("the sender has closed the connection");
                    }
                }
            }
            return new Scan(
                    size, Duration.ofNanos(System.nanoTime() - begun), Duration.ofNanos(cpuNanos(sender) - cpuBefore));
        }
    }

    private static long cpuNanos(SocketChannel sender) throws IOException {
        Sockets.writeLong(sender, CPU_TIME);
        return Sockets.readLong(sender);
    }

    private void serve(SocketChannel reader) throws IOException {
        long size = file.size();
        while (true) {
            long position = Sockets.readLong(reader);
            if (position == CPU_TIME) {
                Sockets.writeLong(reader, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
                continue;
            }
            long end = Math.min(size, position + FETCH_BYTES);
            while (position < end) {
                position += file.transferTo(position, end - position, reader);
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
