package io.barnabas.net.broker.objectstore.rules;

import io.barnabas.net.admin.message.OwnershipMessages.Action;
import io.barnabas.net.admin.message.OwnershipMessages.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a cluster's metadata knows about the ownership of its directory. A renewal commits a pending record, writes it to the
 * store on the condition that the last one is still there, and commits the result. Of two copies of a cluster, only one succeeds.
 *
 * <pre>
 *   OWNER -> OVERTAKEN -> TAKING -> SETTLING -> OWNER
 *                      -> FORKING -> OWNER of another directory
 * </pre>
 *
 * @param pending stays until the store shows its outcome, because a write without a response may still take effect
 * @param objectors the nodes of the clusters that object to this owner
 */
public record StorageClaim(
        String storageId,
        State state,
        OwnerRecord last,
        OwnerRecord pending,
        List<String> objectors,
        Conflict conflict,
        Decision decision) {

    /** A node that keeps restarting extends the newest hold once there are so many. */
    private static final int MAX_HOLDS = 100;

    /** The meaning of the record that is in the store. */
    public enum Standing {
        RENEWED,
        UNCHANGED,
        /** It is missing or older, as in a copy of the bucket. */
        BEHIND,
        FOREIGN
    }

    /**
     * The conflict with another owner.
     *
     * @param id the name of this cluster's objection
     * @param undone the other's holds whose writes this cluster does not see
     */
    public record Conflict(String id, String ownerNodes, boolean wasRunning, List<Long> undone) {

        static final Conflict NONE = new Conflict("", "", false, List.of());

        /** Whether the cluster was overtaken before its start, and has no view of its own manifests. */
        public boolean seesNewerUploads() {
            return !id.isEmpty() && !wasRunning && undone.isEmpty();
        }

        Conflict undoing(List<Long> holds) {
            return new Conflict(id, ownerNodes, wasRunning, holds);
        }
    }

    /**
     * The last take-over or fork.
     *
     * @param doneMs when it was finished; 0 until then
     * @param forkId the storage id of the fork; empty for a take-over
     * @param keepsUploads whether the other cluster was this one's lost future, whose deletions count as its own
     */
    public record Decision(long doneMs, String forkId, boolean keepsUploads) {

        static final Decision NONE = new Decision(0, "", false);

        /**
         * Returns the time before which a manifest's log start may be that of the other cluster. Metadata that was never
         * recovered knows all of this cluster's own deletions, so the other's clock need not be trusted then.
         */
        public long foreignStartsBeforeMs(boolean isRecovered) {
            if (keepsUploads || doneMs == 0) {
                return 0;
            }
            return isRecovered ? doneMs : Long.MAX_VALUE;
        }
    }

    /** Returns the claim to a directory, given the text that the metadata has. */
    public static StorageClaim of(String storageId, String stored) {
        Decision origin = Decision.NONE;
        if (!stored.isEmpty()) {
            StorageClaim claim = OwnershipJson.read(stored, StorageClaim.class).orElseThrow();
            if (claim.storageId.equals(storageId)) {
                return claim;
            } else if (claim.decision.forkId().equals(storageId)) {
                origin = claim.decision;
            }
        }
        return new StorageClaim(
                storageId, State.OWNER, OwnerRecord.NONE, OwnerRecord.NONE, List.of(), Conflict.NONE, origin);
    }

    public Standing standing(OwnerRecord found) {
        if (pending.exists() && found.token().equals(pending.token())) {
            return Standing.RENEWED;
        } else if (found.token().equals(last.token())) {
            return Standing.UNCHANGED;
        }
        return found.counter() < last.counter() ? Standing.BEHIND : Standing.FOREIGN;
    }

    /** Whether an owner may delete objects. */
    public boolean allowsDeletion() {
        return state == State.OWNER && last.holds().isEmpty() && objectors.isEmpty();
    }

    /** Returns a value that changes whenever leaders have to read their manifests again. */
    public List<Object> view() {
        return List.of(state, conflict.undone(), decision);
    }

    /**
     * Returns the holds of the next renewal.
     *
     * @param isStart whether the cluster has just started or upgraded in a used directory, and so may be a copy
     * @param mayEnd whether the newest hold has lasted its time, and no cluster objects
     */
    public List<Long> nextHolds(boolean isStart, boolean mayEnd) {
        if (state == State.TAKING || (isStart && last.holds().size() < MAX_HOLDS)) {
            return Stream.concat(last.holds().stream(), Stream.of(last.counter() + 1))
                    .toList();
        }
        return mayEnd && !isStart && state == State.OWNER ? List.of() : last.holds();
    }

    /** Returns the holds that cover all writes of other owners since this cluster's last renewal; none if some are not covered. */
    public List<Long> undoable(OwnerRecord found) {
        if (state != State.OWNER && state != State.OVERTAKEN) {
            return conflict.undone();
        }
        List<Long> later =
                found.holds().stream().filter(hold -> hold > last.counter()).toList();
        boolean isCovered = !later.isEmpty() && later.getFirst() <= Math.max(last.counter(), pending.counter()) + 1;
        return isCovered && standing(found) == Standing.FOREIGN ? later : List.of();
    }

    public StorageClaim renewing(OwnerRecord next, List<String> presentObjectors) {
        return new StorageClaim(storageId, state, last, next, presentObjectors, conflict, decision);
    }

    public StorageClaim renewed() {
        State next = state == State.TAKING ? State.SETTLING : state;
        return new StorageClaim(storageId, next, pending, OwnerRecord.NONE, objectors, conflict, decision);
    }

    /** A cluster that has just started may be an old copy, so it must see the newer uploads. A running one keeps seeing its own. */
    public StorageClaim overtakenBy(OwnerRecord found, String objectionId, boolean wasRunning) {
        Conflict next = new Conflict(objectionId, found.nodes(), wasRunning, wasRunning ? undoable(found) : List.of());
        return new StorageClaim(storageId, State.OVERTAKEN, last, pending, List.of(), next, decision);
    }

    /** Whether the owner may be this cluster's own lost future. One that began from this very state may be a clone. */
    public boolean maySucceed(OwnerRecord found) {
        return standing(found) == Standing.FOREIGN
                && (state == State.OWNER || state == State.OVERTAKEN)
                && !conflict.wasRunning()
                && undoable(found).isEmpty();
    }

    /** Returns the claim of a recovered cluster, which continues after the last renewal of the lost one. */
    public StorageClaim succeeding(OwnerRecord found) {
        return new StorageClaim(
                storageId, State.OWNER, found.inherited(), OwnerRecord.NONE, List.of(), Conflict.NONE, decision);
    }

    /** Returns why a take-over's choice about the other cluster's uploads would have no effect. A repeated choice is accepted. */
    public Optional<String> whyNot(Action action, OwnerRecord found) {
        boolean isTaking = state == State.TAKING || state == State.SETTLING;
        boolean owns = state == State.OWNER && standing(found) != Standing.FOREIGN;
        if (action == Action.TAKE_OVER || !(isTaking || owns)) {
            return Optional.empty();
        }
        boolean keeps = action == Action.TAKE_OVER_AND_KEEP;
        if (owns && (decision.doneMs() == 0 || !decision.forkId().isEmpty())) {
            return keeps
                    ? Optional.empty()
                    : Optional.of("this cluster already owns " + storageId
                            + ", so no uploads can be discarded; leave out --uploads");
        }
        return keeps == decision.keepsUploads()
                ? Optional.empty()
                : Optional.of("this cluster has already taken " + storageId + " over, " + (keeps ? "without" : "with")
                        + " '--uploads keep', and that cannot be changed; leave out --uploads");
    }

    /** Begins a take-over. If it undoes any holds, it also undoes those that the other owner has begun since. */
    public StorageClaim taking(OwnerRecord found, List<Long> undone, boolean keepsUploads) {
        List<Long> all = found.holds().stream()
                .filter(hold -> !undone.isEmpty() && hold >= undone.getFirst())
                .toList();
        OwnerRecord newest = standing(found) == Standing.BEHIND ? last : found.inherited();
        return new StorageClaim(
                storageId,
                State.TAKING,
                newest,
                OwnerRecord.NONE,
                List.of(),
                conflict.undoing(all),
                new Decision(0, "", keepsUploads));
    }

    public StorageClaim settled(long nowMs) {
        return new StorageClaim(
                storageId,
                State.OWNER,
                last,
                pending,
                List.of(),
                Conflict.NONE,
                new Decision(nowMs, "", decision.keepsUploads()));
    }

    public StorageClaim forking(List<Long> undone, String forkId, long doneMs) {
        Decision fork = new Decision(doneMs, forkId, false);
        return new StorageClaim(storageId, State.FORKING, last, pending, List.of(), conflict.undoing(undone), fork);
    }
}
