package io.barnabas.cli.compare;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.Difference;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the differences between a source and its copy, and turns them into the exit code. */
public final class ComparisonReport {

    private ComparisonReport() {}

    /** Prints one line for each difference. Those that make the copy a failure come last, next to the verdict. */
    public static void print(Comparison comparison, PrintWriter out) {
        comparison.differences().stream()
                .filter(Difference::isExpected)
                .forEach(difference -> out.println(Controls.shown("note: " + difference)));
        comparison.unexpected().forEach(difference -> out.println(Controls.shown("difference: " + difference)));
        out.flush();
    }

    /** Returns the differences as the objects of a JSON array. */
    public static List<Map<String, Object>> json(Comparison comparison) {
        return comparison.differences().stream().map(ComparisonReport::fields).toList();
    }

    private static Map<String, Object> fields(Difference difference) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("item", difference.item().toString());
        fields.put("property", difference.property());
        fields.put("source", difference.source());
        fields.put("copy", difference.result().orElse(null));
        fields.put("expected", difference.isExpected());
        fields.put("explanation", difference.explanation().orElse(null));
        return fields;
    }

    /**
     * Fails the command, with exit code 1, unless the copy equals its source.
     *
     * @param advice the state in which the copy is left, and what to do next
     */
    public static void requireEqual(Comparison comparison, String advice) {
        if (!comparison.isEqual()) {
            throw new CommandFailedException("the comparison of the copied data with its source found "
                    + Counts.of(comparison.unexpected().size(), "difference") + "; " + advice);
        }
    }
}
