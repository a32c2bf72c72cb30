package io.barnabas.chaos.rules.everything;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All facts by which a plan is judged.
 *
 * @param endOffsets in the order of their requests
 * @param state empty if the cluster did not become healthy
 * @param lastStatus the last report of {@code status}
 */
public record Observations(
        List<Write> writes,
        List<EndOffset> endOffsets,
        List<Excuse> excuses,
        Copies copies,
        Optional<FinalState> state,
        String lastStatus,
        Processes processes) {

    /**
     * The keys of the records on the nodes' disks, including the files that are set aside.
     *
     * @param counts the number of disks that have a record at the end
     * @param reduced the records of which the operator has removed a copy
     * @param destroyed the records of which the operator has removed the last copy
     */
    public record Copies(Map<String, Integer> counts, Set<String> reduced, Set<String> destroyed) {}

    /**
     * The processes of the nodes.
     *
     * @param crashesMs the times at which the plan has killed one
     * @param failures the ends that the plan does not explain, and the nodes that ran out of memory
     */
    public record Processes(int started, List<Long> crashesMs, List<String> failures) {}

    /** Returns the kinds of the excuses that cover a topic at a time. */
    Set<Excuse.Kind> excuses(String topic, long atMs) {
        return excuses.stream()
                .filter(excuse -> excuse.covers(topic, atMs))
                .map(Excuse::kind)
                .collect(Collectors.toSet());
    }
}
