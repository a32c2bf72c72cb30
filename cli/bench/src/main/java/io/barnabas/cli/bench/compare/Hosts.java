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
import java.util.Set;
import java.util.function.Supplier;

/** The places of the nodes of one cluster: the loopback address, or a network namespace for each node id. */
public final class Hosts implements AutoCloseable {

    static final Hosts LOOPBACK = new Hosts(Optional.empty(), SlowStorage.NONE);

    /** The share by which the round trip may be too long without a note. */
    private static final double TOLERANCE = 0.25;

    private final Optional<Namespaces> network;
    private final SlowStorage storage;

    private Hosts(Optional<Namespaces> network, SlowStorage storage) {
        this.network = network;
        this.storage = storage;
    }

    /**
     * Creates hosts that can have each of these conditions, and have none yet.
     *
     * @param directory a directory that exists for as long as nodes run
     * @param bucket the directory that serves as the nodes' bucket
     * @throws CommandFailedException when this machine cannot give the conditions
     */
    static Hosts create(int places, Set<Conditions> conditions, Path directory, Optional<Path> bucket) {
        Optional<Namespaces> network = Optional.empty();
        try {
            SlowStorage storage = conditions.stream().anyMatch(Conditions::slowsStorage)
                    ? SlowStorage.build(directory, bucket)
                    : SlowStorage.NONE;
            network = Optional.of(Namespaces.create(places));
            Hosts hosts = new Hosts(network, storage);
            conditions.forEach(hosts::impose);
            hosts.impose(Conditions.NONE);
            return hosts;
        } catch (HostCommandException e) {
            network.ifPresent(Namespaces::close);
            throw new CommandFailedException(
                    "cannot set up the hosts (conditions, and more than three nodes, need root on Linux and iproute2): "
                            + e.getMessage(),
                    e);
        }
    }

    boolean isLoopback() {
        return network.isEmpty();
    }

    /** Replaces the conditions, while the nodes run. */
    void impose(Conditions conditions) {
        storage.impose(conditions);
        network.ifPresent(own -> own.impose(conditions));
    }

    long fsyncs() {
        return storage.fsyncs();
    }

    /** Returns the command line that runs a command with the storage of the nodes. */
    List<String> withStorage(List<String> command) {
        List<String> line = HostCommand.with(storage.addTo(Map.of()), Path.of(command.getFirst()));
        line.addAll(command.subList(1, command.size()));
        return line;
    }

    String host(int node) {
        return network.map(own -> own.host(node)).orElse(LocalCluster.HOST);
    }

    /** Starts a node without waiting for it, with a command that becomes the node itself. */
    NodeProcess start(int node, int port, Path log, List<String> command) {
        List<String> line = withStorage(command);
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
    Measurement watch(Conditions conditions, Supplier<Measurement> run) {
        network.ifPresent(Namespaces::drainExcessRoundTrip);
        Measurement measurement = run.get();
        double excessMs = network.map(Namespaces::drainExcessRoundTrip)
                        .orElse(Duration.ZERO)
                        .toNanos()
                / 1e6;
        return conditions.roundTripMs() == 0 || excessMs <= conditions.roundTripMs() * TOLERANCE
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
