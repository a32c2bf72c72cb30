package io.barnabas.chaos.manual.figures;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A chart with a pair of horizontal bars, for Kafka and for Barnabas, in each group. The scale is linear from 0. */
record BarChart(String title, List<Group> groups) {

    private static final int WIDTH = 760;
    private static final int TOP = 62;
    private static final int GROUP_HEIGHT = 54;
    private static final int BAR_HEIGHT = 18;
    private static final int LEFT = 230;

    /** Leaves room for the label behind the longest bar. */
    private static final int LONGEST = 360;

    private static final String STYLE = """
            <style>
            text { font: 14px system-ui, sans-serif; fill: #17202a; } .title { font-weight: 600; } .soft { fill: #66717e; font-size: 12px; }
            .page { fill: #fff; } .kafka { fill: #aab2bb; } .barnabas { fill: #14a394; } .range { stroke: #17202a; fill: none; }
            @media (prefers-color-scheme: dark) {
              text { fill: #e6eaee; } .soft { fill: #96a2ae; } .page { fill: #0f1418; } .kafka { fill: #5b6875; } .range { stroke: #e6eaee; }
            }
            </style>
            """;

    /**
     * Two bars with a label of two lines.
     *
     * @param kafka a cell of the table: a value, and optionally its range, as in {@code 34.1 (31.8 to 36.6)}
     */
    record Group(String label, String detail, String kafka, String barnabas) {}

    String svg() {
        int height = TOP + groups.size() * GROUP_HEIGHT;
        StringBuilder svg = new StringBuilder(line(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                WIDTH, height, description()));
        svg.append("<!-- Written by BenchmarksPageTest from the table in docs/evidence/benchmarks.md. -->\n")
                .append(STYLE)
                .append(line("<rect class=\"page\" width=\"%d\" height=\"%d\" rx=\"8\"/>", WIDTH, height))
                .append(text("title", 12, 22, title))
                .append(rect("kafka", LEFT, 35, 12, 12))
                .append(text("soft", LEFT + 18, 45, "Apache Kafka"))
                .append(rect("barnabas", LEFT + 120, 35, 12, 12))
                .append(text("soft", LEFT + 138, 45, "Barnabas"));
        if (groups.stream().anyMatch(group -> Tables.numbers(group.barnabas()).size() > 1)) {
            svg.append(range(LEFT + 220, LEFT + 244, 41)).append(text("soft", LEFT + 250, 45, "Range within the run"));
        }
        int top = TOP;
        for (Group group : groups) {
            svg.append(text("label", 12, top + 15, group.label()))
                    .append(text("soft", 12, top + 32, group.detail()))
                    .append(bar("kafka", group.kafka(), top))
                    .append(bar("barnabas", group.barnabas(), top + BAR_HEIGHT + 2));
            top += GROUP_HEIGHT;
        }
        return svg.append("</svg>\n").toString();
    }

    private String description() {
        return groups.stream()
                .map(group -> group.label() + ", " + group.detail() + ": Kafka " + group.kafka() + ", Barnabas "
                        + group.barnabas())
                .collect(Collectors.joining(". ", title + ". ", "."));
    }

    private String bar(String system, String cell, int top) {
        List<Integer> ends = Tables.numbers(cell).stream().map(this::x).toList();
        if (ends.isEmpty()) {
            return text("soft", LEFT, top + 13, cell);
        }
        return rect(system, LEFT, top, Math.max(1, ends.getFirst() - LEFT), BAR_HEIGHT)
                + (ends.size() == 3 ? range(ends.get(1), ends.get(2), top + BAR_HEIGHT / 2) : "")
                + text("soft", Math.max(ends.getFirst(), ends.getLast()) + 8, top + 13, cell);
    }

    private int x(BigDecimal value) {
        double largest = groups.stream()
                .flatMap(group -> Stream.of(group.kafka(), group.barnabas()))
                .flatMap(cell -> Tables.numbers(cell).stream())
                .mapToDouble(BigDecimal::doubleValue)
                .max()
                .orElseThrow();
        return LEFT + (int) Math.round(value.doubleValue() / largest * LONGEST);
    }

    private static String rect(String style, int x, int y, int width, int height) {
        return line("<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>", style, x, y, width, height);
    }

    private static String range(int from, int to, int y) {
        return line("<path class=\"range\" d=\"M%d %dv8m0 -4H%dm0 -4v8\"/>", from, y - 4, to);
    }

    private static String text(String style, int x, int y, String text) {
        return line("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>", style, x, y, text);
    }

    private static String line(String format, Object... values) {
        return String.format(Locale.ROOT, format, values) + "\n";
    }
}
