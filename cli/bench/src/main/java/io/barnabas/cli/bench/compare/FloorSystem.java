package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.floor.BareSendfile;
import io.barnabas.cli.bench.floor.FloorNode;
import io.barnabas.cli.bench.floor.TopicOptions;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Sample;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Runs the nodes of the floor. It has no elections and keeps no backlog, so it can do only some workloads. The floor of reading is a {@link BareSendfile}. */
public final class FloorSystem implements ComparedSystem {

    private static final double MEGA = 1e6;
    private static final double GIGA = 1e9;
    private static final long RECYCLED_BYTES = 128 << 20;
    /** Larger batches go into a growing file, as into a segment; smaller ones into a recycled file, as into a journal. */
    private static final int MAX_RECYCLED_BATCH = 64 << 10;

    private final Duration time;

    /** @param time the longest measurement of a workload, and the longest first warm-up */
    public FloorSystem(Duration time) {
        this.time = time;
    }

    @Override
    public String name() {
        return Comparison.FLOOR;
    }

    @Override
    public List<Integer> brokerPorts(List<Integer> ports) {
        return List.of(ports.getFirst());
    }

    @Override
    public Optional<Workload> adapt(Workload workload) {
        return switch (workload.kind()) {
            case PRODUCE, END_TO_END, SCAN ->
                Optional.of(workload.shortenedTo(time))
                        .filter(_ ->
                                !workload.countsWaits() && !workload.shape().isSpecial());
            default -> Optional.empty();
        };
    }

    @Override
    public Optional<Function<Path, Measurement>> withoutNodes(Workload workload) {
        return workload.kind() == Workload.Kind.SCAN
                ? Optional.of(directory -> scan(workload, directory))
                : Optional.empty();
    }

    private static Measurement scan(Workload workload, Path directory) {
        List<Double> megabytes = new ArrayList<>();
        List<Double> cpu = new ArrayList<>();
        try (BareSendfile floor = new BareSendfile(directory.resolve("sendfile"))) {
            int size = Math.max(1, workload.integer("size"));
            floor.fill(
                    Math.max(1, (long) workload.number("records")) * size, Math.max(size, workload.integer("batch")));
            var _ = floor.scan();
            for (int i = 0; i < workload.integer("scans"); i++) {
                BareSendfile.Scan scan = floor.scan();
                megabytes.add(scan.bytes() / MEGA / (scan.time().toNanos() / GIGA));
                // Nanoseconds per byte are seconds per GB.
                cpu.add(scan.cpu().toNanos() / (double) scan.bytes());
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot measure a bare sendfile: " + Failures.line(e), e);
        }
        return new Measurement(
                workload.name(),
                Map.of(),
                List.of(
                        Figure.high("throughput", "MB/s", new Sample(megabytes).median())
                                .withParts(megabytes),
                        Figure.low("CPU of the nodes", "s/GB", new Sample(cpu).median())
                                .withParts(cpu)),
                List.of(),
                List.of(),
                List.of(new Measurement.Note("with a bare sendfile", "")));
    }

    @Override
    public WarmUp adapt(WarmUp first) {
        return first.limitedTo(time);
    }

    @Override
    public Map<String, String> topicConfig(Workload workload) {
        return new TopicOptions(isRecycled(workload) ? RECYCLED_BYTES : 0, workload.kind() == Workload.Kind.END_TO_END)
                .config();
    }

    @Override
    public List<Measurement.Note> notes(Workload workload) {
        return List.of(new Measurement.Note(isRecycled(workload) ? "with a recycled file" : "with a growing file", ""));
    }

    private static boolean isRecycled(Workload workload) {
        return workload.integer("batch") <= MAX_RECYCLED_BATCH;
    }

    @Override
    public Layout layOut(Path directory, List<Integer> ports, Hosts hosts) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new CommandFailedException("cannot create " + directory + ": " + Failures.line(e), e);
        }
        return node -> {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx256m",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    FloorNode.class.getName(),
                    directory.toString()));
            (node == 1 ? ports : List.of(ports.get(node - 1))).forEach(port -> command.add(port.toString()));
            return NodeProcess.start(
                    node,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(node - 1)),
                    directory.resolve("node-" + node + ".log"),
                    command);
        };
    }
}
