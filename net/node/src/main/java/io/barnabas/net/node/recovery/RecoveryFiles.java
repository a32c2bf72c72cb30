package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.node.data.DataDirectories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;

/**
 * The files that a recovery leaves in a node's data directories.
 *
 * <pre>
 *   recovery-epoch                  in each data directory, so that it outlasts the loss of one, and in metadata/,
 *                                   with which it is replaced or copied
 *   recovery-pending                a later epoch that the node has heard of; stays while the node is shut out, and else until
 *                                   it has registered
 *   metadata-recovered.tmp/         a new Raft storage that is being written
 *   metadata-recovered/             a complete one, which is about to replace metadata/
 *   metadata-before-recovery-TIME/  the one that it has replaced
 * </pre>
 */
final class RecoveryFiles {

    private static final String EPOCH = IdentityFile.RECOVERY_EPOCH.fileName();

    private final Path storage;
    private final Path root;
    private final Set<Path> homes = new LinkedHashSet<>();

    /**
     * @param storage the Raft storage of the metadata
     * @param logDirectories those that can be used
     */
    RecoveryFiles(Path storage, List<Path> logDirectories) {
        this.storage = storage;
        this.root = storage.resolveSibling(".").normalize();
        homes.add(storage);
        homes.addAll(logDirectories);
        // Last, since it shows that all others were written.
        homes.remove(root);
        homes.add(root);
    }

    static RecoveryFiles of(DataDirectories directories) {
        return new RecoveryFiles(directories.metadata().metadata(), WrittenReplica.onlineIn(directories));
    }

    /** Returns the newest epoch that any of the directories has, or an interrupted {@link #commit}. */
    RecoveryEpoch epoch() throws IOException {
        RecoveryEpoch newest = epochIn(recovered());
        for (Path home : homes) {
            RecoveryEpoch found = epochIn(home);
            newest = found.number() > newest.number() ? found : newest;
        }
        return newest;
    }

    /** Writes an epoch into the directories that lack it. One that is new to the node is pending from then on. */
    void adopt(RecoveryEpoch epoch) throws IOException {
        if (!epochIn(root).equals(epoch)) {
            setPending(epoch);
        }
        for (Path home : homes) {
            if (!epochIn(home).equals(epoch)) {
                write(home.resolve(EPOCH), epoch);
            }
        }
    }

    /** Returns the node's own epoch, or a later one that has claimed it. */
    RecoveryEpoch newest(int nodeId) throws IOException {
        RecoveryEpoch own = epoch();
        return pending()
                .filter(heard -> heard.claimOn(nodeId, own) != RecoveryEpoch.Claim.NONE)
                .orElse(own);
    }

    Path pendingFile() {
        return root.resolve(IdentityFile.RECOVERY_PENDING.fileName());
    }

    Optional<RecoveryEpoch> pending() throws IOException {
        return read(pendingFile());
    }

    void setPending(RecoveryEpoch epoch) throws IOException {
        write(pendingFile(), epoch);
    }

    void clearPending() throws IOException {
        Files.deleteIfExists(pendingFile());
    }

    /** Returns the place for a new Raft storage, without what an interrupted run has left there. */
    Path newDraft() throws IOException {
        Path draft = root.resolve("metadata-recovered.tmp");
        Utils.delete(draft.toFile());
        return draft;
    }

    /** Makes a complete draft the node's storage. The first renaming decides: a later start does what is left. */
    void commit(Path draft, RecoveryEpoch epoch) throws IOException {
        write(draft.resolve(EPOCH), epoch);
        rename(draft, recovered());
        finishCommit();
    }

    /** Finishes a {@link #commit} that was interrupted, if there is one. */
    void finishCommit() throws IOException {
        if (!Files.exists(recovered())) {
            return;
        }
        Path kept = keptStorage(epochIn(recovered()));
        if (Files.exists(kept)) {
            // The opening of the data directory has created it again, empty.
            Files.deleteIfExists(storage);
        } else {
            rename(storage, kept);
        }
        rename(recovered(), storage);
    }

    /** Returns where the storage is kept that a recovery has replaced. */
    Path keptStorage(RecoveryEpoch epoch) {
        return root.resolve("metadata-before-recovery-" + epoch.timeMs());
    }

    private Path recovered() {
        return root.resolve("metadata-recovered");
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        force(to.resolveSibling("."));
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static RecoveryEpoch epochIn(Path home) throws IOException {
        return read(home.resolve(EPOCH)).orElse(RecoveryEpoch.NONE);
    }

    private static Optional<RecoveryEpoch> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        return Optional.of(RecoveryEpoch.parse(text)
                .orElseThrow(() -> new IOException(file + " is damaged; replace it with the file " + EPOCH
                        + " from the data directory of another node")));
    }

    private static void write(Path file, RecoveryEpoch epoch) throws IOException {
        DurableFile.replace(file, epoch.text() + "\n");
    }
}
