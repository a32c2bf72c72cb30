package io.barnabas.log.directory;

import io.barnabas.log.segment.OpenSegments;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.Syncs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The file system as the log of a never written replica sees it. The log's directory looks empty until the first file is
 * opened in it, which creates the replica's directories without a sync. The first sync of the log's directory makes all names
 * up to {@code partitions/} durable.
 */
final class DeferredFiles implements SegmentFiles {

    private static final long NOT_CREATED = -1;

    private final SegmentFiles beneath;
    private final LogDirectory home;
    private final UUID partitionId;
    private final PartitionProperties name;
    /** The number that {@link LogDirectory#replicaCreated} has given to the replica's directory. */
    private volatile long creation = NOT_CREATED;

    /** Whether the names in the replica's directory are durable. */
    private volatile boolean isRootSynced;

    /** Whether the name of that directory is durable. */
    private volatile boolean isRootNamed;

    private DeferredFiles(SegmentFiles beneath, LogDirectory home, UUID partitionId, PartitionProperties name) {
        this.beneath = beneath;
        this.home = home;
        this.partitionId = partitionId;
        this.name = name;
    }

    /** Returns the files of a replica, and completes its directories if a crash has left a part of them. */
    static SegmentFiles of(SegmentFiles beneath, LogDirectory home, UUID partitionId, PartitionProperties name)
            throws IOException {
        DeferredFiles files = new DeferredFiles(beneath, home, partitionId, name);
        if (Files.exists(home.replica(partitionId))) {
            files.create();
        }
        return files;
    }

    private boolean exists() {
        return creation != NOT_CREATED;
    }

    private synchronized void create() throws IOException {
        if (exists()) {
            return;
        }
        Path root = home.replica(partitionId);
        try {
            // Without its parents: when partitions/ is gone, the disk may be too.
            Files.createDirectory(root);
            name.overwrite(root);
        } catch (FileAlreadyExistsException e) {
            name.write(root);
        }
        beneath.createDirectory(root.resolve(LogDirectory.LOG_NAME));
        creation = home.replicaCreated();
        home.releaseFilesOf(partitionId);
    }

    @Override
    public boolean createsOnFirstWrite() {
        return true;
    }

    @Override
    public void expectFirstWrite() {
        // Takes no lock, since create() holds it while the disk works. A creation may therefore end in between.
        if (!exists()) {
            home.reserveFilesOf(partitionId);
            if (exists()) {
                home.releaseFilesOf(partitionId);
            }
        }
    }

    @Override
    public OpenSegments openSegments() {
        return beneath.openSegments();
    }

    @Override
    public void createDirectory(Path directory) {
        // It is created with its first file.
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return exists() ? beneath.list(directory) : List.of();
    }

    @Override
    public FileChannel open(Path file) throws IOException {
        create();
        return beneath.open(file);
    }

    @Override
    public FileChannel openExisting(Path file) throws IOException {
        return beneath.openExisting(file);
    }

    @Override
    public void evict(Path file, long bytes) {
        beneath.evict(file, bytes);
    }

    @Override
    public long createdMs(Path file) throws IOException {
        return beneath.createdMs(file);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return beneath.modifiedMs(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        beneath.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        beneath.delete(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        for (Syncs.Sync sync : syncsOf(directory)) {
            sync.run();
        }
    }

    @Override
    public List<Syncs.Sync> syncsOf(Path directory) {
        List<Syncs.Sync> syncs = new ArrayList<>();
        if (exists()) {
            syncs.add(() -> beneath.syncDirectory(directory));
            if (!isRootSynced) {
                syncs.add(() -> {
                    beneath.syncDirectory(home.replica(partitionId));
                    isRootSynced = true;
                });
            }
            if (!isRootNamed) {
                syncs.add(() -> {
                    home.syncReplicas(creation, beneath);
                    isRootNamed = true;
                });
            }
        }
        return syncs;
    }
}
