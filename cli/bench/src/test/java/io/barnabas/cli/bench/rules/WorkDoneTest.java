package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkDoneTest {

    private static final NodeUsage START = new NodeUsage(50, 100, 90, 50, 20, 1_000, 0);
    private static final NodeUsage FIRST = new NodeUsage(54, 110, 90, 50, 22, 41_000, 0);
    private static final NodeUsage SECOND = new NodeUsage(57, 120, 90, 50, 22, 71_000, 0);
    private static final NodeUsage END = new NodeUsage(58, 130, 90, 50, 22, 101_000, 0);

    private final WorkDone done = new WorkDone(List.of(
            slice(10, 1_000, 2, START, FIRST), slice(10, 3_000, 4, FIRST, SECOND), slice(5, 1_000, 1, SECOND, END)));

    private static WorkDone.Slice slice(int seconds, long units, int quarterMillis, NodeUsage before, NodeUsage after) {
        Latencies latencies = new Latencies();
        latencies.record(quarterMillis * 250_000L);
        return new WorkDone.Slice(Duration.ofSeconds(seconds), units, latencies, before, after);
    }

    @Test
    void aFigureCoversAllSlicesAndHasTheCompleteOnesAsParts() {
        assertThat(done.rate("committed", "commit"))
                .isEqualTo(Figure.high("committed", "commits/s", 200).withParts(List.of(100.0, 300.0)));
        assertThat(done.latencies("commit").getFirst())
                .isEqualTo(Figure.low("commit p50", "ms", 0.5).withParts(List.of(0.5, 1.0)));
    }

    @Test
    void fsyncsAreShownOnlyWhereTheyAreCounted() {
        WorkDone counted = new WorkDone(List.of(new WorkDone.Slice(
                Duration.ofSeconds(1), 10, new Latencies(), START.withFsyncs(100), END.withFsyncs(220))));

        assertThat(counted.cost("commit")).contains(Figure.low("fsyncs of the nodes", "/commit", 12));
        assertThat(done.cost("commit")).extracting(Figure::name).doesNotContain("fsyncs of the nodes");
    }

    @Test
    void theCostOfAUnitLeavesOutCompiling() {
        assertThat(done.cost("commit"))
                .contains(
                        Figure.low("CPU of the nodes without compiling", "µs/commit", 1_200)
                                .withParts(List.of(2_000.0, 1_000.0)),
                        Figure.low("thread switches of the nodes", "/commit", 20)
                                .withParts(List.of(40.0, 10.0)),
                        Figure.low("memory of the nodes", "MB", 130),
                        Figure.plain("compiling while measured", "%", 25));
    }

    @Test
    void unknownNodesHaveNoCost() {
        assertThat(new WorkDone(List.of(slice(10, 5, 1, NodeUsage.NONE, NodeUsage.NONE))).cost("commit"))
                .isEmpty();
    }

    @Test
    void aSliceWithoutWorkIsNoPart() {
        WorkDone stalled = new WorkDone(List.of(slice(10, 1_000, 2, START, FIRST), slice(10, 0, 0, FIRST, SECOND)));

        assertThat(stalled.cost("commit").getFirst().parts()).containsExactly(2_000.0);
    }

    @Test
    void aLoadThatFallsBehindItsRateIsNoted() {
        assertThat(done.shortfall(-1)).isEmpty();
        assertThat(done.shortfall(210)).isEmpty();
        assertThat(done.shortfall(400)).extracting(Measurement.Note::detail).containsExactly("50 % of it");
    }
}
