package io.barnabas.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusCommandTest {

    private static List<String> lines(Severity... severities) {
        Verdict well = new Verdict(
                Severity.OK,
                new Verdict.Nodes(3, 3, 0, 0),
                new Verdict.Partitions(8, 8, 0, 0, 0),
                List.of(),
                List.of(),
                null);
        return StatusCommand.lines(
                well.with(Stream.of(severities)
                        .map(severity -> Finding.of(severity, Finding.Kind.OTHER, severity + ".", "Act"))
                        .toList()),
                Instant.EPOCH);
    }

    @Test
    void allIsWellOnlyWithoutAProblemOrAWarning() {
        assertThat(lines(Severity.OK))
                .containsExactly(
                        "All is well: 3 nodes, 8 partitions, each with a leader and all replicas in sync", "OK. Act");
        assertThat(lines(Severity.WARNING))
                .containsExactly(
                        "The cluster works, with warnings: 3 nodes, 8 partitions, each with a leader and"
                                + " all replicas in sync",
                        "Warning: WARNING. Act");
    }

    @Test
    void problemsComeFirstAndWithoutAReassurance() {
        assertThat(lines(Severity.OK, Severity.DEGRADED, Severity.ERROR))
                .containsExactly("ERROR. Act", "DEGRADED. Act", "OK. Act");
    }
}
