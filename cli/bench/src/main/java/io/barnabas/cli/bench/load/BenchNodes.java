package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Allocations;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The processes of the nodes that are measured, when they run on this machine. */
public final class BenchNodes {

    private static final double NANOS = 1e9;
    private static final double MEGA = 1e6;
    private static final long MIN_FREE_BYTES = 3_000_000_000L;

    @Option(
            names = "--pids",
            paramLabel = "PID",
            split = ",",
            description = "The process ids of the nodes on this machine, used to report their CPU time, memory"
                    + " and threads.")
    private List<Long> pids = List.of();

    /** The directory of the nodes' data, if this process has started them. */
    private Optional<Path> directory = Optional.empty();

    private LongSupplier fsyncs = () -> 0;

    /** The last usage of each thread that was seen, so that the sums do not fall when a thread ends. */
    private final Map<Path, NodeUsage> threads = new HashMap<>();

    /** Creates options for a command line to fill in. */
    BenchNodes() {}

    public BenchNodes(List<Long> pids) {
        this.pids = List.copyOf(pids);
    }

    /** Returns nodes that this process has started: they are JVMs, and their data are in that directory. */
    public static BenchNodes started(List<Long> pids, Path directory, LongSupplier fsyncs) {
        BenchNodes nodes = new BenchNodes(pids);
        nodes.fsyncs = fsyncs;
        nodes.directory = Optional.of(directory);
        return nodes;
    }

    /** Whether more can be written without filling the nodes' disk; true if that is not known. */
    boolean hasDiskSpace() {
        return directory
                .map(data -> data.toFile().getUsableSpace() > MIN_FREE_BYTES)
                .orElse(true);
    }

    /** Returns nothing for processes that a user has named: {@code jcmd} sends a signal that may end other programs. */
    Optional<Allocations> allocations() {
        return directory.isPresent() ? ThreadDumps.allocations(pids) : Optional.empty();
    }

    /** Returns the nodes' resident memory, and then their live heap if this Java runtime can ask for it, by a full collection. */
    public List<Figure> memory() {
        List<Figure> figures =
                new ArrayList<>(List.of(Figure.low("afterwards: memory of the nodes", "MB", usage().residentMb())));
        List<OptionalLong> heaps = Parallel.run(pids.stream()
                .<Callable<OptionalLong>>map(pid -> () -> ThreadDumps.liveHeap(pid))
                .toList());
        if (heaps.stream().allMatch(OptionalLong::isPresent)) {
            figures.add(Figure.low(
                    "afterwards: live heap of the nodes",
                    "MB",
                    heaps.stream().mapToLong(OptionalLong::orElseThrow).sum() / MEGA));
        }
        return figures;
    }

    public boolean areKnown() {
        return !pids.isEmpty();
    }

    /** Returns the resources that all nodes together use now. */
    public synchronized NodeUsage usage() {
        NodeUsage processes = pids.stream().map(this::read).reduce(NodeUsage.NONE, NodeUsage::plus);
        return threads.values().stream().reduce(processes, NodeUsage::plus).withFsyncs(fsyncs.getAsLong());
    }

    /** Returns only the CPU time of all nodes, which is cheap enough to read during a measurement. */
    double cpuSeconds() {
        return pids.stream().mapToDouble(BenchNodes::cpuSeconds).sum();
    }

    private static double cpuSeconds(long pid) {
        Duration cpu = ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> notRunning(pid));
        return cpu.toNanos() / NANOS;
    }

    private static CommandFailedException notRunning(long pid) {
        return new CommandFailedException("no process " + pid + " is running on this machine; see --pids");
    }

    private NodeUsage read(long pid) {
        double cpu = cpuSeconds(pid);
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> running = Files.list(process.resolve("task"))) {
            running.forEach(this::readThread);
            return NodeUsage.of(cpu, Files.readString(process.resolve("status")))
                    .orElseThrow(() -> notRunning(pid));
        } catch (IOException e) {
            throw new CommandFailedException(
                    "cannot read /proc/" + pid + "/status, which --pids needs: " + Failures.line(e), e);
        }
    }

    private void readThread(Path thread) {
        try {
            threads.put(
                    thread,
                    NodeUsage.NONE.withThread(
                            Files.readString(thread.resolve("status")), Files.readString(thread.resolve("schedstat"))));
        } catch (IOException e) {
            // The thread has ended meanwhile, and keeps its last usage.
        }
    }
}
