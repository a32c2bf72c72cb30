package io.barnabas.chaos.rules.everything;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All facts by which a plan is judged.
 *
 * @param state empty if the cluster did not become healthy
 * @param unresolved the problems that the cluster or its link still reported at the end
 */
public record Observations(
        List<Write> writes,
        Answers answers,
        List<Excuse> excuses,
        Copies copies,
        Optional<FinalState> state,
        List<String> unresolved,
        Processes processes) {

    /**
     * The keys of the records on the disks, including the files that are set aside.
     *
     * @param counts the number of the primary cluster's disks that have a record at the end
     * @param uploaded the records in the primary cluster's bucket
     * @param elsewhere the records that the other cluster has
     * @param reduced the records of which the operator has removed a copy
     * @param destroyed the records of which the operator has removed the last copy
     */
    public record Copies(
            Map<String, Integer> counts,
            Set<String> uploaded,
            Set<String> elsewhere,
            Set<String> reduced,
            Set<String> destroyed) {

        boolean exist(String key) {
            return counts.containsKey(key) || uploaded.contains(key) || elsewhere.contains(key);
        }
    }

    /**
     * The processes of the nodes.
     *
     * @param crashesMs the times at which the plan has killed one
     * @param failures the ends that the plan does not explain, and the nodes that ran out of memory
     */
    public record Processes(int started, List<Long> crashesMs, List<String> failures) {

        public Processes and(Processes other) {
            return new Processes(
                    started + other.started,
                    Stream.concat(crashesMs.stream(), other.crashesMs.stream()).toList(),
                    Stream.concat(failures.stream(), other.failures.stream()).toList());
        }
    }

    /** Returns the kinds of the excuses that cover a topic at a time. */
    Set<Excuse.Kind> excuses(String topic, long atMs) {
        return excuses.stream()
                .filter(excuse -> excuse.covers(topic, atMs))
                .map(Excuse::kind)
                .collect(Collectors.toSet());
    }

    Set<Excuse.Kind> excuses(Write write) {
        return excuses(write.topic(), write.sentMs());
    }

    /** Returns the acknowledged records that have neither expired nor been deleted with their topic. */
    List<Write> acknowledged() {
        return writes.stream()
                .filter(write -> !write.isAborted())
                .filter(write -> Collections.disjoint(excuses(write), Set.of(Excuse.Kind.DELETED, Excuse.Kind.EXPIRED)))
                .toList();
    }

    /** Returns the final state if all of it could be read. Records that could not be read are not known to be lost. */
    Optional<FinalState> wholeState() {
        return state.filter(present -> present.failures().isEmpty());
    }
}
