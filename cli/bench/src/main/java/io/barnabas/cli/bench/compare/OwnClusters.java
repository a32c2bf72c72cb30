package io.barnabas.cli.bench.compare;

import io.barnabas.cli.local.FreePorts;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.FileTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** The clusters that a measurement starts in one directory. They end with it, also on Ctrl-C. */
final class OwnClusters {

    private final Path directory;
    private final List<Runnable> kills = new CopyOnWriteArrayList<>();

    OwnClusters(Path directory) {
        this.directory = directory;
    }

    /** Runs the measurement, and deletes the directory if it succeeds. */
    <T> T during(Supplier<T> measurement) {
        Thread atExit = new Thread(this::killAll, "bench-cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            T result = measurement.get();
            killAll();
            FileTree.delete(directory);
            return result;
        } catch (CommandFailedException e) {
            throw new CommandFailedException(e.getMessage() + "; data and logs are in " + directory, e);
        } finally {
            killAll();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }

    /** Starts a cluster in the subdirectory of this name, at a port or the next free one. */
    ComparedCluster start(String name, int nodes, int port) {
        int first = FreePorts.run(port, nodes)
                .orElseThrow(() -> new CommandFailedException("found no free ports above " + port));
        // The balancer would move a leader in the middle of a measurement.
        BarnabasSystem system = new BarnabasSystem(Map.of("balance.mode", "off"), false);
        ComparedCluster cluster = ComparedCluster.onLoopback(system, nodes, first, directory.resolve(name));
        alsoKill(cluster::close);
        cluster.start();
        return cluster;
    }

    /** Adds the end of another process of the measurement. */
    void alsoKill(Runnable kill) {
        kills.add(kill);
    }

    private void killAll() {
        kills.forEach(Runnable::run);
    }
}
