package io.barnabas.cli.bench;

import io.barnabas.cli.bench.load.BenchGroup;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Output;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long a group cannot commit after its coordinator was killed. */
@Command(
        name = "coordinator",
        description = {
            "Kill the coordinator of a group that commits continuously, and measure the time until every"
                    + " member commits again.",
            "The --kill command runs in a shell with the coordinator's node id in $NODE."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas bench coordinator --kill 'kill -9 $(cat my-cluster/node-$NODE/node.pid)'"
        })
final class BenchCoordinatorCommand extends ClientCommand implements Runnable {

    private static final int PARTITIONS = 12;

    @Mixin
    private Output output;

    @Option(
            names = "--kill",
            paramLabel = "COMMAND",
            required = true,
            description = "A shell command that kills node $NODE.")
    private String kill;

    @Option(
            names = "--members",
            defaultValue = "3",
            description = "The number of group members (default: ${DEFAULT-VALUE}).")
    private int members;

    @Option(
            names = "--protocol",
            defaultValue = "classic",
            description = "The group protocol: classic or consumer (default: ${DEFAULT-VALUE}).")
    private String protocol;

    @Option(
            names = "--seconds",
            defaultValue = "30",
            description = "How long to keep committing after the kill, in seconds (default: ${DEFAULT-VALUE}).")
    private int seconds;

    private final Map<Thread, AtomicLong> lastCommit = new ConcurrentHashMap<>();
    private final AtomicLong longestNs = new AtomicLong();

    @Override
    public void run() {
        try (BenchTopic topic = new BenchTopic(cluster, PARTITIONS, BenchTopic.DEFAULT_REPLICATION);
                BenchGroup group = new BenchGroup(cluster, topic, protocol, this::commit);
                Admin admin = cluster.admin()) {
            group.grow(members);
            TimeUnit.SECONDS.sleep(2);
            int node = cluster.consumerGroup(admin, group.id()).coordinator().id();
            int assignments = group.assignments();
            longestNs.set(0);
            new NodeCommand("--kill", kill).run(node);
            TimeUnit.SECONDS.sleep(seconds);
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("members", members);
            row.put("killed node", node);
            row.put("longest time without commit ms", silenceMs());
            row.put("assignments told meanwhile", group.assignments() - assignments);
            output.rows(spec.commandLine().getOut(), List.of(row));

        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /** Returns the longest time without a commit; also counts a member that has not committed again by the end. */
    private long silenceMs() {
        long now = System.nanoTime();
        long open = lastCommit.values().stream()
                .mapToLong(last -> now - last.get())
                .max()
                .orElse(0);
        return Duration.ofNanos(Math.max(longestNs.get(), open)).toMillis();
    }

    private void commit(Consumer<byte[], byte[]> consumer) {
        if (consumer.assignment().isEmpty()) {
            return;
        }
        try {
            consumer.commitSync();
        } catch (KafkaException e) {
            // The time until the next successful commit is measured.
            return;
        }
        long now = System.nanoTime();
        AtomicLong last = lastCommit.computeIfAbsent(Thread.currentThread(), first -> new AtomicLong(now));
        long silence = now - last.getAndSet(now);
        longestNs.accumulateAndGet(silence, Math::max);
    }
}
