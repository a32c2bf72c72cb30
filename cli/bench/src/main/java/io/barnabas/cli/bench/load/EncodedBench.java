package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Compaction;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.WorkDone;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.TopicConfig;

/** Measures what keyed records from {@link EncodedProducers} cost the nodes. */
public final class EncodedBench {

    /** The configuration of a topic for {@link #compacted}. Only full segments are compacted, so they are small. */
    public static final Map<String, String> COMPACTED_TOPIC = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_COMPACT,
            TopicConfig.SEGMENT_BYTES_CONFIG,
            Integer.toString(2 << 20));

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;
    private final EncodedProducers producers;

    /**
     * The records to send.
     *
     * @param perBatch the number of records in a batch
     * @param keys the number of different keys in each partition, which is rounded up to full batches
     * @param perSecond records a second, all producers together; 0 or less for as fast as possible
     */
    public record Settings(
            int producers, int perBatch, int keys, int recordSize, double perSecond, WarmUp warmUp, Duration time) {}

    public EncodedBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
        this.producers = new EncodedProducers(cluster, topic, settings);
    }

    /** @param shown the settings for the report */
    public Measurement run(Map<String, String> shown) {
        LoadResult result =
                LoadResult.of(new RunningLoad(nodes, List.of(producers)), settings.warmUp(), settings.time());
        Figure throughput = result.done().throughput(settings.recordSize());
        return result.measurement("encoded", shown, LoadResult.Names.PRODUCED, settings.perSecond())
                .with(List.of(settings.perSecond() > 0 ? throughput.unrated() : throughput));
    }

    /** Measures a compacted topic, and fails unless every node has compacted it during the measurement. */
    public Measurement compacted(Map<String, String> shown) {
        try (Admin admin = cluster.admin();
                RunningLoad load = new RunningLoad(nodes, List.of(producers))) {
            List<Integer> ids = cluster.get(admin.describeCluster().nodes()).stream()
                    .map(Node::id)
                    .toList();
            WarmUp.Outcome warmUp = load.warmUp(settings.warmUp());
            Map<Integer, Long> before = bytesByNode(admin, ids);
            WorkDone done = load.measure(settings.time());
            Compaction compaction = new Compaction(
                    before,
                    bytesByNode(admin, ids),
                    producers.bytes(done.total().units()));
            if (!compaction.hasRun()) {
                throw new CommandFailedException(
                        "a node did not compact the topic while " + done.total().units()
                                + " records were written in " + settings.time().toSeconds()
                                + " s; raise --seconds or --warm-up, or lower log.cleaner.backoff.ms");
            }
            return new LoadResult(warmUp, done)
                    .measurement("compacted", shown, LoadResult.Names.PRODUCED, settings.perSecond())
                    .with(List.of(Figure.plain("removed by compaction", "%", compaction.removedPercent())));
        }
    }

    private Map<Integer, Long> bytesByNode(Admin admin, List<Integer> ids) {
        Map<Integer, Long> bytes = new HashMap<>();
        cluster.get(admin.describeLogDirs(ids).allDescriptions())
                .forEach((node, directories) -> directories.values().stream()
                        .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                        .filter(replica -> replica.getKey().topic().equals(topic.name()))
                        .forEach(replica -> bytes.merge(node, replica.getValue().size(), Long::sum)));
        return bytes;
    }
}
