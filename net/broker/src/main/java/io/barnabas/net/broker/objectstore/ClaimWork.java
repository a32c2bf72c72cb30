package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The long work that follows a take-over, a fork or an undo period. Each leader of the metadata quorum resumes it. For one thread. */
final class ClaimWork {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimWork.class);

    private final Ownership ownership;
    private final ObjectStore objects;
    private final Duration lastWrites;
    private boolean mayHaveUndoRecords = true;

    /** @param lastWrites how long the nodes of a former owner may go on writing */
    ClaimWork(Ownership ownership, Duration lastWrites) {
        this.ownership = ownership;
        this.objects = ownership.objects();
        this.lastWrites = lastWrites;
    }

    void tick() throws IOException {
        StorageClaim claim = ownership.claim();
        mayHaveUndoRecords |= !claim.last().undoPeriods().isEmpty();
        if (!ownership.leadsQuorum() || ownership.registration().isEmpty()) {
            return;
        }
        if (claim.state() == State.SETTLING && ownership.isConfirmed()) {
            settle(claim);
        } else if (claim.phase() instanceof StorageClaim.Forking forking) {
            fork(claim, forking);
        } else if (mayHaveUndoRecords && claim.allowsDeletion() && ownership.isConfirmed()) {
            new UndoRecords(new OwnedStore(ownership)).deleteUpTo(claim.last().counter());
            mayHaveUndoRecords = false;
        }
    }

    private void settle(StorageClaim claim) throws IOException {
        Waits.IO.pause(lastWrites);
        new UndoRecords(objects).undo(claim.undone(), claim.last().undoPeriods().getLast(), () -> {
            requireLeader();
            ownership.require(State.SETTLING, false);
        });
        ownership.require(State.SETTLING, true);
        objects.delete(StoredContent.sizesIn(objects, OwnerObjection.DIRECTORY).keySet());
        // A renewal in between would fail the commit, and the work would be repeated.
        synchronized (ownership) {
            StorageClaim now = ownership.require(State.SETTLING, false);
            ownership.commit(now, now.settled(ownership.nowMs()));
        }
        LOG.info("this cluster has taken over the directory {} in the remote storage", claim.storageId());
    }

    private void requireLeader() throws IOException {
        if (!ownership.leadsQuorum()) {
            throw new IOException("this node no longer leads the metadata quorum");
        }
    }

    private void fork(StorageClaim claim, StorageClaim.Forking forking) throws IOException {
        Waits.IO.pause(lastWrites);
        String forkId = forking.forkId();
        ObjectStore target = ownership.root().child(forkId).open();
        ObjectStore.requireMarker(target);
        if (target.get(OwnerRecord.KEY).isPresent()) {
            throw new IOException("another copy of this cluster has finished the fork to " + forkId);
        }
        ObjectStore source = new OwnedStore(ownership);
        MetadataImage image = ownership.image();
        for (TopicInfo topic : image.topics().values()) {
            Optional<String> directory = StorageLayout.directoryOf(image, topic);
            for (int partition = 0;
                    directory.isPresent() && partition < topic.partitions().size();
                    partition++) {
                copy(StoredPartition.of(source, directory.get(), partition), target, claim);
            }
        }
        for (ObjectStore.Listed listed : source.list(StorageLayout.ERASED)) {
            String key = StorageLayout.ERASED + listed.name();
            if (source.get(key).orElse(null) instanceof ObjectStore.Versioned erased) {
                byte[] bytes = Utils.toArray(erased.bytes());
                if (target.replace(key, target.get(key).map(ObjectStore.Versioned::version), bytes)
                        .isEmpty()) {
                    throw new IOException("the store has not taken the copy of " + key);
                }
            }
        }
        ObjectStore.requireMarker(objects);
        synchronized (ownership) {
            ownership.commit(claim, claim.forked(ownership.nowMs()), forking.seesNewerUploads());
            if (forking.conflict().isPresent()) {
                objects.delete(List.of(
                        OwnerObjection.DIRECTORY + forking.conflict().get().id()));
            }
            ownership.propose(new MetadataCommand.AlterConfigs(
                    new ConfigResource.AllNodes(), Map.of(StorageLayout.ID, forkId), List.of()));
        }
        LOG.info("this cluster has forked the directory {} to {}", claim.storageId(), forkId);
    }

    /** Copies a partition's objects, and its manifest last. Segments that are missing here are reported as missing in the copy too. */
    private void copy(StoredPartition from, ObjectStore target, StorageClaim claim) throws IOException {
        String manifestKey = from.directory() + StoredPartition.MANIFEST;
        Optional<ObjectStore.Versioned> manifest = from.store().get(manifestKey);
        Map<String, StoredContent> missing = new UndoRecords(objects).objectsBefore(claim.undone(), from.directory());
        removeCopied(missing, target, from.directory());
        for (Map.Entry<String, StoredContent> object : missing.entrySet()) {
            requireUnchanged(claim);
            target.put(object.getKey(), object.getValue());
        }
        removeCopied(missing, target, from.directory());
        if (!missing.isEmpty()) {
            throw new IOException("the store has not kept the copy of " + Collections.min(missing.keySet()));
        }
        if (manifest.isPresent()) {
            requireUnchanged(claim);
            StoredContent.overwrite(target, manifestKey, manifest.get());
        }
    }

    private static void removeCopied(Map<String, StoredContent> wanted, ObjectStore target, String directory)
            throws IOException {
        Map<String, Long> copied = StoredContent.sizesIn(target, directory);
        wanted.entrySet()
                .removeIf(object -> copied.getOrDefault(object.getKey(), 0L)
                        == object.getValue().size());
    }

    private void requireUnchanged(StorageClaim claim) throws IOException {
        requireLeader();
        if (!ownership.claim().equals(claim)) {
            throw new ClaimChangedException();
        }
    }
}
