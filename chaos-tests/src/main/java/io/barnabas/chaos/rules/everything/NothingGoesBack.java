package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/** Checks end offsets, the progress of groups, producer ids and schema ids. */
final class NothingGoesBack {

    private static final String SCHEMAS = "_schemas";

    private final Observations seen;
    private final Findings findings = new Findings(
            "no end offset goes back, no group skips input, and no producer id or schema id gets a second meaning");

    private NothingGoesBack(Observations seen) {
        this.seen = seen;
    }

    static Findings of(Observations seen) {
        NothingGoesBack check = new NothingGoesBack(seen);
        check.endOffsets();
        check.producerIds();
        check.schemaIds();
        seen.wholeState().ifPresent(state -> {
            check.schemasKept(state);
            if (state.isCommitted()) {
                for (Write write : seen.acknowledged()) {
                    check.processed(write, state);
                    check.taken(write, state);
                }
            }
        });
        return check.findings;
    }

    private void endOffsets() {
        Map<TopicPartition, TreeMap<Integer, EndOffset>> latest = new HashMap<>();
        for (EndOffset end : seen.answers().endOffsets()) {
            TreeMap<Integer, EndOffset> byEpoch = latest.computeIfAbsent(end.partition(), _ -> new TreeMap<>());
            // A former leader may still answer, with the end of its own epoch.
            EndOffset before = Optional.ofNullable(byEpoch.floorEntry(end.leaderEpoch()))
                    .or(() -> Optional.ofNullable(byEpoch.firstEntry()))
                    .map(Map.Entry::getValue)
                    .orElse(end);
            findings.checked();
            boolean isExcused =
                    end.askedMs() + EndOffset.TIMEOUT_MS >= seen.answers().firstLossMs()
                            && !Set.of(Excuse.Kind.EXPIRED)
                                    .containsAll(seen.excuses(end.partition().topic(), before.askedMs()));
            if (end.offset() < before.offset() && !isExcused) {
                findings.broken(before + " is followed by " + end, Place.of(end.partition(), end.offset()));
            }
            byEpoch.put(end.leaderEpoch(), end);
        }
    }

    private void processed(Write write, FinalState state) {
        Set<Excuse.Kind> excuses = seen.excuses(write.topic(), 0);
        for (FinalState.Position input : state.find(write.key())) {
            Long position = state.positions().get(input.partition());
            if (position != null && !excuses.contains(Excuse.Kind.DELETED)) {
                findings.checked();
                int expected = input.offset() < position ? 1 : 0;
                int copies = state.find(FinalState.COPY + write.key()).size();
                boolean mayRepeat = excuses.contains(Excuse.Kind.FAILOVER)
                        || seen.excuses(Excuse.groupOf(write.topic()), write.sentMs())
                                .contains(Excuse.Kind.OFFSETS_EXPIRED);
                if (mayRepeat ? copies < expected : copies != expected) {
                    write.report(
                            findings, "was processed " + copies + " times, and the group is at offset " + position);
                }
            }
        }
    }

    private void taken(Write write, FinalState state) {
        Set<String> taken = seen.answers().taken().get(write.topic());
        if (taken != null && !state.find(write.key()).isEmpty()) {
            findings.checked();
            if (!taken.contains(write.key())) {
                write.report(findings, "was never delivered to the share group");
            }
        }
    }

    private void producerIds() {
        if (seen.excuses().stream().noneMatch(excuse -> excuse.kind() == Excuse.Kind.OUTDATED_DISK)) {
            seen.answers().producers().forEach((id, clients) -> {
                findings.checked();
                if (clients.size() > 1) {
                    findings.broken(
                            "the producer id " + id + " was used by " + new TreeSet<>(clients), Place.of("cluster"));
                }
            });
        }
    }

    private void schemaIds() {
        Map<Integer, Answers.Registration> byId = new HashMap<>();
        for (Answers.Registration registration : seen.answers().registrations()) {
            findings.checked();
            Answers.Registration earlier = byId.putIfAbsent(registration.id(), registration);
            if (earlier != null && !mayBeReused(earlier)) {
                findings.broken(earlier + " is followed by " + registration, Place.of(SCHEMAS));
            }
        }
    }

    private void schemasKept(FinalState state) {
        for (Answers.Registration registration : seen.answers().registrations()) {
            findings.checked();
            String schema = state.schemas().get(registration.id());
            boolean isRight = schema == null
                    ? !seen.excuses(SCHEMAS, registration.sentMs()).isEmpty()
                    : schema.equals(registration.schema()) || mayBeReused(registration);
            if (!isRight) {
                findings.broken(registration + " is now " + (schema == null ? "missing" : schema), Place.of(SCHEMAS));
            }
        }
    }

    /** A failover and a recovery of the quorum skip ids. The other losses do not. */
    private boolean mayBeReused(Answers.Registration registration) {
        return !Set.of(Excuse.Kind.FAILOVER, Excuse.Kind.QUORUM_RECOVERY)
                .containsAll(seen.excuses(SCHEMAS, registration.sentMs()));
    }
}
