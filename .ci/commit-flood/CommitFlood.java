import io.barnabas.cli.bench.NodeCommand;
import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.PlainCommitters;
import io.barnabas.cli.bench.load.RunningLoad;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Times the failover and the return of a frozen node under each kind of load. The flood goes to the two other nodes.
 *
 * <p>Arguments: the port of node 1, the process id of node 3, and the number of rounds.
 */
public final class CommitFlood {

    private static final int PERCENT = Integer.getInteger("percent");
    private static final int GROUPS = 30 * PERCENT;
    private static final Duration FIRST_WARM_UP = Duration.ofMillis(450L * PERCENT);
    private static final Duration WARM_UP = Duration.ofMillis(50L * PERCENT);
    private static final int FROZEN = 3;
    private static final BenchNodes UNMETERED = new BenchNodes(List.of());
    private static final ProgressWait TIMEOUT = new ProgressWait(Duration.ofMinutes(2), _ -> {});

    private enum Load {
        IDLE,
        BUSY_PROCESSORS,
        COMMITS
    }

    private final ClusterClient cluster;
    private final Admin admin;
    private final KafkaConnection observer;
    private final BenchTopic observed;
    private final BenchTopic committed;
    private final NodeCommand freeze;
    private final NodeCommand resume;

    private CommitFlood(ClusterClient cluster, Admin admin, KafkaConnection observer, String pid) {
        this.cluster = cluster;
        this.admin = admin;
        this.observer = observer;
        this.observed = new BenchTopic(cluster, 30, (short) 3);
        this.committed = new BenchTopic(cluster, 1, (short) 3);
        this.freeze = new NodeCommand("the freeze", "kill -STOP " + pid);
        this.resume = new NodeCommand("the resumption", "kill -CONT " + pid);
    }

    public static void main(String[] args) throws IOException {
        Node first = new Node(1, "localhost", Integer.parseInt(args[0]));
        ClusterClient cluster = new ClusterClient(first.host() + ":" + first.port());
        try (Admin admin = cluster.admin();
                KafkaConnection observer = cluster.connect(first, Duration.ofMinutes(1))) {
            CommitFlood flood = new CommitFlood(cluster, admin, observer, args[1]);
            System.out.println("warm-up " + Load.COMMITS + ": " + flood.underCommits(FIRST_WARM_UP));
            for (int round = 1; round <= Integer.parseInt(args[2]); round++) {
                for (Load load : Load.values()) {
                    System.out.println("round " + round + " " + load + ": " + flood.measure(load));
                }
            }
        }
    }

    private String measure(Load load) {
        return switch (load) {
            case IDLE -> besideBusyThreads(0);
            case BUSY_PROCESSORS -> besideBusyThreads(4 * Runtime.getRuntime().availableProcessors());
            case COMMITS -> underCommits(WARM_UP);
        };
    }

    private String besideBusyThreads(int count) {
        RunningLoad.Worker busy = tally -> {
            while (tally.isRunning()) {
                Thread.onSpinWait();
            }
        };
        try (RunningLoad load = new RunningLoad(UNMETERED, Collections.nCopies(count, busy))) {
            return freezeAndResume(load, WARM_UP);
        }
    }

    private String underCommits(Duration warmUp) {
        try (PlainCommitters committers = new PlainCommitters(cluster, committed, GROUPS, node -> node != FROZEN);
                RunningLoad load = committers.start(UNMETERED)) {
            return freezeAndResume(load, warmUp);
        }
    }

    private String freezeAndResume(RunningLoad load, Duration warmUp) {
        Pause.of(warmUp);
        cluster.get(admin.electLeaders(ElectionType.PREFERRED, null).partitions());
        secondsUntil("the preferred leaders", partition -> partition.replicaNodes().getFirst() != FROZEN || partition.leaderId() == FROZEN);
        double elected;
        double left;
        freeze.run(FROZEN);
        try {
            load.drain();
            elected = secondsUntil("new leaders", partition -> partition.leaderId() > 0 && partition.leaderId() != FROZEN);
            left = elected + secondsUntil("the node to leave the ISR", partition -> !partition.isrNodes().contains(FROZEN));
        } finally {
            resume.run(FROZEN);
        }
        double rejoined = secondsUntil("the node to rejoin the ISR", partition -> partition.isrNodes().contains(FROZEN));
        return String.format(
                Locale.ROOT,
                "new leaders %.2f s, left the ISR %.2f s, rejoined %.2f s, %.0f commits/s",
                elected,
                left,
                rejoined,
                load.drain().count() / (left + rejoined));
    }

    /** Returns the time until a condition holds for all partitions. */
    private double secondsUntil(String subject, Predicate<MetadataResponsePartition> condition) {
        long begun = System.nanoTime();
        TIMEOUT.require(subject, () -> {
            List<MetadataResponsePartition> partitions = partitions();
            return !partitions.isEmpty() && partitions.stream().allMatch(condition);
        });
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Asks node 1, because an {@link Admin} might ask the frozen node. */
    private List<MetadataResponsePartition> partitions() {
        var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(observed.name())));
        try {
            return observer.call(ApiKeys.METADATA, (short) 9, request, MetadataResponseData.class)
                    .topics()
                    .find(observed.name())
                    .partitions();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
