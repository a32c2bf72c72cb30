package io.barnabas.chaos.manual.figures;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the tables of a page in Markdown. */
final class Tables {

    private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\|(?:\\n|\\z))+");

    /** A number that is not part of a name such as {@code p99}. */
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])\\d+(?:,\\d{3})*(?:\\.\\d+)?");

    private Tables() {}

    /** A row below the header of its table. */
    record Row(List<String> header, List<String> cells) {

        /** Returns the cell of the first column whose header contains the text. */
        String cell(String column) {
            return IntStream.range(0, header.size())
                    .filter(index -> header.get(index).contains(column))
                    .mapToObj(cells::get)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the table of " + cells + " has no column " + column));
        }
    }

    /** Returns the rows of all tables. An empty first cell gets the text of the cell above it. */
    static List<Row> rows(String page) {
        List<Row> rows = new ArrayList<>();
        TABLE.matcher(page).results().forEach(table -> {
            List<String> lines = table.group().lines().toList();
            List<String> header = cells(lines.getFirst());
            String above = "";
            for (String line : lines.subList(2, lines.size())) {
                List<String> cells = new ArrayList<>(cells(line));
                above = cells.getFirst().isEmpty() ? above : cells.getFirst();
                cells.set(0, above);
                rows.add(new Row(header, cells));
            }
        });
        return rows;
    }

    static List<BigDecimal> numbers(String cell) {
        return NUMBER.matcher(cell)
                .results()
                .map(number -> new BigDecimal(number.group().replace(",", "")))
                .toList();
    }

    private static List<String> cells(String line) {
        return Arrays.stream(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(String::strip)
                .toList();
    }
}
