package io.barnabas.net.feature.balance;

import static io.barnabas.net.admin.field.ReportJson.label;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Moves;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceReport.Progress;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metrics of the balancer. Only the leader of the metadata quorum has values; the other nodes report zeros, so that the
 * sum over all nodes is the cluster. All are gauges of what the metadata and the last round say, so they go on after a
 * failover. A counter of ended moves would not: the metadata keep only the last ones.
 */
final class BalanceMetrics {

    private static final Progress NO_RUN = new Progress(false, 0, 0, 0, 0, 0, 0, 0);
    private static final Moves NO_MOVES = new Moves(0, 0, 0, Map.of(), List.of());

    private BalanceMetrics() {}

    /** Returns the metrics of a node that does not lead the quorum. */
    static List<MetricSnapshot> zeros() {
        return of(Optional.empty(), Optional.empty(), List.of());
    }

    /**
     * Returns the metrics of the quorum's leader.
     *
     * @param report the report of the last round; empty when the balancer is off and has nothing to do
     * @param history the moves that have ended last, from the metadata
     */
    static List<MetricSnapshot> ofLeader(Mode mode, Optional<BalanceReport> report, List<Move> history) {
        return of(Optional.of(mode), report, history);
    }

    private static List<MetricSnapshot> of(Optional<Mode> mode, Optional<BalanceReport> report, List<Move> history) {
        List<MetricSnapshot> all = new ArrayList<>();
        Family modes = new Family(Metric.BALANCE_MODE);
        for (Mode one : Mode.values()) {
            modes.add(mode.equals(Optional.of(one)) ? 1 : 0, label(one));
        }
        all.add(modes.snapshot());
        all.add(Family.gauge(
                Metric.BALANCE_ROUND, report.map(BalanceReport::atMs).orElse(0L) / 1_000.0));
        all.add(moves(
                report.map(BalanceReport::moving).orElse(NO_MOVES),
                report.map(BalanceReport::planned).orElse(NO_MOVES)));
        all.addAll(progress(report.map(BalanceReport::progress).orElse(NO_RUN)));
        all.add(obstacles(report.map(BalanceReport::obstacles).orElse(List.of())));
        all.add(history(history));
        return all;
    }

    private static MetricSnapshot moves(Moves moving, Moves planned) {
        Family moves = new Family(Metric.BALANCE_MOVES);
        for (Move.Reason reason : Move.Reason.values()) {
            moves.add(moving.byReason().getOrDefault(label(reason), 0), "under_way", label(reason));
            moves.add(planned.byReason().getOrDefault(label(reason), 0), "planned", label(reason));
        }
        return moves.snapshot();
    }

    private static List<MetricSnapshot> progress(Progress run) {
        Family moves = new Family(Metric.BALANCE_RUN_MOVES);
        moves.add(run.doneMoves(), "done");
        moves.add(run.totalMoves() - run.doneMoves(), "left");
        Family bytes = new Family(Metric.BALANCE_RUN_BYTES);
        bytes.add(run.doneBytes(), "done");
        bytes.add(run.totalBytes() - run.doneBytes(), "left");
        return List.of(
                moves.snapshot(),
                bytes.snapshot(),
                Family.gauge(Metric.BALANCE_RUN_DONE, run.percent() / 100.0),
                Family.gauge(Metric.BALANCE_RUN_LEFT, run.secondsLeft()));
    }

    private static MetricSnapshot obstacles(List<BalanceReport.Obstacle> all) {
        Family obstacles = new Family(Metric.BALANCE_OBSTACLES);
        for (BalanceReport.Goal goal : BalanceReport.Goal.values()) {
            if (goal == BalanceReport.Goal.OTHER) {
                continue;
            }
            for (Kind kind : Kind.values()) {
                obstacles.add(
                        all.stream()
                                .filter(one -> one.goal() == goal && one.kind() == kind)
                                .count(),
                        label(goal),
                        label(kind));
            }
        }
        return obstacles.snapshot();
    }

    private static MetricSnapshot history(List<Move> history) {
        Family ended = new Family(Metric.BALANCE_HISTORY);
        for (Move.Reason reason : Move.Reason.values()) {
            for (Move.State result : List.of(Move.State.DONE, Move.State.CANCELLED)) {
                ended.add(
                        history.stream()
                                .filter(move -> move.reason() == reason && move.state() == result)
                                .count(),
                        label(reason),
                        label(result));
            }
        }
        return ended.snapshot();
    }
}
