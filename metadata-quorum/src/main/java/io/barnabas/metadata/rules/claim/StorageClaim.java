package io.barnabas.metadata.rules.claim;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Optional;

/**
 * What a cluster's metadata knows about the ownership of its directory. A renewal commits a pending record, writes it to the
 * store on the condition that the record that was read is still there, and commits the result. {@link ClaimRules} decide the steps.
 *
 * <pre>
 *   Owner -> Overtaken -> Taking -> Settling -> Owner
 *                      -> Forking -> Owner of another directory
 * </pre>
 *
 * <p>An operator can also order a take-over or a fork of an {@link Owner}. {@code OwnershipSearchTest} checks these invariants:
 *
 * <ol>
 *   <li>At most one running copy of a cluster may write to a directory.
 *   <li>Without an operator's order, a cluster replaces only records of its own history, and none whose writer still renews.
 *   <li>The undo periods that a take-over undoes cover exactly the writes of others since the cluster's last renewal.
 * </ol>
 *
 * @param lastChange the last take-over or fork, if it is finished
 */
public record StorageClaim(
        @Tag(1) String storageId,
        @Tag(2) Renewals renewals,
        @Tag(3) Phase phase,
        @Tag(4) Optional<Change> lastChange) {

    /** The kind of {@link Phase}. */
    public enum State {
        OWNER,
        OVERTAKEN,
        TAKING,
        SETTLING,
        FORKING
    }

    /** The state of the claim. */
    public sealed interface Phase {}

    /** @param objectors the nodes of the clusters that object to this owner */
    @Tag(1)
    public record Owner(@Tag(1) List<String> objectors) implements Phase {}

    /** A phase in which the store may have the writes of another copy. */
    public sealed interface Disputed extends Phase {

        /** The other's undo periods whose writes this cluster does not see. */
        List<Long> undone();
    }

    /** The cluster has found another copy's record, and changes nothing until an operator decides. */
    @Tag(2)
    public record Overtaken(
            @Tag(1) Conflict conflict, @Tag(2) List<Long> undone) implements Disputed {}

    /**
     * The next renewal replaces the record of any owner.
     *
     * @param keepsUploads whether the other cluster was this one's lost future, whose uploads and deletions count as its own
     */
    @Tag(3)
    public record Taking(@Tag(1) List<Long> undone, @Tag(2) boolean keepsUploads) implements Disputed {}

    /** The former owner's last writes are awaited, and then the undo periods are undone. */
    @Tag(4)
    public record Settling(
            @Tag(1) List<Long> undone, @Tag(2) boolean keepsUploads) implements Disputed {}

    /** The objects are being copied to the directory {@code forkId}. */
    @Tag(5)
    public record Forking(
            @Tag(1) String forkId,
            @Tag(2) Optional<Conflict> conflict,
            @Tag(3) List<Long> undone) implements Disputed {

        /** Whether the cluster was overtaken before its start, and has no view of its own manifests. */
        public boolean seesNewerUploads() {
            return undone.isEmpty()
                    && conflict.filter(known -> !known.wasRunning()).isPresent();
        }
    }

    /**
     * The conflict with another owner.
     *
     * @param id the name of this cluster's objection
     * @param wasRunning whether this cluster had renewed since its start, so that it is not an old copy
     */
    public record Conflict(
            @Tag(1) String id,
            @Tag(2) String ownerNodes,
            @Tag(3) boolean wasRunning) {}

    /** A finished change of the ownership. */
    public sealed interface Change {
        long doneMs();
    }

    @Tag(6)
    public record TakenOver(@Tag(1) long doneMs, @Tag(2) boolean keepsUploads) implements Change {}

    @Tag(7)
    public record Forked(@Tag(1) long doneMs, @Tag(2) String forkId) implements Change {}

    /** Returns the claim to a directory, given the one that the metadata has. */
    public static StorageClaim of(String storageId, Optional<StorageClaim> known) {
        return known.filter(claim -> claim.storageId.equals(storageId))
                .orElseGet(() -> new StorageClaim(
                        storageId,
                        Renewals.NONE,
                        new Owner(List.of()),
                        known.flatMap(StorageClaim::lastChange)
                                .filter(change -> change instanceof Forked fork
                                        && fork.forkId().equals(storageId))));
    }

    /** Reads a {@link #text}. Without a claim, a cluster takes the directory's owner for another cluster. */
    public static Optional<StorageClaim> parse(String text) {
        return text.isEmpty() ? Optional.empty() : ClaimForm.read(text);
    }

    /** Returns the form in which level 10 stores the claim. */
    public String text() {
        return StoredJson.text(ClaimForm.of(this));
    }

    public State state() {
        return switch (phase) {
            case Owner _ -> State.OWNER;
            case Overtaken _ -> State.OVERTAKEN;
            case Taking _ -> State.TAKING;
            case Settling _ -> State.SETTLING;
            case Forking _ -> State.FORKING;
        };
    }

    public OwnerRecord last() {
        return renewals.last();
    }

    public Renewals.Standing standing(OwnerRecord found) {
        return renewals.standing(found);
    }

    public Optional<Conflict> conflict() {
        return switch (phase) {
            case Overtaken overtaken -> Optional.of(overtaken.conflict());
            case Forking forking -> forking.conflict();
            case Owner _, Taking _, Settling _ -> Optional.empty();
        };
    }

    /** The undo periods of another owner whose writes this cluster does not see. */
    public List<Long> undone() {
        return phase instanceof Disputed disputed ? disputed.undone() : List.of();
    }

    /**
     * Whether a cluster that has renewed since its start may write beside a record. One that finds its ancestor may be in another
     * bucket than before, and first begins an undo period there.
     */
    public boolean allowsWrites(OwnerRecord found) {
        return switch (standing(found)) {
            case UNCHANGED, MISSING -> true;
            // Writes are recorded under the undo periods of the last record, which that bucket may not know.
            case RENEWED ->
                found.descent() == null
                        || List.of(last().token(), "").contains(found.descent().previous());
            case ANCESTOR, FOREIGN -> false;
        };
    }

    /** Whether an owner may delete objects. */
    public boolean allowsDeletion() {
        return phase instanceof Owner owner
                && owner.objectors().isEmpty()
                && last().undoPeriods().isEmpty();
    }

    /** Whether another copy had continued this cluster's history before its start, and its uploads may still be kept. */
    public boolean mayBeOldCopy() {
        return switch (phase) {
            case Owner _ -> false;
            // The replicas learn only a moment later that they continue after the uploads.
            case Taking taking -> taking.keepsUploads();
            case Settling settling -> settling.keepsUploads();
            case Overtaken _, Forking _ ->
                conflict().filter(known -> !known.wasRunning()).isPresent();
        };
    }

    /** Returns a value that changes whenever leaders have to read their manifests again. */
    public List<Object> view() {
        return List.of(state(), undone(), lastChange);
    }

    /**
     * Returns the time before which a manifest's log start may be that of another copy. Metadata that was never recovered knows all
     * of this cluster's own deletions, so the other's clock need not be trusted then.
     */
    public long foreignStartsBeforeMs(boolean isRecovered) {
        return lastChange
                .filter(change -> !(change instanceof TakenOver taken && taken.keepsUploads()))
                .map(change -> isRecovered ? change.doneMs() : Long.MAX_VALUE)
                .orElse(0L);
    }

    /** Returns the undo periods that a take-over or a fork can undo. */
    public List<Long> undoable(OwnerRecord found) {
        return phase instanceof Owner || phase instanceof Overtaken ? renewals.undoable(found) : undone();
    }

    /** Whether the owner may be this cluster's own lost future. One that began from this very state may be a clone. */
    public boolean maySucceed(OwnerRecord found) {
        boolean isUndecided = phase instanceof Owner
                || (phase instanceof Overtaken overtaken
                        && !overtaken.conflict().wasRunning());
        return switch (standing(found)) {
            case UNCHANGED -> phase instanceof Owner && found.exists();
            case FOREIGN ->
                isUndecided
                        && found.counter() >= last().counter()
                        && undoable(found).isEmpty();
            case RENEWED, ANCESTOR, MISSING -> false;
        };
    }

    /** Returns the claim of a recovered cluster, which continues after the last renewal of the lost one. */
    public StorageClaim succeeding(OwnerRecord found) {
        return new StorageClaim(storageId, renewals.after(found.inherited()), new Owner(List.of()), lastChange);
    }

    /** Returns why a take-over's choice about the other cluster's uploads would have no effect. A repeated choice is accepted. */
    public Optional<String> whyNot(boolean keeps, OwnerRecord found) {
        boolean owns = phase instanceof Owner && standing(found) != Renewals.Standing.FOREIGN;
        Optional<Boolean> chosen = switch (phase) {
            case Taking taking -> Optional.of(taking.keepsUploads());
            case Settling settling -> Optional.of(settling.keepsUploads());
            case Owner _
            when owns && lastChange.orElse(null) instanceof TakenOver taken -> Optional.of(taken.keepsUploads());
            default -> Optional.empty();
        };
        if (chosen.isEmpty() && owns && !keeps) {
            return Optional.of(
                    "this cluster already owns " + storageId + ", so no uploads can be discarded; leave out --uploads");
        }
        return chosen.filter(kept -> kept != keeps)
                .map(kept -> "this cluster has already taken " + storageId + " over, " + (kept ? "with" : "without")
                        + " '--uploads keep', and that cannot be changed; leave out --uploads");
    }

    public StorageClaim taking(List<Long> undone, boolean keepsUploads) {
        return new StorageClaim(storageId, renewals, new Taking(undone, keepsUploads), Optional.empty());
    }

    /** Returns the claim after the store has shown the pending record. */
    public StorageClaim renewed() {
        Phase next = phase instanceof Taking(List<Long> undone, boolean keeps) ? new Settling(undone, keeps) : phase;
        return new StorageClaim(storageId, renewals.after(renewals.pending().orElseThrow()), next, lastChange);
    }

    public StorageClaim settled(long nowMs) {
        return new StorageClaim(
                storageId,
                renewals,
                new Owner(List.of()),
                Optional.of(new TakenOver(nowMs, ((Settling) phase).keepsUploads())));
    }

    public StorageClaim forking(List<Long> undone, String forkId) {
        return new StorageClaim(storageId, renewals, new Forking(forkId, conflict(), undone), Optional.empty());
    }

    /** Returns the claim after all objects are copied. The fork's own claim begins when the storage id changes. */
    public StorageClaim forked(long nowMs) {
        return new StorageClaim(storageId, renewals, phase, Optional.of(new Forked(nowMs, ((Forking) phase).forkId())));
    }

    StorageClaim with(Renewals nextRenewals, Phase next) {
        return new StorageClaim(storageId, nextRenewals, next, lastChange);
    }
}
