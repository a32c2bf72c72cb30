package io.barnabas.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.FileUtils;

/**
 * Determines from a node's files, before Ratis opens them, whether the quorum has other voters. The configured voters are
 * those of the cluster's beginning. A node that began alone must never take itself for the only voter again because of them,
 * or because of the first entries of the log: it would elect itself, beside the real leader.
 */
final class StoredMembership {

    static final String INCOMPLETE = "incomplete";

    private final MetadataQuorumConfig config;
    private final Path group;
    private final Path configuration;
    /** Exists while a node that began without files has only a beginning of the log. */
    private final Path incomplete;

    StoredMembership(MetadataQuorumConfig config) {
        this.config = config;
        this.group = RaftFiles.directory(config.storage());
        this.configuration = group.resolve("current").resolve("raft-meta.conf");
        this.incomplete = config.storage().resolve(INCOMPLETE);
    }

    /** Whether other nodes vote, by the stored configuration; without one, whether any other node is known. */
    boolean hasOtherVoters() throws IOException {
        return otherVoters()
                .map(others -> !others.isEmpty())
                .orElseGet(
                        () -> !config.isOnlyVoter() || !config.peers().members().isEmpty());
    }

    /** Returns the other voters of the last configuration that was applied; empty when it is missing or damaged. */
    private Optional<List<RaftPeerProto>> otherVoters() throws IOException {
        if (!Files.exists(configuration)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(configuration)))
                    .filter(LogEntryProto::hasConfigurationEntry)
                    .map(LogEntryProto::getConfigurationEntry)
                    .map(stored -> Stream.concat(stored.getPeersList().stream(), stored.getOldPeersList().stream())
                            .filter(peer -> !peer.getId().toStringUtf8().equals(Integer.toString(config.nodeId())))
                            .toList());
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /**
     * Checks that Ratis will not fall back on the configured voters, as it does when neither this file nor the log has a
     * configuration.
     *
     * @throws DamagedMetadataException when the stored configuration is missing, and other nodes may know a later one
     */
    void requireConfiguration() throws IOException {
        if (!Files.exists(configuration)
                && hasOtherVoters()
                && (config.isOnlyVoter()
                        || !MetadataSnapshots.all(group.resolve("sm")).isEmpty())) {
            throw new DamagedMetadataException(
                    configuration, "the file is missing, so the voters are unknown", config.storage(), null);
        }
    }

    /** Notes durably that the log is about to be fetched from its beginning. */
    void markIncomplete() throws IOException {
        Files.write(incomplete, new byte[0]);
        DurableFiles.force(config.storage());
    }

    /** Notes durably that the log has all that was committed when this node was let in. */
    void markComplete() throws IOException {
        if (Files.deleteIfExists(incomplete)) {
            DurableFiles.force(config.storage());
        }
    }

    /** Deletes a log that was fetched only in part, unless it has come far enough to name other voters. */
    void discardIncomplete() throws IOException {
        if (Files.exists(incomplete) && otherVoters().orElse(List.of()).isEmpty()) {
            // The rename is atomic, so that a crash leaves no half of the files.
            Path discarded = config.storage().resolveSibling(config.storage().getFileName() + "-discarded");
            FileUtils.deleteFully(discarded);
            Files.move(config.storage(), discarded);
            Files.createDirectories(config.storage());
            FileUtils.deleteFully(discarded);
        }
        markComplete();
    }
}
