package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.SafetyCommand.BeginRedrive;
import io.barnabas.metadata.rules.SafetyCommand.ChangeStuckLetters;
import io.barnabas.metadata.rules.SafetyCommand.ConfirmSettings;
import io.barnabas.metadata.rules.SafetyCommand.DoubtSettings;
import io.barnabas.metadata.rules.SafetyCommand.EndChoiceOfReplicas;
import io.barnabas.metadata.rules.SafetyCommand.EndRedrive;
import io.barnabas.metadata.rules.SafetyCommand.FinishRecovery;
import io.barnabas.metadata.rules.SafetyCommand.ReplaceClaim;
import io.barnabas.metadata.rules.SafetyCommand.ReportRefusedNode;
import io.barnabas.metadata.rules.SafetyCommand.ReportRejoin;
import io.barnabas.metadata.rules.SafetyCommand.ResolveDifference;
import io.barnabas.metadata.rules.SafetyCommand.StoreDifference;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.SafetySettings;
import io.barnabas.metadata.rules.image.SafetyState;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** Applies {@link SafetyCommand}s, and translates them for a cluster that is still at level 10. */
public final class SafetyRules {

    public static final String CLAIM_CHANGED = "the claim to the remote storage has changed meanwhile";

    private SafetyRules() {}

    static Outcome apply(MetadataImage image, SafetyCommand command, long index) {
        MetadataImage next = image.withSafety(changed(image, image.safety(), command));
        return command instanceof ReplaceClaim replace
                ? replaceClaim(
                        image,
                        image.safety().claim(),
                        replace.expected(),
                        next,
                        next.safety().claim(),
                        replace.historySeed(),
                        index)
                : new Outcome.Changed(next, new CommandReply.Done());
    }

    /** At level 10, all releases compare the texts. Later, a command that was on its way meets a claim that has none. */
    static Outcome apply(MetadataImage image, MetadataCommand.ReplaceStorageClaim replace, long index) {
        MetadataImage next =
                image.withConfigs(SafetySettings.CLAIM.resource(), Map.of(SafetySettings.CLAIM_KEY, replace.claim()));
        return image.has(FeatureLevels.Feature.TYPED_STATE)
                ? replaceClaim(
                        image,
                        image.safety().claim(),
                        StorageClaim.parse(replace.expected()),
                        next,
                        next.safety().claim(),
                        replace.historySeed(),
                        index)
                : replaceClaim(
                        image,
                        claimText(image),
                        replace.expected(),
                        next,
                        replace.claim(),
                        replace.historySeed(),
                        index);
    }

    private static String claimText(MetadataImage image) {
        return image.settingsOf(SafetySettings.CLAIM.resource()).getOrDefault(SafetySettings.CLAIM_KEY, "");
    }

    private static <T> Outcome replaceClaim(
            MetadataImage image,
            T present,
            T expected,
            MetadataImage next,
            T wanted,
            Optional<Long> historySeed,
            long index) {
        if (present.equals(wanted)) {
            return new Outcome.Changed(image, new CommandReply.Done());
        } else if (!present.equals(expected)) {
            return new Outcome.Refused(Refusal.INVALID_REQUEST, CLAIM_CHANGED);
        }
        return historySeed
                .map(seed -> HistoryRules.apply(
                        QuorumRecoveryRules.withRepairs(next),
                        new MetadataCommand.BeginHistory(seed, new HistoryCause.Restore()),
                        index))
                .orElseGet(() -> new Outcome.Changed(next, new CommandReply.Done()));
    }

