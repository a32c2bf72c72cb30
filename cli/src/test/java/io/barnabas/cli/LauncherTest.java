package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command that {@code bin/barnabas} starts, as seen by a program that stands in for Java. */
class LauncherTest {

    private static final String SAYS_HOW_IT_WAS_STARTED = """
            #!/bin/sh
            echo "locale [$LC_ALL] [$LANG] [$LC_CTYPE] [$LANGUAGE]"
            echo "options $*"
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        executable(home.resolve("bin/barnabas"), Files.readString(Checkout.file("cli/src/main/scripts/barnabas")));
        executable(home.resolve("jre/bin/java"), SAYS_HOW_IT_WAS_STARTED);
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.createDirectories(home.resolve("conf"));
        for (String options : new String[] {"jvm.options", "cli.options"}) {
            Files.copy(Checkout.file("conf", options), home.resolve("conf").resolve(options));
        }
    }

    private static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String run(Map<String, String> environment, String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(home.resolve("bin/barnabas").toString(), "node", "start"));
        line.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().put("BARNABAS_ROOT", home.toString());
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.startsWith("LANG"));
        builder.environment().putAll(environment);
        try (InputStream output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void textIsUtf8AndErrorsAreInTheNeutralLanguageWhateverTheLocale() throws IOException {
        String neutral = "locale [] [C] [" + (OS.MAC.isCurrentOs() ? "en_US" : "C") + ".UTF-8] []\n";
        assertThat(run(Map.of())).startsWith(neutral).contains(" -Duser.language=en ");
        assertThat(run(Map.of("LC_ALL", "C"))).startsWith(neutral);
        assertThat(run(Map.of("LANG", "de_DE.UTF-8", "LANGUAGE", "de"))).startsWith(neutral);
        assertThat(run(Map.of("LANG", "xx_YY"))).endsWith(run(Map.of())).contains(neutral);
        assertThat(run(Map.of("OSTYPE", "darwin22"))).contains("[en_US.UTF-8]");
    }

    @Test
    void findsItsHomeWhenCdpathIsExported() throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "bin/barnabas", "--version").directory(home.toFile());
        builder.environment().put("CDPATH", ".:/opt");
        try (InputStream output = builder.start().getInputStream()) {
            assertThat(new String(output.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("-Dbarnabas.home=" + home.toRealPath() + " ");
        }
    }

    @Test
    void aCollectorThatTheUserNamesReplacesOurs() throws IOException {
        assertThat(run(Map.of())).contains("-XX:+UseParallelGC");
        for (String variable : new String[] {"BARNABAS_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"}) {
            assertThat(run(Map.of(variable, "-Xmx1g -XX:+UseG1GC")))
                    .doesNotContain("-XX:+UseParallelGC")
                    .contains("-Xss512k");
        }
        assertThat(run(Map.of("BARNABAS_JAVA_OPTS", "-Xmx1g"))).contains("-XX:+UseParallelGC", "-Xmx1g");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text);
    }

    private void machine(long megabytes, String listeners) throws IOException {
        write("proc/meminfo", "MemTotal:       " + (megabytes << 10) + " kB\nMemFree: 1 kB\n");
        write(
                "a node.properties",
                "#listeners=PLAINTEXT://old:1\nadvertised.listeners=PLAINTEXT://node1:9092\n" + listeners);
    }

    private List<String> sizes(String javaOptions, String... arguments) throws IOException {
        return List.of(run(Map.of("BARNABAS_JAVA_OPTS", javaOptions), arguments).split("\\s+")).stream()
                .filter(option -> option.matches("-Xmx.*|-XX:\\+Use.*GC"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            16384  | listeners=PLAINTEXT://node1:9092                         | 4096 | G1
            16384  | listeners = A://127.0.0.1:1,B://:2                       | 4096 | G1
            16384  | listeners=A://localhost:1,\\~B://0.0.0.0:2               | 4096 | G1
            262144 | listeners=PLAINTEXT://node1:9092                         | 8192 | G1
            4096   | listeners=PLAINTEXT://node1:9092                         | 1024 | Parallel
            1500   | listeners=PLAINTEXT://node1:9092                         | 512  | Parallel
            16384  | listeners=A://127.0.0.2:1,B://localhost:2,C://[::1]:3    | 512  | Parallel
            16384  | listeners=PLAINTEXT\\://127.0.0.1\\:9092                 | 512  | Parallel
            16384  | node.id=1                                                | 512  | Parallel
            600    | node.id=1                                                | 512  | Parallel
            """)
    void theHeapFollowsTheMachineUnlessTheNodeIsLocal(long memory, String listeners, int heap, String collector)
            throws IOException {
        machine(memory, listeners.replace("~", "\r\n  "));

        assertThat(sizes("", "--config", "a node.properties", "--format"))
                .isEqualTo(sizes("", "--config=a node.properties"))
                .containsExactly("-Xmx" + heap + "m", "-XX:+Use" + collector + "GC");
    }

    @Test
    void theLimitOfAContainerOrAServiceCountsInsteadOfTheMachine() throws IOException {
        machine(65_536, "listeners=PLAINTEXT://node1:9092");
        write("sys/fs/cgroup/memory.max", "max\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
        assertThat(sizes("", "--container")).contains("-Xmx512m");

        write("proc/self/cgroup", "0::/system.slice/barnabas.service\n");
        write("sys/fs/cgroup/system.slice/memory.max", (8L << 30) + "\n");
        write("sys/fs/cgroup/system.slice/barnabas.service/memory.max", (16L << 30) + "\n");
        assertThat(sizes("", "--config", "a node.properties")).contains("-Xmx2048m");
        assertThat(sizes("", "--container")).contains("-Xmx2048m");

        write("sys/fs/cgroup/system.slice/barnabas.service/memory.high", (4L << 30) + "\n");
        assertThat(sizes("", "--container")).contains("-Xmx1024m");

        // A reader that goes line by line sees such a fragment when the file changes.
        write("sys/fs/cgroup/memory/memory.stat", "cache 4096\n96\nhierarchical_memory_limit " + (3L << 30) + "\n");
        assertThat(sizes("", "--container")).contains("-Xmx768m");

        write("sys/fs/cgroup/memory.max", (512 << 20) + "\n");
        assertThat(run(Map.of(), "--container")).contains(" -Xmx170m ", "limited to 512 MB");
    }

    /** The chart's script, in a pod whose memory the control group does not show, as with a request and no limit. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3072 | ''   | ''            | -Xmx768m -XX:+UseParallelGC
            8192 | ''   | ''            | -Xmx2048m -XX:+UseG1GC
            600  | ''   | ''            | -Xmx200m -XX:+UseParallelGC
            0    | 2g   | ''            | -XX:+UseG1GC -Xmx2g
            3072 | 900M | ''            | -XX:+UseParallelGC -Xmx900M
            8192 | ''   | -XX:+UseZGC   | -Xmx2048m -XX:+UseZGC
            """)
    void theHelmChartLeavesTheRuleToTheLauncher(String memory, String heap, String javaOptions, String expected)
            throws IOException {
        assertThat(startPod(memory, heap, javaOptions).split("\\s+"))
                .filteredOn(option -> option.matches("-Xmx.*|-XX:\\+Use.*GC"))
                .containsExactly(expected.split(" "));
    }

    @Test
    void theHelmChartRefusesTooLittleMemory() throws IOException {
        assertThat(startPod("256", "", "")).contains("at least 512Mi").doesNotContain("-Xmx");
        assertThat(startPod("3072", "100m", "")).contains("at least 128m").doesNotContain("-Xmx");
    }

    private String startPod(String memory, String heap, String javaOptions) throws IOException {
        machine(65_536, "listeners=INTERNAL://0.0.0.0:9092");
        String script = Files.readString(Checkout.file("conf/helm/barnabas/scripts/start"))
                .replace("/run/barnabas/node.properties", "'a node.properties'");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).directory(home.toFile());
        builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("BARNABAS_ROOT", home.toString());
        builder.environment().putAll(Map.of("MEMORY_MB", memory, "HEAP", heap, "JAVA_OPTIONS", javaOptions));

        try (InputStream output = builder.redirectErrorStream(true).start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theMemoryOfTheVariableCountsUnlessTheControlGroupHasLess() throws IOException {
        machine(65_536, "");
        write("sys/fs/cgroup/memory.max", (8L << 30) + "\n");

        assertThat(run(Map.of("BARNABAS_MEMORY_MB", "4096"), "--container")).contains(" -Xmx1024m ");
        assertThat(run(Map.of("BARNABAS_MEMORY_MB", "16384"), "--container")).contains(" -Xmx2048m ");
        assertThat(run(Map.of("BARNABAS_MEMORY_MB", "4Gi"), "--container"))
                .contains("'4Gi' is not a valid BARNABAS_MEMORY_MB")
                .doesNotContain("-Xmx");
    }

    @Test
    void aHeapThatTheUserNamesWinsAndGetsItsCollector() throws IOException {
        machine(16_384, "");

        assertThat(sizes("-Xmx300m -Xmx2G")).containsExactly("-XX:+UseG1GC", "-Xmx300m", "-Xmx2G");
        assertThat(sizes("-Xms3g")).containsExactly("-Xmx3072m", "-XX:+UseG1GC");
        assertThat(sizes("-XX:MaxRAMPercentage=75")).containsExactly("-Xmx512m", "-XX:+UseParallelGC");
        assertThat(sizes("-Xmx2g @more.options")).containsExactly("-XX:+UseParallelGC", "-Xmx2g");
        assertThat(run(Map.of("JAVA_TOOL_OPTIONS", "-Xmx100m"))).contains(" -Xmx512m ");
        assertThat(run(Map.of("_JAVA_OPTIONS", "-XX:+UseSerialGC"))).doesNotContain("-XX:+UseParallelGC");

        write("conf/jvm.options", "-Xmx4g\n-XX:+UseParallelGC\n");
        assertThat(sizes("")).containsExactly("-Xmx4g", "-XX:+UseParallelGC");
    }
}
