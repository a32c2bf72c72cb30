package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.node.data.DataDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * The file with the history that a node leaves in a {@link Rejoin}. It is named {@code rejoin-unfinished} from the first change to
 * the last, and {@code rejoined-from} afterwards.
 */
final class RejoinMark {

    private final Path unfinished;
    private final Path finished;
    private final Path givenUp;

    RejoinMark(DataDirectories directories) {
        this.unfinished = directories.metadata().path().resolve(IdentityFile.REJOIN_UNFINISHED.fileName());
        this.finished = unfinished.resolveSibling(IdentityFile.REJOINED_FROM.fileName());
        this.givenUp = unfinished.resolveSibling(IdentityFile.GIVEN_UP.fileName());
    }

    void begin(RecoveryEpoch left) throws IOException {
        DurableFile.replace(unfinished, left.text() + "\n");
    }

    void finish() throws IOException {
        Utils.atomicMoveWithFallback(unfinished, finished);
    }

    /** When the last finished rejoin began, in milliseconds since 1970; 0 if there was none. */
    long timeMs() throws IOException {
        return Files.exists(finished) ? Files.getLastModifiedTime(finished).toMillis() : 0;
    }

    boolean isUnfinished() {
        return !Files.notExists(unfinished);
    }

    /** Returns the history that the node has left last; empty if there is none, or the file is damaged. */
    Optional<RecoveryEpoch> left() throws IOException {
        return read(isUnfinished() ? unfinished : finished);
    }

    /** Returns the history that another node has left for this node's. It is needed before the metadata is open. */
    Optional<RecoveryEpoch> givenUp() throws IOException {
        return read(givenUp);
    }

    void setGivenUp(RecoveryEpoch history) throws IOException {
        DurableFile.replace(givenUp, history.text() + "\n");
    }

    private static Optional<RecoveryEpoch> read(Path file) throws IOException {
        return Files.exists(file)
                ? RecoveryEpoch.parse(
                        Files.readString(file, StandardCharsets.ISO_8859_1).strip())
                : Optional.empty();
    }

    /**
     * Whether a node ignores the claim of another history, because it or a peer has left that history or its ancestor for an older one.
     * Their plans still name the node.
     */
    static boolean voidsClaim(int node, RecoveryEpoch left, RecoveryEpoch own, RecoveryEpoch other) {
        return left.number() > Math.max(own.number(), 0)
                && (other.equals(left) || other.claimOn(node, left) != RecoveryEpoch.Claim.NONE);
    }
}
