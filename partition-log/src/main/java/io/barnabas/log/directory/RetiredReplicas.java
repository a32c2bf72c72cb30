package io.barnabas.log.directory;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.ReplicaStates.Item;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.proto.DurableLog;
import io.barnabas.log.proto.StoredReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the files of replicas that will not run again from one log directory into the {@link SetAsideStore}. */
record RetiredReplicas(LogDirectory directory, SetAsideStore store) {

    private static final Logger LOG = LoggerFactory.getLogger(RetiredReplicas.class);
    private static final byte[] NOTHING = {};

    /** Sets aside a replica's directory, a stray one, or the copy of a move. The stored state must not be removed before. */
    void setAside(UUID partitionId, Path files, Optional<PartitionProperties> name) throws IOException {
        if (!Files.exists(files)) {
            return;
        }
        try {
            Optional<byte[]> stored = read(partitionId, Item.NAME);
            if (name.isPresent() || stored.isPresent()) {
                (name.isPresent() ? name.get() : PartitionProperties.decode(stored.get())).write(files);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} is set aside without the name of its topic: {}", files, e.toString());
        }
        awaitStored();
        StoredReplica state = StoredReplica.getDefaultInstance();
        long highWatermark = 0;
        try {
            state = StoredReplica.parseFrom(read(partitionId, Item.STATE).orElse(NOTHING));
            highWatermark = DurableLog.parseFrom(
                            read(partitionId, Item.RECOVERY_POINT).orElse(NOTHING))
                    .getHighWatermark();
        } catch (InvalidProtocolBufferException e) {
            LOG.warn("{} is set aside without its Raft state: {}", files, e.toString());
        }
        store.add(
                files,
                partitionId,
                state.getMembers().getGeneration(),
                committed(state, highWatermark),
                SetAsideLog.Reason.UNCONFIRMED);
    }

    /** The recovery point of the replica's stop may still be queued. A replica must be able to leave a full disk without it. */
    private void awaitStored() {
        directory.states().ifPresent(states -> {
            try {
                states.awaitStored();
            } catch (IOException e) {
                LOG.debug("using an older recovery point", e);
            }
        });
    }

    private static Optional<EpochEnd> committed(StoredReplica state, long highWatermark) {
        return state.getHistoryList().reversed().stream()
                .filter(start -> start.getOffset() < highWatermark)
                .findFirst()
                .map(start -> new EpochEnd(start.getEpoch(), highWatermark));
    }

    private Optional<byte[]> read(UUID partitionId, Item item) throws IOException {
        Optional<ReplicaStates> states = directory.states();
        return states.isPresent() ? states.get().read(partitionId, item) : Optional.empty();
    }

    /** Copies batches from the journal into a directory that will be set aside, so that the journal may be reused. */
    static void saveJournaled(Path files, List<JournaledWrite> writes) throws IOException {
        if (writes.isEmpty()) {
            return;
        }
        Path draft = Files.createDirectories(files).resolve("journaled.tmp");
        try (FileChannel channel = FileChannel.open(
                draft, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            for (JournaledWrite write : writes) {
                for (ByteBuffer batches = write.batches().read(); batches.hasRemaining(); ) {
                    channel.write(batches);
                }
            }
            channel.force(true);
        }
        Files.move(draft, files.resolve(SetAsideLog.JOURNALED), StandardCopyOption.ATOMIC_MOVE);
        LogDirectory.sync(files);
        LogDirectory.sync(LogDirectory.parentOf(files));
    }
}
