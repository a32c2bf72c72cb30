package io.barnabas.net.admin.message.balance;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The balancer's view of the cluster. Its components are the fields of the JSON that nodes and {@code barnabas balance} give
 * out.
 *
 * @param atMs when the figures were collected
 * @param progress the run that is under way; null when there is none
 * @param moving the moves that are under way, manual ones too
 * @param planned the moves that have not begun
 * @param replicationFactors by topic, the replication factors that were asked for and are not reached yet
 * @param history the moves that have ended last, the newest first
 * @param advice changes that the balancer recommends and does not make by itself, as sentences
 */
public record BalanceReport(
        BalanceSettings.Mode mode,
        long atMs,
        List<Node> nodes,
        @Nullable Progress progress,
        Moves moving,
        Moves planned,
        List<Obstacle> obstacles,
        Map<String, Integer> replicationFactors,
        List<Item> history,
        List<String> advice) {

    /** The reasons for moves by the names that they have in the metadata, which commands do not read. */
    public enum Goal {
        MANUAL,
        LEADERS,
        HEAL,
        DECOMMISSION,
        REPLICATION_FACTOR,
        DISK_FULL,
        RACKS,
        REPLICAS,
        DISK_USE,
        TRAFFIC,
        /** A goal of a later release. */
        @JsonEnumDefaultValue
        OTHER
    }

    /** The reason why a goal is not reached. */
    public record Obstacle(Goal goal, Kind kind, String text) {

        /** The way in which an obstacle goes away. */
        public enum Kind {
            /** By itself, or when a node that is down comes back. */
            WAITING,
            /** When an operator adds a node, makes room or recovers a partition. */
            BLOCKED,
            /** It need not: the cluster is as even as its rules and its partitions allow. */
            NOTE
        }

        /** Whether it keeps a goal from being reached until an operator acts. */
        public boolean blocks(Goal of) {
            return goal == of && kind == Kind.BLOCKED;
        }

        @JsonIgnore
        public boolean isNote() {
            return kind == Kind.NOTE;
        }
    }

    /** The part that a node plays in a plan. */
    public enum NodeState {
        /** It may get replicas and leaders. */
        OPEN,
        /** It keeps its replicas and gets no others. */
        DRAINED,
        /** It is live, but has not reported or has no disk online. */
        SILENT,
        /** It is fenced, and may be restarting. */
        AWAY,
        /** It has been fenced for {@code balance.heal.after.ms}. */
        LOST,
        DECOMMISSIONED
    }

    /** The load of a node. In a plan, leaders are counted by their preferred replicas. */
    public record Load(long replicas, long leaders, long bytes, long bytesPerSecond) {

        public Load withLeaders(long count) {
            return new Load(replicas, count, bytes, bytesPerSecond);
        }
    }

    /** A log directory of a node. */
    public record Disk(int node, String path) {}

    /**
     * One node.
     *
     * @param diskPercent the use of its volumes; -1 when it has not reported
     * @param replicas the replicas that it has now, those that are coming or going included
     * @param load its load when the moves that are under way have ended, but with the partitions that it leads now
     * @param plannedLoad its load when the planned moves have ended too, and the preferred replicas lead
     */
    public record Node(
            int id,
            @Nullable String rack,
            NodeState state,
            boolean voter,
            int diskPercent,
            int replicas,
            Load load,
            Load plannedLoad) {}

    /**
     * The progress of a run.
     *
     * @param requested whether an operator has asked for it
     * @param percent by bytes, or by moves when nothing has to be copied
     * @param secondsLeft an estimate, by the speed so far once there is one
     */
    public record Progress(
            boolean requested,
            long startedMs,
            int doneMoves,
            int totalMoves,
            long doneBytes,
            long totalBytes,
            int percent,
            long secondsLeft) {}

    /**
     * A number of moves.
     *
     * @param bytes the bytes that they copy
     * @param seconds the time that the copying takes at {@code replica.catchup.bytes.per.second}
     * @param byReason the number of moves for each reason
     * @param first the first of them, up to a limit
     */
    public record Moves(int count, long bytes, long seconds, Map<String, Integer> byReason, List<Item> first) {}

    /**
     * One move.
     *
     * @param partition such as {@code orders:0}
     * @param disk the target of a move between the log directories of one node; else null
     * @param startedMs 0 for a move that is only planned, and for a manual one
     * @param endedMs 0 for a move that has not ended
     */
    public record Item(
            String partition,
            List<Integer> from,
            List<Integer> to,
            @Nullable Disk disk,
            Goal reason,
            long bytes,
            long copiedBytes,
            long startedMs,
            long endedMs,
            boolean cancelled) {}
}
