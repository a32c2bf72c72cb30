package io.barnabas.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Barnabas;
import io.barnabas.cli.Run;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandsTest {

    static Set<String> commands() {
        return Barnabas.commandLine("bench")
                .getSubcommands()
                .get("bench")
                .getSubcommands()
                .keySet();
    }

    @Test
    void theRootFindsAllCommandsOfThisModule() {
        assertThat(commands()).hasSameSizeAs(new BenchCommands().commands());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandExplainsItselfWithExamples(String name) {
        Run run = Run.of("bench", name, "--help");

        assertThat(run.exit()).isZero();
        assertThat(run.out()).contains("Usage: barnabas bench " + name).containsPattern("Examples?:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--html"})
    void aReportThatCannotBeWrittenIsRefusedBeforeTheMeasurement(String option, @TempDir Path directory) {
        Run run = Run.of(
                "bench", "compare", option, directory.resolve("missing/report").toString(), "--rounds", "0");

        assertThat(run.err()).contains("there is no directory " + directory.resolve("missing"));
        assertThat(run.exit()).isEqualTo(2);
    }

    @Test
    void theConvertersOfTheRootApply() {
        Run run = Run.of("bench", "end-to-end", "--rate", "10.000");

        assertThat(run.err()).contains("ambiguous");
        assertThat(run.exit()).isEqualTo(2);
    }
}
