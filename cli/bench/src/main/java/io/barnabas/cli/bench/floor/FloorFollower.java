package io.barnabas.cli.bench.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * A follower of the floor. The leader opens one connection for each topic, and sends the size of the recycled file and then
 * batches. The follower answers with the number of bytes that it has synced: first with 0, when the file is ready.
 */
final class FloorFollower {

    private static final int READ_BYTES = 4 << 20;

    private FloorFollower() {}

    static ServerSocketChannel listen(int port, Path directory) throws IOException {
        return Sockets.listen(port, leader -> follow(leader, directory));
    }

    private static void follow(SocketChannel leader, Path directory) throws IOException {
        try (SyncedFile file = new SyncedFile(directory, Sockets.readLong(leader))) {
            ByteBuffer received = ByteBuffer.allocateDirect(READ_BYTES);
            long synced = 0;
            Sockets.writeLong(leader, synced);
            while (leader.read(received.clear()) >= 0) {
                int bytes = received.flip().remaining();
                file.write(List.of(received), bytes);
                synced += bytes;
                Sockets.writeLong(leader, synced);
            }
        }
    }
}
