package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        executable(home.resolve("bin/barnabas"), Files.readString(Path.of("src/main/scripts/barnabas")));
        executable(home.resolve("jre/bin/java"), SAYS_HOW_IT_WAS_STARTED);
        Files.writeString(home.resolve("jre/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.createDirectories(home.resolve("conf"));
        for (String options : new String[] {"jvm.options", "cli.options"}) {
            Files.copy(Path.of("../conf", options), home.resolve("conf").resolve(options));
        }
    }

    private static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String run(Map<String, String> environment) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(home.resolve("bin/barnabas").toString(), "node", "start").redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.startsWith("LANG"));
        builder.environment().putAll(environment);
        try (InputStream output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void textIsUtf8AndErrorsAreInTheNeutralLanguageWhateverTheLocale() throws IOException {
        String neutral = "locale [] [C] [C.UTF-8] []\n";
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
}
