package io.barnabas.chaos.manual;

import static io.barnabas.chaos.manual.Machines.DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.manual.Procedure.Step;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Symptom;
import io.barnabas.cli.Barnabas;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.node.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Types lines of the manual, or of a message, on one of the {@link Machines}. Only the example's paths and addresses are
 * replaced, by those of that machine.
 */
final class Operator {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Pattern ADVICE = Pattern.compile("'(barnabas [^']+)'");
    private static final Pattern QUESTION = Pattern.compile("Type (\\S+) to go on: $");

    private final Machines machines;

    /** The exit code of a command, and its output on both streams. */
    record Result(int exit, String text) {

        /** Returns the one command that the text advises with these words after the program's name. */
        String advice(String words) {
            List<String> advised = ADVICE.matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .filter(line -> line.startsWith("barnabas " + words))
                    .distinct()
                    .toList();
            assertThat(advised).as(text).hasSize(1);
            return advised.getFirst();
        }

        /** Returns the commands that are on lines of their own. */
        List<String> commands() {
            return text.lines().filter(line -> line.startsWith("  barnabas ")).toList();
        }
    }

    Operator(Machines machines) {
        this.machines = machines;
    }

    /** Types lines on a machine; each must succeed. Returns the result of the last. */
    Result on(int machine, List<String> lines) throws IOException {
        assertThat(lines).isNotEmpty();
        Result result = new Result(0, "");
        for (String line : lines) {
            result = type(machine, line);
            assertThat(result.exit()).as("%s: %s", line, result.text()).isZero();
        }
        return result;
    }

    /** Types the commands of a step on a machine. They must succeed, and print what the step shows. */
    Result follow(int machine, Step step) throws IOException {
        Result result = new Result(0, typeAll(machine, step));
        assertShown(step, result);
        return result;
    }

