package io.barnabas.net.node.data;

import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.net.Causes;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All data directories of a node. The metadata directory must be usable; any other that is not is left offline, with the
 * replicas that live in it.
 *
 * <p>The metadata directory records the id and path of each directory that the node has used. So an empty directory where
 * one was used before is a disk that is not mounted, and not a new one to be formatted.
 */
public final class DataDirectories implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectories.class);
    private static final String KNOWN = "known-dirs";
    private static final String LOST_AND_FOUND = "lost+found";

    private final DataDirectory metadata;
    private final List<DataDirectory> opened = new ArrayList<>();
    private final List<LogDirectoryConfig> logDirectories = new ArrayList<>();

    private DataDirectories(DataDirectory metadata) {
        this.metadata = metadata;
        opened.add(metadata);
    }

    /**
     * Formats every directory of a node that is not formatted.
     *
     * @return the directories that were formatted now
     * @throws DataDirectoryException when one belongs to another cluster or node, or cannot be written
     */
    public static List<Path> format(NodeConfig config, String clusterId) throws DataDirectoryException {
        DataDirectory.Identity identity = new DataDirectory.Identity(clusterId, config.nodeId());
        List<Path> fresh = new ArrayList<>();
        for (Path path : config.dataDirectories()) {
            if (DataDirectory.format(path, identity)) {
                fresh.add(path);
            }
        }
        return fresh;
    }

    /**
     * Returns the cluster and node that the directories belong to, by the first formatted one; empty when none is formatted.
     */
    public static Optional<DataDirectory.Identity> identityOf(NodeConfig config) throws DataDirectoryException {
        for (Path path : config.dataDirectories()) {
            Optional<DataDirectory.Identity> identity = DataDirectory.identityOf(path);
            if (identity.isPresent()) {
                return identity;
            }
        }
        return Optional.empty();
    }

    /**
     * Opens and locks the directories of a node. New empty ones are formatted for this node.
     *
     * @throws DataDirectoryException when the metadata directory cannot be used, or one is another node's, in use by another
     *     process, or has logs that this release cannot read
     */
    public static DataDirectories open(NodeConfig config) throws DataDirectoryException {
        return open(config, config.nodeId());
    }

    /** As {@link #open(NodeConfig)}, for directories that may have another node id until they are {@linkplain #renew renewed}. */
    public static DataDirectories open(NodeConfig config, int storedNodeId) throws DataDirectoryException {
        for (Path path : config.logDirs()) {
            requireKnownLogs(path);
        }
        DataDirectories directories = new DataDirectories(DataDirectory.open(config.metadataDir(), storedNodeId));
        try {
            checkMetadata(config);
            Files.createDirectories(directories.metadata.metadata());
            directories.openAll(config);
            return directories;
        } catch (IOException e) {
            directories.close();
            throw new DataDirectoryException("cannot write to " + config.metadataDir() + ": " + e, e);
        } catch (DataDirectoryException | RuntimeException e) {
            directories.close();
            throw e;
        }
    }

    private static void requireKnownLogs(Path path) throws DataDirectoryException {
        try {
            if (LogDirectory.isOfFormerEngine(path)) {
                throw DataDirectoryException.misuse(
                        path + " was written by a pre-release build, whose logs this release cannot read. Start"
                                + " that build here again, and copy its topics to a new cluster with 'barnabas"
                                + " follow'. Nothing was changed");
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot scan {}; the cause is reported when it is opened", path, e);
        }
    }

    /**
     * Refuses an empty metadata directory when another one has the metadata, as after a change of the order of log.dirs: a
     * voter that started empty would have forgotten its vote.
     */
    private static void checkMetadata(NodeConfig config) throws DataDirectoryException {
        if (Files.exists(config.metadataDir().resolve(DataDirectory.METADATA))) {
            return;
        }
        for (Path other : config.logDirs()) {
            if (Files.exists(other.resolve(DataDirectory.METADATA))) {
                throw DataDirectoryException.misuse("the metadata of this node is in " + other + ", not in "
                        + config.metadataDir() + "; set metadata.log.dir=" + other);
            }
        }
    }

    private void openAll(NodeConfig config) throws DataDirectoryException, IOException {
        Path file = metadata.path().resolve(KNOWN);
        Map<String, String> known = read(file);
        Map<String, String> before = Map.copyOf(known);
        Set<String> ids = new HashSet<>();
        for (Path path : config.logDirs()) {
            LogDirectoryConfig directory = openOne(path, before, config.nodeId());
            logDirectories.add(directory);
            if (directory.offline().isEmpty()) {
                if (!ids.add(directory.id())) {
                    throw new DataDirectoryException(
                            path + " is a copy of another directory in log.dirs: both have directory.id "
                                    + directory.id() + "; remove one of them from log.dirs");
                }
                known.values().remove(path.toString());
                known.put(directory.id(), path.toString());
            }
        }
        if (!known.equals(before)) {
            write(file, known);
        }
    }

    private LogDirectoryConfig openOne(Path path, Map<String, String> known, int nodeId) throws DataDirectoryException {
        if (path.equals(metadata.path())) {
            return new LogDirectoryConfig(metadata.id(), path, Optional.empty());
        }
        Optional<String> usedBefore = known.entrySet().stream()
                .filter(entry -> entry.getValue().equals(path.toString()))
                .map(Map.Entry::getKey)
                .findFirst();
        try {
            Optional<DataDirectory.Identity> identity = DataDirectory.identityOf(path);
            if (identity.isEmpty()) {
                if (usedBefore.isPresent()) {
                    return offline(
                            usedBefore,
                            path,
                            path + " has no meta.properties, although this node has used it before: its disk is"
                                    + " not mounted or was replaced. Mount the disk, or run `barnabas quorum"
                                    + " format` to use it as a new directory");
                }
                if (!isEmpty(path)) {
                    return offline(
                            usedBefore,
                            path,
                            path + " is not formatted and not empty; move its contents elsewhere, or run"
                                    + " `barnabas quorum format`");
                }
                DataDirectory.format(path, metadata.identity());
                LOG.info("formatted the new log directory {}", path);
            } else if (!identity.get().equals(metadata.identity())
                    && !identity.get()
                            .equals(new DataDirectory.Identity(
                                    metadata.identity().clusterId(), nodeId))) {
                throw DataDirectoryException.misuse(
                        path + " belongs to node " + identity.get().nodeId() + " of cluster "
                                + identity.get().clusterId() + ", but " + metadata.path() + " belongs to node "
                                + metadata.identity().nodeId() + " of cluster "
                                + metadata.identity().clusterId() + "; correct log.dirs");
            }
            DataDirectory directory = DataDirectory.open(
                    path, identity.orElse(metadata.identity()).nodeId());
            opened.add(directory);
            return new LogDirectoryConfig(directory.id(), path, Optional.empty());
        } catch (DataDirectoryException e) {
            if (e.isMisuse()) {
                throw e;
            }
            return offline(usedBefore, path, Causes.message(e));
        } catch (IOException e) {
            return offline(usedBefore, path, e.toString());
        }
    }

    private static LogDirectoryConfig offline(Optional<String> id, Path path, String reason) {
        return new LogDirectoryConfig(id.orElse(path.toString()), path, Optional.of(reason));
    }

    private static boolean isEmpty(Path path) throws IOException {
        if (!Files.exists(path)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.allMatch(entry -> entry.getFileName().toString().equals(LOST_AND_FOUND));
        }
    }

    private static Map<String, String> read(Path file) throws IOException {
        Map<String, String> known = new HashMap<>();
        if (Files.exists(file)) {
            Properties properties = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            } catch (IllegalArgumentException e) {
                throw new IOException(file + " is damaged", e);
            }
            properties.stringPropertyNames().forEach(id -> known.put(id, properties.getProperty(id)));
        }
        return known;
    }

    private static void write(Path file, Map<String, String> known) throws IOException {
        Properties properties = new Properties();
        properties.putAll(known);
        StringWriter text = new StringWriter();
        properties.store(text, "Log directories that this node has used: directory.id=path");
        DurableFile.replace(file, text.toString());
    }

    /**
     * Formats the directories again for a node id, with new directory ids, and leaves their other files. They must be closed next.
     * The metadata directory is the last, so that it has the former node id as long as any other has.
     */
    public void renew(int nodeId) throws IOException {
        for (DataDirectory directory : opened.reversed()) {
            directory.renew(nodeId);
        }
    }

    /** The directory of the metadata quorum's storage. */
    public DataDirectory metadata() {
        return metadata;
    }

    /** The log directories in the order of {@code log.dirs}, the offline ones too. */
    public List<LogDirectoryConfig> logDirectories() {
        return List.copyOf(logDirectories);
    }

    @Override
    public void close() {
        opened.forEach(DataDirectory::close);
    }
}
