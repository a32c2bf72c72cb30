package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.check.Unavailability;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the results of the checks. */
final class VerdictText {

    private VerdictText() {}

    /** Prints all but the summary line: promises, violations with their evidence, and unavailability by topic. */
    static void print(PrintWriter out, Report report) {
        out.println();
        print(out, report.judgements());
        if (!report.unavailability().windows().isEmpty()) {
            out.println();
            out.println("Unavailable, in windows of more than 250 ms without an acknowledgement:");
            report.unavailability().windows().stream()
                    .collect(Collectors.groupingBy(
                            window -> window.partition().topic(), TreeMap::new, Collectors.toList()))
                    .forEach((topic, windows) ->
                            out.println("  " + topic + ": " + windows(Unavailability.Distribution.of(windows))));
        }
        out.println();
    }

    /** Prints each promise with its violations and their evidence. */
    static void print(PrintWriter out, List<Judgement> judgements) {
        for (Judgement judgement : judgements) {
            out.printf(
                    Locale.ROOT,
                    "%-9s %s (%,d checked)%n",
                    judgement.broken() > 0
                            ? "BROKEN"
                            : !judgement.undecided().isEmpty()
                                    ? "undecided"
                                    : judgement.checked() > 0
                                            ? "kept"
                                            : judgement.figures().isEmpty() ? "not tried" : "measured",
                    judgement.promise(),
                    judgement.checked());
            judgement.figures().forEach(figure -> out.println("    " + figure));
            for (Judgement.Violation violation : judgement.violations()) {
                out.println("    " + violation.what());
                violation.proof().forEach(event -> out.println("        " + event));
            }
            judgement.undecided().forEach(reason -> out.println("    " + reason));
        }
    }

    private static String windows(Unavailability.Distribution windows) {
        return String.format(
                Locale.ROOT,
                "%d times, median %.0f ms, 99th percentile %.0f ms, worst %.0f ms, %.1f s in all",
                windows.count(),
                windows.p50Ns() / 1e6,
                windows.p99Ns() / 1e6,
                windows.maxNs() / 1e6,
                windows.totalNs() / 1e9);
    }

    /** The result for one promise in JSON. */
    record Promise(
            String promise,
            long checked,
            long broken,
            List<String> violations,
            List<String> undecided,
            List<String> figures) {}

    /** Returns the results as fields of JSON. */
    static Map<String, Object> fields(Report report) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("passed", report.passed());
        fields.put("operations", report.operations());
        fields.put("failed", report.failed());
        fields.put("unknown", report.unknown());
        fields.put("promises", promises(report.judgements()));
        fields.put("unavailability", report.unavailability().distribution());
        return fields;
    }

    static List<Promise> promises(List<Judgement> judgements) {
        return judgements.stream()
                .map(judgement -> new Promise(
                        judgement.promise(),
                        judgement.checked(),
                        judgement.broken(),
                        judgement.violations().stream()
                                .map(Judgement.Violation::what)
                                .toList(),
                        judgement.undecided(),
                        judgement.figures()))
                .toList();
    }

    /** Returns the beginning of the summary line. */
    static String verdict(List<Judgement> judgements) {
        String broken = judgements.stream()
                .filter(judgement -> judgement.broken() > 0)
                .map(judgement -> judgement.promise() + " (" + judgement.broken() + ")")
                .collect(Collectors.joining("; "));
        if (!broken.isEmpty()) {
            return "BROKEN: " + broken;
        }
        return judgements.stream().allMatch(Judgement::passed) ? "all promises kept" : "UNDECIDED";
    }

    /** Returns the summary line. */
    static String line(Report report) {
        Unavailability.Distribution windows = report.unavailability().distribution();
        return String.format(
                Locale.ROOT,
                "%s: %,d operations (%,d failed, %,d unknown), unavailable %d times, median %.0f ms, worst %.0f ms",
                verdict(report.judgements()),
                report.operations(),
                report.failed(),
                report.unknown(),
                windows.count(),
                windows.p50Ns() / 1e6,
                windows.maxNs() / 1e6);
    }
}
