package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The checks of every plan. They know what clients did and what the cluster reported, and nothing about single actions. */
public final class GeneralChecks {

    /** A replica stores its high watermark every 5 s, and a record needs some time to be committed. */
    private static final long UNSTORED_COMMIT_MS = 8_000;

    private final Observations seen;
    private final List<Write> acknowledged;

    private GeneralChecks(Observations seen) {
        this.seen = seen;
        this.acknowledged = seen.writes().stream()
                .filter(write -> !write.isAborted() && !excuses(write).contains(Excuse.Kind.DELETED))
                .toList();
    }

    public static List<Judgement> of(Observations seen) {
        GeneralChecks checks = new GeneralChecks(seen);
        return Stream.of(
                        checks.readOnce(),
                        checks.neverErased(),
                        checks.nothingGoesBack(),
                        checks.reportsAreTrue(),
                        checks.heals(),
                        checks.nodesRun())
                .map(Findings::judgement)
                .toList();
    }

    private Set<Excuse.Kind> excuses(Write write) {
        return seen.excuses(write.topic(), write.sentMs());
    }

    private Findings readOnce() {
        Findings findings = new Findings(
                "an acknowledged record is read once, at its offset, unless its loss was allowed and announced");
        // Records that could not be read are not known to be lost.
        seen.state().filter(state -> state.failures().isEmpty()).ifPresent(state -> {
            for (Write write : acknowledged) {
                findings.checked();
                problem(write, state.find(write.key())).ifPresent(problem -> broken(findings, write, problem));
            }
            seen.writes().stream()
                    .filter(write -> write.isAborted()
                            && state.isCommitted()
                            && !state.find(write.key()).isEmpty())
                    .forEach(write -> broken(findings, write, "was aborted, but is read"));
        });
        return findings;
    }

    private Optional<String> problem(Write write, List<FinalState.Position> found) {
        Set<Excuse.Kind> excuses = excuses(write);
        if (found.isEmpty()) {
            boolean isAllowed = seen.excuses().stream()
                    .anyMatch(excuse -> excuse.allowsLossOf(write, seen.copies().reduced()));
            return Optional.of(
                            excuses.isEmpty()
                                    ? "is missing, and no loss was announced"
                                    : "is missing, although it lost no copy")
                    .filter(_ -> !isAllowed);
        }
        // A scheduled record is delivered again if the note of its delivery is lost.
        boolean isRight = write.hasOffset()
                ? found.equals(List.of(
                        new FinalState.Position(new TopicPartition(write.topic(), write.partition()), write.offset())))
                : found.size() == 1 || !excuses.isEmpty();
        return isRight ? Optional.empty() : Optional.of("is read at " + found);
    }

    private Findings neverErased() {
        Findings findings = new Findings("the last copy of a record is never erased");
        for (Write write : acknowledged) {
            // A scheduled record is erased when it is delivered, so it is covered only by the first check.
            if (write.hasOffset() && !seen.copies().destroyed().contains(write.key()) && !mayBeTruncated(write)) {
                findings.checked();
                if (!seen.copies().counts().containsKey(write.key())) {
                    broken(findings, write, "is on no disk");
                }
            }
        }
        return findings;
    }

    /** After a crash, a follower does not know that its last records were committed, so it lets an outdated leader remove them. */
    private boolean mayBeTruncated(Write write) {
        return excuses(write).contains(Excuse.Kind.OUTDATED_DISK)
                && seen.copies().reduced().contains(write.key())
                && seen.processes().crashesMs().stream()
                        .anyMatch(ms -> ms >= write.sentMs() && ms - write.sentMs() < UNSTORED_COMMIT_MS);
    }

    private Findings nothingGoesBack() {
        Findings findings = new Findings("no end offset goes back, and an application processes each record once");
        Map<TopicPartition, TreeMap<Integer, EndOffset>> latest = new HashMap<>();
        for (EndOffset end : seen.endOffsets()) {
            TreeMap<Integer, EndOffset> byEpoch = latest.computeIfAbsent(end.partition(), _ -> new TreeMap<>());
            // A former leader may still answer, with the end of its own epoch.
            EndOffset before = Optional.ofNullable(byEpoch.floorEntry(end.leaderEpoch()))
                    .or(() -> Optional.ofNullable(byEpoch.firstEntry()))
                    .map(Map.Entry::getValue)
                    .orElse(end);
            findings.checked();
            if (end.offset() < before.offset()
                    && seen.excuses(end.partition().topic(), before.askedMs()).isEmpty()) {
                findings.broken(before + " is followed by " + end, Place.of(end.partition(), end.offset()));
            }
            byEpoch.put(end.leaderEpoch(), end);
        }
        seen.state()
                .filter(state -> state.isCommitted() && state.failures().isEmpty())
                .ifPresent(state -> processedOnce(state, findings));
        return findings;
    }

    private void processedOnce(FinalState state, Findings findings) {
        for (Write write : acknowledged) {
            for (FinalState.Position input : state.find(write.key())) {
                Long position = state.positions().get(input.partition());
                if (position != null && seen.excuses(write.topic(), 0).isEmpty()) {
                    findings.checked();
                    int copies = state.find(FinalState.COPY + write.key()).size();
                    if (copies != (input.offset() < position ? 1 : 0)) {
                        broken(
                                findings,
                                write,
                                "was processed " + copies + " times, and the group is at offset " + position);
                    }
                }
            }
        }
    }

    private Findings reportsAreTrue() {
        Findings findings = new Findings(
                "when status exits with 0, clients can write and read, and each replica in the ISR has all records");
        seen.state().ifPresent(state -> {
            findings.checked(state.inSync().size());
            state.failures().forEach(failure -> findings.broken(failure, Place.of("cluster")));
            for (Write write : acknowledged) {
                for (FinalState.Position position : state.find(write.key())) {
                    findings.checked();
                    int disks = seen.copies().counts().getOrDefault(write.key(), 0);
                    int inSync = state.inSync().getOrDefault(position.partition(), 0);
                    if (disks < inSync) {
                        broken(findings, write, "is on " + disks + " disks, but the ISR has " + inSync + " replicas");
                    }
                }
            }
        });
        return findings;
    }

    private Findings heals() {
        Findings findings =
                new Findings("the cluster becomes healthy by itself, or by the commands that status advises");
        findings.checked();
        if (seen.state().isEmpty()) {
            findings.broken(seen.lastStatus(), Place.of("cluster"));
        }
        return findings;
    }

    private Findings nodesRun() {
        Findings findings =
                new Findings("no node runs out of memory, or ends for a reason that the plan does not explain");
        findings.checked(seen.processes().started());
        seen.processes().failures().forEach(failure -> findings.broken(failure, Place.of("cluster")));
        return findings;
    }

    private static void broken(Findings findings, Write write, String problem) {
        findings.broken(write.describe() + " " + problem, Place.of(write.topic()));
    }
}
