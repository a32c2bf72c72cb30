package io.barnabas.log.directory;

import io.barnabas.log.index.IndexResources;
import io.barnabas.log.index.LogIndex;
import io.barnabas.log.journal.DiskDelays;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.VolumeSize;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One log directory: the replicas' files, their index and their stored states. Once offline it stays so until the node
 * restarts.
 */
public final class LogDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);

    /** The directory of a replica's log, within the replica's directory. */
    static final String LOG_NAME = "log";

    private static final String PARTITIONS = "partitions";
    static final String JOURNAL = "journal";
    static final String STATES = "replicas";
    private static final String DAMAGED_STATES = "replicas-damaged";
    private static final String PROBE = ".probe";
    private static final int PROBE_BYTES = 4096;

    private final String id;
    private final Path path;
    private final SegmentFiles files;
    private final ReserveFile reserve;
    private final FileRoom room;
    private volatile VolumeSpace space = VolumeSpace.UNKNOWN;
    private volatile @Nullable String offline;
    private volatile @Nullable LogIndex index;
    private volatile @Nullable ReplicaStates states;
    private volatile boolean hasNewStates;
    private volatile boolean isResponsive = true;
    private volatile boolean isHung;
    private @Nullable FileChannel probe;
    private final AtomicLong probesWanted = new AtomicLong();
    private long probesPassed;
    private final AtomicLong named = new AtomicLong();
    private final Set<UUID> awaitingFiles = ConcurrentHashMap.newKeySet();
    private final Object syncing = new Object();
    private long synced;

    LogDirectory(LogDirectoryConfig config, SegmentFiles files) {
        this.id = config.id();
        this.path = config.path();
        this.files = files;
        this.reserve = new ReserveFile(path);
        this.room = new FileRoom(files, path);
        this.offline = config.offline().orElse(null);
    }

    /**
     * Whether the replicas in a directory are those of the replication engine before the first release. Each of these had a
     * Raft log of its own, and lacks the state that today's replicas store beside their logs.
     */
    public static boolean isOfFormerEngine(Path path) throws IOException {
        if (Files.exists(path.resolve(STATES)) || !Files.isDirectory(path.resolve(PARTITIONS))) {
            return false;
        }
        try (Stream<Path> replicas = Files.list(path.resolve(PARTITIONS))) {
            return replicas.anyMatch(replica -> Files.isDirectory(replica.resolve("current")));
        }
    }

    /** The directory's {@code directory.id}. */
    public String id() {
        return id;
    }

    /** The directory itself. */
    public Path path() {
        return path;
    }

    /** The parent of the replicas' directories. */
    public Path partitions() {
        return path.resolve(PARTITIONS);
    }

    /** The directory of the journal's files. */
    public Path journal() {
        return path.resolve(JOURNAL);
    }

    /** Whether the stored states were missing or damaged at this start, as they also are in a new directory. */
    public boolean hasNewStates() {
        return hasNewStates;
    }

    /** Whether the Raft state of a replica is stored here, though the replica may be elsewhere by now. */
    public boolean hasStateOf(UUID partitionId) throws IOException {
        ReplicaStates open = states;
        return open != null && open.read(partitionId, ReplicaStates.Item.STATE).isPresent();
    }

    /** Adds batches from the journal to the stray files of a replica that is no longer in this directory. */
    public void saveStray(UUID partitionId, List<JournaledWrite> writes) throws IOException {
        RetiredReplicas.saveJournaled(PlaceScan.beside(replica(partitionId), PlaceScan.STRAY), writes);
    }

    /** Removes the index entries and the stored state of a replica. */
    void removeEntriesOf(UUID partitionId) {
        index().ifPresent(open -> open.partition(partitionId).clear());
        states().ifPresent(open -> open.remove(partitionId).join());
    }

    /** The stored mark of the journal; empty after a clean shutdown, and when the stored states were lost. */
    public Optional<byte[]> journalMark() throws IOException {
        return states().orElseThrow(() -> new IOException("log directory " + path + " is offline"))
                .read(ReplicaStates.DIRECTORY, ReplicaStates.Item.JOURNAL_MARK);
    }

    /** Replaces the mark of the journal, or removes it when given null; completes when that is durable. */
    public CompletableFuture<Void> storeJournalMark(byte @Nullable [] mark) {
        return states().map(open -> open.store(ReplicaStates.DIRECTORY, ReplicaStates.Item.JOURNAL_MARK, mark))
                .orElseGet(
                        () -> CompletableFuture.failedFuture(new IOException("log directory " + path + " is closed")));
    }

    /** The directory of a replica's files, if the replica is in this log directory. */
    public Path replica(UUID partitionId) {
        return partitions().resolve(partitionId.toString());
    }

    /** Why the directory is offline; empty when it is online. */
    public Optional<String> offline() {
        return Optional.ofNullable(offline);
    }

    /** Takes the newest sample of the disk. */
    public void sampled(DiskDelays delays) {
        isResponsive = delays.isResponsive();
        isHung = delays.isHung();
    }

    /** As {@link DiskDelays#isHung}. */
    public boolean isHung() {
        return isHung;
    }

    boolean isResponsive() {
        return isResponsive;
    }

    boolean isOnline() {
        return offline == null;
    }

    /** Takes the directory offline; returns false when it was offline already. */
    synchronized boolean takeOffline(String reason) {
        if (offline != null) {
            return false;
        }
        offline = reason;
        return true;
    }

    void open(IndexResources memory) throws IOException {

        try {
            openDatabases(memory);
        } catch (IOException e) {
            // On a full disk the databases need a little room to open, and can be read then.
            if (!reserve.release()) {
                throw e;
            }
            LOG.warn(
                    "log directory {} releases its reserved space (.reserve) so that it can be opened: {}",
                    path,
                    e.getMessage());
            close();
            openDatabases(memory);
        }
    }

    private void openDatabases(IndexResources memory) throws IOException {
        index = LogIndex.open(path.resolve("index"), memory);
        Path kept = path.resolve(STATES);
        hasNewStates |= !Files.exists(kept.resolve("CURRENT"));
        try {
            states = new ReplicaStates(kept);
        } catch (ReplicaStates.DamagedException e) {
            Path aside = path.resolve(DAMAGED_STATES);
            LOG.error(
                    "{}. The replicas in {} are stopped until they are repaired; the files are in {}", e, path, aside);
            Utils.delete(aside.toFile());
            Files.move(kept, aside);
            hasNewStates = true;
            sync(path);
            states = new ReplicaStates(kept);
        }
    }

    /** The stored states of the directory's replicas; empty when the directory was offline at the start. */
    Optional<ReplicaStates> states() {
        return Optional.ofNullable(states);
    }

    void close() throws IOException {
        if (states != null) {
            states.close();
            states = null;
        }
        if (index != null) {
            index.close();
            index = null;
        }
        synchronized (this) {
            if (probe != null) {
                probe.close();
            }
        }
    }

    /** The directory's index; empty when the directory was offline at the start. */
    Optional<LogIndex> index() {
        return Optional.ofNullable(index);
    }

    /**
     * Probes the disk: overwrites a small file and syncs it. That works on a full disk, beyond a quota and without a free
     * file descriptor too, none of which is a fault of the disk. Calls that wait for one probe share the next, since all
     * replicas of a directory may fail at once.
     *
     * @throws IOException when the directory cannot be used any more
     */
    void probe() throws IOException {
        long request = probesWanted.incrementAndGet();
        synchronized (this) {
            if (probesPassed < request) {
                long upTo = probesWanted.get();
                probeNow();
                probesPassed = upTo;
            }
        }
    }

    private void probeNow() throws IOException {
        if (!Files.isDirectory(partitions())) {
            throw new IOException(partitions() + " does not exist");
        }
        if (probe == null || !probe.isOpen()) {
            probe = files.open(path.resolve(PROBE));
        }
        ByteBuffer bytes = ByteBuffer.allocate(PROBE_BYTES);
        probe.position(0);
        if (probe.size() >= PROBE_BYTES) {
            probe.write(bytes);
        } else if (!makeProbe(probe, bytes)) {
            return;
        }
        probe.force(false);
    }

    /**
     * Creates the probe file; returns false when that fails, which may be for want of room. A fault of the disk is then
     * found when it is used.
     */
    private static boolean makeProbe(FileChannel probe, ByteBuffer bytes) {
        try {
            probe.write(bytes);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot write a test file to the disk: {}", e.getMessage());
            return false;
        }
    }

    LogDirectoryStatus status() {
        if (offline != null) {
            return new LogDirectoryStatus(path, Optional.of(offline), -1, -1);
        }
        VolumeSize size = volume();
        VolumeSpace now = space;
        return new LogDirectoryStatus(
                path,
                Optional.empty(),
                size.totalBytes(),
                size.usableBytes(),
                now.stage(),
                now.limits(),
                now.lacksFiles());
    }

    /** Reads the figures of the volume that has the replicas' files, which may be mounted below the directory. */
    public VolumeSize volume() {
        return files.volume(Files.isDirectory(partitions()) ? partitions() : path);
    }

    /** The shortages that the free space does not show. */
    public FileRoom room() {
        return room;
    }

    /** The free space of the volume, as {@link Volumes} have last measured it. Never blocks. */
    public VolumeSpace space() {
        return space;
    }

    /** Counts the first files of a replica as used from now on, although they may be created minutes later. */
    void reserveFilesOf(UUID partitionId) {
        if (awaitingFiles.add(partitionId)) {
            space.takeNewReplicas(1);
        }
    }

    /** Notes that a replica has its first files, or will never get them. */
    public void releaseFilesOf(UUID partitionId) {
        awaitingFiles.remove(partitionId);
    }

    int replicasAwaitingFiles() {
        return awaitingFiles.size();
    }

    void space(VolumeSpace measured) {
        space = measured;
    }

    /** Returns the directory's reserve file, unless it is on another volume than the given one. */
    Optional<ReserveFile> reserveOn(VolumeSize volume) {
        return files.volume(path).id().equals(volume.id()) ? Optional.of(reserve) : Optional.empty();
    }

    /** Notes that a replica's directory was created; returns the number for {@link #syncReplicas}. */
    long replicaCreated() {
        return named.incrementAndGet();
    }

    /** Makes the name of a replica's new directory durable. One sync serves all that were created before it. */
    void syncReplicas(long creation, SegmentFiles files) throws IOException {
        synchronized (syncing) {
            if (synced < creation) {
                long upTo = named.get();
                files.syncDirectory(partitions());
                synced = upTo;
            }
        }
    }

    /** Syncs a directory, so that the names in it are durable. */
    static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Returns the directory in which a file or directory is. */
    static Path parentOf(Path file) {
        // Of absolute paths, only a root has no parent.
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
