package io.barnabas.cli.bench.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/**
 * A file on the leader with a copy on each follower. Batches are committed when a majority has synced them. The appending
 * thread sends, writes and syncs; the thread that learns of the majority runs the callback.
 */
final class ReplicatedFile implements BatchStore {

    private static final int LEADER = 0;

    private final SyncedFile file;
    private final List<SocketChannel> followers = new ArrayList<>();
    /** The synced bytes of the leader and of each follower. */
    private final long[] synced;

    private final Queue<Uncommitted> uncommitted = new ArrayDeque<>();
    private long appended;

    private record Uncommitted(long end, Runnable onCommit) {}

    /** Returns when the file is ready on all nodes. */
    ReplicatedFile(Path directory, List<Integer> followerPorts, long recycledBytes) throws IOException {
        this.file = new SyncedFile(directory, recycledBytes);
        this.synced = new long[1 + followerPorts.size()];
        try {
            for (int port : followerPorts) {
                SocketChannel follower = Sockets.connect(port);
                followers.add(follower);
                int node = followers.size();
                Sockets.writeLong(follower, recycledBytes);
                onSynced(node, Sockets.readLong(follower));
                Sockets.serve(follower, connection -> {
                    while (true) {
                        onSynced(node, Sockets.readLong(connection));
                    }
                });
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public void append(List<ByteBuffer> batches, Runnable onCommit) throws IOException {
        long bytes = 0;
        for (ByteBuffer batch : batches) {
            bytes += batch.remaining();
        }
        appended += bytes;
        synchronized (this) {
            uncommitted.add(new Uncommitted(appended, onCommit));
        }
        for (SocketChannel follower : followers) {
            Sockets.write(follower, batches);
        }
        file.write(batches, bytes);
        onSynced(LEADER, appended);
    }

    private synchronized void onSynced(int node, long bytes) {
        synced[node] = bytes;
        long[] ascending = synced.clone();
        Arrays.sort(ascending);
        long committed = ascending[(ascending.length - 1) / 2];
        while (!uncommitted.isEmpty() && uncommitted.element().end() <= committed) {
            uncommitted.remove().onCommit().run();
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            for (SocketChannel follower : followers) {
                follower.close();
            }
        }
    }
}
