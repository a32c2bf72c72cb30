package io.barnabas.cli.bench;

import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.Program;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats the figures of a comparison that tell most as a table in Markdown, and puts it into a page. */
final class ComparisonMarkdown {

    static final String BEGIN = "<!-- bench compare -->\n";
    static final String END = "<!-- end of bench compare -->\n";

    /** The ends of names of figures that say little beside the others, or the same again. */
    private static final Set<String> LESSER = Set.of(
            "records",
            "time",
            "p95",
            "p99.9",
            "max",
            "acknowledged",
            "received",
            "received twice",
            "memory of the nodes",
            "threads of the nodes",
            "of it for compiling",
            "thread switches of the nodes",
            "without files",
            "formatting",
            "starting",
            "written");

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
        StringBuilder text = new StringBuilder("\n    " + command + "\n\n| workload | figure | " + comparison.baseline()
                + " | " + comparison.candidate() + " | ratio | in single rounds |\n|---|---|---|---|---|---|\n");
        String workload = "";
        for (Comparison.Row row : comparison.rows()) {
            if (LESSER.stream().noneMatch(row.figure()::endsWith)
                    || row.figure().equals("at rest: memory of the nodes")) {
                text.append("| ")
                        .append(row.workload().equals(workload) ? "" : "`" + row.workload() + "`")
                        .append(" | ")
                        .append(row.figure() + (row.unit().isEmpty() ? "" : ", " + row.unit()))
                        .append(" | ")
                        .append(shown(Comparison.Row.median(row.baseline())))
                        .append(" | ")
                        .append(shown(Comparison.Row.median(row.candidate())))
                        .append(" | ")
                        .append(row.ratio()
                                .map(ratio -> row.isBetter().orElse(false)
                                        ? "**" + Numbers.text(ratio) + "**"
                                        : Numbers.text(ratio))
                                .orElse(""))
                        .append(" | ")
                        .append(row.ratiosByRound()
                                .filter(ratios -> ratios.values().size() > 1)
                                .map(ratios -> Numbers.text(ratios.lowest()) + " to " + Numbers.text(ratios.highest()))
                                .orElse(""))
                        .append(" |\n");
                workload = row.workload();
            }
        }
        return text.append('\n').toString();
    }

    private static String shown(Optional<Double> median) {
        return median.map(Numbers::text).orElse("failed");
    }
}
