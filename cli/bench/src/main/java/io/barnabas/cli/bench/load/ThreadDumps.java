package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Allocations;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from outside how much JVMs have allocated and retain, with the {@code jcmd} of this JVM. */
public final class ThreadDumps {

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    private ThreadDumps() {}

    /** Returns nothing if this Java runtime has no {@code jcmd}, or one of the JVMs does not answer it. */
    static Optional<Allocations> allocations(List<Long> pids) {
        List<String> dumps = Parallel.run(pids.stream()
                .<Callable<String>>map(pid -> () -> jcmd(pid, "Thread.print -e"))
                .toList());
        return dumps.contains("")
                ? Optional.empty()
                : Optional.of(Allocations.parse(String.join("\n", dumps)))
                        .filter(all -> !all.bytesByThread().isEmpty());
    }

    /** Has a JVM collect its garbage, and returns the size of the objects that remain. */
    public static long liveHeapBytes(long pid) {
        return liveHeap(pid)
                .orElseThrow(() -> new CommandFailedException(
                        "cannot measure the heap of process " + pid + "; this needs a JDK with jcmd"));
    }

    static OptionalLong liveHeap(long pid) {
        Matcher total = HISTOGRAM_TOTAL.matcher(jcmd(pid, "GC.class_histogram"));
        return total.find() ? OptionalLong.of(Long.parseLong(total.group(1))) : OptionalLong.empty();
    }

    /** Returns the output of a command; an empty text if it has failed. */
    public static String jcmd(long pid, String command) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            Process process = new ProcessBuilder(jcmd, "-J-XX:TieredStopAtLevel=1", Long.toString(pid), command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String dump = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? dump : "";
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            throw Pause.WAITS.interrupted(e);
        }
    }
}
