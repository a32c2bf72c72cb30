package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.conditions.HostCommand;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.Namespaces;
import io.barnabas.cli.conditions.SlowStorage;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.CommandFailedException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The places of the nodes of all systems: the loopback address, or under conditions a network namespace for each node id. */
public final class Hosts implements AutoCloseable {

    public static final Hosts LOOPBACK = new Hosts(Conditions.NONE, Optional.empty(), Map.of());

    /** Three nodes, and one that joins. */
    private static final int PLACES = 4;

    /** The share by which the round trip may be too long without a note. */
    private static final double TOLERANCE = 0.25;

    private final Conditions conditions;
    private final Optional<Namespaces> network;
    private final Map<String, String> environment;

    private Hosts(Conditions conditions, Optional<Namespaces> network, Map<String, String> environment) {
        this.conditions = conditions;
        this.network = network;
        this.environment = environment;
    }

    /**
     * Creates hosts with these conditions.
     *
     * @param directory a directory that exists for as long as nodes are started
     * @param bucket the directory that serves as the nodes' bucket
     * @throws CommandFailedException when this machine cannot give them
     */
    public static Hosts with(Conditions conditions, Path directory, Optional<Path> bucket) {
        if (conditions.isNone()) {
            return LOOPBACK;
        }
        Optional<Namespaces> network = Optional.empty();
        try {
            SlowStorage storage = SlowStorage.build(conditions, directory, bucket);
            network = Optional.of(Namespaces.create(PLACES));
            network.get().impose(conditions);
            return new Hosts(conditions, network, storage.addTo(Map.of()));
        } catch (HostCommandException e) {
            network.ifPresent(Namespaces::close);
            throw new CommandFailedException(
                    "cannot run under " + conditions.text() + " (conditions need root on Linux, and iproute2): "
                            + e.getMessage(),
                    e);
        }
    }

    Conditions conditions() {
        return conditions;
    }

    String host(int node) {
        return network.map(own -> own.host(node)).orElse(LocalCluster.HOST);
    }

    /** Starts a node without waiting for it, with a command that becomes the node itself. */
    NodeProcess start(int node, int port, Path log, List<String> command) {
        List<String> line = HostCommand.with(environment, Path.of(command.getFirst()));
        line.addAll(command.subList(1, command.size()));
        return NodeProcess.start(
                node,
                new InetSocketAddress(host(node), port),
                log,
                network.map(own -> own.inside(node, line)).orElse(line));
    }

    /** Returns the bytes that a node's limited link has carried to it. */
    long receivedBytes(int node) {
        return network.orElseThrow().receivedBytes(node);
    }

    /** Runs a measurement, and notes it if the machine was too busy to keep the round trip. */
    Measurement watch(Supplier<Measurement> run) {
        network.ifPresent(Namespaces::drainExcessRoundTrip);
        Measurement measurement = run.get();
        double excessMs = network.map(Namespaces::drainExcessRoundTrip)
                        .orElse(Duration.ZERO)
                        .toNanos()
                / 1e6;
        return excessMs <= conditions.roundTripMs() * TOLERANCE
                ? measurement
                : measurement.noting(List.of(new Measurement.Note(
                        "the machine has exceeded the round trip of " + conditions.roundTripMs() + " ms",
                        String.format(Locale.ROOT, "by %.1f ms on average", excessMs))));
    }

    @Override
    public void close() {
        network.ifPresent(Namespaces::close);
    }
}
