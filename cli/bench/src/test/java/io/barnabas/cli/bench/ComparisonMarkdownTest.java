package io.barnabas.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonMarkdownTest {

    private static final String PAGE =
            "# Benchmarks\n\n" + ComparisonMarkdown.BEGIN + "\nold\n" + ComparisonMarkdown.END + "\nmore\n";

    private static Comparison.Run run(String system, double throughput, double latency) {
        List<Figure> figures = List.of(
                Figure.high("throughput", "MB/s", throughput),
                Figure.high("records", "records/s", 1000 * throughput),
                Figure.low("acknowledged p99", "ms", latency));
        return new Comparison.Run(1, system, new Measurement("produce", Map.of(), figures, List.of(), List.of()));
    }

    @Test
    void theTableStandsInPlaceOfTheOldOne() {
        Comparison comparison = new Comparison(
                "Kafka", "Barnabas", Map.of(), List.of(run("Kafka", 30, 5), run("Barnabas", 90, 6)), List.of());
        assertThat(ComparisonMarkdown.replace(
                        PAGE, comparison, List.of("barnabas", "bench", "compare", "--kafka-java", "-Xmx1g -Xms1g")))
                .isEqualTo("""
                # Benchmarks

                <!-- bench compare -->

                ```sh
                barnabas bench compare --kafka-java '-Xmx1g -Xms1g'
                ```

                | Workload | Figure | Kafka | Barnabas | Ratio | In single rounds |
                |---|---|---|---|---|---|
                | `produce` | throughput, MB/s | 30.0 | 90.0 | **3.00** |  |
                |  | acknowledged p99, ms | 5.00 | 6.00 | 1.20 |  |

                <!-- end of bench compare -->

                more
                """);
    }

    @Test
    void aSystemThatFailedHasNoRatio() {
        Comparison comparison = new Comparison(
                "Kafka",
                "Barnabas",
                Map.of(),
                List.of(run("Barnabas", 90, 6)),
                List.of("round 1, Kafka, produce failed: no leader"));
        assertThat(ComparisonMarkdown.replace(PAGE, comparison, List.of("barnabas")))
                .contains("| `produce` | throughput, MB/s | failed | 90.0 |  |");
    }

    @Test
    void theFloorRangesAndNotesAreShownAndOnlyTheFairTotalOfPartitions() {
        Figure throughput = Figure.high("throughput", "MB/s", 30).withParts(List.of(31.0, 25.0, 34.0));
        Measurement produce = new Measurement("produce", Map.of(), List.of(throughput), List.of(), List.of());
        Measurement partitions = new Measurement(
                "partitions",
                Map.of(),
                List.of(Figure.low("created and written", "s", 4), Figure.plain("created", "s", 1)),
                List.of(),
                List.of());
        List<Comparison.Run> runs = List.of(
                new Comparison.Run(1, "Kafka", produce.noting(List.of(new Measurement.Note("still cold", "7 %")))),
                new Comparison.Run(1, "Kafka", partitions),
                new Comparison.Run(1, "Barnabas", produce),
                run(Comparison.FLOOR, 60, 1));

        assertThat(ComparisonMarkdown.replace(
                        PAGE, new Comparison("Kafka", "Barnabas", Map.of(), runs, List.of()), List.of("barnabas")))
                .contains(
                        "| Ratio | In single rounds | Floor | Ratio to the floor |",
                        "| throughput, MB/s | 30.0 (25.0 to 34.0) | 30.0 (25.0 to 34.0) | 1.00 (tie) |  | 60.0 | 0.50 |",
                        "| `partitions` | created and written, s | 4.00 | not measured |  |  |  |  |",
                        "- In parentheses: the lowest and highest of the 10 s slices",
                        "- Kafka, still cold: `produce` (7 %).")
                .doesNotContain("created, s");
    }

    @Test
    void aPageNeedsBothMarksInTheirOrder() {
        assertThat(ComparisonMarkdown.hasPlace(PAGE)).isTrue();
        assertThat(ComparisonMarkdown.hasPlace("# Benchmarks\n")).isFalse();
        assertThat(ComparisonMarkdown.hasPlace(ComparisonMarkdown.END + ComparisonMarkdown.BEGIN))
                .isFalse();
    }

    @Test
    void severalRoundsShowTheirSpread() {
        List<Comparison.Run> runs = List.of(
                run("Kafka", 30, 5),
                run("Barnabas", 90, 5),
                new Comparison.Run(2, "Kafka", run("Kafka", 50, 5).measurement()),
                new Comparison.Run(2, "Barnabas", run("Barnabas", 70, 5).measurement()));
        Comparison comparison = new Comparison("Kafka", "Barnabas", Map.of(), runs, List.of());
        assertThat(ComparisonMarkdown.replace(PAGE, comparison, List.of("barnabas")))
                .contains("| 40.0 (30.0 to 50.0) | 80.0 (70.0 to 90.0) | **2.00** | 1.40 to 3.00 |");
    }

    @Test
    void kafkaWithFsyncHasItsOwnRatioAndAColdSystemIsMarkedInItsCell() {
        List<Comparison.Run> runs = List.of(
                run("Kafka", 30, 5),
                run(Comparison.SYNCING, 10, 24),
                new Comparison.Run(1, "Barnabas", run("Barnabas", 90, 6).measurement(), true));

        assertThat(ComparisonMarkdown.replace(
                        PAGE, new Comparison("Kafka", "Barnabas", Map.of(), runs, List.of()), List.of("barnabas")))
                .contains(
                        "| In single rounds | Kafka with fsync | Ratio to it |",
                        "| acknowledged p99, ms | 5.00 | 6.00 cold | 1.20 |  | 24.0 | **0.25** |",
                        "- Cold: in at least half of the rounds");
    }

    @Test
    void aBetterMedianIsATieIfARoundWasLost() {
        List<Comparison.Run> runs = List.of(
                run("Kafka", 30, 5),
                run("Barnabas", 90, 5),
                new Comparison.Run(2, "Kafka", run("Kafka", 50, 5).measurement()),
                new Comparison.Run(2, "Barnabas", run("Barnabas", 40, 5).measurement()));
        Comparison comparison = new Comparison("Kafka", "Barnabas", Map.of(), runs, List.of());
        assertThat(ComparisonMarkdown.replace(PAGE, comparison, List.of("barnabas")))
                .contains(" (tie) | 0.80 to 3.00 |")
                .doesNotContain("**");
        assertThat(ComparisonPage.rows(comparison).getFirst()).containsEntry("", "tie");
    }
}
