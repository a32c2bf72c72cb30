package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.Write;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that a producer id belongs to one client, and that a schema keeps its id. */
public final class IdsUnique extends FactChecker {

    private static final String SCHEMAS = "_schemas";

    public IdsUnique() {
        super("no producer id or schema id gets a second meaning");
    }

    @Override
    public void check(Facts facts) {
        if (facts.all(Excuse.class).stream().noneMatch(excuse -> excuse.kind() == Excuse.Kind.OUTDATED_DISK)) {
            facts.first(Fact.Stored.class).ifPresent(stored -> checkProducers(stored, facts));
        }
        Map<Integer, Fact.Registration> byId = new HashMap<>();
        for (Fact.Registration registration : facts.all(Fact.Registration.class)) {
            Fact.Registration earlier = byId.putIfAbsent(registration.id(), registration);
            require(earlier == null || mayBeReused(earlier, facts), () -> earlier + " is followed by " + registration);
            for (Fact.FinalState state : facts.all(Fact.FinalState.class)) {
                String schema = state.schemas().get(registration.id());
                require(
                        schema == null
                                ? !facts.excuses(SCHEMAS, registration.sentMs()).isEmpty()
                                : schema.equals(registration.schema()) || mayBeReused(registration, facts),
                        () -> registration + " is now " + (schema == null ? "missing" : schema));
            }
        }
    }

    private void checkProducers(Fact.Stored stored, Facts facts) {
        Map<Long, Set<String>> clients = new TreeMap<>();
        for (Write write : facts.writes()) {
            // The scheduler writes a scheduled record a second time.
            if (write.isCommitted() && write.is(Write.Kind.PLAIN)) {
                for (long id : stored.producerIds().getOrDefault(write.key(), Set.of())) {
                    clients.computeIfAbsent(id, _ -> new TreeSet<>())
                            .add(write.origin().client());
                }
            }
        }
        clients.forEach(
                (id, names) -> require(names.size() == 1, () -> "the producer id " + id + " was used by " + names));
    }

    /** A failover and a recovery skip ids. An old copy of a disk may go unnoticed. */
    private static boolean mayBeReused(Fact.Registration registration, Facts facts) {
        return !Set.of(
                        Excuse.Kind.FAILOVER,
                        Excuse.Kind.QUORUM_RECOVERY,
                        Excuse.Kind.CHOSEN_RECOVERY,
                        Excuse.Kind.ADVISED_RECOVERY)
                .containsAll(facts.excuses(SCHEMAS, registration.sentMs()));
    }
}
