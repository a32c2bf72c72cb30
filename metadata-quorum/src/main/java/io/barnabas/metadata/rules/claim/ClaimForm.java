package io.barnabas.metadata.rules.claim;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.metadata.rules.claim.StorageClaim.Change;
import io.barnabas.metadata.rules.claim.StorageClaim.Conflict;
import io.barnabas.metadata.rules.claim.StorageClaim.Forked;
import io.barnabas.metadata.rules.claim.StorageClaim.Forking;
import io.barnabas.metadata.rules.claim.StorageClaim.Overtaken;
import io.barnabas.metadata.rules.claim.StorageClaim.Owner;
import io.barnabas.metadata.rules.claim.StorageClaim.Phase;
import io.barnabas.metadata.rules.claim.StorageClaim.Settling;
import io.barnabas.metadata.rules.claim.StorageClaim.State;
import io.barnabas.metadata.rules.claim.StorageClaim.TakenOver;
import io.barnabas.metadata.rules.claim.StorageClaim.Taking;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a {@link StorageClaim}, as release 0.4.0 reads and writes it. An empty text, a time of 0 and {@link
 * OwnerRecord#NONE} stand for none.
 *
 * @param runs null in a claim of release 0.4.0
 */
record ClaimForm(
        String storageId,
        State state,
        OwnerRecord last,
        OwnerRecord pending,
        List<String> objectors,
        ConflictForm conflict,
        DecisionForm decision,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<Renewals.Run> runs) {

    record ConflictForm(String id, String ownerNodes, boolean wasRunning, List<Long> undone) {}

    /** The take-over or fork that is under way, or else the last one. */
    record DecisionForm(long doneMs, String forkId, boolean keepsUploads) {}

    static ClaimForm of(StorageClaim claim) {
        Conflict conflict = claim.conflict().orElse(new Conflict("", "", false));
        return new ClaimForm(
                claim.storageId(),
                claim.state(),
                claim.last(),
                claim.renewals().pending().orElse(OwnerRecord.NONE),
                claim.phase() instanceof Owner owner ? owner.objectors() : List.of(),
                new ConflictForm(conflict.id(), conflict.ownerNodes(), conflict.wasRunning(), claim.undone()),
                claim.lastChange().map(ClaimForm::finished).orElseGet(() -> unfinished(claim.phase())),
                claim.renewals().earlierRuns());
    }

    private static DecisionForm finished(Change change) {
        return switch (change) {
            case TakenOver taken -> new DecisionForm(taken.doneMs(), "", taken.keepsUploads());
            case Forked fork -> new DecisionForm(fork.doneMs(), fork.forkId(), false);
        };
    }

    private static DecisionForm unfinished(Phase phase) {
        return switch (phase) {
            case Taking taking -> new DecisionForm(0, "", taking.keepsUploads());
            case Settling settling -> new DecisionForm(0, "", settling.keepsUploads());
            case Forking forking -> new DecisionForm(0, forking.forkId(), false);
            case Owner _, Overtaken _ -> new DecisionForm(0, "", false);
        };
    }

    static Optional<StorageClaim> read(String text) {
        return StoredJson.read(text, ClaimForm.class).map(ClaimForm::claim);
    }

    private StorageClaim claim() {
        Conflict known = new Conflict(conflict.id(), conflict.ownerNodes(), conflict.wasRunning());
        Phase phase = switch (state) {
            case OWNER -> new Owner(objectors);
            case OVERTAKEN -> new Overtaken(known, conflict.undone());
            case TAKING -> new Taking(conflict.undone(), decision.keepsUploads());
            case SETTLING -> new Settling(conflict.undone(), decision.keepsUploads());
            case FORKING ->
                new Forking(
                        decision.forkId(),
                        Optional.of(known).filter(_ -> !conflict.id().isEmpty()),
                        conflict.undone());
        };
        Change change = decision.forkId().isEmpty()
                ? new TakenOver(decision.doneMs(), decision.keepsUploads())
                : new Forked(decision.doneMs(), decision.forkId());
        return new StorageClaim(
                storageId,
                new Renewals(
                        last,
                        Optional.of(pending).filter(OwnerRecord::exists),
                        Objects.requireNonNullElse(runs, List.of())),
                phase,
                Optional.of(change).filter(_ -> decision.doneMs() > 0));
    }
}
