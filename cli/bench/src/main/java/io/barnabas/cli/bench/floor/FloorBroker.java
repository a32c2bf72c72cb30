package io.barnabas.cli.bench.floor;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The floor's only broker. It listens on the loopback, and leads all partitions. */
public final class FloorBroker implements Closeable {

    private static final long EXPIRY_INTERVAL_MS = 100;

    private final FloorTopics topics;
    private final ServerSocketChannel server;
    private final ScheduledExecutorService timer;

    private FloorBroker(int port, BatchStore.Factory stores) throws IOException {
        FloorTopics created = new FloorTopics(stores);
        this.topics = created;
        this.server = Sockets.listen(port, client -> new FloorConnection(client, created).serve());
        this.timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("floor-timer").factory());
        var _ = timer.scheduleWithFixedDelay(
                topics::expireFetches, EXPIRY_INTERVAL_MS, EXPIRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Starts a broker on a free port that acknowledges at once and writes nothing, so that only the producer is measured. */
    public static FloorBroker withoutFiles() throws IOException {
        return new FloorBroker(0, options -> BatchStore.NONE);
    }

    static FloorBroker leader(int port, Path directory, List<Integer> followerPorts) throws IOException {
        return new FloorBroker(port, options -> new ReplicatedFile(directory, followerPorts, options.recycledBytes()));
    }

    /** Returns the address for {@code bootstrap.servers}. */
    public String address() throws IOException {
        InetSocketAddress address = (InetSocketAddress) server.getLocalAddress();
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    @Override
    public void close() throws IOException {
        timer.shutdownNow();
        try (topics) {
            server.close();
        }
    }
}
