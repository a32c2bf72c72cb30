package io.barnabas.net.admin.health.rules;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One problem, and what to do about it.
 *
 * @param text a sentence that says what is wrong
 * @param advice what to do, with commands in single quotes; may be empty
 * @param nodes the nodes concerned
 * @param partitions all partitions concerned, such as {@code orders:0}; the text names only the first few
 */
public record Finding(
        Severity severity, Kind kind, String text, String advice, List<Integer> nodes, List<String> partitions) {

    /** The subject of a finding, for programs and as the label of a metric. */
    public enum Kind {
        NO_QUORUM,
        OFFLINE_PARTITIONS,
        UNKNOWN_PARTITIONS,
        NODE_DOWN,
        NODE_SILENT,
        DISK_FULL,
        DISK_NEARLY_FULL,
        DISK_SLOW,
        DIRECTORY_OFFLINE,
        REPLICA_STOPPED,
        REPLICAS_DIFFER,
        UNDER_REPLICATED,
        /** The new replicas of moves are being copied, or do not gain on their leaders. */
        MOVE_BEHIND,
        /** A node is fetching the metadata, or does not gain on the metadata log. */
        METADATA_BEHIND,
        RESTORE_UNFINISHED,
        REMOTE_STORAGE,
        STORAGE_OVERTAKEN,
        STORAGE_OBJECTION,
        FEW_VOTERS,
        FEW_REPLICAS,
        INTERNAL_TOPIC_UNFIT,
        INTERNAL_TOPIC_UNREPLICATED,
        RECOVERED_UNREPLICATED,
        SHUT_OUT_NODE,
        RIVAL_HISTORY,
        SETTINGS_UNCONFIRMED,
        /** A node asks for another retention or durability than the cluster has, or has not reported its own yet. */
        SETTINGS_DIFFER,
        SET_ASIDE,
        LINK_BEHIND,
        LINK_STOPPED,
        LINK_PROBLEM,
        DELIVERY_OVERDUE,
        DELIVERY_REFUSED,
        NEAR_LIMIT,
        DEAD_LETTERS_UNWRITTEN,
        NETWORK_FAULT,
        CLOCK_WRONG,
        TRANSACTION_HANGING,
        COMPACTION_WAITS,
        /** A round of compaction on one node takes more than an hour. */
        COMPACTION_BEHIND,
        OUTDATED_VOTER,

        /** A background task of a node keeps failing, or hangs. */
        TASK_FAILING,
        /** A node has met a bug since it started. */
        INTERNAL_ERROR,
        /** A certificate has to be renewed or cannot be loaded, or the replacement of a CA is unfinished. */
        CERTIFICATE,
        /** The leader of an ordered queue delivers no further keys. */
        QUEUE_BLOCKED,
        /** The table of a topic does not advance, or has a new gap. */
        TABLE,
        /** Only some nodes have a listener. */
        LISTENER_MISSING,
        /** A space uses 90% of one of its totals, or more. */
        SPACE_LIMIT,
        /** A problem of the connection from a command to the nodes, or a kind of a later release. */
        @JsonEnumDefaultValue
        OTHER
    }

    /** Creates a finding that concerns no particular node or partition. */
    public static Finding of(Severity severity, Kind kind, String text, String advice) {
        return new Finding(severity, kind, text, advice, List.of(), List.of());
    }

    /**
     * Returns the finding for a user who may describe the cluster, but only some topics. That user sees the replicas of all topics, as
     * in DescribeLogDirs, but nothing about their records, producers and consumers. A key needs the right to read.
     */
    public Finding restrictedTo(Predicate<String> mayDescribe, Predicate<String> mayRead) {
        String problem = switch (kind) {
            case DEAD_LETTERS_UNWRITTEN -> "Dead letters cannot be written";
            case DELIVERY_OVERDUE, DELIVERY_REFUSED -> "Scheduled records are not delivered";
            case TRANSACTION_HANGING -> "A transaction hangs";
            case QUEUE_BLOCKED -> "A queue is blocked";
            case TABLE -> "A table has a problem";
            default -> "";
        };
        if (!problem.isEmpty() && !topics().allMatch(mayDescribe)) {
            return new Finding(
                    severity, kind, problem + " in a topic that this user may not describe.", "", nodes, List.of());
        }
        return kind == Kind.QUEUE_BLOCKED && !topics().allMatch(mayRead)
                ? new Finding(
                        severity,
                        kind,
                        text,
                        "A user who may read the topic sees the advice, which can name a key",
                        nodes,
                        partitions)
                : this;
    }

    private Stream<String> topics() {
        return partitions.stream().map(name -> name.split(":", 2)[0]);
    }

    /** Returns the text and the advice as one line. */
    public String line() {
        return advice.isEmpty() ? text : text + " " + advice;
    }
}
