package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.SafetyState;
import io.barnabas.metadata.rules.image.StuckLetters;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A change of the {@link SafetyState}. Below level 11, the quorum proposes it as {@link SafetyRules#atLevelOf} returns it. */
public sealed interface SafetyCommand extends MetadataCommand.Guarding {

    /** Notes how the replicas of a partition differ, and forgets the differences of deleted topics. */
    @Tag(150)
    record StoreDifference(@Tag(1) UUID partitionId, @Tag(2) String description) implements SafetyCommand {}

    @Tag(151)
    record ResolveDifference(@Tag(1) UUID partitionId) implements SafetyCommand {}

    @Tag(152)
    record BeginRedrive(@Tag(1) RedriveIntent intent) implements SafetyCommand {}

    @Tag(153)
    record EndRedrive(@Tag(1) RedriveIntent intent) implements SafetyCommand {}

    @Tag(154)
    record ChangeStuckLetters(
            @Tag(1) List<StuckLetters> added, @Tag(2) List<StuckLetters> removed) implements SafetyCommand {}

    /**
     * Replaces the claim to the remote storage, if it is still the expected one. A repeated command succeeds.
     *
     * @param historySeed random, if the cluster is an old copy. It then begins a history that continues after the uploads
     */
    @Tag(155)
    record ReplaceClaim(
            @Tag(1) Optional<StorageClaim> expected,
            @Tag(2) StorageClaim claim,
            @Tag(3) Optional<Long> historySeed) implements SafetyCommand {}

    /** Puts the cluster under the {@link DeletionHold}, because its settings may be outdated. */
    @Tag(156)
    record DoubtSettings() implements SafetyCommand {}

    @Tag(157)
    record ConfirmSettings() implements SafetyCommand {}

    /** Notes that each partition has the replica with which it continues after a recovery of the quorum. */
    @Tag(158)
    record EndChoiceOfReplicas() implements SafetyCommand {}

    @Tag(159)
    record FinishRecovery() implements SafetyCommand {}

    /** Notes that a node was refused, since it has data from before the recovery or belongs to a rival history. */
    @Tag(160)
    record ReportRefusedNode(
            @Tag(1) int node,
            @Tag(2) boolean isRival,
            @Tag(3) long nowMs) implements SafetyCommand {}

    /**
     * Notes that a node has left another history for this one.
     *
     * @param admitted the node, if its refusals are to be forgotten
     * @param left the text of that history, if it is a later one
     */
    @Tag(161)
    record ReportRejoin(
            @Tag(1) Optional<Integer> admitted,
            @Tag(2) long timeMs,
            @Tag(3) Optional<String> left) implements SafetyCommand {}
}
