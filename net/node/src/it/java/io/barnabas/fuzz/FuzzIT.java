package io.barnabas.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.Jazzer;
import io.barnabas.log.rules.BatchIntakeFuzz;
import io.barnabas.log.tier.ManifestFuzz;
import io.barnabas.metadata.rules.group.ConsumerProtocolFuzz;
import io.barnabas.net.broker.connection.RequestDecoderFuzz;
import io.barnabas.net.feature.backup.read.PartitionBackupFuzz;
import io.barnabas.net.feature.backup.rules.MetadataBackupFuzz;
import io.barnabas.net.feature.schema.AvroFuzz;
import io.barnabas.net.feature.schema.JsonSchemaFuzz;
import io.barnabas.net.feature.schema.ProtobufFuzz;
import io.barnabas.net.raft.FrameFuzz;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Jazzer on each parser of external input. Jazzer starts from valid inputs and mutates them, guided by branch coverage.
 * Each target has its own process, because Jazzer instruments classes as they are loaded.
 *
 * <p>A target gets a fixed number of runs, and {@code -Dseed=N} selects the inputs. With {@code -Dfuzz.seconds=N} it searches for
 * that time instead. {@code -Dfuzz.targets=REGEX} selects targets by name. The log and a failing input are kept in
 * {@code target/fuzz}.
 */
@Tag("long")
class FuzzIT {

    /**
     * A fuzz target.
     *
     * @param type a class with the methods {@code fuzzerInitialize} and {@code fuzzerTestOneInput}
     * @param seeds the valid inputs to start from
     * @param runs the number of inputs that take a few seconds
     * @param libraries packages that do a part of the parsing, whose branches count too
     */
    record Target(Class<?> type, Callable<Stream<byte[]>> seeds, int runs, List<String> libraries) {

        Target(Class<?> type, Callable<Stream<byte[]>> seeds, int runs, String... libraries) {
            this(type, seeds, runs, List.of(libraries));
        }

        @Override
        public String toString() {
            return type.getSimpleName();
        }
    }

    private static final String KAFKA = "org.apache.kafka.common.";

    private static final List<Target> TARGETS = List.of(
            new Target(RequestDecoderFuzz.class, RequestDecoderFuzz::seeds, 20_000, KAFKA + "message.**"),
            new Target(FrameFuzz.class, FrameFuzz::seeds, 20_000, KAFKA + "protocol.**"),
            new Target(BatchIntakeFuzz.class, BatchIntakeFuzz::seeds, 20_000, KAFKA + "record.internal.**"),
            new Target(ConsumerProtocolFuzz.class, ConsumerProtocolFuzz::seeds, 20_000, KAFKA + "protocol.**"),
            new Target(AvroFuzz.class, AvroFuzz::seeds, 5_000),
            new Target(ProtobufFuzz.class, ProtobufFuzz::seeds, 3_000),
            new Target(JsonSchemaFuzz.class, JsonSchemaFuzz::seeds, 5_000),
            new Target(ManifestFuzz.class, ManifestFuzz::seeds, 20_000),
            new Target(PartitionBackupFuzz.class, PartitionBackupFuzz::seeds, 10_000),
            new Target(MetadataBackupFuzz.class, MetadataBackupFuzz::seeds, 10_000));

    /** Jazzer copies compared values into its inputs, so code that compares clock readings would make a run unrepeatable. */
    private static final String READS_CLOCKS =
            "io.barnabas.net.testing.**:io.barnabas.net.schema.format.json.WorkBudget";

    /** A JSON Schema contains regular expressions by design. */
    private static final String REGEX_HOOKS = "com.code_intelligence.jazzer.sanitizers.RegexInjection:"
            + "com.code_intelligence.jazzer.sanitizers.RegexRoadblocks";

    /** Detects only a hang. The targets bound CPU time, which does not depend on the load of the machine. */
    private static final int SECONDS_PER_INPUT = 120;

    private static final int LONGEST_INPUT = 2_000;

