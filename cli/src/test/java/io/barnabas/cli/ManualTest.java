package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual tells of every command, and its examples work. */
class ManualTest {

    /** Tests run in their module's directory. */
    private static final Path ROOT = Path.of("..");

    @Test
    void theExampleOfATestCompilesAsItStands(@TempDir Path directory) throws IOException {
        Matcher example = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve("docs/use/test-with-real-nodes.md")));
        assertThat(example.find()).isTrue();
        Path source = Files.writeString(directory.resolve("OrdersTest.java"), example.group(1));
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();

        int exit = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        complaints,
                        "-proc:none",
                        "-d",
                        directory.toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString());

        assertThat(exit).as(complaints.toString(StandardCharsets.UTF_8)).isZero();
    }

    @Test
    void theManualNamesEveryCommand() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/commands.md"));

        assertThat(BarnabasTest.allCommands())
                .filteredOn(path -> path.size() == 2
                        || (path.size() == 1
                                && BarnabasTest.ALL
                                        .getSubcommands()
                                        .get(path.getFirst())
                                        .getSubcommands()
                                        .isEmpty()))
                .allSatisfy(path -> assertThat(manual).contains("`" + String.join(" ", path)));
    }
}
