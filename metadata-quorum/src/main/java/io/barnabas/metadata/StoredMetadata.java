package io.barnabas.metadata;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.OffsetRewind;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft storage of a stopped node, read to the end of its log, and the storage that replaces it in a recovery of the quorum.
 * Entries that the node does not know as committed count too: the lost voters may have acknowledged them to clients.
 */
public final class StoredMetadata {

    private static final Logger LOG = LoggerFactory.getLogger(StoredMetadata.class);

    private final RaftFiles files;
    private final SizeInBytes maxEntry;
    private final Replay state;

    private StoredMetadata(RaftFiles files, SizeInBytes maxEntry) throws IOException {
        this.files = files;
        this.maxEntry = maxEntry;
        this.state = new Replay(Optional.empty());
    }

    /** Whether a storage holds the files of a member. */
    public static boolean exists(Path storage) throws IOException {
        return !new RaftFiles(storage).isMissing();
    }

    /** Reads whether the node of a storage has been a member of the quorum. */
    public static MemberState memberState(Path storage) throws IOException {
        return new MembershipMark(storage).read();
    }

    /** Whether the node of a storage has recorded the progress of other voters. */
    public static boolean hasVoterProgress(Path storage) {
        return Files.exists(RaftFiles.directory(storage).resolve(IdentityFile.VOTER_PROGRESS.fileName()));
    }

    /**
     * Checks and reads a storage that {@link #exists}.
     *
     * @throws DamagedMetadataException when a file is damaged or missing
     */
    public static StoredMetadata read(Path storage, RaftProperties raft) throws IOException {
        Path incomplete = storage.resolve(StoredMembership.INCOMPLETE);
        if (Files.exists(incomplete)) {
            throw new IOException("this node has fetched only part of the metadata log. Use another surviving node;"
                    + " only if there is none, delete " + incomplete);
        }
        RaftFiles files = new RaftFiles(storage);
        SizeInBytes maxEntry = RaftServerConfigKeys.Log.Appender.bufferByteLimit(raft);
        files.check(maxEntry, false);
        return new StoredMetadata(files, maxEntry);
    }

    /** The image after the last entry. */
    public MetadataImage image() {
        return state.image;
    }

    public long lastTerm() {
        return state.last.getTerm();
    }

    public long lastIndex() {
        return state.last.getIndex();
    }

    /** The voters of the newest configuration. */
    public Set<Integer> voters() {
        return addresses(state.configuration.getPeersList()).keySet();
    }

    /** During a change of the voters those before it, else none. */
    public Set<Integer> formerVoters() {
        return addresses(state.configuration.getOldPeersList()).keySet();
    }

    /** The Raft addresses of all voters and listeners, by node id. */
    public Map<Integer, String> members() {
        RaftConfigurationProto all = state.configuration;
        return addresses(
                Stream.of(all.getOldListenersList(), all.getOldPeersList(), all.getListenersList(), all.getPeersList())
                        .flatMap(List::stream)
                        .toList());
    }

    private static Map<Integer, String> addresses(List<RaftPeerProto> peers) {
        Map<Integer, String> addresses = new HashMap<>();
        peers.forEach(peer -> addresses.put(Integer.valueOf(peer.getId().toStringUtf8()), peer.getAddress()));
        return addresses;
    }

    /**
     * See {@link OffsetRewind#of}. The recovery does not need the entries before the snapshot, so it continues without a rewind
     * if they cannot be read, and names the groups instead.
     */
    public OffsetRewind offsetRewind(Set<Integer> survivors, Duration lagTime) {
        try {
            return OffsetRewind.of(new RetainedLog(files, maxEntry), image(), survivors, lagTime);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("groups are not rewound, because their earlier commits cannot be read: {}", e.getMessage());
            return OffsetRewind.NONE;
        }
    }

    /**
     * Writes a new storage, durably, with a recovered image and the groups of this one. Its term and its index are so high
     * that the listeners take its snapshot in place of all that they have.
     *
     * @param target a directory that does not exist
     * @param voter the only voter
     * @param members the Raft addresses of the voter and of the listeners
     */
    public void writeRecovered(
            Path target, MetadataImage recovered, OffsetRewind rewind, int voter, Map<Integer, String> members)
            throws IOException {
        RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
        members.forEach((node, address) -> {
            if (node == voter) {
                configuration.addPeers(RaftPeer.newBuilder()
                        .setId(RaftPeers.peerId(node))
                        .setAddress(address)
                        .build()
                        .getRaftPeerProto());
            } else {
                configuration.addListeners(RaftPeers.listener(node, address).getRaftPeerProto());
            }
        });
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(lastTerm() + QuorumRecoveryRules.SKIPPED_TERMS)
                .setIndex(recovered.index() + 1)
                .setConfigurationEntry(configuration)
                .build();
        Path scratch = Files.createDirectory(target).resolve("groups");
        try (GroupStore groups = new GroupStore()) {
            groups.restore(scratch, files.snapshot().flatMap(MetadataSnapshots.Snapshot::groups));
            new Replay(Optional.of(groups));
            groups.skipLostEntries();
            RewoundGroups.write(groups, rewind, System.currentTimeMillis());
            new RaftFiles(target).create(entry, ImageCodec.encode(recovered), groups::checkpoint);
        }
        FileUtils.deleteFully(scratch);
        DurableFiles.force(target);
    }

    /** The result of applying the log to the newest snapshot. */
    private final class Replay {

        private final Optional<GroupStore> groups;
        private MetadataImage image = MetadataImage.EMPTY;
        private TermIndex last = TermIndex.INITIAL_VALUE;
        private RaftConfigurationProto configuration = RaftConfigurationProto.getDefaultInstance();

        /** @param groups the groups of the snapshot; empty to skip their records */
        Replay(Optional<GroupStore> groups) throws IOException {
            this.groups = groups;
            Optional<MetadataSnapshots.Snapshot> snapshot = files.snapshot();
            if (snapshot.isPresent()) {
                image = ImageCodec.decode(snapshot.get().image());
                last = snapshot.get().applied();
            }
            files.appliedConfiguration().ifPresent(entry -> configuration = entry.getConfigurationEntry());
            try {
                files.readLog(maxEntry, this::apply);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        private void apply(LogEntryProto entry) {
            if (entry.getIndex() <= last.getIndex()) {
                return;
            }
            last = TermIndex.valueOf(entry);
            if (entry.hasConfigurationEntry()) {
                configuration = entry.getConfigurationEntry();
            } else if (entry.hasStateMachineLogEntry()) {
                try {
                    apply(RetainedLog.commandOf(entry));
                } catch (IOException e) {
                    throw new UncheckedIOException(
                            new IOException("metadata entry " + entry.getIndex() + ": " + e.getMessage(), e));
                }
            }
        }

        private void apply(MetadataCommand command) throws IOException {
            if (MetadataRules.apply(image, command, last.getIndex()) instanceof Outcome.Changed changed) {
                image = changed.image();
                if (groups.isPresent()) {
                    groups.get().apply(command, changed);
                }
            }
        }
    }
}