    private static final String SECONDS = System.getProperty("fuzz.seconds", "").trim();

    @TempDir
    private Path scratch;

    static Stream<Target> targets() {
        String pattern = System.getProperty("fuzz.targets", ".*");
        return TARGETS.stream().filter(target -> target.toString().matches(pattern));
    }

    @ParameterizedTest
    @MethodSource("targets")
    void everyInputIsReadOrRefused(Target target) throws Exception {
        long seed = Seeds.draw();
        Path directory = Files.createDirectories(
                Path.of(System.getProperty("fuzz.directory", "target/fuzz"), target.toString()));
        Path log = directory.resolve("log");

        Process process = new ProcessBuilder(command(target, seed))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        int exitCode;
        try {
            exitCode = process.waitFor();
        } finally {
            process.destroyForcibly();
        }

        // A finding may quote any bytes.
        String output = Files.readString(log, StandardCharsets.ISO_8859_1);
        assertThat(exitCode)
                .as("exit code with -Dseed=%s; %s has:%n%s", seed, log, finding(output))
                .isZero();
        Progress first = Progress.of("INITED", output);
        Progress last = Progress.of("DONE", output);
        System.out.println(target + ": from " + first + " to " + last);
        assertThat(last.runs()).as("runs").isGreaterThanOrEqualTo(SECONDS.isEmpty() ? target.runs() : first.runs() + 1);
        assertThat(last.branches())
                .as("branches reached, compared with those of the valid inputs")
                .isGreaterThan(first.branches());
    }

    private List<String> command(Target target, long seed) throws Exception {
        List<String> instrumented = new ArrayList<>(target.libraries());
        instrumented.add("io.barnabas.**");
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+EnableDynamicAgentLoading",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                // The optimizing compiler does not pay off in a few seconds.
                "-XX:TieredStopAtLevel=" + (SECONDS.isEmpty() ? 1 : 4),
                "-Djava.io.tmpdir=" + scratch,
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Jazzer.class.getName(),
                "--target_class=" + target.type().getName(),
                "--instrumentation_includes=" + String.join(":", instrumented),
                "--instrumentation_excludes=" + READS_CLOCKS,
                "--custom_hook_includes=io.barnabas.**",
                "--disabled_hooks=" + REGEX_HOOKS,
                // libFuzzer takes 32 bits, and draws a seed itself for 0.
                "-seed=" + (1 + Math.floorMod(seed, Integer.MAX_VALUE)),
                SECONDS.isEmpty() ? "-runs=" + target.runs() : "-max_total_time=" + SECONDS,
                "-timeout=" + SECONDS_PER_INPUT,
                "-max_len=" + LONGEST_INPUT,
                "-rss_limit_mb=0",
                "-seed_inputs=" + String.join(",", writeSeeds(target)));
    }

    /** Returns a list of files, since the order of a directory depends on the file system. */
    private List<String> writeSeeds(Target target) throws Exception {
        List<String> files = new ArrayList<>();
        for (byte[] seed : target.seeds().call().toList()) {
            assertThat(seed).as("a seed that libFuzzer does not truncate").hasSizeLessThanOrEqualTo(LONGEST_INPUT);
            files.add(Files.write(scratch.resolve("seed-" + files.size()), seed).toString());
        }
        return files;
    }

    /** Returns Jazzer's report of a failing input, without the progress before it. */
    private static String finding(String output) {
        return output.substring(Math.max(0, Math.max(output.indexOf("== Java Exception"), output.indexOf("ALARM: "))));
    }

    /** A line of libFuzzer's progress, such as {@code #5000 DONE cov: 812}. */
    private record Progress(long runs, long branches) {

        static Progress of(String event, String output) throws IOException {
            MatchResult line = Pattern.compile("#(\\d+)\\s+" + event + "\\s+cov: (\\d+)")
                    .matcher(output)
                    .results()
                    .findFirst()
                    .orElseThrow(
                            () -> new IOException("Jazzer did not report " + event + " with coverage:\n" + output));
            return new Progress(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)));
        }
    }
}
