package io.barnabas.log.directory;

import io.barnabas.log.directory.ReplicaPlaces.Place;
import io.barnabas.log.directory.ReplicaStates.Item;
import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.index.IndexResources;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.segment.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the log directories of a node, records which replica is in which, and stores the state that replicas keep beside
 * their logs.
 */
public final class LogDirectories implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final Map<String, LogDirectory> directories = new LinkedHashMap<>();
    private final Map<UUID, String> lost = new ConcurrentHashMap<>();
    private final List<Consumer<LogDirectory>> offlineListeners = new CopyOnWriteArrayList<>();
    private final SetAsideStore setAside = new SetAsideStore();
    private final IndexResources memory;
    private final Path placesFile;
    private final ReplicaPlaces places;
    private final DirectoryChooser chooser;
    private final SegmentFiles files;
    private final Listener listener;
    private volatile boolean closed;

    private LogDirectories(
            List<LogDirectoryConfig> configs,
            Path placesFile,
            IndexConfig indexConfig,
            SegmentFiles files,
            Listener listener)
            throws IOException {
        configs.forEach(config -> directories.put(config.id(), new LogDirectory(config, files)));
        this.placesFile = placesFile;
        this.places = ReplicaPlaces.read(placesFile);
        this.chooser = new DirectoryChooser(places);
        this.files = files;
        this.listener = listener;
        this.memory = new IndexResources(indexConfig);
    }

    /**
     * Opens the log directories and puts the replicas' files in order.
     *
     * @param placesFile the record of places, in the metadata directory
     * @param indexConfig memory and pace of the indexes, which share the memory
     * @param files the file system under the segments, by which a directory is probed
     * @throws IOException when no directory can be used, or the record of places cannot
     */
    public static LogDirectories open(
            List<LogDirectoryConfig> configs,
            Path placesFile,
            IndexConfig indexConfig,
            SegmentFiles files,
            Listener listener)
            throws IOException {
        LogDirectories opened = new LogDirectories(configs, placesFile, indexConfig, files, listener);
        try {
            opened.openAll();
            return opened;
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private void openAll() throws IOException {
        // All databases of the process share RocksDB's threads. The two on a hung disk must not take them all.
        for (Priority pool : List.of(Priority.HIGH, Priority.LOW)) {
            Env.getDefault().incBackgroundThreadsIfNeeded(2 * directories.size() + 1, pool);
        }
        for (LogDirectory directory : online()) {
            try {
                Files.createDirectories(directory.partitions());
                Optional<String> broken = broken(directory);
                if (broken.isPresent()) {
                    directory.takeOffline(broken.get());
                } else {
                    directory.open(memory);
                    setAside.load(directory.partitions());
                }
            } catch (IOException e) {
                directory.takeOffline(e.toString());
            }
        }
        lost.putAll(new PlaceScan(places, directories, setAside).run());
        places.rewrite();
        directories.values().stream()
                .filter(directory -> !directory.isOnline())
                .forEach(directory -> LOG.error(
                        "log directory {} and its replicas are offline: {}",
                        directory,
                        directory.offline().orElseThrow()));
        if (online().isEmpty()) {
            throw new IOException("no log directory can be used: "
                    + directories.values().stream()
                            .map(directory ->
                                    directory + " (" + directory.offline().orElseThrow() + ")")
                            .reduce((a, b) -> a + ", " + b)
                            .orElse("log.dirs is empty"));
        }
    }

    /** The log directories that can be used. */
    public List<LogDirectory> online() {
        return directories.values().stream().filter(LogDirectory::isOnline).toList();
    }

    /** The logs that were set aside. */
    public SetAsideStore setAside() {
        return setAside;
    }

    public ReplicaCreation creation() {
        return new ReplicaCreation(this, places, chooser);
    }

    public ReplicaDisposal disposal() {
        return new ReplicaDisposal(this, places, setAside, lost);
    }

    /** The replicas that can be run. */
    public Set<UUID> present() {
        Set<UUID> present = new HashSet<>(places.all().keySet());
        present.removeAll(lost.keySet());
        return present;
    }

    /** The incarnation of this node's replica of a partition, also when it is lost; empty when there never was one. */
    public OptionalLong incarnationOf(UUID partitionId) {
        return places.get(partitionId)
                .map(place -> OptionalLong.of(place.incarnation()))
                .orElseGet(OptionalLong::empty);
    }

    /** The state that a replica has stored last; empty when it never did. */
    public Optional<byte[]> stored(UUID partitionId) throws IOException {
        return statesOf(partitionId).read(partitionId, Item.STATE);
    }

    /** Replaces a replica's stored state; completes when that is durable. */
    public CompletableFuture<Void> store(UUID partitionId, byte[] state) {
        return store(partitionId, Item.STATE, state);
    }

    /** The stored recovery point of a replica's log; empty when there is none. */
    public Optional<byte[]> recoveryPoint(UUID partitionId) throws IOException {
        return statesOf(partitionId).read(partitionId, Item.RECOVERY_POINT);
    }

    /** Stores the recovery point of a replica's log; completes when that is durable. */
    public CompletableFuture<Void> storeRecoveryPoint(UUID partitionId, byte[] point) {
        return store(partitionId, Item.RECOVERY_POINT, point);
    }

    private CompletableFuture<Void> store(UUID partitionId, Item item, byte[] value) {
        try {
            return statesOf(partitionId).store(partitionId, item, value);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Waits until all that a replica has stored is durable.
     *
     * @throws IOException when nothing can be stored, so that the fate of a failed write is still open
     */
    public void requireWritable(UUID partitionId) throws IOException {
        // No value is ever stored under this key.
        GroupCommit.await(statesOf(partitionId).store(ReplicaStates.DIRECTORY, Item.NAME, null));
    }

    ReplicaStates statesOf(UUID partitionId) throws IOException {
        return of(partitionId)
                .flatMap(LogDirectory::states)
                .orElseThrow(() -> new IOException("the log directory of replica " + partitionId + " is offline"));
    }

    /** The replicas of this node that must not run, with the reasons found at the start. */
    public Map<UUID, String> lost() {
        return Map.copyOf(lost);
    }

    /** Records the incarnation of a replica whose files were found while its incarnation was not known. */
    public void identify(UUID partitionId, long incarnation) throws IOException {
        Optional<Place> place = places.get(partitionId);
        if (place.isPresent()) {
            Place known = place.get();
            record(places.put(
                    partitionId, new Place(known.directory(), known.topic(), known.partition(), incarnation)));
        }
    }

    /** The condition of every directory, in the order of {@code log.dirs}. */
    public List<LogDirectoryStatus> status() {
        return directories.values().stream().map(LogDirectory::status).toList();
    }

    /** The condition of the online directories whose disks are responsive, or of all if there is none. */
    public List<LogDirectoryStatus> responsiveStatus() {
        List<LogDirectoryStatus> responsive = online().stream()
                .filter(LogDirectory::isResponsive)
                .map(LogDirectory::status)
                .toList();
        return responsive.isEmpty() ? status() : responsive;
    }

    /** The log directory at a path; empty when there is none. */
    public Optional<LogDirectory> at(Path path) {
        return directories.values().stream()
                .filter(directory -> directory.path().equals(path))
                .findFirst();
    }

    /**
     * The log directory of a replica, online or not; empty when the replica is not known, or when its directory is not among
     * {@code log.dirs}.
     */
    public Optional<LogDirectory> of(UUID partitionId) {
        return places.get(partitionId).map(place -> directories.get(place.directory()));
    }

    /** The online directories whose disks hang. */
    public List<Path> hung() {
        return online().stream()
                .filter(LogDirectory::isHung)
                .map(LogDirectory::path)
                .toList();
    }

    /** Whether the disk hangs on which a replica is, or is being created. */
    public boolean isHung(UUID partitionId) {
        return of(partitionId)
                .or(() -> chooser.reservedFor(partitionId))
                .filter(LogDirectory::isHung)
                .isPresent();
    }

    /** The topic and partition of a replica, when they are known. */
    public Optional<PartitionProperties> nameOf(UUID partitionId) {
        return places.get(partitionId).map(place -> new PartitionProperties(place.topic(), place.partition()));
    }

    /**
     * Returns the index of a replica.
     *
     * @param root the directory of the replica's files
     */
    public IndexSink index(UUID partitionId, Path root) throws IOException {
        return directories.values().stream()
                .filter(directory ->
                        directory.partitions().equals(root.toAbsolutePath().getParent()))
                .flatMap(directory -> directory.index().stream())
                .findFirst()
                .orElseThrow(() -> new IOException(root + " is not in a log directory of this node"))
                .partition(partitionId);
    }

    /**
     * The directory of a replica, and the file system for its log.
     *
     * @param root does not exist yet when {@code files} create it at the first write
     */
    public record Home(Path root, SegmentFiles files) {}

    /**
     * Returns where a replica's log is opened.
     *
     * @throws IOException when its log directory is offline, or files are gone that it must have
     */
    public Home home(UUID partitionId) throws IOException {
        LogDirectory directory = onlineHome(partitionId);
        Path root = directory.replica(partitionId);
        if (statesOf(partitionId).isUnwritten(partitionId)) {
            return new Home(
                    root,
                    DeferredFiles.of(
                            files, directory, partitionId, nameOf(partitionId).orElseThrow()));
        }
        if (!Files.isDirectory(root)) {
            throw new IOException("its files are missing from " + directory);
        }
        return new Home(root, files);
    }

    private LogDirectory onlineHome(UUID partitionId) throws IOException {
        LogDirectory home = of(partitionId).orElseThrow(() -> new IOException("its log directory is not in log.dirs"));
        if (!home.isOnline()) {
            throw new IOException(reason(home));
        }
        return home;
    }

    /**
     * The state that a new replica stores beside its log.
     *
     * @param state as {@link #stored}
     * @param recoveryPoint as {@link #recoveryPoint}
     */
    public record FirstState(byte[] state, byte[] recoveryPoint) {

        void storeIn(ReplicaStates states, UUID replica) {
            states.store(replica, Item.RECOVERY_POINT, recoveryPoint);
            states.store(replica, Item.STATE, state).join();
        }
    }

    /**
     * Returns the directory of a replica whose files are to be used however much is left of them; creates it when it is
     * gone.
     *
     * @throws IOException when its log directory is offline
     */
    public Path salvage(UUID partitionId, PartitionProperties name) throws IOException {
        LogDirectory home = onlineHome(partitionId);
        Files.createDirectories(home.replica(partitionId));
        name.write(home.replica(partitionId));
        home.syncReplicas(home.replicaCreated(), files);
        return home.replica(partitionId);
    }

    /** Gives a replica another incarnation, and stores the state that it has beside its log from now on. */
    public void renew(UUID partitionId, long incarnation, FirstState first) throws IOException {
        first.storeIn(statesOf(partitionId), partitionId);
        identify(partitionId, incarnation);
        lost.remove(partitionId);
        disposal().setAsideStrays(partitionId);
    }

    /** Sets the log directory in which a replica is created the next time, instead of a chosen one. */
    public void prefer(UUID partitionId, LogDirectory target) {
        chooser.prefer(partitionId, target);
    }

    /** Completes a move: a replica's copy in {@code target} is whole and on disk, and is its only place from now on. */
    void moved(UUID partitionId, LogDirectory target) throws IOException {
        Place from = places.get(partitionId).orElseThrow(() -> new IOException("the replica was removed"));
        ReplicaStates old = statesOf(partitionId);
        // The recovery point of the replica's stop may still be queued.
        old.awaitStored();
        for (Item item : Item.values()) {
            Optional<byte[]> kept = old.read(partitionId, item);
            if (kept.isPresent() && target.states().isPresent()) {
                target.states().get().store(partitionId, item, kept.get()).join();
            }
        }
        record(places.put(partitionId, new Place(target.id(), from.topic(), from.partition(), from.incarnation())));
        old.remove(partitionId);
        Path copy = PlaceScan.beside(target.replica(partitionId), PlaceScan.COPY);
        if (Files.exists(copy)) {
            Files.move(copy, target.replica(partitionId));
            LogDirectory.sync(target.partitions());
        }
    }

    /** The directory of a replica's files; empty when there is none. */
    public Optional<Path> filesOf(UUID partitionId) throws IOException {
        Optional<LogDirectory> home = of(partitionId);
        if (home.isPresent() && !home.get().isOnline()) {
            throw new IOException(reason(home.get()));
        }
        return home.map(directory -> directory.replica(partitionId)).filter(Files::isDirectory);
    }

    /** Returns the size of the segments of a replica that does not run; 0 if they cannot be found. */
    public long sizeOf(UUID partitionId) {
        return of(partitionId)
                .filter(LogDirectory::isOnline)
                .map(home -> home.replica(partitionId))
                .filter(Files::isDirectory)
                .flatMap(SetAsideStore::recordBytes)
                .orElse(0L);
    }

    /** Waits for a change of the record of places. */
    void record(CompletableFuture<Void> change) throws IOException {
        try {
            GroupCommit.await(change);
        } catch (IOException e) {
            throw cannotRecord(e);
        }
    }

    IOException cannotRecord(Throwable failure) {
        String reason = "cannot write " + placesFile + ": " + failure;
        if (!closed) {
            // The file is in the metadata directory.
            listener.failed(Objects.requireNonNull(placesFile.getParent()), reason, online().size());
        }
        return new IOException(reason, failure);
    }

    /** Calls {@code listener} when a directory goes offline, on a thread that may block. */
    public void onOffline(Consumer<LogDirectory> offline) {
        offlineListeners.add(offline);
    }

    /** Checks whether the log directory of a failed replica can still be written; takes it offline when not. */
    public void suspect(UUID partitionId) {
        of(partitionId).ifPresent(this::check);
    }

    /** Checks whether a log directory can still be written; takes it offline when not. */
    public void check(LogDirectory directory) {
        if (closed || !directory.isOnline()) {
            return;
        }
        broken(directory).ifPresent(reason -> takeOffline(directory, reason));
    }

    private Optional<String> broken(LogDirectory directory) {
        try {
            directory.probe();
            return Optional.empty();
        } catch (IOException e) {
            // A file system that copies on write needs space to overwrite a file.
            return Optional.of(e.toString()).filter(reason -> !SpaceLimits.isLackOfSpace(reason));
        }
    }

    /** Takes a log directory offline, with all its replicas. */
    public void takeOffline(LogDirectory directory, String reason) {
        if (directory.takeOffline(reason)) {
            LOG.error("log directory {} failed; the directory and its replicas are offline: {}", directory, reason);
            offlineListeners.forEach(each -> each.accept(directory));
            listener.failed(directory.path(), reason, online().size());
        }
    }

    /** Why the replicas of an offline directory do not run. */
    public static String reason(LogDirectory offline) {
        return PlaceScan.offline(offline);
    }

    /** The replicas that live in a directory. */
    public Collection<UUID> replicasOf(LogDirectory directory) {
        return places.all().entrySet().stream()
                .filter(entry -> entry.getValue().directory().equals(directory.id()))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        IOException failure = null;
        for (LogDirectory directory : directories.values()) {
            try {
                directory.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        memory.close();
        places.close();
        if (failure != null) {
            throw failure;
        }
    }

    /** Is told of failing disks. Called on a thread that may block. */
    @FunctionalInterface
    public interface Listener {

        /**
         * A directory can no longer be used.
         *
         * @param directory the log directory, or the one that holds the record of places
         * @param reason the cause of the failure
         * @param remaining how many log directories are still online
         */
        void failed(Path directory, String reason, int remaining);
    }
}
