package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.DelayedBench;
import io.barnabas.cli.bench.rules.Measurement;
import java.nio.file.Path;

/** Runs a {@link DelayedBench} on three nodes of its own. */
public final class DelayedRun {

    private static final int NODES = 3;
    private static final String NAME = "cluster";

    private DelayedRun() {}

    /**
     * Starts the nodes, measures, and ends them.
     *
     * @param directory for the nodes' data; it is deleted at the end
     * @param port the first client port, or the next free one
     */
    public static Measurement run(Path directory, int port, long records, int recordSize) {
        OwnClusters clusters = new OwnClusters(directory);
        return clusters.during(() -> {
            ComparedCluster cluster = clusters.start(NAME, NODES, port);
            DelayedBench.Nodes nodes = new DelayedBench.Nodes() {
                @Override
                public long pid(int node) {
                    return cluster.pid(node);
                }

                @Override
                public long bytesOnDisk(int node) {
                    return new DataDirectory(directory.resolve(NAME).resolve("node-" + node))
                            .size()
                            .bytes();
                }

                @Override
                public void kill(int node) {
                    cluster.kill(node);
                }
            };
            return new DelayedBench(cluster.client(), nodes, records, recordSize).run();
        });
    }
}
