package io.barnabas.net.node.data;

import io.barnabas.metadata.rules.identity.DirectoryIdentity.Formatted;
import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a node's data directories, opened and locked until it is closed.
 *
 * <pre>
 *   meta.properties   cluster id, node id and the directory's own id, written by format; as version the feature level
 *   disk-mark         see {@link DiskMarkFile}
 *   .lock             held by the process that has the directory open
 *   metadata/         Raft storage of the metadata quorum, in one of the directories
 *   metadata-*        beside it: see {@link IdentityFile}
 *   known-dirs        beside it: the directories that this node has used
 *   replica-places    beside it: which replica lives in which directory
 *   partitions/       one directory for each partition replica
 *   replicas/         RocksDB: each replica's current epoch, leader epochs with their offsets, and members
 *   journal/          the newest small batches of all replicas; after a crash the segments may lack them
 *   index/            RocksDB
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    static final String METADATA = "metadata";

    private static final String META = IdentityFile.META.fileName();
    private static final String LOCK = ".lock";
    private static final List<String> FILES_OF_KAFKA =
            List.of("__cluster_metadata-0", "bootstrap.checkpoint", "replication-offset-checkpoint");

    private final Path path;
    private final Identity identity;
    private final String id;
    private final FileChannel lock;

    private volatile int featureLevel;

    /** The cluster and node that a directory belongs to. */
    public record Identity(String clusterId, int nodeId) {}

    private DataDirectory(Path path, Identity identity, int featureLevel, String id, FileChannel lock) {

        this.featureLevel = featureLevel;
        this.path = path;
        this.identity = identity;
        this.id = id;
        this.lock = lock;
    }

    /**
     * Formats a directory for a node, for good. A directory that is this node's already is left alone.
     *
     * @return false when the directory was formatted for the same cluster and node before
     * @throws DataDirectoryException when it belongs to another cluster or node, or cannot be written
     */
    public static boolean format(Path path, Identity identity) throws DataDirectoryException {
        if (!ClusterId.isValid(identity.clusterId())) {
            throw new DataDirectoryException(
                    "'" + identity.clusterId() + "' is not a valid cluster id; expected " + ClusterId.ALLOWED);
        }
        Optional<Identity> present = identityOf(path);
        if (present.isPresent()) {
            if (present.get().equals(identity)) {
                return false;
            }
            throw DataDirectoryException.misuse(path + " already belongs to node "
                    + present.get().nodeId() + " of cluster " + present.get().clusterId()
                    + "; use another directory, or delete this one if you do not need its data");
        }
        try {
            Files.createDirectories(path);
            write(path, identity, FeatureLevels.OLDEST, UUID.randomUUID().toString());
            return true;
        } catch (IOException e) {
            throw cannotFormat(path, e);
        }
    }

    /** Explains a failure to write one of the {@link #filesOfFormat}. */
    public static DataDirectoryException cannotFormat(Path path, IOException cause) {
        String reason = cause instanceof AccessDeniedException
                ? "permission denied; run the command with sudo, or give the directory to the user that runs the node"
                : cause.toString();
        return new DataDirectoryException("cannot format " + path + ": " + reason, cause);
    }

    /** Returns the paths that formatting creates, the directory first. */
    public static List<Path> filesOfFormat(Path path) {
        return List.of(
                path,
                path.resolve(META),
                path.resolve(FirstUsers.FILE),
                path.resolve(PeersFile.FILE),
                path.resolve(JoinMark.FILE));
    }

    private static void write(Path path, Identity identity, int featureLevel, String id) throws IOException {
        DurableFile.replace(
                path.resolve(META),
                "version=" + featureLevel + "\ncluster.id=" + identity.clusterId() + "\nnode.id=" + identity.nodeId()
                        + "\ndirectory.id=" + id + "\n");
    }

    /** Returns the cluster and node that a directory belongs to; empty when it is not formatted or does not exist. */
    public static Optional<Identity> identityOf(Path path) throws DataDirectoryException {
        return metaOf(path).map(meta -> new Identity(meta.clusterId(), meta.nodeId()));
    }

    static Optional<Formatted> metaOf(Path path) throws DataDirectoryException {
        Path file = path.resolve(META);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        requireNotOfKafka(path);
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw new DataDirectoryException("cannot read " + file + ": " + e, e);
        }
        String version = properties.getProperty("version", "");
        String clusterId = properties.getProperty("cluster.id", "");
        String nodeId = properties.getProperty("node.id", "");
        if (!version.matches("\\d{1,9}") || Integer.parseInt(version) > FeatureLevels.NEWEST) {
            throw new DataDirectoryException(path + " belongs to a newer release of Barnabas: " + file
                    + " has version '" + version + "', but this release supports versions up to " + FeatureLevels.NEWEST
                    + "; start the release that last ran here. Nothing was changed");
        }
        if (clusterId.isBlank() || !nodeId.matches("\\d{1,9}")) {
            throw new DataDirectoryException(file + " is damaged: cluster.id='" + clusterId + "' node.id='" + nodeId
                    + "'; restore only this file from a copy of the directory");
        }
        return Optional.of(new Formatted(
                clusterId,
                Integer.parseInt(nodeId),
                Integer.parseInt(version),
                Optional.ofNullable(properties.getProperty("directory.id")).filter(id -> id.matches("[\\w-]+"))));
    }

    /** Kafka's meta.properties looks like a node's, which would start empty beside records that it cannot read. */
    private static void requireNotOfKafka(Path path) throws DataDirectoryException {
        Predicate<String> isThere = name -> Files.exists(path.resolve(name));
        if (FILES_OF_KAFKA.stream().anyMatch(isThere)
                && Stream.of(METADATA, "replicas").noneMatch(isThere)) {
            throw DataDirectoryException.misuse(
                    path + " contains Apache Kafka data, which Barnabas cannot read; nothing was changed. Use a"
                            + " new directory; 'barnabas follow' copies topics from a running Kafka cluster");
        }
    }

    /**
     * Opens and locks a formatted directory.
     *
     * @throws DataDirectoryException when it is not formatted, or open in another process
     */
    static DataDirectory open(Path path) throws DataDirectoryException {
        Formatted meta = metaOf(path).orElseThrow(() -> new DataDirectoryException(notFormatted(path)));
        Identity identity = new Identity(meta.clusterId(), meta.nodeId());
        FileChannel lock = lock(path);
        try {
            String id = meta.directoryId().orElseGet(() -> UUID.randomUUID().toString());
            if (meta.directoryId().isEmpty()) {
                write(path, identity, meta.featureLevel(), id);
            }
            return new DataDirectory(path, identity, meta.featureLevel(), id, lock);
        } catch (IOException e) {
            unlock(lock);
            throw new DataDirectoryException("cannot write to " + path + ": " + e, e);
        }
    }

    static String notFormatted(Path path) {
        return path + " is not formatted. If its disk is not mounted, mount it; if it replaces a lost disk,"
                + " follow docs/operate/recover/disks.md; for a new cluster, run `barnabas quorum format --config FILE`";
    }

    /** Whether a directory is formatted, and records no level that this release serves. A new directory records none either. */
    public static boolean mayAwaitUpgrade(Path path) throws DataDirectoryException {
        return metaOf(path)
                .filter(meta -> meta.featureLevel() < FeatureLevels.PREVIOUS)
                .isPresent();
    }

    /** Returns the Raft storage of the metadata quorum in a directory. */
    public static Path metadataIn(Path path) {
        return path.resolve(METADATA);
    }

    /** Whether a node has a directory open. */
    public static boolean isInUse(Path path) throws DataDirectoryException {
        if (!Files.exists(path.resolve(LOCK))) {
            return false;
        }
        try {
            unlock(lock(path));
            return false;
        } catch (DataDirectoryException e) {
            if (e.isMisuse()) {
                return true;
            }
            throw e;
        }
    }

    private static FileChannel lock(Path path) throws DataDirectoryException {
        FileChannel channel = null;
        boolean locked = false;
        try {
            channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            locked = channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            locked = false;
        } catch (IOException e) {
            throw new DataDirectoryException("cannot lock " + path + ": " + e, e);
        } finally {
            if (!locked && channel != null) {
                unlock(channel);
            }
        }
        if (!locked) {
            throw DataDirectoryException.misuse(
                    path + " is in use by another process; stop that node first, or set a different log.dirs"
                            + " for this node");
        }
        return Objects.requireNonNull(channel);
    }

    /** Closing the channel releases the lock, as the end of the process would. */
    private static void unlock(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unlock a data directory", e);
        }
    }

    /** The cluster and node that the directory belongs to. */
    public Identity identity() {
        return identity;
    }

    /** The {@code directory.id}, generated when the directory was formatted. */
    public String id() {
        return id;
    }

    /**
     * The cluster's feature level as this directory records it. A release that cannot run at it does not open the directory.
     */
    public int featureLevel() {
        return featureLevel;
    }

    /** Records the feature level of the cluster, so that releases that cannot run at it do not open the directory. */
    public synchronized void follow(MetadataImage image) {
        if (image.featureLevel() > featureLevel) {
            raiseFeatureLevel(image.featureLevel());
        }
    }

    /** Records the level before the node writes records, in formats that an older release would take for damage. */
    public void requireLevel(MetadataImage image) throws IOException {
        follow(image);
        if (featureLevel < Math.min(image.featureLevel(), FeatureLevels.PREVIOUS)) {
            throw new IOException("cannot record the feature level in " + path.resolve(META) + "; see the node's log");
        }
    }

    void renew(int nodeId) throws IOException {
        write(
                path,
                new Identity(identity.clusterId(), nodeId),
                FeatureLevels.OLDEST,
                UUID.randomUUID().toString());
    }

    void raiseFeatureLevel(int level) {
        try {
            write(path, identity, level, id);
            featureLevel = level;
        } catch (IOException e) {
            LOG.error(
                    "cannot record in {} that it is at feature level {}; this is retried at the next start",
                    path,
                    level,
                    e);
        }
    }

    /** The path of the directory. */
    public Path path() {
        return path;
    }

    /** The Raft storage of the metadata quorum. */
    public Path metadata() {
        return metadataIn(path);
    }

    /** The file that records which replica lives in which directory. */
    public Path replicaPlaces() {
        return path.resolve("replica-places");
    }

    @Override
    public void close() {
        unlock(lock);
    }
}