    /** Repeats a step on the first machine until it succeeds and prints what it shows. */
    void followUntilShown(Step step) {
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> follow(1, step));
    }

    /** Follows a step that starts the nodes of some machines, and waits until they serve. The step may show their log. */
    void followStart(Step step, int... nodes) throws Exception {
        Logger startup = (Logger) LoggerFactory.getLogger(Node.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        startup.setLevel(Level.INFO);
        startup.addAppender(log);
        StringBuilder printed = new StringBuilder();
        try {
            for (int node : nodes) {
                printed.append(typeAll(node, step));
            }
            machines.nodes().awaitServing();
        } finally {
            startup.detachAppender(log);
            startup.setLevel(null);
        }
        log.list.forEach(event -> printed.append(event.getFormattedMessage()).append('\n'));
        assertShown(step, new Result(0, printed.toString()));
    }

    private String typeAll(int machine, Step step) throws IOException {
        StringBuilder printed = new StringBuilder();
        for (String line : step.commands()) {
            printed.append(on(machine, List.of(line)).text());
        }
        return printed.toString();
    }

    /** Fails unless a result has the lines that a step shows. */
    void assertShown(Step step, Result result) {
        step.assertShownIn(machines.asInManual(result.text()));
    }

    /** Repeats {@code status} until it fails with these texts and with the symptom that a recovery page starts with. */
    Result awaitSymptom(String page, String... texts) throws IOException {
        Symptom symptom = Symptom.of(page);
        List<String> status = List.of("barnabas status");
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> symptom.assertIn(
                        machines.asInManual(awaitFailure(status, texts).text())));
        return awaitFailure(status, texts);
    }

    /** Types lines for which the machine does not matter. */
    Result run(List<String> lines) throws IOException {
        return on(1, lines);
    }

    Result run(String line) throws IOException {
        return run(List.of(line));
    }

    /** Types a line with {@code --output json}, whose standard output must be one document, and checks its exit code. */
    JsonNode json(String line, int exit) throws IOException {
        List<String> words = ShellWords.commands(line + " --output json").getFirst();
        StringWriter out = new StringWriter();
        Result result = barnabas(words.subList(1, words.size()), out, new StringWriter());
        assertThat(result.exit()).as("%s: %s", line, result.text()).isEqualTo(exit);
        return new ObjectMapper()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(out.toString());
    }

    /** Types a line that must succeed, and that may send its output to a file or take its input from it. */
    void redirected(String line, Path file) throws IOException {
        List<String> words = ShellWords.commands(line).getFirst();
        StringWriter out = new StringWriter();
        StringWriter text = new StringWriter();
        try (InputStream in = line.contains(" < ") ? Files.newInputStream(file) : new Agreement(text)) {
            Result result = barnabas(words.subList(1, words.size()), in, out, text);
            assertThat(result.exit()).as("%s: %s", line, result.text()).isZero();
        }
        if (line.contains(" > ")) {
            Files.writeString(file, out.toString());
        }
    }

    /** Types a line that must fail. */
    Result refused(String line) throws IOException {
        Result result = type(1, line);
        assertThat(result.exit()).as("%s: %s", line, result.text()).isEqualTo(1);
        return result;
    }

    /** Repeats lines until they succeed. */
    void repeat(List<String> lines) {
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> run(lines));
    }

    /** Repeats a line until it fails with all these texts, as {@code status} does once the nodes have noticed a fault. */
    Result awaitFailure(List<String> lines, String... texts) {
        return await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(
                        () -> type(1, lines.getFirst()),
                        result -> result.exit() == 1 && Stream.of(texts).allMatch(result.text()::contains));
    }

    /** Types a line on a machine, whatever comes of it. */
    Result type(int machine, String line) throws IOException {
        List<String> words = ShellWords.commands(line).getFirst().stream()
                .map(word -> local(machine, word))
                .toList();
        List<String> arguments = words.subList(1, words.size());
        if (words.equals(List.of("barnabas", "node", "start", "--config", local(machine, "node.properties")))) {
            // The command would take over this process.
            machines.nodes().launch(machine);
            return new Result(0, "");
        }
        return switch (words.getFirst()) {
            case "barnabas" -> barnabas(arguments);
            case "rsync" -> copy(Path.of(words.get(words.size() - 2)), Path.of(words.getLast()));
            default -> shell(String.join(" ", words));
        };
    }

    private String local(int machine, String word) {
        return switch (word) {
            case "node.properties", Machine.SETTINGS ->
                machines.nodes().settings(machine).toString();
            case "1@node1:9192" -> "1@" + machines.address(1, Machines.Port.METADATA);
            case "node1:9092" -> machines.bootstrap();
            default ->
                word.replace("node1:" + DATA, machines.data(1).toString())
                        .replace(DATA, machines.data(machine).toString());
        };
    }

    private Result barnabas(List<String> arguments) {
        StringWriter text = new StringWriter();
        return barnabas(arguments, text, text);
    }

    /** Returns the exit code with the text of the standard error. */
    private Result barnabas(List<String> arguments, StringWriter out, StringWriter text) {
        return barnabas(arguments, new Agreement(text), out, text);
    }

    private Result barnabas(List<String> arguments, InputStream in, StringWriter out, StringWriter text) {
        String[] words = arguments.toArray(String[]::new);
        CommandLine commandLine = Barnabas.commandLine(words)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(text, true))
                .setDefaultValueProvider(argument -> argument instanceof OptionSpec option
                                && option.longestName().equals("--bootstrap-server")
                        ? machines.bootstrap()
                        : null);
        InputStream before = System.in;
        System.setIn(in);
        try {
            int exit = commandLine.execute(words);
            // The manual's reader has the default address, which advice does not repeat.
            return new Result(exit, text.toString().replaceAll(" --bootstrap-server \\d[\\d.:,]+", ""));
        } finally {
            System.setIn(before);
        }
    }

    /** A standard input that types the word which the command has asked for. */
    @SuppressWarnings("InputStreamSlowMultibyteRead") // It carries a few bytes.
    private static final class Agreement extends InputStream {

        private final StringWriter screen;
        private InputStream typed;

        Agreement(StringWriter screen) {
            this.screen = screen;
        }

        @Override
        public int read() throws IOException {
            if (typed == null) {
                Matcher question = QUESTION.matcher(screen.toString());
                String answer = question.find() ? question.group(1) + "\n" : "";
                screen.write(answer);
                typed = new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8));
            }
            return typed.read();
        }
    }

    /** Copies a directory into another as {@code rsync -a --delete} does, which a build machine may lack. */
    private static Result copy(Path source, Path into) throws IOException {
        Path target = into.resolve(source.getFileName());
        if (Files.exists(target)) {
            FileTree.delete(target);
        }
        try (Stream<Path> paths = Files.walk(source)) {
            for (Path path : paths.toList()) {
                Files.copy(path, target.resolve(source.relativize(path)));
            }
        }
        return new Result(0, "");
    }

    private static Result shell(String line) throws IOException {
        Process process =
                new ProcessBuilder("sh", "-c", line).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), text);
    }
}
