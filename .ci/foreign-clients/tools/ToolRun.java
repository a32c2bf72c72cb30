import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.internals.Exit;

/** Runs a command-line tool of Apache Kafka in this process, and checks what it prints and how it ends. */
class ToolRun {

    static final PrintStream SHELL = System.out;
    static final InputStream KEYBOARD = System.in;

    @FunctionalInterface
    interface Tool {
        void main(String... arguments) throws Exception;
    }

    /** How the tool that was started last ended. */
    private static CompletableFuture<Integer> end = new CompletableFuture<>();

    /** What the tool that runs wants done at its end: a console producer sends its last records there. */
    private static final Queue<Runnable> hooks = new ConcurrentLinkedQueue<>();

    /** Lets tools end without the process. */
    static void takeExits() {
        Exit.setExitProcedure(ToolRun::leave);
        Exit.setHaltProcedure(ToolRun::leave);
        Exit.setShutdownHookAdder((name, hook) -> hooks.add(hook));
    }

    /** Where a tool would end the process its thread ends instead: some take an exception from here for a failure. */
    private static void leave(int code, String message) { // NOPMD: Exit.Procedure has both parameters
        ended(end, code);
        while (true) {
            LockSupport.park();
        }
    }

    private static void ended(CompletableFuture<Integer> tool, int code) {
        while (!hooks.isEmpty()) {
            hooks.poll().run();
        }
        tool.complete(code);
    }

    /** What a tool said, and its exit code. */
    record Outcome(String command, int code, String text) {

        Outcome succeeds() {
            check(code == 0, "exit code " + code, this);
            return this;
        }

        Outcome fails() {
            check(code != 0, "no failure", this);
            return this;
        }

        Outcome prints(String pattern) {
            check(Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find(), "does not print " + pattern, this);
            return this;
        }

        Outcome doesNotPrint(String pattern) {
            check(!Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find(), "prints " + pattern, this);
            return this;
        }

        Outcome printsNothing() {
            check(text.isBlank(), "prints something", this);
            return this;
        }

        List<String> lines() {
            return text.lines().filter(line -> line.matches("\\w+=\\w+")).toList();
        }
    }

    /** Repeats what one node may know a moment later than another. */
    static Outcome runUntil(String pattern, Tool tool, List<String> first, String... more) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (true) {
            Outcome outcome = run(tool, first, more);
            if (Pattern.compile(pattern, Pattern.MULTILINE)
                    .matcher(outcome.text())
                    .find()) {
                return outcome;
            }
            check(System.nanoTime() < deadline, "does not come to print " + pattern, outcome);
            Thread.sleep(100);
        }
    }

    static Outcome run(Tool tool, List<String> first, String... more) throws Exception {
        return start(tool, first, more).end();
    }

    /** Starts a tool; only one that never leaves by itself may run beside others. */
    static Running start(Tool tool, List<String> first, String... more) throws Exception {
        List<String> arguments = with(first, more);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(said, true, StandardCharsets.UTF_8);
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        end = ended;
        System.setOut(screen);
        System.setErr(screen);
        Thread.ofPlatform().daemon().name("tool").start(() -> {
            try {
                tool.main(arguments.toArray(String[]::new));
                ended(ended, 0);
            } catch (Throwable e) {
                e.printStackTrace(screen);
                ended(ended, 1);
            }
        });
        return new Running(String.join(" ", arguments), said, ended);
    }

    /** A tool that was started. */
    record Running(String command, ByteArrayOutputStream said, CompletableFuture<Integer> ended) {

        /** Waits for a word; only then may another tool start, since a tool looks for its screen when it begins. */
        void says(String word) throws Exception {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (!said.toString(StandardCharsets.UTF_8).contains(word)) {
                check(System.nanoTime() < deadline && !ended.isDone(), "never says " + word, outcome(-1));
                Thread.sleep(50);
            }
        }

        private Outcome outcome(int code) {
            return new Outcome(command, code, said.toString(StandardCharsets.UTF_8));
        }

        Outcome end() throws Exception {
            int code;
            try {
                code = ended.get(60, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                code = -1;
            } finally {
                System.setOut(SHELL);
                System.setErr(SHELL);
            }
            return outcome(code);
        }
    }

    static List<String> on(String... arguments) {
        return List.of(arguments);
    }

    static List<String> with(List<String> first, String... more) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }

    static void typing(List<String> lines) {
        byte[] bytes =
                lines.stream().collect(Collectors.joining("\n", "", "\n")).getBytes(StandardCharsets.UTF_8);
        System.setIn(new ByteArrayInputStream(bytes));
    }

    static long sum(Outcome outcome, String pattern) {
        return Pattern.compile("^" + pattern + "$", Pattern.MULTILINE)
                .matcher(outcome.text())
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    static void check(boolean holds, String failure, Outcome outcome) {
        if (!holds) {
            SHELL.println("kafka-tools: " + failure + "\n" + outcome.command() + "\n" + outcome.text());
            SHELL.flush();
            Runtime.getRuntime().halt(1);
        }
    }
}
