package io.barnabas.net.raft;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the chunks of snapshots to Ratis, and deletes the files of failed transfers, which Ratis never does. A transfer has
 * failed when one of its chunks has, when another one begins, or when the leader sends entries instead. For the tasks of the
 * {@link GroupInbox}.
 */
final class SnapshotReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    private volatile boolean mayHaveFiles;

    InstallSnapshotReplyProto install(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        RaftStorageDirectory storage = division.getRaftStorage().getStorageDir();
        Path own = storage.getTmpDir().toPath().resolve("snapshot-" + chunk.getRequestId());
        mayHaveFiles = true;
        try {
            InstallSnapshotReplyProto reply = ((RaftServerProtocol) division).installSnapshot(request);
            if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                delete(storage, own::equals);
                return reply;
            }
            if (chunk.getRequestIndex() == 0) {
                delete(storage, Predicate.not(own::equals));
            }
            for (FileChunkProto file : chunk.getFileChunksList()) {
                if (file.getDone() && !chunk.getDone()) {
                    // Otherwise the last chunk syncs all files under the lock that heartbeats need.
                    Path name = Path.of(RaftStorageDirectory.STATE_MACHINE_DIR_NAME)
                            .relativize(Path.of(file.getFilename()));
                    force(own.resolve(name));
                }
            }
            return reply;
        } catch (IOException | RuntimeException e) {
            delete(storage, own::equals);
            throw e;
        }
    }

    private static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
        }
    }

    /** Whether a transfer may have left files. */
    boolean mayHaveFiles() {
        return mayHaveFiles;
    }

    /** Deletes the files of an unfinished transfer. */
    void discard(RaftServer.Division division) {
        mayHaveFiles = false;
        delete(division.getRaftStorage().getStorageDir(), _ -> true);
    }

    private static void delete(RaftStorageDirectory storage, Predicate<Path> transfers) {
        Path directory = storage.getTmpDir().toPath();
        try (Stream<Path> all = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            for (Path transfer : all.filter(transfers).toList()) {
                FileUtils.deleteFully(transfer);
            }
        } catch (IOException e) {
            LOG.warn("cannot delete an incomplete snapshot in {}: {}", directory, e.toString());
        }
    }
}
