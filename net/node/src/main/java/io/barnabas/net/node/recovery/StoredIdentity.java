package io.barnabas.net.node.recovery;

import io.barnabas.metadata.StoredMetadata;
import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.IdentityRule;
import io.barnabas.metadata.rules.identity.IdentityRule.Others;
import io.barnabas.metadata.rules.identity.NodeIdentity;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.health.rules.RecoveryFindings;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.FoundingFile;
import io.barnabas.net.node.data.JoinMark;
import io.barnabas.net.node.data.PeersFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a node's {@link IdentityFile}s into one value, and carries out what {@link IdentityRule} decides from them alone. */
public final class StoredIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);

    private StoredIdentity() {}

    /**
     * Finishes an interrupted recovery, reads the identity, and stores the history in which the node continues.
     *
     * @throws IOException when the node must not start, or a file is damaged
     */
    static NodeIdentity open(DataDirectories directories) throws IOException {
        RecoveryFiles files = RecoveryFiles.of(directories);
        RejoinMark rejoin = new RejoinMark(directories);
        if (!rejoin.isUnfinished()) {
            files.finishCommit();
        }
        NodeIdentity identity = read(directories, files, rejoin);
        RecoveryEpoch history = IdentityRule.history(identity);
        switch (IdentityRule.decide(identity, Others.unasked(Set.of()))) {
            case REFUSE_UNFINISHED_REJOIN ->
                throw new IOException("'barnabas quorum rejoin' was interrupted on this node; run it again. See "
                        + RecoveryFindings.RIVALS_PAGE);
            case REFUSE_EXCLUDED -> throw new IOException(NodeRecovery.shutOut(identity.nodeId(), history));
            case REFUSE_DUPLICATE ->
                throw new IOException(duplicateAdvice(
                        "at an earlier start, " + identity.duplicate().orElseThrow(),
                        duplicateMark(directories.metadata().path())));
            default -> {
                // The admission to the quorum takes the other steps.
            }
        }
        if (history.isRecovered()) {
            if (!history.equals(identity.histories().own())) {
                LOG.info("node {} continues after {} of the metadata quorum", identity.nodeId(), history);
            }
            files.adopt(history);
        }
        return identity;
    }

    private static NodeIdentity read(DataDirectories directories, RecoveryFiles files, RejoinMark rejoin)
            throws IOException {
        Path root = directories.metadata().path();
        Path storage = directories.metadata().metadata();
        Path duplicate = duplicateMark(root);
        Set<Integer> peers = new PeersFile(root)
                .read().members().keySet().stream().map(Integer::valueOf).collect(Collectors.toSet());
        return new NodeIdentity(
                directories.metadata().identity().nodeId(),
                new NodeIdentity.Origin(
                        JoinMark.isIn(root),
                        new FoundingFile(root).read(),
                        StoredMetadata.hasVoterProgress(storage),
                        directories.metadata().featureLevel() > FeatureLevels.OLDEST),
                new NodeIdentity.Quorum(StoredMetadata.exists(storage), StoredMetadata.memberState(storage), peers),
                new NodeIdentity.Histories(
                        files.epoch(), files.pending(), rejoin.left(), rejoin.givenUp(), rejoin.isUnfinished()),
                Files.exists(duplicate)
                        ? Optional.of(Files.readString(duplicate).strip())
                        : Optional.empty(),
                mayHaveReplicas(directories));
    }

    private static boolean mayHaveReplicas(DataDirectories directories) {
        try {
            return !WrittenReplica.allIn(directories).isEmpty();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot list a log directory; the cause is reported when it is opened", e);
            return true;
        }
    }

    /** Whether a directory records that its node has been a member of the quorum. */
    public static boolean hasMembership(Path metadataDirectory) {
        return Files.exists(metadataDirectory.resolve(IdentityFile.MEMBERSHIP.fileName()));
    }

    /** Returns the file that keeps a clone from starting. */
    public static Path duplicateMark(Path metadataDirectory) {
        return metadataDirectory.resolve(IdentityFile.DUPLICATE.fileName());
    }

    /** Returns the message with which a clone stops. */
    public static String duplicateAdvice(String reason, Path duplicateMark) {
        return reason + ". This node is a clone of another node, or its node.id is already in use. To replace the"
                + " other process, stop it, keep its data, and format new directories here."
                + " To run a clone of the whole"
                + " cluster, list all its nodes with their new addresses in quorum.voters, and delete " + duplicateMark
                + "; see docs/operate/recover/nodes.md#a-cloned-node-does-not-start";
    }
}
