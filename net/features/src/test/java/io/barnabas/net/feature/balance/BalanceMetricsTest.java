package io.barnabas.net.feature.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.Goal;
import io.barnabas.net.admin.message.balance.BalanceReport.Moves;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceReport.Progress;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BalanceMetricsTest {

    private static final Move MOVE = Move.manual(new UUID(1, 1), "orders", List.of(1), List.of(2));
    private static final List<Move> HISTORY = List.of(
            MOVE.ended(Move.State.DONE, 1), MOVE.ended(Move.State.CANCELLED, 2), MOVE.ended(Move.State.DONE, 3));

    /** Returns the values that are not zero, by the end of the name and the values of the labels. */
    private static Map<String, Double> values(List<MetricSnapshot> metrics) {
        Map<String, Double> values = new HashMap<>();
        for (MetricSnapshot metric : metrics) {
            String name = metric.getMetadata().getName().replace("barnabas_balance_", "");
            ((GaugeSnapshot) metric)
                    .getDataPoints().stream()
                            .filter(point -> point.getValue() != 0)
                            .forEach(point -> values.put(
                                    name
                                            + point.getLabels().stream()
                                                    .map(Label::getValue)
                                                    .toList(),
                                    point.getValue()));
        }
        return values;
    }

    @Test
    void theLeaderReportsItsLastRound() {
        BalanceReport report = new BalanceReport(
                Mode.ALL,
                5_000,
                List.of(),
                new Progress(false, 1_000, 3, 10, 250, 1_000, 25, 12),
                new Moves(2, 300, 1, Map.of("heal", 2), List.of()),
                new Moves(5, 500, 1, Map.of("heal", 1, "disk_use", 4), List.of()),
                List.of(
                        new Obstacle(Goal.HEAL, Kind.BLOCKED, "no room"),
                        new Obstacle(Goal.HEAL, Kind.BLOCKED, "no leader"),
                        new Obstacle(Goal.TRAFFIC, Kind.NOTE, "still measured")),
                Map.of(),
                List.of(),
                List.of());

        assertThat(values(BalanceMetrics.ofLeader(Mode.ALL, Optional.of(report), List.of())))
                .containsOnly(
                        entry("mode[all]", 1.0),
                        entry("round_timestamp_seconds[]", 5.0),
                        entry("moves[heal, under_way]", 2.0),
                        entry("moves[heal, planned]", 1.0),
                        entry("moves[disk_use, planned]", 4.0),
                        entry("run_moves[done]", 3.0),
                        entry("run_moves[left]", 7.0),
                        entry("run_bytes[done]", 250.0),
                        entry("run_bytes[left]", 750.0),
                        entry("run_done_ratio[]", 0.25),
                        entry("run_left_seconds[]", 12.0),
                        entry("obstacles[heal, blocked]", 2.0),
                        entry("obstacles[traffic, note]", 1.0));
    }

    @Test
    void theModeAndTheHistoryNeedNoRound() {
        assertThat(values(BalanceMetrics.ofLeader(Mode.OFF, Optional.empty(), HISTORY)))
                .containsOnly(
                        entry("mode[off]", 1.0),
                        entry("history_moves[manual, done]", 2.0),
                        entry("history_moves[manual, cancelled]", 1.0));
    }

    @Test
    void otherNodesAddNothingToTheSum() {
        assertThat(BalanceMetrics.zeros()).isNotEmpty();
        assertThat(values(BalanceMetrics.zeros())).isEmpty();
    }
}
