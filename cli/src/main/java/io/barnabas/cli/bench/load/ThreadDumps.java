package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Allocations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Reads from outside how much JVMs have allocated, with the {@code jcmd} of this JVM. */
final class ThreadDumps {

    private ThreadDumps() {}

    /** Returns nothing if this Java runtime has no {@code jcmd}, or one of the JVMs does not answer it. */
    static Optional<Allocations> allocations(List<Long> pids) {
        List<String> dumps = Parallel.run(
                pids.stream().<Callable<String>>map(pid -> () -> dump(pid)).toList());
        return dumps.contains("")
                ? Optional.empty()
                : Optional.of(Allocations.parse(String.join("\n", dumps)))
                        .filter(all -> !all.bytesByThread().isEmpty());
    }

    private static String dump(long pid) throws InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            Process process = new ProcessBuilder(
                            jcmd, "-J-XX:TieredStopAtLevel=1", Long.toString(pid), "Thread.print", "-e")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String dump = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? dump : "";
        } catch (IOException e) {
            return "";
        }
    }
}
