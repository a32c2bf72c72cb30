package io.barnabas.cli.bench.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resources that the processes of nodes use.
 *
 * @param cpuSeconds processor time since they began
 * @param residentMb resident memory, with the parts of mapped files that are in RAM
 * @param anonymousMb the part of the resident memory that belongs to no file
 * @param threads the number of threads
 * @param compilingSeconds the part of the processor time in which the JVMs compiled code; a node that has run for minutes
 *     compiles no more
 * @param switches how often threads have waited; unlike times, this hardly depends on what else the machine does
 * @param fsyncs the number of fsyncs; 0 unless the nodes run with the library for slow storage, which counts them
 */
public record NodeUsage(
        double cpuSeconds,
        double residentMb,
        double anonymousMb,
        long threads,
        double compilingSeconds,
        long switches,
        long fsyncs) {

    public static final NodeUsage NONE = new NodeUsage(0, 0, 0, 0, 0, 0, 0);

    private static final double NANOS = 1e9;

    private static final double BYTES_PER_KB = 1024;
    private static final double MEGA = 1e6;
    private static final double GIGA = 1e9;

    /**
     * Reads the usage from Linux' {@code /proc/PID/status} (man proc_pid_status).
     *
     * @return empty for a process without memory, which has ended but is still listed
     */
    public static Optional<NodeUsage> of(double cpuSeconds, String status) {
        if (!status.contains("VmRSS:")) {
            return Optional.empty();
        }
        return Optional.of(new NodeUsage(
                cpuSeconds,
                number(status, "VmRSS") * BYTES_PER_KB / MEGA,
                number(status, "RssAnon") * BYTES_PER_KB / MEGA,
                number(status, "Threads"),
                0,
                0,
                0));
    }

    /**
     * Adds what one of the threads has done.
     *
     * @param status {@code /proc/PID/task/TID/status}
     * @param schedule {@code /proc/PID/task/TID/schedstat}, which begins with the thread's processor time in nanoseconds
     */
    public NodeUsage withThread(String status, String schedule) {
        boolean compiles = status.lines().findFirst().orElse("").contains("CompilerThre");
        return plus(new NodeUsage(
                0,
                0,
                0,
                0,
                compiles ? Long.parseLong(schedule.split(" ")[0]) / NANOS : 0,
                number(status, "voluntary_ctxt_switches"),
                0));
    }

    private static long number(String status, String key) {
        Matcher line = Pattern.compile("(?m)^" + key + ":\\s*(\\d+)").matcher(status);
        if (!line.find()) {
            throw new IllegalArgumentException("no " + key + " in " + status);
        }
        return Long.parseLong(line.group(1));
    }

    public NodeUsage plus(NodeUsage other) {
        return new NodeUsage(
                cpuSeconds + other.cpuSeconds,
                residentMb + other.residentMb,
                anonymousMb + other.anonymousMb,
                threads + other.threads,
                compilingSeconds + other.compilingSeconds,
                switches + other.switches,
                fsyncs + other.fsyncs);
    }

    public NodeUsage withFsyncs(long count) {
        return new NodeUsage(cpuSeconds, residentMb, anonymousMb, threads, compilingSeconds, switches, count);
    }

    /** Returns the fsyncs since {@code before} for each of so many units; nothing if they are not counted. */
    public List<Figure> fsyncsSince(NodeUsage before, double units, String unit) {
        return fsyncs == 0
                ? List.of()
                : List.of(Figure.low("fsyncs of the nodes", "/" + unit, (fsyncs - before.fsyncs) / units));
    }

    /** Returns the CPU time since {@code before} without that of the JIT compilers. */
    public double cpuSecondsWithoutCompilingSince(NodeUsage before) {
        return cpuSeconds - before.cpuSeconds - (compilingSeconds - before.compilingSeconds);
    }

    /** Returns the share of the CPU time since {@code before} that went into compiling; 0 if no time was used. */
    public double compilingPercentSince(NodeUsage before) {
        double cpu = cpuSeconds - before.cpuSeconds;
        return cpu <= 0 ? 0 : 100 * (compilingSeconds - before.compilingSeconds) / cpu;
    }

    /** Returns memory and threads as they are now, and the processor time since {@code before}. */
    public List<Figure> since(NodeUsage before) {
        return List.of(
                Figure.low("CPU of the nodes", "s", cpuSeconds - before.cpuSeconds),
                Figure.low("memory of the nodes", "MB", residentMb),
                Figure.low("memory of the nodes without files", "MB", anonymousMb),
                Figure.low("threads of the nodes", "", threads));
    }

    /** Returns the same figures, and what each gigabyte or megabyte of {@code bytes} has cost. */
    public List<Figure> since(NodeUsage before, long bytes) {
        return since(before, bytes, List.of());
    }

    /** @param bySlice the CPU time in each of the {@link Slices}, in s/GB */
    public List<Figure> since(NodeUsage before, long bytes, List<Double> bySlice) {
        List<Figure> figures = new ArrayList<>(since(before));
        figures.add(Figure.low("CPU of the nodes", "s/GB", (cpuSeconds - before.cpuSeconds) / (bytes / GIGA))
                .withParts(bySlice));
        figures.add(Figure.low(
                "of it for compiling", "s/GB", (compilingSeconds - before.compilingSeconds) / (bytes / GIGA)));
        figures.add(Figure.low("thread switches of the nodes", "/MB", (switches - before.switches) / (bytes / MEGA)));
        return figures;
    }
}
