package io.barnabas.net.admin.message;

import io.barnabas.net.common.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing the replicas of a partition.
 *
 * @param fromOffset the first offset that all compared replicas have on their disks
 * @param toOffset the end of the compared records: the last stable offset when the comparison began
 * @param differingKeys the number of keys whose last value is not at the same offset on all replicas
 * @param differingRecords the number of offsets at which replicas have different records
 * @param unexplainedGaps the number of records that only some replicas have, if no replica knows of a compaction
 * @param examples the first few differences, each with one entry for every compared replica
 */
public record Verification(
        List<Replica> replicas,
        long fromOffset,
        long toOffset,
        long differingKeys,
        long differingRecords,
        long unexplainedGaps,
        List<Example> examples) {

    /** The log line for a stored difference, with the partition and the summary. Chaos runs search for it. */
    public static final String DIFFERENCE_LOG = "the replicas of {} differ: {}";

    /** The summary of a result. */
    public enum Outcome {
        EQUAL,
        DIFFERENT,
        /** No difference was proved, but there may be one. */
        INCOMPLETE,
        /** The partition has one replica. */
        UNREPLICATED
    }

    /**
     * One replica. Its offsets are -1 if it has never answered.
     *
     * @param incarnation changes when the replica is replaced
     * @param isStuck whether a transaction is open on this replica that has ended on another one
     * @param problem why the replica was not compared to the end; null if it was
     */
    public record Replica(
            int node,
            long incarnation,
            long lastStableOffset,
            long highWatermark,
            boolean isStuck,
            List<Integer> differsFrom,
            @Nullable String problem) {}

    /**
     * The record that one replica gives a consumer. Keys and values are shortened.
     *
     * @param offset null if the consumer gets no record, or if the key is deleted
     */
    public record Example(
            @Nullable String key,
            int node,
            @Nullable Long offset,
            @Nullable String value) {}

    public Outcome outcome() {
        if (replicas.stream().anyMatch(replica -> !replica.differsFrom().isEmpty())) {
            return Outcome.DIFFERENT;
        } else if (!problems().isEmpty() || unexplainedGaps > 0) {
            return Outcome.INCOMPLETE;
        }
        return replicas.size() == 1 ? Outcome.UNREPLICATED : Outcome.EQUAL;
    }

    /** Returns a clause for each replica that was not compared. */
    public List<String> problems() {
        return replicas.stream()
                .filter(replica -> replica.problem() != null)
                .map(replica -> "the replica on node " + replica.node() + " was not compared: " + replica.problem())
                .toList();
    }

    /** Returns a clause for each kind of difference, without any contents of records. */
    public List<String> differences() {
        List<String> clauses = new ArrayList<>();
        replicas.stream()
                .filter(Replica::isStuck)
                .forEach(replica -> clauses.add("the last stable offset is stuck at " + replica.lastStableOffset()
                        + " on node " + replica.node()));
        if (differingKeys > 0) {
            clauses.add("the last value differs for " + Words.count(differingKeys, "key"));
        }
        if (differingRecords > 0) {
            clauses.add("the records differ at " + Words.count(differingRecords, "offset"));
        }
        if (unexplainedGaps > 0) {
            clauses.add("some replicas lack " + Words.count(unexplainedGaps, "record")
                    + ", which is an error unless the topic was once compacted");
        }
        return clauses;
    }

    /** Returns the differences and the problems as one clause. */
    public String summary() {
        return Stream.concat(differences().stream(), problems().stream()).collect(Collectors.joining("; "));
    }

    /**
     * Returns the replicas to replace so that all equal the source. The preferred leader is first, so that it cannot take
     * the leadership back and pass its records on to the next copy.
     */
    public List<Replica> toReplace(int source) {
        return replicas.stream()
                .filter(replica -> replica.node() != source
                        && (unexplainedGaps > 0 || replica.differsFrom().contains(source)))
                .toList();
    }
}
