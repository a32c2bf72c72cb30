package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Sample;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/** Measures how long nothing is acknowledged after the leader or coordinator is killed or frozen, again and again. */
public final class FailoverBench {

    private static final ProgressWait TIMEOUT = new ProgressWait(Duration.ofMinutes(3), report -> {});
    /** The delivery timeout, longer than any silence that is worth measuring, so that no record is given up. */
    private static final Duration DELIVERY = Duration.ofMinutes(5);

    private static final int ANSWER_MS = 3_000;
    private static final double MEGA = 1e6;
    private static final long SEED = 11;
    private static final int RECORD_SIZE = 100;

    private final ClusterClient cluster;
    private final NodeFaults faults;
    private final Settings settings;
    private final List<Double> afterKill = new ArrayList<>();
    private final List<Double> afterRestart = new ArrayList<>();

    /** The role of the node that is killed. */
    public enum Victim {
        /** The leader of a partition that takes records. */
        LEADER,
        /** The coordinator of a producer that commits transactions. */
        COORDINATOR;

        /** The value as it is typed, for help and completion. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The settings of a failover measurement.
     *
     * @param kills the number of nodes to kill, one after the other
     * @param interval the time between two records of the probe
     * @param calm how long all replicas have been in sync before a kill, and how long to watch after it
     * @param requestTimeout the producer's {@code request.timeout.ms}, after which it gives up on a silent node
     */
    public record Settings(Victim victim, int kills, Duration interval, Duration calm, Duration requestTimeout) {}

    public FailoverBench(ClusterClient cluster, NodeFaults faults, Settings settings) {
        this.cluster = cluster;
        this.faults = faults;
        this.settings = settings;
    }

    public Measurement run() {
        // Kills fall at random moments, so that they do not coincide with periodic tasks of the cluster.
        SplittableRandom random = new SplittableRandom(SEED);
        try (BenchTopic topic = new BenchTopic(cluster, 1, (short) 3);
                Admin admin = cluster.admin();
                SilenceProbe.Load load = load(topic);
                SilenceProbe probe = new SilenceProbe(load)) {
            TIMEOUT.require("the topic to be in sync", () -> isInSync(admin, topic));
            TIMEOUT.require("the first records", () -> probe.acknowledged() > 0);
            for (int i = 0; i < settings.kills(); i++) {
                Pause.of(settings.calm().plusMillis(random.nextLong(1_000)));
                int node = load.node(cluster, admin);
                probe.forget();
                faults.kill(node);
                probe.awaitNew(TIMEOUT.limit());
                Pause.of(settings.calm());
                afterKill.add(probe.longestNanos() / MEGA);
                probe.forget();
                faults.restart(node);
                TIMEOUT.require("node " + node + " to be in sync again", () -> isInSync(admin, topic));
                afterRestart.add(probe.longestNanos() / MEGA);
            }
            return measurement(probe.finish());
        }
    }

    private Measurement measurement(SilenceProbe.Counts counts) {
        Sample kills = new Sample(afterKill);
        Sample restarts = new Sample(afterRestart);
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("killed", "the " + settings.victim());
        shown.put("kills", Integer.toString(settings.kills()));
        shown.put("a record each", settings.interval().toMillis() + " ms");
        shown.put("calm", settings.calm().toMillis() + " ms");
        shown.put("request timeout", settings.requestTimeout().toMillis() + " ms");
        return new Measurement(
                "failover",
                shown,
                List.of(
                        Figure.low("longest silence p50", "ms", kills.percentile(50))
                                .withParts(afterKill),
                        Figure.low("longest silence p99", "ms", kills.percentile(99)),
                        Figure.low("longest silence max", "ms", kills.highest()),
                        Figure.low("silence while a node comes back p50", "ms", restarts.percentile(50))
                                .withParts(afterRestart),
                        Figure.low("silence while a node comes back max", "ms", restarts.highest()),
                        Figure.plain("acknowledged", "records", counts.acknowledged()),
                        Figure.low("not acknowledged", "records", counts.failed())),
                List.of(),
                List.of(new Measurement.Series("longest silence", "ms", "kill", afterKill)));
    }

    private static boolean isInSync(Admin admin, BenchTopic topic) {
        try {
            TopicPartitionInfo partition = Objects.requireNonNull(admin.describeTopics(List.of(topic.name()))
                            .topicNameValues()
                            .get(topic.name()))
                    .get(ANSWER_MS, TimeUnit.MILLISECONDS)
                    .partitions()
                    .getFirst();
            Node leader = partition.leader();
            return leader != null
                    && !leader.isEmpty()
                    && partition.isr().size() == partition.replicas().size();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private SilenceProbe.Load load(BenchTopic topic) {
        Map<String, Object> config = Map.of(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int)
                settings.requestTimeout().toMillis());
        return switch (settings.victim()) {
            case LEADER -> new SteadyRecords(cluster, topic, settings.interval(), DELIVERY, config);
            case COORDINATOR ->
                new TransactionSender(cluster, topic, TransactionSender.sameValue(RECORD_SIZE), DELIVERY, config);
        };
    }

    /** Kills and restarts nodes. */
    public interface NodeFaults {

        /** Takes a node away at once, as {@code kill -9} or {@code kill -STOP} does. */
        void kill(int node);

        /** Brings that node back; does not wait until it serves. */
        void restart(int node);
    }
}
