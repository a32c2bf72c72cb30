import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;

/** Assertions, and runs of the barnabas command. */
final class Checks {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private Checks() {}

    static void say(String step) {
        System.out.println("-- " + step + " (" + LocalTime.now().truncatedTo(ChronoUnit.SECONDS) + ")");
    }

    static void check(boolean holds, String failure) {
        if (!holds) {
            throw new AssertionError(failure);
        }
    }

    static long deadline() {
        return System.nanoTime() + TIMEOUT.toNanos();
    }

    /** Waits until a value is the expected one. A node may not know a new topic, partition or user yet. */
    static <T> void await(String what, T expected, Callable<T> actual) throws Exception {
        long deadline = deadline();
        while (true) {
            Object found;
            try {
                found = actual.call();
            } catch (ExecutionException | AuthenticationException e) {
                found = e instanceof ExecutionException ? e.getCause() : e;
                if (!(found instanceof RetriableException || found instanceof AuthenticationException)) {
                    throw e;
                }
            }
            if (expected.equals(found)) {
                return;
            }
            check(System.nanoTime() < deadline, what + ": expected " + brief(expected) + ", found " + brief(found));
            Thread.sleep(200);
        }
    }

    private static String brief(Object value) {
        return value instanceof List<?> list && list.size() > 1
                ? list.size() + " elements, from " + list.getFirst() + " to " + list.getLast()
                : String.valueOf(value);
    }

    /** Checks that a client's call fails with this kind of exception. */
    static void refused(String what, Class<? extends Exception> kind, Callable<?> call) throws Exception {
        try {
            call.call();
        } catch (Exception e) {
            if (kind.isInstance(e) || kind.isInstance(e.getCause())) {
                return;
            }
            throw e;
        }
        throw new AssertionError(what + " was not refused");
    }

    /** Runs barnabas. No command may ever print a password. */
    static Outcome barnabas(String... words) throws Exception {
        List<String> line = new ArrayList<>(List.of(System.getenv("BARNABAS")));
        line.addAll(List.of(words));
        Path file = Files.createTempFile("barnabas", ".out");
        Process process = new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(file.toFile()).start();
        try {
            process.getOutputStream().close();
            int code = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) ? process.exitValue() : -1;
            Outcome outcome = new Outcome("barnabas " + String.join(" ", words), code, Files.readString(file));
            check(code != -1, "timed out: " + outcome);
            check(!outcome.text().contains("password-of-"), "shows a password: " + outcome);
            return outcome;
        } finally {
            process.destroyForcibly();
            Files.delete(file);
        }
    }

    /** Repeats a command until it prints a pattern. */
    static Outcome barnabasUntil(String pattern, String... words) throws Exception {
        long deadline = deadline();
        while (true) {
            Outcome outcome = barnabas(words);
            if (outcome.has(pattern) || System.nanoTime() > deadline) {
                return outcome.prints(pattern);
            }
        }
    }

    /** The exit code and the output of a command. */
    record Outcome(String command, int code, String text) {

        Outcome succeeds() {
            check(code == 0, "failed: " + this);
            return this;
        }

        Outcome fails() {
            check(code == 1, "expected the exit code 1: " + this);
            return this;
        }

        boolean has(String pattern) {
            return Pattern.compile(pattern).matcher(text.replaceAll("\\s+", " ")).find();
        }

        Outcome prints(String pattern) {
            check(has(pattern), "does not print " + pattern + ": " + this);
            return this;
        }

        /** Prints the output, so that the log of a run has the messages that an operator would see. */
        Outcome show() {
            System.out.print(toString().indent(4));
            return this;
        }

        @Override
        public String toString() {
            return "$ " + command + " (exit code " + code + ")\n" + text;
        }
    }
}
