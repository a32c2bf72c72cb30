package io.barnabas.cli.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Measures what waiting records cost the leader of their schedule, and how soon another node delivers when it is killed. */
public final class DelayedBench {

    private static final ProgressWait TIMEOUT = new ProgressWait(ProgressWait.USUAL, _ -> {});
    private static final int WARM_UP_RECORDS = 10_000;
    private static final int BATCH_BYTES = 128 << 10;
    private static final long SEED = 13;
    private static final double MEGA = 1e6;
    private static final double NANOS = 1e9;

    /** The nodes of a cluster that this process has started, by their ids. */
    public interface Nodes {
        long pid(int node);

        long bytesOnDisk(int node);

        void kill(int node);
    }

    private record Usage(long heapBytes, double anonymousMb, long diskBytes) {}

    private final ClusterClient cluster;
    private final Nodes nodes;
    private final long records;
    private final int recordSize;
    private long due;
    private long delivered;

    public DelayedBench(ClusterClient cluster, Nodes nodes, long records, int recordSize) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.records = records;
        this.recordSize = recordSize;
    }

    /** Runs the measurement once. It leaves the topic, and one node dead. */
    public Measurement run() {
        BenchTopic topic = new BenchTopic(cluster, 1, (short) 3, Map.of(TopicConfigs.DELAY_ENABLE.name(), "true"));
        String schedule = ScheduleNames.nameFor(topic.name());
        Leaders.await(cluster, List.of(new TopicPartition(schedule, 0)));
        try (Admin admin = cluster.admin();
                BenchSender sender = new BenchSender(cluster, Map.of(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES));
                Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            consumer.assign(topic.all());
            consumer.seekToBeginning(topic.all());
            deliver(sender, consumer, schedule, WARM_UP_RECORDS);
            int leader = leader(admin, schedule);
            Usage before = usage(leader);

            SplittableRandom random = new SplittableRandom(SEED);
            long begun = System.nanoTime();
            send(
                    sender,
                    schedule,
                    records,
                    () -> random.nextLong(
                            Duration.ofDays(1).toMillis(), Duration.ofDays(30).toMillis()));
            long acknowledged = System.nanoTime();
            // The leader reads its log in order, so it has indexed all records when it delivers this one.
            deliver(sender, consumer, schedule, 1);
            long indexed = System.nanoTime();
            Usage after = usage(leader);
            if (leader(admin, schedule) != leader) {
                throw new CommandFailedException(
                        "the schedule's leader has changed during the measurement; run it again");
            }

            long killed = System.nanoTime();
            nodes.kill(leader);
            deliver(sender, consumer, schedule, 1);
            return new Measurement(
                    "delayed",
                    Map.of("waiting records", records + " of " + recordSize + " B, due in 1 to 30 days"),
                    List.of(
                            Figure.high("scheduled", "records/s", records / ((acknowledged - begun) / NANOS)),
                            Figure.high("scheduled and indexed", "records/s", records / ((indexed - begun) / NANOS)),
                            Figure.plain("live heap of the leader before", "MB", before.heapBytes() / MEGA),
                            Figure.low("live heap of the leader after", "MB", after.heapBytes() / MEGA),
                            Figure.plain("memory of the leader without files before", "MB", before.anonymousMb()),
                            Figure.low("memory of the leader without files after", "MB", after.anonymousMb()),
                            Figure.low(
                                    "growth of the leader's files",
                                    "MB",
                                    (after.diskBytes() - before.diskBytes()) / MEGA),
                            Figure.low(
                                    "from the leader's kill to the next delivery",
                                    "s",
                                    (System.nanoTime() - killed) / NANOS)),
                    List.of(),
                    List.of());
        }
    }

    private int leader(Admin admin, String schedule) {
        return Optional.ofNullable(
                        cluster.topic(admin, schedule).partitions().getFirst().leader())
                .orElseThrow(() -> new CommandFailedException(schedule + " has no leader"))
                .id();
    }

    private Usage usage(int node) {
        long pid = nodes.pid(node);
        return new Usage(
                ThreadDumps.liveHeapBytes(pid),
                new BenchNodes(List.of(pid)).usage().anonymousMb(),
                nodes.bytesOnDisk(node));
    }

    /** Schedules records that are due at once, and waits until they have arrived. */
    private void deliver(BenchSender sender, Consumer<byte[], byte[]> consumer, String schedule, int count) {
        send(sender, schedule, count, () -> 0);
        due += count;
        TIMEOUT.require("the delivery of records that are due", () -> {
            delivered += consumer.poll(Duration.ofMillis(500)).count();
            return delivered >= due;
        });
        if (delivered > due) {
            throw new CommandFailedException(delivered + " records were delivered, but only " + due + " are due");
        }
    }

    private void send(BenchSender sender, String schedule, long count, LongSupplier delayMs) {
        long begun = System.nanoTime();
        Acknowledgements sent = new Acknowledgements(begun);
        sender.send(
                new Schedule(begun, 0),
                number -> number < count,
                (number, _) -> {
                    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                            schedule, Payload.key(true, number), Payload.value(recordSize, number));
                    record.headers().add(ScheduleHeaders.AFTER, (delayMs.getAsLong() + "ms").getBytes(UTF_8));
                    return record;
                },
                sent);
        sent.requireNoneFailed();
    }
}
