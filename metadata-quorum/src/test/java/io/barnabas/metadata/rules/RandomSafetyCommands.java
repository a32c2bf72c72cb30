package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.Renewals;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/** Draws every kind of {@link SafetyCommand}, from few values so that they meet. */
public record RandomSafetyCommands(SplittableRandom random) {

    public SafetyCommand next(MetadataImage image) {
        return switch (random.nextInt(12)) {
            case 0 -> new SafetyCommand.StoreDifference(id(), "key " + number());
            case 1 -> new SafetyCommand.ResolveDifference(id());
            case 2 -> new SafetyCommand.BeginRedrive(intent());
            case 3 -> new SafetyCommand.EndRedrive(intent());
            case 4 -> new SafetyCommand.ChangeStuckLetters(List.of(stuck()), List.of(stuck(), stuck()));
            case 5 ->
                new SafetyCommand.ReplaceClaim(
                        random.nextInt(4) == 0 ? maybe(claim()) : image.safety().claim(), claim(), Optional.empty());
            case 6 -> new SafetyCommand.DoubtSettings();
            case 7 -> new SafetyCommand.ConfirmSettings();
            case 8 -> new SafetyCommand.EndChoiceOfReplicas();
            case 9 -> new SafetyCommand.FinishRecovery();
            case 10 -> new SafetyCommand.ReportRefusedNode(number(), random.nextBoolean(), number());
            default ->
                new SafetyCommand.ReportRejoin(maybe(number()), random.nextLong(100), maybe("history " + number()));
        };
    }

    /** Returns the beginning of a recovery, which no command makes. */
    public RecoveryState recovery() {
        return RecoveryState.begun(
                new UnfinishedRecovery(
                        number(),
                        maybe(7L),
                        true,
                        Map.of(number(), "h:1"),
                        Map.of(id(), 3),
                        Map.of(id(), Set.of(0, 11)),
                        Map.of(id(), Set.of(number())),
                        Map.of(id(), Set.of(number())),
                        maybe("a, b")),
                Map.of(number(), "h:2"));
    }

    private StorageClaim claim() {
        StorageClaim.Conflict conflict = new StorageClaim.Conflict("c", "h:3", random.nextBoolean());
        List<Long> undone = maybe(5L).stream().toList();
        StorageClaim.Phase phase = switch (random.nextInt(5)) {
            case 0 -> new StorageClaim.Owner(maybe("h:4").stream().toList());
            case 1 -> new StorageClaim.Overtaken(conflict, undone);
            case 2 -> new StorageClaim.Taking(undone, random.nextBoolean());
            case 3 -> new StorageClaim.Settling(undone, random.nextBoolean());
            default -> new StorageClaim.Forking("fork", maybe(conflict), undone);
        };
        StorageClaim.Change change = phase instanceof StorageClaim.Forking
                ? new StorageClaim.Forked(9, "fork")
                : new StorageClaim.TakenOver(9, random.nextBoolean());
        boolean mayHaveChanged = phase instanceof StorageClaim.Forking || phase instanceof StorageClaim.Owner;
        return new StorageClaim(
                "id",
                new Renewals(
                        maybe(owner()).orElse(OwnerRecord.NONE),
                        maybe(owner()),
                        maybe(new Renewals.Run("run", 2)).stream().toList()),
                phase,
                maybe(change).filter(_ -> mayHaveChanged));
    }

    private OwnerRecord owner() {
        return new OwnerRecord(
                1 + number(),
                "token",
                1,
                2,
                "h:5",
                number() - 1,
                maybe(5L).stream().toList(),
                maybe(new OwnerRecord.Descent("run", "", Map.of(5L, "before"))).orElse(null));
    }

    private RedriveIntent intent() {
        return new RedriveIntent(
                number(),
                id(),
                id(),
                number(),
                new RedriveIntent.Letters(
                        "g", "dlq.g", number(), List.of(new RedriveIntent.Range(0, number())), "jobs", number()));
    }

    private StuckLetters stuck() {
        return new StuckLetters(id(), number());
    }

    private UUID id() {
        return new UUID(1, number());
    }

    private int number() {
        return random.nextInt(3);
    }

    private <T> Optional<T> maybe(T value) {
        return random.nextBoolean() ? Optional.of(value) : Optional.empty();
    }
}
