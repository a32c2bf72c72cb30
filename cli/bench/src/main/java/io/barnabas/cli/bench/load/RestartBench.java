package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.shared.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures how long a topic of many partitions is away when all nodes are killed at once and started again. */
public final class RestartBench {

    private static final double NANOS = 1e9;

    private final ClusterClient client;
    private final AllNodes nodes;
    private final int partitions;
    private final short replicationFactor;

    /** The nodes of a cluster, as a whole. */
    public interface AllNodes {

        /** Kills all nodes, as a power cut does, and starts them; does not wait until they serve. */
        void killAndStart();

        /** The processes that run now. */
        BenchNodes nodes();
    }

    public RestartBench(ClusterClient client, AllNodes nodes, int partitions, short replicationFactor) {
        this.client = client;
        this.nodes = nodes;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
    }

    public Measurement run() {
        try (BenchTopic topic = new BenchTopic(client, partitions, replicationFactor)) {
            PartitionsBench.writeEach(client, topic.all(), System.nanoTime());
            long begun = System.nanoTime();
            nodes.killAndStart();
            PartitionsBench.writeEach(client, topic.all(), begun);
            List<Figure> figures = new ArrayList<>();
            figures.add(Figure.low("all partitions serve after", "s", (System.nanoTime() - begun) / NANOS));
            figures.addAll(nodes.nodes().usage().since(NodeUsage.NONE));
            return new Measurement(
                    "restart", Map.of("partitions", Integer.toString(partitions)), figures, List.of(), List.of());
        }
    }
}
