package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Shape;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.local.NodeProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A system that can be compared: it sets up nodes, and starts them. */
public interface ComparedSystem {

    /** The system's name and version. */
    String name();

    /**
     * Writes settings and formats data for nodes with the ids 1, 2, ...
     *
     * @param directory a directory that is empty
     * @param ports the nodes' client ports
     */
    Layout layOut(Path directory, List<Integer> ports, Hosts hosts);

    /** Returns the same system for the nodes of a {@linkplain Shape#isSpecial special} shape, which need more settings. */
    default ComparedSystem with(Map<String, String> more) {
        return this;
    }

    /** Returns the system whose clusters this one runs on. */
    default ComparedSystem owner() {
        return this;
    }

    /** Returns the dynamic settings that all nodes have during the turns of this system. */
    default Map<String, String> turnSettings() {
        return Map.of();
    }

    /** Returns the command line of {@code barnabas}, for a system that runs {@link Workload.Kind#RESTORE}. */
    default List<String> program() {
        throw new UnsupportedOperationException(name() + " has no command to restore a topic");
    }

    /** Returns how a workload is measured in a directory, if it needs no cluster. */
    default Optional<Function<Path, Measurement>> withoutNodes(Workload workload) {
        return Optional.empty();
    }

    /** Returns the ports of the nodes that serve clients. */
    default List<Integer> brokerPorts(List<Integer> ports) {
        return ports;
    }

    /** Returns the workload as this system runs it; empty if it cannot. */
    default Optional<Workload> adapt(Workload workload) {
        return Optional.of(workload);
    }

    /** Returns the first warm-up as this system needs it. */
    default WarmUp adapt(WarmUp first) {
        return first;
    }

    /** Returns the configuration of a workload's topic. */
    default Map<String, String> topicConfig(Workload workload) {
        return Map.of();
    }

    /** Returns what a report must say about how this system runs a workload. */
    default List<Measurement.Note> notes(Workload workload) {
        return List.of();
    }

    /** Nodes that are set up and can be started. */
    @FunctionalInterface
    interface Layout {

        NodeProcess start(int node);
    }
}
