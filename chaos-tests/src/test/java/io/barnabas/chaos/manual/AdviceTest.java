package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.barnabas.cli.Barnabas;
import io.barnabas.cli.shared.Advice;
import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Every command that a message advises exists, with its options. A message may name a command without the arguments that
 * it needs. {@link RecoveryProceduresTest} runs the advice for recoveries.
 */
class AdviceTest {

    static {
        // Options such as --join prompt for a value during parsing, and Maven uses standard input to talk to this
        // process.
        System.setIn(InputStream.nullInputStream());
    }

    private static final List<String> SOURCES = List.of(
            "metadata-quorum/src/main",
            "partition-log/src/main",
            "net/registry/src/main",
            "net/transport/src/main",
            "net/protocol/src/main",
            "net/broker/src/main",
            "net/features/src/main",
            "net/tables/src/main",
            "net/node/src/main",
            "cli/commands/src/main",
            "cli/src/main",
            "chaos-tests/src/main",
            "conf");

    /** Stands for a part of a message that is computed. */
    private static final String COMPUTED = "§";

    private static final Pattern ADVICE = Pattern.compile("(['`])barnabas ([a-z][^'`]*)\\1");
    private static final Pattern MENTION = Pattern.compile("barnabas[ \"]");
    private static final Pattern COMMAND = Pattern.compile("(?<![/\\w])barnabas [a-z-]+( [a-z-]+)?");
    private static final String OPTIONS = "--bootstrap-server";
    private static final Pattern PLACEHOLDER =
            Pattern.compile(COMPUTED + "|\\{\\{.*?}}|\\$\\{[^}]*}|\\$\\w+|\\.\\.\\.|\\b[A-Z]+(:[A-Z]+)?\\b");

    /** A value of each kind that commands take; a computed part may also be empty. */
    private static final List<String> VALUES =
            List.of("1", "orders:0", "", "topic:orders", "key=1", "default", "end", "1d", "2026-11-01T10:00");

    private static final int MOST_PLACEHOLDERS = 4;

    /** The strings of the Java sources. */
    private static final List<String> STRINGS = new ArrayList<>();

    /** The lines of scripts, alerts and the console's files. */
    private static final List<String> LINES = new ArrayList<>();

    private final CommandLine all = Barnabas.commandLine();

    @Test
    void everyAdvisedCommandCanBeTyped() {
        List<String> advised = new ArrayList<>();
        Stream.concat(STRINGS.stream(), LINES.stream())
                .forEach(text -> ADVICE.matcher(text.replaceAll("\\s+", " "))
                        .results()
                        .forEach(found -> advised.add(found.group(2))));

        assertThat(advised).hasSizeGreaterThan(100).contains("node drain " + COMPUTED + " --undo");
        assertThat(advised.stream().distinct().flatMap(line -> refusal(line).stream()))
                .isEmpty();
    }

    @Test
    void adviceGetsConnectionOptionsIfItsCommandTakesThem() {
        // Benchmarks are never advised, and the options of a new profile are not those of an earlier command.
        assertThat(leaves(all).filter(command -> !command.qualifiedName().matches("barnabas (bench|profile) .*")))
                .hasSizeGreaterThan(80)
                .allSatisfy(command -> assertThat(completions("'" + command.qualifiedName() + "'"))
                        .as(command.qualifiedName())
                        .isEqualTo(command.findOption(OPTIONS) == null ? 0 : 1));
    }

    @Test
    void everyAdviceHasAFormThatGetsConnectionOptions() {
        assertThat(isMissed("run barnabas status first")).isTrue();
        assertThat(isMissed("run 'barnabas status' and `barnabas topic list`")).isTrue();

        assertThat(STRINGS.stream().filter(AdviceTest::isMissed))
                .as("put the command in single quotes; see Advice")
                .isEmpty();
    }

