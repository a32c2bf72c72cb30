package io.barnabas.net.node.data;

import io.barnabas.metadata.rules.identity.DirectoryIdentity;
import io.barnabas.metadata.rules.identity.DirectoryIdentity.Formatted;
import io.barnabas.metadata.rules.identity.DirectoryIdentity.Missing;
import io.barnabas.metadata.rules.identity.DirectoryIdentity.Unreadable;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.IdentityRule.Use;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A data directory that is not open yet, and the use that {@link IdentityRule} has chosen for it. */
record FoundDirectory(Path path, DirectoryIdentity identity, Use use) {
    private static final String LOST_AND_FOUND = "lost+found";

    /**
     * Reads all directories of a node, and changes none.
     *
     * @param used the paths of the log directories that the node has used
     * @throws DataDirectoryException when the rule refuses one
     */
    static Map<Path, FoundDirectory> readAll(NodeConfig config, int storedNodeId, Collection<String> used)
            throws DataDirectoryException {
        Set<Integer> nodeIds = Set.copyOf(List.of(config.nodeId(), storedNodeId));
        Map<Path, FoundDirectory> all = new LinkedHashMap<>();
        for (Path path : Stream.concat(Stream.of(config.metadataDir()), config.logDirs().stream())
                .distinct()
                .toList()) {
            List<DirectoryIdentity> earlier =
                    all.values().stream().map(FoundDirectory::identity).toList();
            DirectoryIdentity identity = new DirectoryIdentity(
                    metaOf(path),
                    config.logDirs().contains(path),
                    Files.exists(path.resolve(DataDirectory.METADATA)),
                    used.contains(path.toString()));
            FoundDirectory found = new FoundDirectory(path, identity, IdentityRule.use(nodeIds, earlier, identity));
            found.requireAccepted(all.getOrDefault(config.metadataDir(), found), config.nodeId());
            all.put(path, found);
        }
        return all;
    }

    private static DirectoryIdentity.Meta metaOf(Path path) throws DataDirectoryException {
        try {
            Optional<Formatted> meta = DataDirectory.metaOf(path);
            return meta.isPresent() ? meta.get() : new Missing(isEmpty(path));
        } catch (DataDirectoryException e) {
            if (e.isMisuse()) {
                throw e;
            }
            return new Unreadable(Causes.message(e));
        } catch (IOException e) {
            return new Unreadable("cannot read " + path + ": " + e);
        }
    }

    private static boolean isEmpty(Path path) throws IOException {
        if (!Files.exists(path)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.allMatch(entry -> entry.getFileName().toString().equals(LOST_AND_FOUND));
        }
    }

    private void requireAccepted(FoundDirectory metadata, int nodeId) throws DataDirectoryException {
        switch (use) {
            case OPEN, FORMAT, OFFLINE -> {}
            case REFUSE_UNUSABLE ->
                throw new DataDirectoryException(
                        identity.meta() instanceof Unreadable(String reason)
                                ? reason
                                : DataDirectory.notFormatted(path));
            case REFUSE_FOREIGN ->
                throw DataDirectoryException.misuse(
                        equals(metadata)
                                ? path + " belongs to node " + formatted().nodeId() + ", but node.id is " + nodeId
                                        + "; correct node.id or log.dirs"
                                : owner() + ", but " + metadata.owner() + "; correct log.dirs");
            case REFUSE_COPY ->
                throw new DataDirectoryException(
                        path + " is a copy of another directory in log.dirs: both have directory.id "
                                + formatted().directoryId().orElseThrow() + "; remove one of them from log.dirs");
            case REFUSE_MISPLACED_METADATA ->
                throw DataDirectoryException.misuse("the metadata of this node is in " + path + ", not in "
                        + metadata.path + "; set metadata.log.dir=" + path);
        }
    }

    private Formatted formatted() {
        return (Formatted) identity.meta();
    }

    private String owner() {
        return path + " belongs to node " + formatted().nodeId() + " of cluster "
                + formatted().clusterId();
    }

    /** Explains {@link Use#OFFLINE}. */
    String offlineReason() {
        if (identity.meta() instanceof Unreadable(String reason)) {
            return reason;
        }
        return identity.wasUsed()
                ? path
                        + " has no meta.properties, although this node has used it before: its disk is not mounted or was"
                        + " replaced. Mount the disk, or run `barnabas quorum format` to use it as a new directory"
                : path
                        + " is not formatted and not empty; move its contents elsewhere, or run `barnabas quorum format`";
    }
}
