package io.barnabas.chaos.manual.reference;

import io.barnabas.net.broker.metrics.Metric;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the tables of the metrics page. */
class MetricsReferenceTest {

    @Test
    void theMetricsAreCurrent() throws IOException {
        for (Metric.Subject subject : Metric.Subject.values()) {
            Generated.checkPart(
                    "metrics.md",
                    words(subject) + " metrics",
                    Markdown.table(
                            List.of("Name", "Type", "Labels", "Description"),
                            Stream.of(Metric.values())
                                    .filter(metric -> metric.subject() == subject)
                                    .map(MetricsReferenceTest::row)));
        }
    }

    private static List<String> row(Metric metric) {
        String name = metric.familyName();
        String series = metric.type() == Metric.Type.HISTOGRAM
                ? " Series: " + Markdown.codes(Stream.of(name + "_bucket", name + "_count", name + "_sum")) + "."
                : "";
        return List.of(
                Markdown.code(metric.type() == Metric.Type.COUNTER ? name + "_total" : name),
                words(metric.type()),
                Markdown.codes(metric.labels().stream()),
                Markdown.prose(metric.help()) + series);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
