package io.barnabas.cli.bench.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bytes that the threads of JVMs have allocated on the heap.
 *
 * @param bytesByThread by the operating system's id of the thread
 */
public record Allocations(Map<String, Long> bytesByThread) {

    private static final Pattern THREAD = Pattern.compile(" allocated=(\\d+)([BKMG]) .* nid=(\\w+)");
    private static final String UNITS = "BKMG";

    public Allocations {
        bytesByThread = Map.copyOf(bytesByThread);
    }

    /** Reads the output of {@code jcmd PID Thread.print -e}, which has at least three digits for each thread. */
    public static Allocations parse(String threadDumps) {
        Map<String, Long> bytes = new HashMap<>();
        Matcher thread = THREAD.matcher(threadDumps);
        while (thread.find()) {
            bytes.put(thread.group(3), Long.parseLong(thread.group(1)) << (10 * UNITS.indexOf(thread.group(2))));
        }
        return new Allocations(bytes);
    }

    /** Returns the bytes that were allocated since then, by the threads that still run. */
    public long since(Allocations before) {
        return bytesByThread.entrySet().stream()
                .mapToLong(thread ->
                        Math.max(0, thread.getValue() - before.bytesByThread.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }
}
