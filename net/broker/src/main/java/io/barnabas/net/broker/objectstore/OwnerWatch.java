package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of watching whether the owner of a directory still renews its claim.
 *
 * @param owner its last record
 */
public record OwnerWatch(OwnerRecord owner, boolean isRunning) {

    public static final OwnerWatch UNKNOWN = new OwnerWatch(OwnerRecord.NONE, false);

    private static final long POLL_MS = 500;

    /** Waits for the next renewal, or until it is overdue. */
    static OwnerWatch of(ObjectStore objects, MetadataImage image, long nowMs) throws IOException {
        OwnerRecord first = Ownership.Found.in(objects, image).owner();
        for (long leftMs = first.msUntilSilent(nowMs); leftMs > 0; leftMs -= POLL_MS) {
            Waits.IO.pause(Duration.ofMillis(POLL_MS));
            OwnerRecord next = Ownership.Found.in(objects, image).owner();
            if (!next.equals(first)) {
                return new OwnerWatch(next, true);
            }
        }
        return new OwnerWatch(first, false);
    }

    /** Watches the directory of a stopped node's cluster. If the store fails, the nodes find out later who owns it. */
    public static OwnerWatch beforeRecovery(MetadataImage image, long nowMs) {
        Optional<ObjectStore> objects = new ClusterStorage().at(image);
        try {
            return objects.isPresent() ? of(objects.get(), image, nowMs) : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    /** Returns the warning for the plan of a recovery, if it needs one. */
    public Optional<String> warning() {
        return isRunning
                ? Optional.of("THE CLUSTER STILL HAS A QUORUM at " + owner.nodes()
                        + ", and renews its claim to the remote storage. Continue only in a rehearsal."
                        + " The recovered cluster will not upload or delete there; see " + StorageLayout.CLONES_PAGE)
                : Optional.empty();
    }

    /** Returns recovered metadata that succeeds a stopped owner, whose last renewals the survivor may have missed. */
    public MetadataImage appliedTo(MetadataImage recovered, long survivingIndex) {
        // Another recovery, such as a rehearsal, has skipped indexes.
        boolean isOwnHistory = owner.index() - survivingIndex < QuorumRecoveryRules.SKIPPED_INDEXES / 2;
        StorageClaim claim = StorageLayout.claim(recovered);
        boolean succeeds = !isRunning && isOwnHistory && claim.maySucceed(owner);

        return succeeds
                ? recovered.withSafety(recovered.safety().withClaim(Optional.of(claim.succeeding(owner))))
                : recovered;
    }
}
