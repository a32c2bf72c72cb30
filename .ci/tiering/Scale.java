import io.barnabas.cli.bench.load.Acknowledgements;
import io.barnabas.cli.bench.load.BenchSender;
import io.barnabas.cli.bench.load.ThreadDumps;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.ProgressWait;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Fills the topic "large" with records of zeros, two to a segment, or times reads of it. Record N has timestamp N.
 *
 * <p>Arguments: the bootstrap servers, and {@code fill GB}, {@code read GB} or {@code heap PID}.
 */
final class Scale {
    private static final TopicPartition LARGE = new TopicPartition("large", 0);
    private static final int RECORD_BYTES = 500_000;
    private static final int SEEKS = 21;
    private static final ProgressWait TIMEOUT = new ProgressWait(ProgressWait.USUAL, System.err::println);

    public static void main(String[] arguments) {
        ClusterClient cluster = new ClusterClient(arguments[0]);
        switch (arguments[1]) {
            case "fill" -> fill(cluster, records(arguments[2]));
            case "read" -> read(cluster, records(arguments[2]));
            case "heap" -> System.out.printf(Locale.ROOT, "live heap: %.1f MB%n", ThreadDumps.liveHeapBytes(Long.parseLong(arguments[2])) / 1e6);
            default -> throw new IllegalArgumentException("expected fill, read or heap, not " + arguments[1]);
        }
    }

    private static long records(String gigabytes) {
        return Math.round(Double.parseDouble(gigabytes) * 1e9 / RECORD_BYTES);
    }

    private static void fill(ClusterClient cluster, long records) {
        byte[] zeros = new byte[RECORD_BYTES];
        Map<String, Object> config = Map.of("batch.size", RECORD_BYTES + 200, "delivery.timeout.ms", 900_000, "max.block.ms", 900_000);
        try (Admin admin = cluster.admin();
                BenchSender sender = new BenchSender(cluster, config)) {
            long first = offset(cluster, admin, OffsetSpec.latest());
            long begun = System.nanoTime();
            Acknowledgements acknowledgements = new Acknowledgements(begun);
            sender.send(
                    new Schedule(begun, -1),
                    number -> first + number < records,
                    (number, _) -> new ProducerRecord<>(LARGE.topic(), 0, first + number, null, zeros),
                    acknowledgements);
            acknowledgements.requireNoneFailed();
            expect(records, offset(cluster, admin, OffsetSpec.latest()));
            TIMEOUT.require("the upload", () -> offset(cluster, admin, OffsetSpec.earliestLocal()) >= records - 2);
            System.out.printf("written and uploaded at %d MB/s%n", (records - first) * RECORD_BYTES * 1_000 / (System.nanoTime() - begun));
        }
    }

    private static long offset(ClusterClient cluster, Admin admin, OffsetSpec spec) {
        return cluster.offsets(admin, List.of(LARGE), spec).get(LARGE);
    }

    private static void read(ClusterClient cluster, long records) {
        try (Consumer<byte[], byte[]> consumer = cluster.consumer(Map.of("fetch.max.wait.ms", 50, "default.api.timeout.ms", 60_000))) {
            consumer.assign(List.of(LARGE));
            consumer.endOffsets(List.of(LARGE));
            long begun = System.nanoTime();
            expect(0, consumer.beginningOffsets(List.of(LARGE)).get(LARGE));
            System.out.printf("earliest offset after a restart: %d ms%n", (System.nanoTime() - begun) / 1_000_000);
            time("seek by time", records, time -> expect(time, consumer.offsetsForTimes(Map.of(LARGE, time)).get(LARGE).offset()));
            time("first record at an offset", records, offset -> {
                consumer.seek(LARGE, offset);
                ConsumerRecords<byte[], byte[]> read = ConsumerRecords.empty();
                while (read.isEmpty()) {
                    read = consumer.poll(Duration.ofSeconds(1));
                }
                expect(offset, read.iterator().next().timestamp());
            });
        }
    }

    private static void time(String what, long records, LongConsumer seek) {
        Latencies latencies = new Latencies();
        new SplittableRandom(what.hashCode()).longs(SEEKS, 0, records - 2).forEach(offset -> {
            long begun = System.nanoTime();
            seek.accept(offset);
            latencies.record(System.nanoTime() - begun);
        });
        System.out.printf("%s: median %.0f ms, longest %.0f ms%n", what, latencies.millis(50), latencies.millis(100));
    }

    private static void expect(long wanted, long got) {
        if (got != wanted) {
            throw new IllegalStateException("got " + got + " instead of " + wanted);
        }
    }
}
