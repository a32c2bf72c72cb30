package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.codec.Tag;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the nodes remember in order not to delete, repeat or overwrite records. Clients can neither see nor change it.
 *
 * @param differingReplicas by partition id, how its replicas are known to differ
 * @param redrives the unsettled batches of redrives, by their producer ids
 * @param stuckLetters sorted by their topic ids
 * @param claim the claim to the directory in the remote storage
 */
public record SafetyState(
        @Tag(1) Map<UUID, String> differingReplicas,
        @Tag(2) Map<Long, RedriveIntent> redrives,
        @Tag(3) List<StuckLetters> stuckLetters,
        @Tag(4) Optional<StorageClaim> claim,
        @Tag(5) RecoveryState recovery) {

    public static final SafetyState NONE =
            new SafetyState(Map.of(), Map.of(), List.of(), Optional.empty(), RecoveryState.NONE);

    public SafetyState {
        differingReplicas = Map.copyOf(differingReplicas);
        redrives = Map.copyOf(redrives);
        stuckLetters = stuckLetters.stream()
                .distinct()
                .sorted(Comparator.comparing(StuckLetters::topicId).thenComparing(StuckLetters::partition))
                .toList();
    }

    public SafetyState withDifferingReplicas(Map<UUID, String> next) {
        return new SafetyState(next, redrives, stuckLetters, claim, recovery);
    }

    public SafetyState withRedrives(Map<Long, RedriveIntent> next) {
        return new SafetyState(differingReplicas, next, stuckLetters, claim, recovery);
    }

    public SafetyState withStuckLetters(Stream<StuckLetters> next) {
        return new SafetyState(differingReplicas, redrives, next.toList(), claim, recovery);
    }

    public SafetyState withClaim(Optional<StorageClaim> next) {
        return new SafetyState(differingReplicas, redrives, stuckLetters, next, recovery);
    }

    public SafetyState withRecovery(RecoveryState next) {
        return new SafetyState(differingReplicas, redrives, stuckLetters, claim, next);
    }
}
