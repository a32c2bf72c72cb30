package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.TableMessages.Condition;
import io.barnabas.net.admin.message.TableMessages.Conditions;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.health.FindingSource;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.TableState;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the converting nodes for the condition of their tables, and turns it into findings and metrics. It never reads a store. */
record TableSurvey(PeerAccess broker) implements FindingSource {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration FAR_BEHIND = Duration.ofMinutes(15);

    /** Returns the conditions by topic, without those whose node is unknown or silent. */
    CompletableFuture<Map<String, Condition>> of(Collection<TopicInfo> topics) {
        return ask(
                topics.stream()
                        .collect(Collectors.groupingBy(
                                topic -> TableRounds.converterOf(broker, topic),
                                Collectors.mapping(TopicInfo::name, Collectors.toList()))),
                Conditions::tables);
    }

    /** The same for the erasures of some topics. */
    CompletableFuture<Map<String, Condition>> ofErasures(Collection<String> topics) {
        return ask(
                topics.stream().collect(Collectors.groupingBy(topic -> TableRounds.eraserOf(broker, topic))),
                Conditions::erasures);
    }

    private CompletableFuture<Map<String, Condition>> ask(
            Map<Integer, List<String>> byNode, Function<Conditions, List<Condition>> part) {
        List<CompletableFuture<List<Condition>>> asked = new ArrayList<>();
        byNode.forEach((id, names) -> broker.image()
                .node(id)
                .ifPresent(node -> asked.add(broker.peers()
                        .ask(node, AdminApis.TABLE_CONDITIONS, Nothing.INSTANCE, TIMEOUT)
                        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .handle((answer, _) -> answer == null
                                ? List.<Condition>of()
                                : part.apply(answer).stream()
                                        .filter(table -> names.contains(table.topic()))
                                        .toList()))));
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenApply(_ -> {
            Map<String, Condition> all = new TreeMap<>();
            asked.forEach(node -> node.join().forEach(table -> all.put(table.topic(), table)));
            return all;
        });
    }

    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        return of(TableRounds.converted(broker.image()))
                .thenCombine(
                        ofErasures(TableSetup.erasures(broker.image()).values()),
                        (tables, erasures) -> Stream.concat(
                                        tables.values().stream().flatMap(table -> findings(table, broker.nowMs())),
                                        erasures.values().stream()
                                                .filter(erasure -> erasure.problemMs() >= TableRounds.LASTING_MS)
                                                .map(erasure -> warning(
                                                        erasure,
                                                        "still has files with erased rows: " + erasure.problem())))
                                .toList());
    }

    static Stream<Finding> findings(Condition table, long nowMs) {
        return Stream.concat(
                finding(table, nowMs).stream(), table.notices().stream().map(notice -> warning(table, notice)));
    }

    static Optional<Finding> finding(Condition table, long nowMs) {
        String text;
        if (table.problemMs() >= TableRounds.LASTING_MS) {
            text = "has a problem: " + table.problem().replaceFirst("\\.$", "");
        } else if (table.behindMs() >= FAR_BEHIND.toMillis()) {
            text = "has not caught up with the uploaded records for "
                    + Words.duration(Duration.ofMillis(table.behindMs())) + "; "
                    + Objects.requireNonNullElse(table.catchUp(), CatchUp.Trend.NONE)
                            .inWords();
        } else if (table.lastGapMs() > 0 && nowMs - table.lastGapMs() < TableState.REPORTED.toMillis()) {
            text = "lacks the records of up to " + Words.count(table.totals().gapOffsets(), "offset");
        } else {
            return Optional.empty();
        }
        return Optional.of(warning(table, text));
    }

    private static Finding warning(Condition table, String text) {
        return new Finding(
                Severity.WARNING,
                Finding.Kind.TABLE,
                "The table of topic " + table.topic() + " " + text + ".",
                "Producers and consumers are not affected. Run 'barnabas table describe " + table.topic() + "'",
                List.of(),
                List.of(table.topic() + ":0"));
    }

    static List<MetricSnapshot> metrics(List<Condition> tables) {
        if (tables.isEmpty()) {
            return List.of();
        }
        Family lag = new Family(Metric.TABLE_LAG);
        Family rows = new Family(Metric.TABLE_ROWS);
        Family bad = new Family(Metric.TABLE_BAD_ROWS);
        Family gaps = new Family(Metric.TABLE_GAP_OFFSETS);
        for (Condition table : tables) {
            lag.add(table.behindMs() / 1e3, table.topic());
            // A node that has not read the table yet knows no totals.
            if (table.totals().files() > 0 || table.completeMs() > 0) {
                rows.add(table.totals().rows(), table.topic());
                bad.add(table.totals().badRows(), table.topic());
                gaps.add(table.totals().gapOffsets(), table.topic());
            }
        }
        return List.of(lag.snapshot(), rows.snapshot(), bad.snapshot(), gaps.snapshot());
    }
}
