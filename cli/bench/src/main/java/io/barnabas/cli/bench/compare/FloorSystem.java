package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.floor.FloorNode;
import io.barnabas.cli.bench.floor.TopicOptions;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Measurement;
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

/** Runs the nodes of the floor. It has no elections and keeps no backlog, so it can do only some workloads. */
public final class FloorSystem implements ComparedSystem {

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
        return workload.kind() == Workload.Kind.PRODUCE || workload.kind() == Workload.Kind.END_TO_END
                ? Optional.of(workload.shortenedTo(time))
                : Optional.empty();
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
