package io.barnabas.chaos.rules.everything;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The answers that clients and the operator got during a plan, other than acknowledgements of records.
 *
 * @param endOffsets in the order of their requests
 * @param taken the keys that each topic's share group has received
 */
public record Answers(
        List<EndOffset> endOffsets,
        List<Registration> registrations,
        List<Lookup> lookups,
        List<Success> successes,
        Map<String, Set<String>> taken) {

    /** The id that the registry gave to a new schema. */
    public record Registration(String schema, int id, long sentMs) {}

    /** A complete search for the key of an acknowledged record. */
    public record Lookup(Write write, Optional<FinalState.Position> found) {}

    /** A command that exited with 0, and whether its result was seen afterwards. */
    public record Success(String command, boolean isConfirmed) {}
}
