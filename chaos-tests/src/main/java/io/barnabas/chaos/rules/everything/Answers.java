package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Success;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The answers that clients and the operator got during a plan, other than acknowledgements of records.
 *
 * @param endOffsets in the order of their requests
 * @param rowChanges in the order in which they were sent
 * @param taken the keys that each topic's share group has received
 * @param producers the clients whose records have each producer id
 * @param firstLossMs the time at which the operator first did something that may lose records
 */
public record Answers(
        List<EndOffset> endOffsets,
        List<Registration> registrations,
        List<Lookup> lookups,
        List<Success> successes,
        List<Attempt> attempts,
        List<RowChange> rowChanges,
        Map<String, Set<String>> taken,
        Map<Long, Set<String>> producers,
        long firstLossMs) {

    /** The id that the registry gave to a new schema. */
    public record Registration(String schema, int id, long sentMs) {}

    /** A complete search for the key of an acknowledged record. */
    public record Lookup(Write write, Optional<FinalState.Position> found) {}
}
