package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Sample;
import io.barnabas.cli.bench.rules.Slices;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.report.Html;
import io.barnabas.cli.report.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats a comparison as rows of a table, as an HTML page, and as a tree for JSON. */
public final class ComparisonPage {

    static final String NOT_MEASURED = "not measured";
    private static final String RANGES = "In parentheses: the lowest and highest of the " + Slices.SECONDS
            + " s slices of the measurements, of the single scans or faults, or else of the rounds.";
    private static final String COLD = "Cold: in at least half of the rounds, compiling took " + WarmUp.WARM_PERCENT
            + "% or more of the nodes' CPU time.";

    private ComparisonPage() {}

    /** Returns one row for each figure; the ratio is the candidate's value over the baseline's. */
    public static List<Map<String, Object>> rows(Comparison comparison) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Comparison.Row row : comparison.rows()) {
            Map<String, Object> cells = new LinkedHashMap<>();
            cells.put("workload", row.workload());
            cells.put("figure", row.figure());
            cells.put("unit", row.unit());
            cells.put(
                    comparison.baseline(),
                    cell(row, comparison.baseline(), row.baseline()).orElse(NOT_MEASURED));
            cells.put(
                    comparison.candidate(),
                    cell(row, comparison.candidate(), row.candidate()).orElse(NOT_MEASURED));
            if (comparison.has(Comparison.SYNCING)) {
                cells.put(
                        Comparison.SYNCING,
                        cell(row, Comparison.SYNCING, row.syncing()).orElse(""));
            }
            if (comparison.has(Comparison.FLOOR)) {
                cells.put(
                        Comparison.FLOOR,
                        cell(row, Comparison.FLOOR, row.floor()).orElse(""));
            }
            cells.put("ratio", row.ratio().map(Numbers::text).orElse("-"));
            cells.put(
                    "of single rounds",
                    row.ratiosByRound().map(ComparisonPage::spread).orElse("-"));
            cells.put(
                    "",
                    row.isTie()
                            ? "tie"
                            : row.isBetter()
                                    .map(better -> better ? "better" : "worse")
                                    .orElse(""));
            rows.add(cells);
        }
        return rows;
    }

    /** Returns a system's median, with the range of the parts of its measurements where there are several, and a mark if it was cold. */
    static Optional<String> cell(Comparison.Row row, String system, Map<Integer, Double> values) {
        return Comparison.Row.median(values)
                .map(median -> Numbers.text(median)
                        + row.partsOf(system)
                                .map(parts -> " (" + spread(parts) + ")")
                                .orElse("")
                        + (row.isCold(system, values) ? " cold" : ""));
    }

    /** Returns the sentences that belong below a table of the comparison. */
    static List<String> notes(Comparison comparison) {
        List<String> notes = new ArrayList<>(comparison.notes());
        if (comparison.runs().stream().anyMatch(Comparison.Run::cold)) {
            notes.addFirst(COLD);
        }
        if (comparison.rows().stream()
                .anyMatch(row -> row.parts().keySet().stream()
                        .anyMatch(system -> row.partsOf(system).isPresent()))) {
            notes.addFirst(RANGES);
        }
        return notes;
    }

    static String spread(Sample values) {
        return Numbers.text(values.lowest()) + " to " + Numbers.text(values.highest());
    }

    /** Returns the whole comparison, with each value of each round. */
    public static Map<String, Object> tree(Comparison comparison) {
        List<Map<String, Object>> figures = new ArrayList<>();
        for (Comparison.Row row : comparison.rows()) {
            Map<String, Object> figure = new LinkedHashMap<>();
            figure.put("workload", row.workload());
            figure.put("figure", row.figure());
            figure.put("unit", row.unit());
            figure.put("better", row.better());
            figure.put("baseline", row.baseline());
            figure.put("candidate", row.candidate());
            figure.put("floor", row.floor());
            figure.put("syncing", row.syncing());
            figure.put("parts", row.parts());
            figure.put("coldRounds", row.cold());
            put(figure, "baselineMedian", Comparison.Row.median(row.baseline()));
            put(figure, "candidateMedian", Comparison.Row.median(row.candidate()));
            put(figure, "floorMedian", Comparison.Row.median(row.floor()));
            put(figure, "syncingMedian", Comparison.Row.median(row.syncing()));
            put(figure, "ratioToSyncing", row.againstSyncing().ratio());
            put(figure, "ratioToFloor", row.ratioToFloor());
            put(figure, "ratio", row.ratio());
            put(figure, "lowestRatio", row.ratiosByRound().map(Sample::lowest));
            put(figure, "highestRatio", row.ratiosByRound().map(Sample::highest));
            put(figure, "isBetter", row.isBetter());
            figures.add(figure);
        }
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("baseline", comparison.baseline());
        tree.put("candidate", comparison.candidate());
        tree.put("settings", comparison.settings());
        tree.put("failures", comparison.failures());
        tree.put("notes", comparison.notes());
        tree.put("figures", figures);
        tree.put("runs", comparison.runs());
        return tree;
    }

    private static void put(Map<String, Object> fields, String name, Optional<?> value) {
        value.ifPresent(present -> fields.put(name, present));
    }

    public static String of(Comparison comparison) {
        StringBuilder body = new StringBuilder();
        body.append(Html.table(
                List.of("setting", "value"),
                2,
                comparison.settings().entrySet().stream()
                        .map(setting -> List.of(setting.getKey(), setting.getValue()))
                        .toList()));
        if (!comparison.failures().isEmpty()) {
            body.append(Html.table(
                    List.of("failed"),
                    1,
                    comparison.failures().stream().map(List::of).toList()));
        }
        notes(comparison)
                .forEach(note -> body.append("<p>").append(Html.escape(note)).append("</p>\n"));
        for (String workload : comparison.workloads()) {
            body.append("<h2>").append(Html.escape(workload)).append("</h2>\n");
            List<Map<String, Object>> rows = rows(comparison).stream()
                    .filter(row -> workload.equals(row.get("workload")))
                    .toList();
            body.append(Html.table(
                    List.copyOf(rows.getFirst().keySet())
                            .subList(1, rows.getFirst().size()),
                    2,
                    rows.stream()
                            .map(row ->
                                    row.values().stream().map(Object::toString).toList())
                            .map(row -> row.subList(1, row.size()))
                            .toList()));
            plots(body, comparison, workload);
        }
        return Html.page(comparison.candidate() + " beside " + comparison.baseline(), body.toString());
    }

    private static void plots(StringBuilder body, Comparison comparison, String workload) {
        Map<String, List<Charts.Drawn<Measurement.Curve>>> curves = new LinkedHashMap<>();
        Map<String, List<Charts.Drawn<Measurement.Series>>> series = new LinkedHashMap<>();
        for (Comparison.Run run : comparison.runs()) {
            if (run.measurement().workload().equals(workload)) {
                int colour = List.of(
                                comparison.candidate(), comparison.baseline(), Comparison.FLOOR, Comparison.SYNCING)
                        .indexOf(run.system());
                String name = run.system() + ", round " + run.round();
                run.measurement()
                        .curves()
                        .forEach(curve -> curves.computeIfAbsent(curve.name(), absent -> new ArrayList<>())
                                .add(new Charts.Drawn<>(name, colour, curve)));
                run.measurement()
                        .series()
                        .forEach(one -> series.computeIfAbsent(one.name(), absent -> new ArrayList<>())
                                .add(new Charts.Drawn<>(name, colour, one)));
            }
        }
        curves.forEach((name, drawn) -> body.append(Charts.curves("Latency by percentile: " + name, drawn)));
        series.forEach((name, drawn) -> body.append(Charts.series(name, drawn)));
    }
}
