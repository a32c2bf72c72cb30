package io.barnabas.cli.balance;

import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Goal;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts the parts of the balancer's report into words. */
public final class BalanceText {

    /** The goals whose obstacles {@code status} shows. The others only leave the cluster uneven. */
    private static final Set<Goal> URGENT =
            Set.of(Goal.HEAL, Goal.DECOMMISSION, Goal.REPLICATION_FACTOR, Goal.DISK_FULL);

    private BalanceText() {}

    /** Returns the lines that {@code barnabas status} adds; none while the balancer has nothing to do. */
    public static List<String> statusLines(BalanceReport report) {
        List<String> lines = new ArrayList<>();
        progress(report).ifPresent(lines::add);
        report.obstacles().stream()
                .filter(obstacle -> URGENT.contains(obstacle.goal()))
                .forEach(obstacle -> lines.add(obstacle.text()));
        return lines;
    }

    static Optional<String> progress(BalanceReport report) {
        return Optional.ofNullable(report.progress())
                .filter(run -> run.doneMoves() < run.totalMoves())
                .map(run -> "Moving partitions: " + run.percent() + " %, " + run.doneMoves() + " of "
                        + Words.count(run.totalMoves(), "move") + ", " + Words.size(run.doneBytes()) + " of "
                        + Words.size(run.totalBytes()) + ", about " + seconds(run.secondsLeft()) + " left");
    }

    /** Returns the obstacles that hold work up. */
    static List<String> waits(BalanceReport report) {
        return report.obstacles().stream()
                .filter(obstacle -> !obstacle.isNote())
                .map(Obstacle::text)
                .toList();
    }

    /** Returns, for example, "12 moves, 1.5 GB to copy, about 20 seconds". */
    public static String summary(BalanceReport.Moves moves) {
        return Words.count(moves.count(), "move") + ", "
                + (moves.bytes() == 0
                        ? "nothing to copy"
                        : Words.size(moves.bytes()) + " to copy, about " + seconds(moves.seconds()));
    }

    private static String seconds(long seconds) {
        return Words.duration(Duration.ofSeconds(Math.max(1, seconds)));
    }

    /** Returns, for example, "1,2,3 -> 1,2,4". */
    static String way(BalanceReport.Item move) {
        if (move.disk() != null) {
            return "node " + move.disk().node() + " -> " + move.disk().path();
        }
        return move.from().equals(move.to())
                ? "leader -> " + move.to().getFirst()
                : nodes(move.from()) + " -> " + nodes(move.to());
    }

    private static String nodes(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String reason(Goal reason) {
        return switch (reason) {
            case MANUAL -> "moved by hand";
            case LEADERS -> "even leaders";
            case HEAL -> "node lost";
            case DECOMMISSION -> "decommission";
            case REPLICATION_FACTOR -> "replication factor";
            case DISK_FULL -> "disk too full";
            case RACKS -> "spread over racks";
            case REPLICAS -> "even replicas";
            case DISK_USE -> "even disk use";
            case TRAFFIC -> "even traffic";
            case OTHER -> "other";
        };
    }
}
