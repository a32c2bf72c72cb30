package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals.Standing;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.metadata.rules.claim.StoredJson;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One node's view of its cluster's {@link StorageClaim} to one directory. For any thread. */
final class Ownership {

    /** A node writes for this long after it has seen its cluster's record. */
    static final Duration LEASE = Duration.ofSeconds(3);

    private static final Duration FIRST_RENEWAL = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final ClusterStorage.Member member;
    private final StorageUrl root;
    private final String storageId;
    private final ObjectStore objects;
    private final AtomicReference<@Nullable Long> firstWriteNs = new AtomicReference<>();
    private volatile boolean isConfirmed;
    private volatile long leaseEndNs = System.nanoTime();

    /** The record in the store; a damaged one counts as missing. Until a cluster's first renewal, the backups stand in for a missing one. */
    record Found(OwnerRecord owner, Optional<String> version) {

        static Found in(ObjectStore objects, MetadataImage image) throws IOException {
            Optional<ObjectStore.Versioned> stored = objects.get(OwnerRecord.KEY);
            if (stored.isEmpty()) {
                ObjectStore.requireMarker(objects);
            }
            OwnerRecord owner = stored.flatMap(object -> StoredJson.read(object.bytes(), OwnerRecord.class))
                    .orElse(OwnerRecord.NONE);
            return new Found(
                    owner.exists() || StorageLayout.claim(image).last().wasWritten()
                            ? owner
                            : impliedByBackups(objects, image),
                    stored.map(ObjectStore.Versioned::version));
        }

        private static OwnerRecord impliedByBackups(ObjectStore objects, MetadataImage image) throws IOException {
            List<BackupName> backups = objects.list(StorageLayout.BACKUPS).stream()
                    .flatMap(listed -> BackupName.parse(listed.name()).stream())
                    .sorted()
                    .toList();
            if (backups.isEmpty()) {
                return OwnerRecord.NONE;
            }
            // The newest name alone would hide the later backups if a wrong clock has made it.
            String token = UUID.nameUUIDFromBytes(backups.toString().getBytes(StandardCharsets.UTF_8))
                    .toString();
            return OwnerRecord.impliedByBackups(
                    token, backups.getLast().timeMs(), StorageLayout.backupIntervalMs(image));
        }
    }

    Ownership(ClusterStorage.Member member, StorageUrl root, String storageId, ObjectStore objects) {
        this.member = member;
        this.root = root;
        this.storageId = storageId;
        this.objects = objects;
    }

    /** The directory's objects, without any check of the ownership. */
    ObjectStore objects() {
        return objects;
    }

    /** Reads the record in the store. */
    Found find() throws IOException {
        return Found.in(objects, image());
    }

    StorageUrl root() {
        return root;
    }

    MetadataImage image() {
        return member.quorum().image();
    }

    long nowMs() {
        return member.clockMs().getAsLong();
    }

    boolean leadsQuorum() {
        return member.quorum().status().leader() == member.nodeId();
    }

    /** @throws IOException when the cluster has moved to another directory */
    StorageClaim claim() throws IOException {
        StorageClaim claim = StorageLayout.claim(image());
        if (!claim.storageId().equals(storageId)) {
            throw new IOException("the cluster no longer uses the directory " + storageId);
        }
        return claim;
    }

    /** Returns the registration of this process; empty while the metadata has none, or that of an earlier process. */
    Optional<NodeInfo> registration() {
        return image().node(member.nodeId()).filter(node -> node.incarnation().equals(member.incarnation()));
    }

    /** Whether the cluster has renewed its claim with a token that was drawn after this process started. */
    boolean isConfirmed() throws IOException {
        long index = claim().last().index();
        if (registration().filter(node -> node.epoch() <= index).isPresent()) {
            isConfirmed = true;
        }
        return isConfirmed;
    }

    /**
     * Fails unless this node may write, and returns the claim.
     *
     * @param asksStore whether to ask the store even during the lease
     */
    StorageClaim require(boolean asksStore) throws IOException {

        firstWriteNs.compareAndSet(null, System.nanoTime());
        while (claim().state() == State.OWNER && !isConfirmed()) {
            if (System.nanoTime() - Objects.requireNonNull(firstWriteNs.get()) > FIRST_RENEWAL.toNanos()) {
                throw notRenewed(find().owner());
            }
            Waits.IO.pause(POLL);
        }
        return require(State.OWNER, asksStore);
    }

    private IOException notRenewed(OwnerRecord found) {
        return new IOException(
                found.wasImplied()
                        ? "after the upgrade, the cluster watches for up to "
                                + Math.ceilDiv(found.msUntilSilent(nowMs()), 1_000)
                                + " s whether another copy of it still uses the directory " + storageId
                        : "the cluster has not been able to write " + storageId + "/" + OwnerRecord.KEY
                                + " since this node started. After a change of its address that takes up to 35 s; see the log of the quorum's leader");
    }

    /** Fails unless the cluster is in a state, and the store has its record. */
    StorageClaim require(State state, boolean asksStore) throws IOException {
        long beginNs = System.nanoTime();
        if (claim().state() == state && (asksStore || beginNs - leaseEndNs >= 0)) {
            OwnerRecord found = find().owner();
            if (!claim().allowsWrites(found)) {
                leaseEndNs = beginNs;
                requireOwnRecord();
            }
            leaseEndNs = beginNs + LEASE.toNanos();
        }
        StorageClaim claim = claim();
        if (claim.state() != state) {
            throw refusal(claim.state());
        }
        return claim;
    }

    /** Looks again, because this node may not have applied the last renewal yet, or a renewal may have overtaken its read. */
    private void requireOwnRecord() throws IOException {
        StorageClaim before = claim();
        OwnerRecord found = find().owner();
        propose(MetadataCommand.NOTHING);
        StorageClaim after = claim();
        if (!before.allowsWrites(found) && !after.allowsWrites(found)) {
            boolean isForeign = after.standing(found) == Standing.FOREIGN;
            throw refusal(isForeign ? State.OVERTAKEN : State.TAKING);
        }
    }

    private IOException refusal(State state) {
        return new IOException(
                state == State.OVERTAKEN
                        ? "another copy of this cluster owns the directory " + storageId
                        : "the ownership of the directory " + storageId + " is changing");
    }

    /** Replaces the claim, and fails if it has changed. That also stops a former leader of the quorum. */
    void commit(StorageClaim before, StorageClaim after) throws IOException {
        commit(before, after, false);
    }

    /** @param isOldCopy whether the logs must continue after the uploads, and the ids after those that may have been used */
    void commit(StorageClaim before, StorageClaim after, boolean isOldCopy) throws IOException {
        Optional<Long> seed = isOldCopy ? Optional.of(new SecureRandom().nextLong()) : Optional.empty();
        MetadataImage image = image();
        if (!StorageLayout.claim(image).equals(before)) {
            throw new ClaimChangedException();
        } else if (!after.equals(before)) {
            propose(new SafetyCommand.ReplaceClaim(image.safety().claim(), after, seed));
        }
    }

    void propose(MetadataCommand command) throws IOException {
        try {
            if (member.quorum().propose(command).join() instanceof CommandResult.Refused refused) {
                throw command instanceof SafetyCommand.ReplaceClaim && refused.reason() == Refusal.INVALID_REQUEST
                        ? new ClaimChangedException()
                        : new IOException(refused.message());
            }
        } catch (CompletionException e) {
            throw new IOException("the metadata quorum does not respond: " + Causes.message(e), e);
        }
    }
}
