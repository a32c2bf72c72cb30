package io.barnabas.net.node.recovery;

import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.health.rules.UpgradeFindings;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.raft.ReleaseProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's metadata if it is below {@link FeatureLevels#PREVIOUS}, and the check that no node of an older release runs beside it.
 * Neither changes a file.
 */
public final class OldData {

    private static final Logger LOG = LoggerFactory.getLogger(OldData.class);

    private final NodeConfig config;
    private final MetadataImage image;

    public OldData(NodeConfig config, MetadataImage image) {
        this.config = config;
        this.image = image;
    }

    /** Reads the metadata of a stopped node, unless its directory shows that the level is high enough. */
    public static OldData find(NodeConfig config) throws DataDirectoryException {
        Path directory = config.metadataDir();
        Path storage = DataDirectory.metadataIn(directory);
        try {
            if (DataDirectory.mayAwaitUpgrade(directory)
                    && !DataDirectory.isInUse(directory)
                    && StoredMetadata.exists(storage)) {
                return new OldData(
                        config,
                        StoredMetadata.read(storage, RaftSettings.metadata(config.raft()))
                                .image());
            }
        } catch (IOException e) {
            // The quorum reports or replaces such metadata, and the node's level is checked again after that.
            LOG.debug("cannot read the feature level in {}", storage, e);
        }
        return new OldData(config, MetadataImage.EMPTY);
    }

    /** The metadata; {@link MetadataImage#EMPTY} if there was no need to read it. */
    public MetadataImage image() {
        return image;
    }

    /** Returns a probe in the history of this node. */
    public static ReleaseProbe probe(NodeConfig config, String clusterId) throws IOException {
        RecoveryEpoch own = new RecoveryFiles(DataDirectory.metadataIn(config.metadataDir()), List.of()).epoch();
        return new ReleaseProbe(SurvivorSearch.settings(config, clusterId), new FixedGate(own));
    }

    /** Returns the address of a node. That in this node's settings comes first, because a clone's metadata has the original's. */
    public static String address(NodeConfig config, NodeInfo node) {
        return config.raft().voters().stream()
                .filter(voter -> voter.nodeId() == node.id())
                .map(voter -> voter.address().toString())
                .findFirst()
                .orElse(node.metadataAddress());
    }

    /** @throws IOException with the ways forward, if the level is too low and such a node answers */
    public void requireNoOlderNode() throws IOException {
        if (!image.awaitsUpgrade()) {
            return;
        }
        List<Integer> older;
        try (ReleaseProbe probe = probe(config, image.clusterId())) {
            Map<Integer, CompletableFuture<Optional<Integer>>> levels = new TreeMap<>();
            image.nodes().values().stream()
                    .filter(node -> node.id() != config.nodeId())
                    .forEach(node -> levels.put(node.id(), probe.newestLevel(node.id(), address(config, node))));
            levels.values().removeIf(level -> level.join().orElse(FeatureLevels.NEWEST) >= FeatureLevels.NEWEST);
            older = List.copyOf(levels.keySet());
        }
        if (!older.isEmpty()) {
            throw new IOException("the cluster is at feature level " + image.featureLevel() + ", and nodes " + older
                    + " are running an older release. This release runs beside 0.4.0 only, and only at level "
                    + FeatureLevels.PREVIOUS
                    + ". No records were changed. Either upgrade one node at a time to 0.4.0, and run its 'barnabas upgrade finish' first."
                    + " Or stop all nodes, start them with this release, and then run 'barnabas upgrade finish'. See "
                    + UpgradeFindings.PAGE);
        }
    }
}
