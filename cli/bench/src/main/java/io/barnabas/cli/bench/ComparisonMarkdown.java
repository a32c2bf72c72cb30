package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats the figures of a comparison that tell most as a table in Markdown, and puts it into a page. */
final class ComparisonMarkdown {

    static final String BEGIN = "<!-- bench compare -->\n";
    static final String END = "<!-- end of bench compare -->\n";

    private static final String CPU = "CPU of the nodes";
    private static final Set<String> SECONDS = Set.of("s", Figure.ratioOf("s"));

    /** The ends of names of figures that say little beside the others, or the same again. */
    private static final Set<String> LESSER = Set.of(
            "records",
            "p90",
            "p95",
            "p99.9",
            "max",
            "longest silence p99",
            "received twice",
            "memory of the nodes",
            "threads of the nodes",
            "of it for compiling",
            "thread switches of the nodes",
            "without files",
            "formatting",
            "starting");

    /** Figures that are shown although they are lesser or not rated. */
    private static final Set<String> KEPT = Set.of(
            "at rest: memory of the nodes",
            "afterwards: memory of the nodes",
            "commit p90",
            "warm-up",
            "compiling while measured",
            "removed by compaction");

    /** Thread switches are shown for commits, where they explain most of the cost. */
    private static final String PER_COMMIT = "/commit";

    private ComparisonMarkdown() {}

    /** Whether a page has the two lines between which the table stands. */
    static boolean hasPlace(String page) {
        int begin = page.indexOf(BEGIN);
        return begin >= 0 && page.indexOf(END, begin) >= 0;
    }

    /** Returns the page with the comparison in place of the one that stands between its marks. */
    static String replace(String page, Comparison comparison, List<String> command) {
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        return page.substring(0, begin)
                + of(comparison, command.stream().map(Program::quoted).collect(Collectors.joining(" ")))
                + page.substring(page.indexOf(END, begin));
    }

    private static String of(Comparison comparison, String command) {
        List<String> heads = new ArrayList<>(List.of(
                "Workload", "Figure", comparison.baseline(), comparison.candidate(), "Ratio", "In single rounds"));
        if (comparison.has(Comparison.SYNCING)) {
            heads.addAll(List.of(Comparison.SYNCING, "Ratio to it"));
        }
        if (comparison.has(Comparison.FLOOR)) {
            heads.addAll(List.of("Floor", "Ratio to the floor"));
        }
        StringBuilder text = new StringBuilder(
                "\n```sh\n" + command + "\n```\n\n" + line(heads) + "|---".repeat(heads.size()) + "|\n");
        for (String workload : comparison.workloads()) {
            String name = "`" + workload + "`";
            for (Comparison.Row row : shownRows(comparison, workload)) {
                text.append(line(cells(comparison, name, row)));
                name = "";
            }
        }
        text.append('\n');
        List<String> notes = ComparisonPage.notes(comparison);
        notes.forEach(note -> text.append("- ").append(note).append('\n'));
        return text.append(notes.isEmpty() ? "" : "\n").toString();
    }

    private static List<Comparison.Row> shownRows(Comparison comparison, String workload) {
        List<Comparison.Row> rows = comparison.rows().stream()
                .filter(row -> row.workload().equals(workload))
                .toList();
        // CPU seconds depend on the length of a measurement, so a rate takes their place where there is one.
        boolean hasCpuRate =
                rows.stream().anyMatch(row -> row.figure().startsWith(CPU) && !SECONDS.contains(row.unit()));
        return rows.stream()
                .filter(row -> KEPT.contains(row.figure())
                        || row.unit().equals(PER_COMMIT)
                        || (row.better() != Figure.Better.NEITHER
                                && LESSER.stream().noneMatch(row.figure()::endsWith)))
                .filter(row -> !(hasCpuRate && row.figure().equals(CPU) && SECONDS.contains(row.unit())))
                .toList();
    }

    private static List<String> cells(Comparison comparison, String workload, Comparison.Row row) {
        boolean isRated = row.better() != Figure.Better.NEITHER;
        List<String> cells = new ArrayList<>(List.of(
                workload,
                row.figure() + (row.unit().isEmpty() ? "" : ", " + row.unit()),
                cell(comparison, row, comparison.baseline(), row.baseline()),
                cell(comparison, row, comparison.candidate(), row.candidate()),
                ratio(row),
                ratios(row).orElse("")));
        if (comparison.has(Comparison.SYNCING)) {
            Comparison.Row syncing = row.againstSyncing();
            cells.add(
                    ComparisonPage.cell(row, Comparison.SYNCING, row.syncing()).orElse(""));
            cells.add(ratio(syncing)
                    + ratios(syncing).map(spread -> " (" + spread + ")").orElse(""));
        }
        if (comparison.has(Comparison.FLOOR)) {
            cells.add(ComparisonPage.cell(row, Comparison.FLOOR, row.floor()).orElse(""));
            cells.add(row.ratioToFloor()
                    .filter(ratio -> isRated)
                    .map(Numbers::text)
                    .orElse(""));
        }
        return cells;
    }

    private static String ratio(Comparison.Row row) {
        return row.ratio()
                .filter(_ -> row.better() != Figure.Better.NEITHER)
                .map(ratio -> marked(row, Numbers.text(ratio)))
                .orElse("");
    }

    private static Optional<String> ratios(Comparison.Row row) {
        return row.ratiosByRound()
                .filter(ratios ->
                        row.better() != Figure.Better.NEITHER && ratios.values().size() > 1)
                .map(ComparisonPage::spread);
    }

    private static String marked(Comparison.Row row, String ratio) {
        if (row.isTie()) {
            return ratio + " (tie)";
        }
        return row.isBetter().orElse(false) ? "**" + ratio + "**" : ratio;
    }

    private static String cell(Comparison comparison, Comparison.Row row, String system, Map<Integer, Double> values) {
        boolean hasFailed = comparison.failures().stream()
                .anyMatch(failure -> failure.contains(system + ", " + row.workload() + " failed")
                        || failure.contains(system + ", the nodes failed"));
        return ComparisonPage.cell(row, system, values).orElse(hasFailed ? "failed" : ComparisonPage.NOT_MEASURED);
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