    private static SafetyState changed(MetadataImage image, SafetyState state, SafetyCommand command) {
        RecoveryState recovery = state.recovery();
        return switch (command) {
            case StoreDifference(UUID partitionId, String description) -> {
                Map<UUID, String> next = new HashMap<>(state.differingReplicas());
                next.keySet().removeIf(id -> image.partitionOf(id).isEmpty());
                next.put(partitionId, description);
                yield state.withDifferingReplicas(next);
            }
            case ResolveDifference(UUID partitionId) ->
                state.withDifferingReplicas(
                        TreePMap.from(state.differingReplicas()).minus(partitionId));
            case BeginRedrive(RedriveIntent intent) ->
                state.withRedrives(TreePMap.from(state.redrives()).plus(intent.producerId(), intent));
            case EndRedrive(RedriveIntent intent) ->
                state.withRedrives(TreePMap.from(state.redrives()).minus(intent.producerId()));
            case ChangeStuckLetters change ->
                state.withStuckLetters(Stream.concat(
                        state.stuckLetters().stream().filter(Predicate.not(Set.copyOf(change.removed())::contains)),
                        change.added().stream()));
            case ReplaceClaim replace -> state.withClaim(Optional.of(replace.claim()));
            case DoubtSettings _ -> state.withRecovery(recovery.withSettingsUnconfirmed(true));
            case ConfirmSettings _ -> state.withRecovery(recovery.withSettingsUnconfirmed(false));
            case EndChoiceOfReplicas _ ->
                state.withRecovery(recovery.withUnfinished(recovery.unfinished().map(UnfinishedRecovery::chosen)));
            case FinishRecovery _ -> state.withRecovery(recovery.withUnfinished(Optional.empty()));
            case ReportRefusedNode(int node, boolean isRival, long nowMs) ->
                state.withRecovery(
                        isRival
                                ? recovery.withReports(
                                        recovery.returned(),
                                        TreePMap.from(recovery.rivals()).plus(node, nowMs))
                                : recovery.withReports(
                                        TreePMap.from(recovery.returned()).plus(node, nowMs), recovery.rivals()));
            case ReportRejoin rejoin -> {
                List<Integer> admitted = rejoin.admitted().stream().toList();
                yield state.withRecovery(recovery.withRejoin(rejoin.timeMs(), rejoin.left())
                        .withReports(
                                TreePMap.from(recovery.returned()).minusAll(admitted),
                                TreePMap.from(recovery.rivals()).minusAll(admitted)));
            }
        };
    }

    /** Returns a command with the same effect that all nodes understand. It stays valid if the level is raised meanwhile. */
    public static MetadataCommand atLevelOf(MetadataImage image, MetadataCommand command) {
        return command instanceof SafetyCommand typed && !image.has(FeatureLevels.Feature.TYPED_STATE)
                ? atLevel10(image, typed)
                : command;
    }

    private static MetadataCommand atLevel10(MetadataImage image, SafetyCommand typed) {
        SafetyState present = image.safety();
        SafetyState none = SafetyState.NONE;
        return switch (typed) {
            case ReplaceClaim replace ->
                new MetadataCommand.ReplaceStorageClaim(
                        replace.expected().equals(present.claim())
                                ? claimText(image)
                                : replace.expected().map(StorageClaim::text).orElse(""),
                        replace.claim().text(),
                        replace.historySeed());
            // The image may be stale, so what a command names is set or unset whether the image has it or not.
            case StoreDifference store ->
                altering(
                        SafetySettings.DIFFERING_REPLICAS,
                        image,
                        typed,
                        present.withDifferingReplicas(
                                TreePMap.from(present.differingReplicas()).minus(store.partitionId())));
            case ResolveDifference resolve ->
                altering(
                        SafetySettings.DIFFERING_REPLICAS,
                        image,
                        typed,
                        none.withDifferingReplicas(Map.of(resolve.partitionId(), "")));
            case BeginRedrive _ -> altering(SafetySettings.REDRIVES, image, typed, none);
            case EndRedrive(RedriveIntent intent) ->
                altering(SafetySettings.REDRIVES, image, typed, none.withRedrives(Map.of(intent.producerId(), intent)));
            case ChangeStuckLetters change ->
                altering(
                        SafetySettings.STUCK_LETTERS,
                        image,
                        typed,
                        none.withStuckLetters(change.removed().stream()
                                .filter(stuck -> !change.added().contains(stuck))));
            case DoubtSettings _, ReportRefusedNode _ -> altering(SafetySettings.RECOVERY, image, typed, none);
            case ConfirmSettings _ ->
                altering(
                        SafetySettings.RECOVERY,
                        image,
                        typed,
                        none.withRecovery(RecoveryState.NONE.withSettingsUnconfirmed(true)));
            case EndChoiceOfReplicas _, FinishRecovery _, ReportRejoin _ ->
                altering(SafetySettings.RECOVERY, image, typed, present);
        };
    }

    /** Returns the change of settings that a command makes in a state. */
    private static MetadataCommand altering(
            SafetySettings part, MetadataImage image, SafetyCommand command, SafetyState state) {
        Map<String, String> before = part.of(state);
        Map<String, String> after = part.of(changed(image, state, command));
        Map<String, String> set = new HashMap<>(after);
        set.entrySet().removeAll(before.entrySet());
        return new MetadataCommand.AlterConfigs(
                part.resource(),
                set,
                before.keySet().stream()
                        .filter(key -> !after.containsKey(key))
                        .sorted()
                        .toList());
    }
}
