package io.barnabas.net.node.data;

import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.metadata.rules.identity.IdentityRule.Use;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
        Map<String, String> known = read(config.metadataDir().resolve(KNOWN));
        Map<Path, FoundDirectory> found = FoundDirectory.readAll(config, storedNodeId, known.values());
        DataDirectories directories = new DataDirectories(DataDirectory.open(config.metadataDir()));
        try {
            Files.createDirectories(directories.metadata.metadata());
            directories.openAll(config.logDirs().stream().map(found::get).toList(), known);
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

    private void openAll(List<FoundDirectory> all, Map<String, String> before)
            throws DataDirectoryException, IOException {
        Path file = metadata.path().resolve(KNOWN);
        Map<String, String> known = new HashMap<>(before);
        for (FoundDirectory found : all) {
            Path path = found.path();
            LogDirectoryConfig directory = openOne(found, before);
            logDirectories.add(directory);
            if (directory.offline().isEmpty()) {
                known.values().remove(path.toString());
                known.put(directory.id(), path.toString());
            }
        }
        if (!known.equals(before)) {
            write(file, known);
        }
    }

    private LogDirectoryConfig openOne(FoundDirectory found, Map<String, String> known) throws DataDirectoryException {
        Path path = found.path();
        if (path.equals(metadata.path())) {
            return new LogDirectoryConfig(metadata.id(), path, Optional.empty());
        }
        Optional<String> usedBefore = known.entrySet().stream()
                .filter(entry -> entry.getValue().equals(path.toString()))
                .map(Map.Entry::getKey)
                .findFirst();
        if (found.use() == Use.OFFLINE) {
            return offline(usedBefore, path, found.offlineReason());
        }
        try {
            if (found.use() == Use.FORMAT) {
                DataDirectory.format(path, metadata.identity());
                LOG.info("formatted the new log directory {}", path);
            }
            DataDirectory directory = DataDirectory.open(path);
            opened.add(directory);
            return new LogDirectoryConfig(directory.id(), path, Optional.empty());
        } catch (DataDirectoryException e) {
            if (e.isMisuse()) {
                throw e;
            }
            return offline(usedBefore, path, Causes.message(e));
        }
    }

    private static LogDirectoryConfig offline(Optional<String> id, Path path, String reason) {
        return new LogDirectoryConfig(id.orElse(path.toString()), path, Optional.of(reason));
    }

    private static Map<String, String> read(Path file) throws DataDirectoryException {
        Map<String, String> known = new HashMap<>();
        if (Files.exists(file)) {
            Properties properties = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            } catch (IllegalArgumentException e) {
                throw new DataDirectoryException(file + " is damaged", e);
            } catch (IOException e) {
                throw new DataDirectoryException("cannot read " + file + ": " + e, e);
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

    /** The directories that are not offline, the metadata directory first. */
    public List<DataDirectory> opened() {
        return List.copyOf(opened);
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
