package io.barnabas.net.node.recovery;

import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.identity.RecoveryEpoch.Claim;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;

/**
 * The recovery epochs in a node's data directories, for tools. Reading them takes no lock and changes no file.
 *
 * @param own the epoch of the node's data
 * @param newest the newest epoch that the node has heard of
 */
public record StoredEpoch(NodeConfig config, RecoveryEpoch own, RecoveryEpoch newest) {

    /** @throws IOException when a file is damaged or cannot be read */
    public static StoredEpoch of(NodeConfig config) throws IOException {
        RecoveryFiles files = new RecoveryFiles(storage(config), config.logDirs());
        return new StoredEpoch(config, files.epoch(), files.newest(config.nodeId()));
    }

    private static Path storage(NodeConfig config) {
        return config.metadataDir().resolve("metadata");
    }

    /** Returns the name of a recovery that some node knows, and that has excluded this one. */
    public Optional<String> excludingRecovery(Collection<StoredEpoch> all) throws IOException {
        for (StoredEpoch other : all) {
            if (isShutOutBy(other.newest())) {
                return Optional.of(other.newest().toString());
            }
        }
        return Optional.empty();
    }

    /** Whether the node would be refused by the nodes of an epoch. One without any data never is. */
    private boolean isShutOutBy(RecoveryEpoch epoch) throws IOException {
        return epoch.claimOn(config.nodeId(), own) == Claim.EXCLUDED
                && (StoredMetadata.exists(storage(config))
                        || !WrittenReplica.allIn(config.logDirs()).isEmpty());
    }
}
