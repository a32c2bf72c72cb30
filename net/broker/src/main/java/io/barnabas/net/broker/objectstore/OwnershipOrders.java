package io.barnabas.net.broker.objectstore;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals.Standing;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.OwnershipMessages;
import io.barnabas.net.admin.message.OwnershipMessages.Action;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks and stores an operator's decision about the cluster's directory. {@link ClaimTasks} carry it out. Every call blocks. */
public record OwnershipOrders(ClusterStorage storage) {

    private static final String CONTINUES_AFTER_UPLOADS =
            "Tiered partitions are offline until they continue after the other cluster's uploads. Records that this cluster has written at those offsets are set aside.";

    private Ownership ownership() {
        return storage.ownership().orElseThrow(() -> AdminException.refused("this cluster has no storage.url"));
    }

    /** Answers also if the store fails, because a restore asks for the storage id. */
    public OwnershipMessages.Status status() {
        Ownership ownership = ownership();
        try {
            StorageClaim claim = ownership.claim();
            boolean owns = claim.state() == State.OWNER
                    && ownership.isConfirmed()
                    && claim.allowsWrites(ownership.find().owner());
            return new OwnershipMessages.Status(
                    claim.storageId(),
                    reported(claim),
                    owns,
                    storage.tasks().failure().orElse(""));
        } catch (IOException e) {
            StorageClaim claim = StorageLayout.claim(ownership.image());
            return new OwnershipMessages.Status(claim.storageId(), reported(claim), false, Causes.message(e));
        }
    }

    private static OwnershipMessages.State reported(StorageClaim claim) {
        return OwnershipMessages.State.valueOf(claim.state().name());
    }

    public OwnershipMessages.Effects order(OwnershipMessages.Order order) {
        Ownership ownership = ownership();

        try {
            synchronized (ownership) {
                ownership.propose(MetadataCommand.NOTHING);
                StorageClaim claim = ownership.claim();
                OwnerRecord found = ownership.find().owner();
                if (!claim.storageId().equals(order.storageId())) {
                    return new OwnershipMessages.Effects(List.of());
                }
                return new OwnershipMessages.Effects(
                        order.action() == Action.FORK
                                ? fork(ownership, claim, found, order)
                                : takeOver(ownership, claim, found, order));
            }
        } catch (IOException e) {
            throw AdminException.unavailable(Causes.message(e));
        }
    }

    private static List<String> fork(
            Ownership ownership, StorageClaim claim, OwnerRecord found, OwnershipMessages.Order order)
            throws IOException {
        if (claim.state() == State.FORKING) {
            return List.of();
        } else if (claim.state() == State.TAKING || claim.state() == State.SETTLING) {
            throw AdminException.refused("a take-over is in progress; 'barnabas storage take-over' waits for it");
        }
        if (!order.dryRun()) {
            String forkId = StorageSetup.claim(
                    ownership.root().open(), ownership.image().clusterId());
            ownership.commit(claim, claim.forking(claim.undoable(found), forkId));
        }
        List<String> effects = new ArrayList<>();
        if (claim.state() == State.OWNER && claim.standing(found) != Standing.FOREIGN && !found.wasImplied()) {
            effects.add(
                    "This cluster OWNS " + claim.storageId()
                            + ", so it is probably the original. Fork it only if it is the clone. It needs the new directory for as long as it runs.");
        }
        effects.add(
                "This cluster copies the uploads of its topics from the original's directory " + claim.storageId()
                        + " to a new directory, and uploads nothing until that is done. Earlier backups and deleted topics are not copied.");
        if (new StorageClaim.Forking("", claim.conflict(), claim.undoable(found)).seesNewerUploads()) {
            effects.add(CONTINUES_AFTER_UPLOADS);
        }
        return effects;
    }

    private static List<String> takeOver(
            Ownership ownership, StorageClaim claim, OwnerRecord found, OwnershipMessages.Order order)
            throws IOException {
        boolean isForeign = claim.standing(found) == Standing.FOREIGN;
        Optional<String> refusal = order.action() == Action.TAKE_OVER
                ? Optional.empty()
                : claim.whyNot(order.action() == Action.TAKE_OVER_AND_KEEP, found);
        if (refusal.isPresent()) {
            throw AdminException.refused(refusal.get());
        }
        boolean isUndisputed = claim.state() == State.OWNER
                && !isForeign
                && ownership.objects().list(OwnerObjection.DIRECTORY).isEmpty();
        if (isUndisputed || claim.state() == State.TAKING || claim.state() == State.SETTLING) {
            return List.of();
        }
        boolean wasRunning = claim.state() == State.OWNER
                ? ownership.isConfirmed()
                : claim.conflict().filter(StorageClaim.Conflict::wasRunning).isPresent();
        if (isForeign
                && !wasRunning
                && OwnerWatch.of(ownership.objects(), ownership.image(), ownership.nowMs())
                        .isRunning()) {
            throw AdminException.refused(
                    "the owner of " + claim.storageId() + " is still running at " + found.nodes()
                            + ". If this cluster is a clone, run 'barnabas storage fork'. Otherwise stop the other cluster first");
        }
        boolean keeps = isForeign && keeps(order.action(), wasRunning);
        List<Long> undone = isForeign && !keeps ? claim.undoable(found) : List.of();
        List<String> discarded = isForeign && !keeps
                ? new DiscardedUploads(ownership.objects()).of(ownership.image(), claim.last(), undone)
                : List.of();
        if (!order.dryRun()) {
            if (isForeign && undone.isEmpty()) {
                // This cluster's settings may be older than the uploads that it takes.
                ownership.propose(new SafetyCommand.DoubtSettings());
            }
            ownership.commit(claim, claim.taking(undone, keeps), keeps);
        }
        if (!isForeign) {
            return List.of("This cluster keeps " + claim.storageId()
                    + ". In an hour it resumes deleting objects, including those that other copies of it still need.");
        }
        List<String> effects = new ArrayList<>(List.of(
                "The cluster at " + found.nodes() + " loses the directory " + claim.storageId() + ".",
                effectOnUploads(keeps, !undone.isEmpty())));
        discarded.forEach(uploads -> effects.add("  " + uploads));
        return effects;
    }

    private static String effectOnUploads(boolean keeps, boolean isUndone) {
        if (keeps) {
            return CONTINUES_AFTER_UPLOADS;
        }
        return isUndone
                ? "All that it has uploaded since this cluster last owned the directory is set aside, and deleted in an hour. No other copy of these records is checked."
                : "What it has purged or compacted cannot be brought back. Its newer records stay for storage.backup.retention.ms, and their offsets are used again.";
    }

    /** Only the operator knows whether a cluster that was overtaken before its start is the original or an old copy. */
    private static boolean keeps(Action action, boolean wasRunning) {
        if (action == Action.TAKE_OVER && !wasRunning) {
            throw AdminException.refused(
                    "choose what happens to the other cluster's uploads: '--uploads discard' if it is a clone of this one, or '--uploads keep' if this cluster was started from old copies of its disks."
                            + " After separate recoveries of the quorum, see docs/operate/recover/rival-histories.md");
        } else if (action == Action.TAKE_OVER_AND_KEEP && wasRunning) {
            throw AdminException.refused(
                    "this cluster was running when it was overtaken, so the other's uploads do not continue its logs. To keep them, first run 'barnabas storage fork' on the other cluster");
        }
        return action == Action.TAKE_OVER_AND_KEEP;
    }
}