    private static Stream<CommandSpec> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec())
                : command.getSubcommands().values().stream().flatMap(AdviceTest::leaves);
    }

    private static boolean isMissed(String string) {
        // Examples of the help are indented, and text blocks are pages of the help or the manual.
        if (string.matches("(?s)  .*|.*\\n.*")
                || string.matches(".* --(bootstrap-server|client-config|profile|help).*")) {
            return false;
        }
        long commands = COMMAND.matcher(string)
                .results()
                .filter(found -> completions("'" + found.group() + "'") > 0)
                .count();
        // The string may be only the command, or only its beginning.
        return Stream.of("  " + string, string + COMPUTED + "'").allMatch(message -> completions(message) < commands);
    }

    private static int completions(String message) {
        return Advice.complete(message, _ -> List.of(OPTIONS)).split(OPTIONS, -1).length - 1;
    }

    @Test
    void aWrongCommandOptionOrValueIsFound() {
        assertThat(refusal("partition repair § --node §")).isEmpty();
        assertThat(refusal("partition mend § --node §")).isPresent();
        assertThat(refusal("partition repair § --broker §")).isPresent();
        assertThat(refusal("partition move orders:x --to N")).isPresent();
    }

    /** Returns why a line is refused, whichever values stand in the places that are computed or left to the reader. */
    private Optional<String> refusal(String line) {
        Optional<String> first = Optional.empty();
        for (String filled : filled(line, MOST_PLACEHOLDERS).toList()) {
            try {
                all.parseArgs(ShellWords.commands(filled).getFirst().toArray(String[]::new));
                return Optional.empty();
            } catch (MissingParameterException e) {
                // picocli reports what is missing before what is unknown.
                if (e.getCommandLine().getUnmatchedArguments().isEmpty()) {
                    return Optional.empty();
                }
                first = first.or(() -> Optional.of("barnabas " + line + ": " + e.getMessage()));
            } catch (ParameterException e) {
                first = first.or(() -> Optional.of("barnabas " + line + ": " + e.getMessage()));
            }
        }
        return first;
    }

    private static Stream<String> filled(String line, int most) {
        Matcher placeholder = PLACEHOLDER.matcher(line);
        if (most == 0 || !placeholder.find()) {
            return Stream.of(PLACEHOLDER.matcher(line).replaceAll("1"));
        }
        String head = line.substring(0, placeholder.start());
        return filled(line.substring(placeholder.end()), most - 1)
                .flatMap(tail -> VALUES.stream().map(value -> head + value + tail));
    }

    @BeforeAll
    static void readSources() throws IOException {
        List<Path> java = new ArrayList<>();
        for (String source : SOURCES) {
            try (Stream<Path> files = Files.walk(Checkout.file(source))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                    if (!file.toString().endsWith(".java")) {
                        text.lines().forEach(LINES::add);
                    } else if (MENTION.matcher(text).find()) {
                        java.add(file);
                    }
                }
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(java));
            new Strings(STRINGS::add).scan(task.parse(), null);
        }
    }

    /** Finds strings, and joins those that are concatenated. */
    private static final class Strings extends TreeScanner<Void, Void> {

        private final Consumer<String> reader;

        Strings(Consumer<String> reader) {
            this.reader = reader;
        }

        @Override
        public Void visitLiteral(LiteralTree literal, Void unused) {
            reader.accept(joined(literal));
            return null;
        }

        @Override
        public Void visitBinary(BinaryTree binary, Void unused) {
            if (binary.getKind() != Tree.Kind.PLUS) {
                return super.visitBinary(binary, null);
            }
            reader.accept(joined(binary));
            return null;
        }

        private String joined(ExpressionTree part) {
            if (part instanceof LiteralTree literal) {
                return String.valueOf(literal.getValue())
                        .replace("%s", COMPUTED)
                        .replace("%d", COMPUTED);
            }
            if (part instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
                return joined(sum.getLeftOperand()) + joined(sum.getRightOperand());
            }
            scan(part, null);
            return COMPUTED;
        }
    }
}
