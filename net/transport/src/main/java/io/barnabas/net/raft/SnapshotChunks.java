package io.barnabas.net.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.FileChunkReader;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.IOUtils;

/** The requests of one transfer of a snapshot. All its files are opened first, so it can be read after it is deleted. */
final class SnapshotChunks implements Closeable {

    private final Deque<FileChunkReader> files = new ArrayDeque<>();
    private final InstallSnapshotRequestProto envelope;
    private final SnapshotChunkProto common;
    private final int chunkBytes;
    private int requestIndex;

    SnapshotChunks(EventLogAppender appender, SnapshotInfo snapshot) throws IOException {
        RaftServer.Division server = appender.getServer();
        // Ratis has no public way to make the fields that all requests share, such as the term.
        this.envelope = appender.newInstallSnapshotNotificationRequest(snapshot.getTermIndex());
        this.common = SnapshotChunkProto.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(snapshot.getTermIndex().toProto())
                .setTotalSize(sizeOf(snapshot))
                .build();
        this.chunkBytes = RaftServerConfigKeys.Log.Appender.snapshotChunkSizeMax(
                        server.getRaftServer().getProperties())
                .getSizeInt();
        Path root = server.getRaftStorage().getStorageDir().getRoot().toPath().toAbsolutePath();
        try {
            for (FileInfo file : snapshot.getFiles()) {
                files.add(FileChunkReader.newInstance(
                        file, root.relativize(file.getPath().toAbsolutePath())));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    static long sizeOf(SnapshotInfo snapshot) {
        return snapshot.getFiles().stream().mapToLong(FileInfo::getFileSize).sum();
    }

    boolean hasNext() {
        return !files.isEmpty();
    }

    InstallSnapshotRequestProto next() throws IOException {
        FileChunkProto chunk = files.element().readFileChunk(chunkBytes);
        if (chunk.getDone()) {
            files.remove().close();
        }
        InstallSnapshotRequestProto.Builder request = envelope.toBuilder()
                .setSnapshotChunk(common.toBuilder()
                        .setRequestIndex(requestIndex++)
                        .addFileChunks(chunk)
                        .setDone(!hasNext()));
        if (hasNext()) {
            // The follower would store it at once, and after a restart take its shorter log for damaged.
            request.clearLastRaftConfigurationLogEntryProto();
        }
        return request.build();
    }

    @Override
    public void close() {
        files.forEach(file -> IOUtils.cleanup(null, file));
        files.clear();
    }
}
