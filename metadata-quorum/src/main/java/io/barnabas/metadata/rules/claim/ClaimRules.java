package io.barnabas.metadata.rules.claim;

import io.barnabas.metadata.rules.claim.Renewals.Standing;
import io.barnabas.metadata.rules.claim.StorageClaim.Conflict;
import io.barnabas.metadata.rules.claim.StorageClaim.Overtaken;
import io.barnabas.metadata.rules.claim.StorageClaim.Owner;
import io.barnabas.metadata.rules.claim.StorageClaim.Phase;
import io.barnabas.metadata.rules.claim.StorageClaim.Taking;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides the next step of a {@link StorageClaim}, given the record that the store has. */
public final class ClaimRules {

    /** A node that keeps restarting extends the newest undo period once there are so many. */
    private static final int MAX_UNDO_PERIODS = 100;

    private ClaimRules() {}

    /** The next step of a cluster that is not forking. */
    public sealed interface Step {}

    /** Commit {@link #overtaken}, and leave an objection in the store. */
    public record Objection() implements Step {}

    /** Commit {@link #adopting}, and then decide again. */
    public record Adoption() implements Step {}

    /** Renew, but only when it is known that the writer of a record no longer does. */
    public record RenewalAfter(OwnerRecord watched) implements Step {}

    /** Commit {@link #renewing}, write its pending record, and commit {@link StorageClaim#renewed}. */
    public record Renewal() implements Step {}

    /**
     * The facts from which a record is made.
     *
     * @param token random
     * @param isStart whether the cluster has just started or upgraded in a used directory, and so may be a copy
     * @param mayEndUndoPeriods whether the newest undo period has lasted its time
     */
    public record Draw(
            String token,
            long nowMs,
            long periodMs,
            String address,
            long index,
            boolean isStart,
            boolean mayEndUndoPeriods,
            List<String> objectors) {}

    /** @param isConfirmed whether the cluster has renewed since this node's start */
    public static Step next(StorageClaim claim, OwnerRecord found, boolean isConfirmed) {
        if (claim.phase() instanceof Taking) {
            return new Renewal();
        } else if (claim.phase() instanceof Overtaken) {
            return new Objection();
        } else if (!claim.last().exists() && found.wasImplied()) {
            return new Adoption();
        }
        // A cluster that has just started may be a clone, whose original renews that very record in a moment.
        boolean mayHaveTwin =
                !isConfirmed && claim.last().exists() && !claim.last().wasInherited();
        return switch (claim.standing(found)) {
            case FOREIGN -> new Objection();
            case ANCESTOR -> new RenewalAfter(found);
            case UNCHANGED, MISSING -> mayHaveTwin ? new RenewalAfter(claim.last()) : new Renewal();
            case RENEWED -> new Renewal();
        };
    }

    /**
     * Returns the claim of a cluster that comes from a release before 0.4.0, and takes the backups that it finds for its last renewal.
     * It writes none before its first renewal, so any further one is that of another copy.
     */
    public static StorageClaim adopting(StorageClaim claim, OwnerRecord implied) {
        return claim.with(new Renewals(implied, claim.renewals().pending(), List.of()), claim.phase());
    }

    /** Returns the claim after a replica that must have all records has found uploads beyond its log. They show that backups which stand in for a record are not this cluster's. */
    public static StorageClaim behindUploads(StorageClaim claim, OwnerRecord found, String newId) {
        return claim.phase() instanceof Owner && found.wasImplied()
                ? overtaken(claim.with(Renewals.NONE, claim.phase()), found, newId, false)
                : claim;
    }

    /** A cluster that has just started may be an old copy, so it must see the newer uploads. A running one keeps seeing its own. */
    public static StorageClaim overtaken(StorageClaim claim, OwnerRecord found, String newId, boolean isConfirmed) {
        Conflict known = claim.conflict().orElse(new Conflict(newId, "", isConfirmed));
        return claim.with(
                claim.renewals(),
                new Overtaken(
                        new Conflict(known.id(), found.nodes(), known.wasRunning()),
                        known.wasRunning() ? claim.undoable(found) : List.of()));
    }

    /** Whether the next renewal needs a new record, because the pending one is neither in the store nor made for the one there. */
    public static boolean needsDraw(StorageClaim claim, OwnerRecord found) {
        return claim.standing(found) != Standing.RENEWED
                && claim.renewals().repeatableOver(found).isEmpty();
    }

    /** Returns the claim with a new pending record, which is to replace the one in the store. */
    public static StorageClaim renewing(StorageClaim claim, OwnerRecord found, Draw draw) {
        Phase phase = switch (claim.phase()) {
            case Owner _ -> new Owner(draw.objectors());
            // A take-over also undoes the undo periods that the other owner has begun since it was ordered.
            case Taking(List<Long> undone, boolean keeps)
            when !undone.isEmpty() ->
                new Taking(
                        found.undoPeriods().stream()
                                .dropWhile(undoPeriod -> !undoPeriod.equals(undone.getFirst()))
                                .toList(),
                        keeps);
            default -> claim.phase();
        };
        return claim.with(claim.renewals().withPending(drawn(claim, found, draw)), phase);
    }

    private static OwnerRecord drawn(StorageClaim claim, OwnerRecord found, Draw draw) {
        // The undo periods name the undo records in this store.
        OwnerRecord before = found.exists() ? found : claim.last();
        long counter = Math.max(claim.last().counter(), found.counter()) + 1;
        boolean isAnother = claim.phase() instanceof Taking || claim.standing(found) == Standing.ANCESTOR;
        List<Long> undoPeriods = new ArrayList<>(before.undoPeriods());
        Map<Long, String> replaced = new HashMap<>(before.replaced());
        if (isAnother || (draw.isStart() && undoPeriods.size() < MAX_UNDO_PERIODS)) {
            undoPeriods.add(counter);
            replaced.put(counter, before.token());
        } else if (draw.mayEndUndoPeriods()
                && !draw.isStart()
                && draw.objectors().isEmpty()
                && claim.phase() instanceof Owner) {
            undoPeriods.clear();
            replaced.clear();
        }
        String run =
                claim.last().run().filter(_ -> !isAnother && !draw.isStart()).orElse(draw.token());
        return new OwnerRecord(
                counter,
                draw.token(),
                draw.nowMs(),
                draw.periodMs(),
                draw.address(),
                draw.index(),
                undoPeriods,
                new OwnerRecord.Descent(run, found.token(), replaced));
    }
}
